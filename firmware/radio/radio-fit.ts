/**
 * Checks whether a swarm fits its shared radio, and whether the module's settings match the timing
 * profile. `roost check` prints the warnings, and each member logs them at start-up.
 *
 * Timeouts and air-time accounting come from the timing profile. A module configured to be slower
 * makes every reply late, and exceeds the band's duty cycle unnoticed.
 */

import { memberCount, type Roster, requestNumber } from '../../src/protocol/index.ts';
import { endToEndMs, type SharedProfile } from '../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { formatPercent } from '../../src/runtime/format.ts';
import { FrameCodec } from '../../src/wire/frame.ts';
import { type SwarmConfig, serialLink } from '../config/swarm-config.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import { bandLimitOf } from './serial/band.ts';
import type { SerialConfig } from './serial/config.ts';
import { moduleOf } from './serial/modules.ts';
import { driverOf } from './serial/open.ts';

/** A HELLO or a WELCOME with a few answers. */
const INTRODUCTION_BYTES = 50;
/**
 * The HELLOs that one WELCOME answered when the limit below was measured. Also the number of robots
 * that a TOKEN reports on in a large swarm.
 */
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

/** The frame size that the timing profiles assume (src/radio/timing.ts). */
const FRAME_BYTES = 40;
/** A module may be slower than its timing profile by this factor without harm. */
const TOLERANCE = 1.25;
/** With a lower duty cycle than this, a swarm soon runs out of air time. */
const AMPLE_DUTY_SHARE = 0.1;
const MIN_SHARE = 0.001;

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
  const allowed = radio.dutyShare ?? bandLimitOf(serial)?.share ?? profile.dutyCycle?.share ?? 1;
  const share =
    kind.idleShare !== undefined && allowed < 1
      ? Math.max(MIN_SHARE, allowed - kind.idleShare)
      : allowed;
  const listens = profile.airtime.kind !== 'lora' || kind.listensOnLora?.(serial);
  const { windowMs } = profile.dutyCycle ?? { windowMs: HOUR_MS };
  return {
    ...profile,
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
  const warnings = settingWarnings(serial, config.timingProfile, profile, dutyShare);
  const members = memberCount(config.roster);
  const sizeWarning = moduleOf(serial).swarmSizeWarning?.(members);
  if (sizeWarning) warnings.push(sizeWarning);
  const introductionMs = introductionTimeMs(profile, members);
  if (introductionMs > LONGEST_INTRODUCTION_MS)
    warnings.push(
      `${members} members are too many for one ${config.timingProfile} channel: if they all start ` +
        `together, the swarm may never form, and each leader election takes ${seconds(members * config.timing.staggerMs)}; ` +
        'split the swarm into zones on separate channels, or use a faster radio',
    );
  const { mtuBytes } = driverOf(serial, profile, STOPPED_TIMELINE);
  const tokenBytes = largestTokenBytes(config.roster);
  if (tokenBytes > mtuBytes)
    warnings.push(
      `a token can grow to ${tokenBytes} bytes when all robots are waiting, but this radio's frames are ` +
        `limited to ${mtuBytes} bytes, so the token could not be passed on; put fewer robots in the zone, or use another radio`,
    );
  return warnings;
}

/** `timing` is the name of the profile, and `dutyShare` is the duty cycle from the swarm file. */
function settingWarnings(
  serial: SerialConfig,
  timing: string,
  profile: SharedProfile,
  dutyShare: number | null,
): string[] {
  const warnings: string[] = [];
  const driver = driverOf(serial, profile, STOPPED_TIMELINE);
  const airtime = moduleOf(serial).airtime?.(serial, profile.airtime) ?? profile.airtime;
  const packed = driver.pack(new Uint8Array(FRAME_BYTES)).length;
  const ratio =
    endToEndMs({ ...driver.profile, airtime }, packed) / endToEndMs(profile, FRAME_BYTES);
  if (ratio > TOLERANCE)
    warnings.push(
      `with these module settings, a frame takes ${ratio.toFixed(1)} times as long as the ${timing} timing profile ` +
        'assumes, so replies arrive late and air time is undercounted; ' +
        'configure a faster air rate, or set timing to a profile that matches the module',
    );
  const air = dutyCycleWarning(serial, dutyShare);
  return air === null ? warnings : [...warnings, air];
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
  return `${allowed}, which leaves members little air time; ${hint}set dutyPercent if your country has a higher limit`;
}

/** The time for all members to prove their liveness to each other when all start at once. */
function introductionTimeMs(profile: SharedProfile, members: number): number {
  const frames = members * (1 + Math.ceil(members / ANSWERS));
  const share = profile.listenBeforeTalk === null ? USABLE.deaf : USABLE.listening;
  return (frames * endToEndMs(profile, INTRODUCTION_BYTES)) / share;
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
  const reportedRobots = robots <= 16 ? robots : ANSWERS;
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

function seconds(ms: number): string {
  return `${Math.round(ms / 1000)} s`;
}
