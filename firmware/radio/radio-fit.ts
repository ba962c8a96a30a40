/**
 * Checks whether a swarm fits its shared radio, and whether the module's settings match the timing
 * profile. `roost check` prints the warnings, and each member logs them at start-up. The capacity, for
 * `roost check` and `roost plan`, is how many robots the radio can serve and how fast.
 *
 * Timeouts come from the timing profile, so a module that is configured to be slower makes every
 * reply late.
 */

import { formatDuration, formatPercent, plural } from '../../src/common/format.ts';
import {
  allRobots,
  dockedLeaseOf,
  MAX_ROBOTS,
  memberCount,
  type Roster,
  renewAfterMs,
  requestNumber,
  robotsAccept,
} from '../../src/protocol/index.ts';
import { burstMs } from '../../src/radio/duty-budget.ts';
import {
  endToEndMs,
  frameAirMs,
  type SharedProfile,
  USUAL_FRAME_BYTES,
} from '../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import type { TimingProfile } from '../../src/radio/timing.ts';
import { FrameCodec } from '../../src/wire/frame.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import { padsHostedBy, type SwarmConfig, serialLink } from '../settings/swarm-config.ts';
import { bandLimitOf, dutyShareOf } from './serial/band.ts';
import { moduleOf, type SerialConfig } from './serial/modules.ts';
import { driverOf } from './serial/open.ts';

/** The number of robots that a TOKEN reports on in a large swarm. */
const REPORTED_ROBOTS = 12;

/** A module may be slower than its timing profile by this factor without harm. */
const TOLERANCE = 1.25;
/** With a lower duty cycle than this, a swarm soon runs out of air time. */
const AMPLE_DUTY_SHARE = 0.1;

/** The highest factory setting among the usual modules. */
const FACTORY_DBM = 22;

/** The duty-cycle window where the timing profile has none (ETSI EN 300 220-1). */
const HOUR_MS = 3_600_000;

/**
 * The swarm's timing profile, adjusted for its module and band. Null if the channel is not shared.
 */
export function sharedProfile({
  timingProfile,
  links,
}: Pick<SwarmConfig, 'timingProfile' | 'links'>): SharedProfile | null {
  const profile = RADIO_PROFILES[timingProfile as keyof typeof RADIO_PROFILES];
  if (profile?.medium !== 'shared') return null;
  const radio = serialLink(links);
  if (radio === undefined) return profile;
  const { serial } = radio;
  const kind = moduleOf(serial);
  const share = dutyShareOf(radio, profile.dutyCycle?.share);
  const listens = profile.airtime.kind !== 'lora' || kind.listensOnLora?.(serial);
  const { windowMs } = profile.dutyCycle ?? { windowMs: HOUR_MS };
  return {
    ...profile,
    airtime: kind.airtime?.(serial, profile.airtime) ?? profile.airtime,
    dutyCycle: share < 1 ? { share, windowMs } : null,
    listenBeforeTalk: listens ? profile.listenBeforeTalk : null,
  };
}

/** Warnings about the swarm's radio, one sentence each. Empty for MQTT. */
export function radioWarnings(config: SwarmConfig): string[] {
  const link = serialLink(config.links);
  const profile = sharedProfile(config);
  if (link === undefined || profile === null) return [];
  const { serial, dutyShare } = link;
  const slow = slowModuleWarning(serial, config.timingProfile, profile);
  const warnings = [
    slow,
    dutyCycleWarning(serial, dutyShare),
    powerWarning(serial, dutyShare),
  ].filter((one) => one !== null);
  const members = memberCount(config.roster);
  const sizeWarning = moduleOf(serial).swarmSizeWarning?.(members);
  if (sizeWarning) warnings.push(sizeWarning);
  // A slow module needs other settings first.
  if (slow === null) warnings.push(...capacityWarnings(config, profile));
  const { mtuBytes } = driverOf(serial, profile, STOPPED_TIMELINE);
  const tokenBytes = largestTokenBytes(config.roster);
  if (tokenBytes > mtuBytes)
    warnings.push(
      `a token can grow to ${tokenBytes} bytes when all robots are waiting, but this radio's frames are ` +
        `limited to ${mtuBytes} bytes, so the token could not be passed on; put fewer robots in the zone, or use another radio`,
    );
  return warnings;
}

function slowModuleWarning(
  serial: SerialConfig,
  timing: TimingProfile,
  profile: SharedProfile,
): string | null {
  const driver = driverOf(serial, profile, STOPPED_TIMELINE);
  const packed = driver.pack(new Uint8Array(USUAL_FRAME_BYTES)).length;
  const ratio =
    endToEndMs(driver.profile, packed) / endToEndMs(RADIO_PROFILES[timing], USUAL_FRAME_BYTES);
  if (ratio <= TOLERANCE) return null;
  return (
    `with these module settings, a frame takes ${ratio.toFixed(1)} times as long as the ${timing} timing profile ` +
    'assumes, so replies arrive late; configure a faster air rate, or set timing to a profile that matches the module'
  );
}

/**
 * Checks the European duty cycle. If `dutyShare` is null, members apply it where the band is known.
 */
function dutyCycleWarning(serial: SerialConfig, dutyShare: number | null): string | null {
  const kind = moduleOf(serial);
  const band = bandLimitOf(serial);
  if (band === null) return dutyShare === null ? (kind.unknownBandWarning?.(serial) ?? null) : null;
  const { mhz, share } = band;
  const allowed = `the European duty cycle limit at ${Number(mhz.toFixed(3))} MHz is ${formatPercent(share, 2)}`;
  const hint = kind.bandHint === undefined ? '' : `${kind.bandHint}, or `;
  if (dutyShare !== null)
    return dutyShare <= share
      ? null
      : `${allowed}, but dutyPercent allows ${formatPercent(dutyShare, 2)}; ${hint}lower dutyPercent unless your country permits this`;
  if (share >= AMPLE_DUTY_SHARE) return null;
  return `${allowed}, which slows the swarm down; ${hint}set dutyPercent if your country has a higher limit`;
}

/** An owner who states a duty cycle for an unknown band is responsible for its power too. */
function powerWarning(serial: SerialConfig, dutyShare: number | null): string | null {
  if (!('powerDbm' in serial.module)) return null;
  const { powerDbm } = serial.module;
  const band = bandLimitOf(serial);
  if (band !== null) {
    if ((powerDbm ?? FACTORY_DBM) <= band.dbm) return null;
    const given = powerDbm === null ? 'not set, and modules ship with 20 dBm or more' : powerDbm;
    return `the European power limit at ${Number(band.mhz.toFixed(3))} MHz is ${band.dbm} dBm, but powerDbm is ${given}; set it to at most ${band.dbm} unless your country permits more`;
  }
  const hasFrequency = moduleOf(serial).frequenciesMhz?.(serial).length;
  if (hasFrequency || dutyShare !== null || powerDbm !== null) return null;
  return `Europe allows 10 dBm at 433 MHz and mostly 14 dBm at 868 MHz, but modules ship with 20 dBm or more; set powerDbm, or state dutyPercent if the module already meets your country's limits`;
}

/**
 * The longest possible frame: a TOKEN with large counters, and all robots but its receiver queued.
 */
function largestTokenBytes(roster: Roster): number {
  const robots = roster.robots.length;
  const fence = { epoch: 0xffff, counter: 0xffff_ffff };
  const codec = new FrameCodec({
    crypto: nodeCrypto,
    swarmKey: new Uint8Array(32),
    keyId: 1,
    swarm: 'any',
    zone: 'any',
    roster,
  });
  const reportedRobots = robots <= 16 ? robots : REPORTED_ROBOTS;
  const frame = codec.seal(
    { source: 0, boot: 0xffff, sequence: 1 },
    {
      kind: 'token',
      pad: 0,
      to: robots - 1,
      toBoot: 0xffff,
      fence,
      released: { ...fence, counter: fence.counter - 2 },
      lastServed: Array.from({ length: robots }, (_, robot) =>
        robot < reportedRobots ? requestNumber(200 + 10 * robot, 10_000 + 100 * robot) : 0,
      ),
      queue: Array.from({ length: robots - 1 }, (_, robot) => ({
        robot,
        life: 3,
        urgency: 3 as const,
        overtaken: 4,
      })),
    },
  );
  return frame?.length ?? Number.POSITIVE_INFINITY;
}

/** A timeline that never runs, for drivers that are only asked for their limits. */
const STOPPED_TIMELINE = { nowMs: 0, at: () => {} };

interface RadioCapacity {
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

/** Null without a serial radio. */
export function radioCapacity(config: SwarmConfig): RadioCapacity | null {
  const { roster, timing, links } = config;
  const profile = serialLink(links) && sharedProfile(config);
  if (!profile) return null;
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

function capacityWarnings(config: SwarmConfig, profile: SharedProfile): string[] {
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
