/**
 * Creates the fold that turns a swarm's topics into a view. The swarm file supplies the expected
 * members and the alarm thresholds.
 */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { monotonicClock, version } from '../../firmware/index.ts';
import { gatewayTimes, STATE_EXPIRY_MS, STATE_REFRESH_MS } from '../../firmware/telemetry/index.ts';
import {
  allRobots,
  dockedLeaseOf,
  hasController,
  listedPads,
  listedRobots,
  memberIds,
} from '../../src/protocol/index.ts';
import { resumesWithinMs } from '../../src/runtime/recovery-time.ts';
import { Ingest } from '../ingest/ingest.ts';
import { acknowledgementTopic } from '../ingest/topic.ts';
import { SteadyFold } from '../server/steady-fold.ts';
import type { ZoneRules } from '../view/fold/condition.ts';
import type { ExpectedMember } from '../view/fold/facts.ts';
import { type FoldOptions, SwarmFold } from '../view/fold.ts';
import {
  brokerOutageEffect,
  hubOutageEffect,
  onlyBrokerEffect,
  outlastsTelemetry,
} from './hub-role.ts';

/** A running member publishes a state within this time, even on a busy machine. */
export const STATE_WITHIN_MS = STATE_REFRESH_MS + 5000;
/** An election takes several slots and may be retried, and states report it a little later. */
const LEADER_GRACE_MS = 10_000;
const LEADER_GRACE_BEATS = 4;
const PPM = 1e6;

/** `zones` are all zones of the swarm. The members in the swarm file are always tracked. */
export function newFold(
  zones: readonly SwarmConfig[],
  { isSnapshot = false, isOnHub = false } = {},
): { ingest: Ingest; fold: SteadyFold } {
  const options = { ...foldOptions(zones, Date.now(), isOnHub), isSnapshot };
  const expected = options.expected.map(({ id }) => id);
  const ingest = new Ingest({ swarm: options.swarm, expected });
  const clock = monotonicClock();
  return { ingest, fold: new SteadyFold(new SwarmFold(options), () => clock.nowMs()) };
}

/**
 * `startedAtMs` is in milliseconds since 1970. If a bound differs between zones, the widest
 * applies.
 */
export function foldOptions(
  zones: readonly SwarmConfig[],
  startedAtMs: number,
  isOnHub = false,
): FoldOptions {
  const maxOf = (of: (zone: SwarmConfig) => number): number => Math.max(...zones.map(of));
  return {
    swarm: zones[0]!.swarm,
    version,
    startedAtMs,
    expected: zones.flatMap(({ roster, zone, places }) => [
      // Visitors appear wherever they are. Neither they nor robots yet to be added count as
      // missing.
      ...listedRobots(roster)
        .filter(({ visitor, out }) => !visitor && !out)
        .map(({ id }): ExpectedMember => ({ kind: 'robots', id, zone })),
      ...listedPads(roster).map(({ guard, id, corridor }): ExpectedMember => {
        const [, at, lane] = places.find(([pad]) => pad === id) ?? [];
        return { kind: 'pads', id, zone, guard, corridor, at, lane };
      }),
    ]),
    deleted: zones
      .flatMap(({ roster }) => memberIds(roster))
      .filter((id) => !zones.some(({ boards }) => boards.has(id))),
    names: zones.flatMap(({ names = [] }) => names),
    ...outageEffects(zones, isOnHub),
    unbridgedPlugs: new Set(
      zones.flatMap(({ boards }) =>
        [...boards].flatMap(([id, board]) => (board.kind === 'plug' && board.broker ? id : [])),
      ),
    ),
    outlastTelemetry: new Set(zones.filter(outlastsTelemetry).map(({ zone }) => zone)),
    criticalBelow: maxOf(({ charging }) => charging.criticalBelow),
    rules: new Map(zones.map((config) => [config.zone, rulesOf(config)])),
    silentAfterMs: maxOf(silentAfterMs),
    stateWithinMs: STATE_WITHIN_MS,
    // A token that is in transit for longer than any recovery takes is not being recovered (L3).
    // The docked lease is excluded: while one runs, the pad shows an occupant or is starting.
    tokenBoundMs: maxOf(({ timing, roster }) =>
      resumesWithinMs({ ...timing, dockedLeaseMs: timing.leaseMs }, roster.robots.length),
    ),
    driftBoundPpm: maxOf(({ timing }) => timing.drift * PPM),
    leaderGraceMs: Math.max(
      LEADER_GRACE_MS,
      maxOf(({ timing }) => LEADER_GRACE_BEATS * timing.beatMs * timing.idleFactor),
    ),
  };
}

/** From another computer, a failed hub looks like a failed broker. */
function outageEffects(
  zones: readonly SwarmConfig[],
  isOnHub: boolean,
): Pick<FoldOptions, 'brokerOutageEffects' | 'monitorOutageEffect'> {
  const ofBroker = brokerOutageEffect(zones);
  if (zones[0]!.hub === undefined) return { brokerOutageEffects: [ofBroker] };
  const ofHub = hubOutageEffect(zones);
  return isOnHub
    ? { brokerOutageEffects: [ofBroker], monitorOutageEffect: ofHub }
    : { brokerOutageEffects: [ofHub, onlyBrokerEffect(zones)] };
}

function rulesOf({ charging, roster, timing, telemetry, relays }: SwarmConfig): ZoneRules {
  const robots = (charging.robots ?? []).map((own) => {
    const { requestBelow = charging.requestBelow, criticalBelow = charging.criticalBelow } = own;
    return [own.id, { requestBelow, criticalBelow, pads: own.pads }] as const;
  });
  return {
    charging,
    robots: new Map(robots),
    corridors: new Map(listedPads(roster).map(({ id, through = [] }) => [id, through])),
    dockedLeaseMs: dockedLeaseOf(timing),
    gateway: telemetry?.gateway ?? null,
    repeaters: relays,
  };
}

function silentAfterMs(config: SwarmConfig): number {
  // Only states that travel through a gateway depend on the radio's speed.
  return Math.max(STATE_EXPIRY_MS, gatewayTimes(config)?.silenceMs ?? 0);
}

/** RabbitMQ stores each subscription, which is slow, so commands ask only for what they need. */
interface Selection {
  readonly members?: readonly string[] | undefined;
  readonly ignoresAlarms?: boolean;
}

/**
 * The retained topics of the swarm file's members, for a link's `retainedTopics`. Availability comes
 * first, because it matters most.
 */
export function retainedTopicsOf(
  zones: readonly SwarmConfig[],
  { members: only, ignoresAlarms }: Selection = {},
): string[] {
  const { swarm } = zones[0]!;
  const isWanted = (id: string) => only?.includes(id) ?? true;
  const robots = new Set(
    zones.flatMap(({ roster }) => allRobots(roster).map(({ id }) => id)).filter(isWanted),
  );
  const pads = zones
    .flatMap(({ roster }) => roster.pads)
    .filter((pad) => hasController(pad) && isWanted(pad.id))
    .map(({ id }) => id);
  const members = [...[...robots].map((id) => `robots/${id}`), ...pads.map((id) => `pads/${id}`)];
  return [
    ...members.map((member) => `roost/${swarm}/${member}/availability`),
    ...members.map((member) => `roost/${swarm}/${member}/state`),
    ...(ignoresAlarms ? [] : [...robots, ...pads]).map((id) => acknowledgementTopic(swarm, id)),
  ];
}
