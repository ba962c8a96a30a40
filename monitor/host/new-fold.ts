/**
 * What folds the topics of a swarm into a view, with what it has to know from the swarm file: who is expected, and from
 * when on something is wrong.
 */

import type { SwarmConfig } from '../../firmware/config/swarm-config.ts';
import { monotonicClock } from '../../firmware/platform/clock.ts';
import { version } from '../../firmware/platform/manifest.ts';
import { sharedProfile } from '../../firmware/radio/radio-fit.ts';
import { transportOf } from '../../firmware/radio/transports.ts';
import { reportTimes } from '../../firmware/telemetry/reports/times.ts';
import { resumesWithinMs } from '../../sim/checks/l3.ts';
import { allRobots, memberCount } from '../../src/protocol/index.ts';
import { SteadyFold } from '../hub/steady-fold.ts';
import { Ingest } from '../ingest/ingest.ts';
import { type ExpectedMember, type FoldOptions, SwarmFold } from '../view/fold.ts';

/** Three states in a row are missing, and a little more: they come every 30 s (contract of the state topic). */
const SILENT_AFTER_MS = 105_000;
/** Elections take some slots, and are tried again; states tell of them a little later. */
const LEADER_GRACE_MS = 10_000;
const LEADER_GRACE_BEATS = 4;
const PPM = 1e6;

/** `zones`: all that there are in the swarm. Members of the swarm file always find room in it. */
export function newFold(zones: readonly SwarmConfig[]): { ingest: Ingest; fold: SteadyFold } {
  const options = foldOptions(zones, Date.now());
  const expected = options.expected.map(({ id }) => id);
  const ingest = new Ingest({ swarm: options.swarm, expected });
  const clock = monotonicClock();
  return { ingest, fold: new SteadyFold(new SwarmFold(options), () => clock.nowMs()) };
}

/** `startedAtMs`: milliseconds since 1970. Of a bound that differs between zones, the widest holds. */
function foldOptions(zones: readonly SwarmConfig[], startedAtMs: number): FoldOptions {
  const most = (of: (zone: SwarmConfig) => number): number => Math.max(...zones.map(of));
  return {
    swarm: zones[0]!.swarm,
    version,
    startedAtMs,
    expected: zones.flatMap(({ roster, zone, places }) => [
      // Visitors show themselves where they are, and elsewhere nobody misses them; nor those that are to come later.
      ...allRobots(roster)
        .filter(({ visitor, out }) => !visitor && !out)
        .map(({ id }): ExpectedMember => ({ kind: 'robots', id, zone })),
      ...roster.pads.map(({ guard, id, corridor }): ExpectedMember => {
        const at = places.find(([pad]) => pad === id)?.[1];
        return { kind: 'pads', id, zone, guard, corridor, at };
      }),
    ]),
    criticalBelow: most(({ charging }) => charging.criticalBelow),
    silentAfterMs: most(silentAfterMs),
    // A token that is longer on its way than any recovery takes is one that nobody recovers (L3).
    // The docked lease is left out: while one runs, the pad shows an occupant or is starting.
    tokenBoundMs: most(({ timing, roster }) =>
      resumesWithinMs({ ...timing, dockedLeaseMs: timing.leaseMs }, roster.robots.length),
    ),
    driftBoundPpm: most(({ timing }) => timing.drift * PPM),
    leaderGraceMs: Math.max(
      LEADER_GRACE_MS,
      most(({ timing }) => LEADER_GRACE_BEATS * timing.beatMs * timing.idleFactor),
    ),
  };
}

function silentAfterMs(config: SwarmConfig): number {
  const profile = transportOf(config.radio).isSharedChannel ? sharedProfile(config) : null;
  if (profile === null) return SILENT_AFTER_MS;
  const relayed = config.relays.length > 0;
  return Math.max(
    SILENT_AFTER_MS,
    reportTimes(profile, memberCount(config.roster), relayed).silenceMs,
  );
}
