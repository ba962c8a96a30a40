/**
 * Timing profiles: the protocol's timeouts, derived from a medium's frame time and the number of
 * members that share it. src/protocol/timing.ts describes each field.
 */

import type { Roster, Timing } from '../protocol/index.ts';
import { robotsAccept } from '../protocol/index.ts';
import {
  endToEndMs,
  frameAirMs,
  type RadioProfile,
  type SharedProfile,
  USUAL_FRAME_BYTES,
} from './profile.ts';
import { RADIO_PROFILES } from './profiles.ts';

/** The properties of a swarm that affect its timing profile. */
export interface Sharers {
  readonly robots: number;
  /** Robots accept for a pad, so several of them answer each ENTER. */
  readonly passive: boolean;
  /** A repeater resends each frame, and all members stay silent meanwhile. */
  readonly relayed: boolean;
  /** With a unicast link, the number of members that each get their own copy of a frame. */
  readonly unicastPeers?: number;
  /** The duty cycle that the timing must allow for, from 0 to 1. */
  readonly dutyShare?: number | undefined;
}

/** The properties that follow from the roster. */
export function sharersOf({ robots, pads }: Roster): Pick<Sharers, 'robots' | 'passive'> {
  return { robots: robots.length, passive: pads.some(robotsAccept) };
}

/** Measured over Mosquitto on one host; a hop takes well under a millisecond. */
export const LAN_TIMING: Timing = {
  beatMs: 300,
  idleFactor: 4,
  slotMs: 25,
  retryMs: 60,
  staggerMs: 0,
  leaseMs: 2000,
  stableMs: 3000,
  drift: 1e-3,
};

/** The lease outlasts a stall of several seconds. Robots with a program get it by default. */
export const WIFI_TIMING: Timing = { ...LAN_TIMING, leaseMs: 30_000 };

/** Outlasts a restart of a Wi-Fi router, which takes 60 to 90 s. */
const DOCKED_LEASE_MS = 180_000;

/** Fills in the default docked lease, for simulated bodies that run `speed` times real time. */
export function withDockedLease(timing: Timing, speed = 1): Required<Timing> {
  const usualMs = Math.max(timing.leaseMs, Math.round(DOCKED_LEASE_MS / speed));
  return { ...timing, dockedLeaseMs: timing.dockedLeaseMs ?? usualMs };
}

/** The lease, in frame times. A robot renews after a third of it. */
const LEASE_FRAMES = 120;
/**
 * Added for each robot that answers, so that renewals on a passive pad leave the channel mostly
 * free.
 */
const LEASE_FRAMES_PER_ANSWER = 4;

/**
 * Frame times per repeated frame: the original, the repetition, the hold-off after it, and jitter.
 */
const REPEATED_FRAMES = 4;

/** The timing for a medium that carries frames concurrently, each in `frameMs`. */
function paced(frameMs: number): Timing {
  return {
    beatMs: 20 * frameMs,
    idleFactor: 4,
    slotMs: 2 * frameMs,
    retryMs: 5 * frameMs,
    staggerMs: 0,
    leaseMs: LEASE_FRAMES * frameMs,
    stableMs: 200 * frameMs,
    drift: 1e-3,
  };
}

/**
 * The timing for a shared channel. Answers to one frame are staggered so that they do not overlap,
 * and a member stays silent once it has heard enough other answers.
 */
function shared(frameMs: number, { robots, passive, relayed }: Sharers): Timing {
  const takenMs = Math.ceil(relayed ? REPEATED_FRAMES * frameMs : frameMs);
  const answers = passive ? robots : 0;
  return {
    ...paced(takenMs),
    staggerMs: takenMs,
    leaseMs: (LEASE_FRAMES + LEASE_FRAMES_PER_ANSWER * answers) * takenMs,
  };
}

export const TIMING_PROFILES = [
  'lan',
  'wifi',
  'hc12',
  'sik',
  'lora-sf7',
  'lora-sf9',
  'xbee',
  'mars',
] as const;

export type TimingProfile = (typeof TIMING_PROFILES)[number];

/**
 * The time allowed for one datagram: twice the 0.5 ms that it is assumed to take between two Wi-Fi
 * stations, so that a round of answers leaves room for other frames.
 */
const DATAGRAM_MS = 1;
/** Unicast timing changes in steps of this many members, so that adding one rarely changes it. */
const UNICAST_STEP = 8;

/** The timing of a named profile for a swarm. */
export function timingOf(profile: TimingProfile, sharers: Sharers): Timing {
  if (profile === 'lan') return withUnicast(LAN_TIMING, sharers);
  if (profile === 'wifi') return withUnicast(WIFI_TIMING, sharers);
  return withUnicast(timingOfRadio(RADIO_PROFILES[profile], sharers), sharers);
}

/**
 * The copies of a frame occupy the network as one long frame occupies a shared channel. Unless the
 * timing allows for that, answers arrive after their timeouts, and the retries keep it overloaded.
 */
function withUnicast(timing: Timing, sharers: Sharers): Timing {
  const { unicastPeers = 0 } = sharers;
  if (unicastPeers <= UNICAST_STEP) return timing;
  const peers = UNICAST_STEP * Math.ceil(unicastPeers / UNICAST_STEP);
  const direct = { ...sharers, relayed: false };
  const { beatMs, slotMs, retryMs, staggerMs, stableMs } = shared(peers * DATAGRAM_MS, direct);
  // All members need the same lease, so it must not change when a robot is added.
  const { leaseMs } = shared(sharers.robots * DATAGRAM_MS, direct);
  return {
    ...timing,
    beatMs: Math.max(timing.beatMs, beatMs),
    slotMs: Math.max(timing.slotMs, slotMs),
    retryMs: Math.max(timing.retryMs, retryMs),
    staggerMs: Math.max(timing.staggerMs, staggerMs),
    stableMs: Math.max(timing.stableMs, stableMs),
    leaseMs: Math.max(timing.leaseMs, leaseMs),
  };
}

/** The timing of any radio profile for a swarm. */
export function timingOfRadio(radio: RadioProfile, sharers: Sharers): Timing {
  const frameMs = endToEndMs(radio, USUAL_FRAME_BYTES);
  if (radio.medium === 'switched') return paced(frameMs);
  return withinDutyCycle(shared(frameMs, sharers), radio, sharers.dutyShare);
}

/** The share of the leader's duty cycle for its heartbeats. The rest is for its turns and reports. */
const DUTY_FOR_BEATS = 0.4;

/** Slows down whatever repeats. Slots and answers still follow the speed of the medium. */
function withinDutyCycle(timing: Timing, radio: SharedProfile, dutyShare = 1): Timing {
  const beatMs = frameAirMs(radio, USUAL_FRAME_BYTES) / (DUTY_FOR_BEATS * dutyShare);
  const factor = Math.ceil(beatMs / timing.beatMs);
  return {
    ...timing,
    beatMs: factor * timing.beatMs,
    retryMs: factor * timing.retryMs,
    leaseMs: factor * timing.leaseMs,
    stableMs: factor * timing.stableMs,
  };
}
