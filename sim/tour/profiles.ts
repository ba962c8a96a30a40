/** Deployment profiles for comparisons: the network, the group size and the metric that matters. */
import type { Timing } from '../../src/protocol/index.ts';
import type { RadioProfile, SharedProfile, SwitchedProfile } from '../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { LAN_TIMING, timingOfRadio } from '../../src/radio/timing.ts';
import type { Medium, ProfileName } from './names.ts';

export interface Profile {
  readonly name: string;
  /** A description for the reader. */
  readonly what: string;
  readonly radio: RadioProfile;
  readonly medium: Medium;
  /** The typical group size. */
  readonly robots: number;
  /** Larger groups would not converge on this channel, or only after hours. */
  readonly maxRobots: number;
  /**
   * frames: channel cost per entry. delay: latency without contention. churn: progress while
   * members come and go.
   */
  readonly matters: 'frames' | 'delay' | 'churn';
  /** Unrelated large frames on each link; null for none. */
  readonly crossTraffic: {
    readonly frameMs: number;
    readonly load: number;
    readonly priority: boolean;
  } | null;
}

/**
 * IEEE 802.15.4g (SUN FSK): 50 kbit/s and packets of up to 2047 bytes. The overhead is 8 bytes of
 * preamble, 2 each of start of frame, header and checksum, and 9 of addresses. Listen-before-talk
 * is as at 2.4 GHz, with slots of a turnaround (1 ms) and 8 symbols.
 */
const STREET_RADIO: SharedProfile = {
  ...RADIO_PROFILES.xbee,
  airtime: { kind: 'bits', bitsPerSecond: 50_000, overheadBytes: 23 },
  mtuBytes: 2000,
  listenBeforeTalk: {
    senseDbm: -75,
    turnaroundMs: 1,
    slotMs: 1.16,
    minExponent: 3,
    maxExponent: 5,
    tries: 5,
    afterwards: 'drop',
  },
  syncMs: (10 * 8 * 1000) / 50_000,
};

/** Idle Wi-Fi. The latency is our assumption. */
const ROOM_RADIO: SwitchedProfile = { ...RADIO_PROFILES.lan, hopMs: 1 };

/** Frames of 9000 bytes at 100 Mbit/s, on links with 70 % load. */
const JUMBO_FRAMES = { frameMs: 0.72, load: 0.7 } as const;

const USUAL = {
  medium: 'broadcast',
  robots: 5,
  maxRobots: 128,
  matters: 'frames',
  crossTraffic: null,
} as const;

const SLOW = { ...USUAL, maxRobots: 16 } as const;

const SWITCH = {
  ...USUAL,
  radio: RADIO_PROFILES.lan,
  medium: 'unicast',
  robots: 8,
  matters: 'delay',
} as const;

/** Keyed by the value of `roost compare --profile`. Some names have two variants. */
export const PROFILES: Readonly<Record<ProfileName, readonly Profile[]>> = {
  lan: [
    {
      ...USUAL,
      name: 'lan',
      what: 'robots connected through an MQTT broker',
      radio: RADIO_PROFILES.lan,
    },
  ],
  hc12: [
    {
      ...SLOW,
      name: 'hc12',
      what: 'robots with HC-12 radios, which have no carrier sensing',
      radio: RADIO_PROFILES.hc12,
    },
  ],
  'lora-sf7': [
    {
      ...SLOW,
      name: 'lora-sf7',
      what: 'robots with LoRa radios',
      radio: RADIO_PROFILES['lora-sf7'],
    },
  ],
  streetlights: [
    {
      ...USUAL,
      maxRobots: 64,
      name: 'streetlights',
      what: 'street lights that are all within radio range of each other',
      radio: STREET_RADIO,
      robots: 50,
    },
  ],
  'ar-room': [
    {
      ...USUAL,
      name: 'ar-room',
      what: 'AR headsets in one room, with little contention',
      radio: ROOM_RADIO,
      matters: 'delay',
    },
  ],
  mars: [
    {
      ...USUAL,
      name: 'mars',
      what: 'an interplanetary link with a one-way delay of ten minutes',
      radio: RADIO_PROFILES.mars,
      medium: 'unicast',
    },
  ],
  manet: [
    {
      ...SLOW,
      name: 'manet',
      what: 'a mobile ad hoc network whose members join and leave without notice',
      radio: RADIO_PROFILES.xbee,
      robots: 7,
      matters: 'churn',
    },
  ],
  switch: [
    {
      ...SWITCH,
      name: 'switch',
      what: 'computers on a network switch that is loaded with 9 kB frames and forwards in arrival order',
      crossTraffic: { ...JUMBO_FRAMES, priority: false },
    },
    {
      ...SWITCH,
      name: 'switch, with priority',
      what: 'computers on a network switch that is loaded with 9 kB frames and forwards small frames first',
      crossTraffic: { ...JUMBO_FRAMES, priority: true },
    },
  ],
};

/** The timeouts for a swarm of this size under a profile. */
export function timingAt({ radio }: Profile, robots: number): Timing {
  const isQuick = radio.medium === 'switched' && radio.hopMs < LAN_TIMING.retryMs / 10;
  return isQuick ? LAN_TIMING : timingOfRadio(radio, { robots, passive: false, relayed: false });
}
