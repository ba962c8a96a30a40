/** How many robots a shared radio can serve and how fast, for `roost check` and `roost plan`. */

import { formatDuration, formatPercent, plural } from '../../src/common/format.ts';
import {
  allRobots,
  dockedLeaseOf,
  MAX_ROBOTS,
  memberCount,
  renewAfterMs,
  robotsAccept,
} from '../../src/protocol/index.ts';
import { burstMs } from '../../src/radio/duty-budget.ts';
import {
  endToEndMs,
  frameAirMs,
  type SharedProfile,
  USUAL_FRAME_BYTES,
} from '../../src/radio/profile.ts';
import { padsHostedBy } from '../settings/board-of.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';

export interface RadioCapacity {
  /** The most robots with the zone's pads. 0 if the duty cycle does not allow a prompt hand-over. */
  readonly robots: number;
  /** From one robot's departure to the admission of the next, and what each lost frame adds. */
  readonly handOverMs: number;
  readonly retryMs: number;
}

/** A HELLO or a WELCOME with a few answers. */
const INTRODUCTION_BYTES = 50;
/** The HELLOs that one WELCOME answered when the limit below was measured. */
const ANSWERS = 12;
/**
 * The channel load at which most randomly timed frames collide: without listen-before-talk (pure
 * ALOHA, best at 18 %: Abramson 1970), and with it.
 */
const USABLE = { deaf: 0.2, listening: 0.5 };
/**
 * In the simulator, swarms above this limit did not form within 15 minutes (hc12 and lora-sf9 with
 * 50 robots). Swarms below it formed within a few minutes.
 */
const LONGEST_INTRODUCTION_MS = 120_000;
/** The frames that a robot sends in quick succession for its turn, and the frame times of a hand-over. */
const TURN_FRAMES = 3;
const HAND_OVER_FRAMES = 6;
/** Heartbeats or renewals that need more of the duty cycle leave too little for retries. */
const MAX_UPKEEP_SHARE = 0.6;

export function capacityOf({ roster, timing }: SwarmConfig, profile: SharedProfile): RadioCapacity {
  const { dutyCycle } = profile;
  const others = memberCount(roster) - allRobots(roster).length;
  const hasAirTime =
    !dutyCycle || burstMs(dutyCycle) >= TURN_FRAMES * frameAirMs(profile, USUAL_FRAME_BYTES);
  let robots = hasAirTime ? MAX_ROBOTS : 0;
  while (robots > 0 && introductionTimeMs(profile, robots + others) > LONGEST_INTRODUCTION_MS)
    robots -= 1;
  // With several acceptors, each robot has its place in the order of answers.
  const answers = roster.pads.some(robotsAccept) ? Math.floor(roster.robots.length / 2) : 0;
  const handOverMs = (HAND_OVER_FRAMES + answers) * timing.staggerMs;
  return { robots, handOverMs, retryMs: timing.retryMs };
}

export function capacityText({ robots, handOverMs, retryMs }: RadioCapacity): string {
  if (robots === 0) return 'the duty cycle leaves too little air time for a prompt hand-over';
  return (
    `up to ${plural(robots, 'robot')} on the channel; a hand-over takes about ${formatDuration(handOverMs)}, ` +
    `and ${formatDuration(retryMs)} more for each lost frame`
  );
}

export function capacityWarnings(config: SwarmConfig, profile: SharedProfile): string[] {
  const { roster, timing, timingProfile } = config;
  const members = memberCount(roster);
  const warnings = dutyWarnings(config, profile);
  if (introductionTimeMs(profile, members) > LONGEST_INTRODUCTION_MS)
    warnings.push(
      `${members} members are too many for one ${timingProfile} channel: if they all start ` +
        `together, the swarm may never form, and each leader election takes ${Math.round((members * timing.staggerMs) / 1000)} s; ` +
        'split the swarm into zones on separate channels, or use a faster radio',
    );
  return warnings;
}

function dutyWarnings(config: SwarmConfig, profile: SharedProfile): string[] {
  const { timing, links } = config;
  const share = profile.dutyCycle?.share ?? 1;
  const limit = `a duty cycle of ${formatPercent(share, 2)}`;
  const airMs = frameAirMs(profile, USUAL_FRAME_BYTES);
  const other = 'choose a channel with a higher limit';
  if (profile.dutyCycle && burstMs(profile.dutyCycle) < TURN_FRAMES * airMs)
    return [`at ${limit}, a robot can wait an hour for a free pad; ${other}, or a faster radio`];
  if (airMs / timing.beatMs > MAX_UPKEEP_SHARE * share)
    return [
      `${limit} does not allow a heartbeat every ${formatDuration(timing.beatMs)}, so robots may never dock` +
        (links.length > 1
          ? ` while only the serial radio works; ${other}`
          : `; set timing to a profile's name only, which adapts it to the duty cycle, or ${other}`),
    ];
  const pads = padsOfOneRadio(config);
  if (
    pads > 1 &&
    (pads * airMs) / renewAfterMs(dockedLeaseOf(timing), timing) > MAX_UPKEEP_SHARE * share
  )
    return [
      `at ${limit}, one radio cannot renew the leases of ${pads} occupied pads, so charges may end early; ` +
        `give each pad a controller with its own radio, or ${other}`,
    ];
  return [];
}

/** The most occupied pads for which a single module answers. */
function padsOfOneRadio(config: SwarmConfig): number {
  const { pads, robots } = config.roster;
  const hosted = pads.map(({ id }) => 1 + padsHostedBy(config, id).length);
  return Math.min(robots.length, Math.max(pads.filter(robotsAccept).length, ...hosted));
}

/** The time for all members to prove their liveness to each other when all start at once. */
function introductionTimeMs(profile: SharedProfile, members: number): number {
  const frames = members * (1 + Math.ceil(members / ANSWERS));
  const share = profile.listenBeforeTalk === null ? USABLE.deaf : USABLE.listening;
  return (frames * endToEndMs(profile, INTRODUCTION_BYTES)) / share;
}
