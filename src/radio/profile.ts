/** The types that describe a kind of radio. The known radios are in profiles.ts. */
import { type Airtime, airtimeMs, uartMs } from './airtime.ts';

/** The size that defines a frame time: a TOKEN for eight robots, with a margin (docs/inside/wire.md). */
export const USUAL_FRAME_BYTES = 40;

export type RadioProfile = SwitchedProfile | SharedProfile;

interface AnyProfile {
  /** The longest frame that the radio accepts. */
  readonly mtuBytes: number;
  /** Power at the receiver of a link whose gain is 0 dB. */
  readonly receivedDbm: number;
  /** A weaker signal is not heard. */
  readonly sensitivityDbm: number;
}

/** Independent links, as through a broker or by laser: full-duplex and without collisions. */
export interface SwitchedProfile extends AnyProfile {
  readonly medium: 'switched';
  /** The time from `send` until every receiver has the frame. */
  readonly hopMs: number;
  /** The maximum extra delay. Frames from one sender stay in order. */
  readonly jitterMs?: number;
  readonly stalls?: StallPattern | null;
  /** How many copies the network forwards. A frame needs one per receiver. Unlimited if absent. */
  readonly copiesPerSecond?: number | undefined;
}

/** A stall delays all frames from and to one member, without losing or reordering any. */
export interface StallPattern {
  /** The mean time between two stalls of one member. Longer than `maxMs`. */
  readonly everyMs: number;
  readonly minMs: number;
  readonly maxMs: number;
}

/** One half-duplex channel for all members. Simultaneous frames collide. */
export interface SharedProfile extends AnyProfile {
  readonly medium: 'shared';
  readonly airtime: Airtime;
  /** The serial link between the computer and its modem, at the sender and at each receiver. */
  readonly uart: Uart;
  /** From the last byte on the UART until the modem first tries to send. */
  readonly settleMs: number;
  /** How many frames the modem buffers in addition to the one that it is sending. */
  readonly queueFrames: number;
  readonly dutyCycle: DutyCycleRule | null;
  readonly listenBeforeTalk: ListenBeforeTalk | null;
  /** A frame survives a collision if the other signals together are at least this much weaker. */
  readonly captureDb: number;
  /**
   * For this long after a frame starts, a receiver still switches to one stronger by `captureDb`.
   */
  readonly syncMs: number;
}

export interface Uart {
  readonly bitsPerSecond: number;
  /** The bytes that the driver adds around a frame on the UART. */
  readonly framingBytes: number;
  /**
   * Whether the framing is transmitted too (transparent modems) or consumed by the modem
   * (commands).
   */
  readonly framingOnAir: boolean;
  /** The receive buffer of the modem, which fills while the UART is slower than the air. */
  readonly bufferBytes: number;
}

/** The share of each window that a station may spend transmitting. */
export interface DutyCycleRule {
  readonly share: number;
  readonly windowMs: number;
}

/** Carrier sense with random back-off, in the form of IEEE 802.15.4's unslotted CSMA-CA (6.2.5.1). */
export interface ListenBeforeTalk {
  /** The channel is busy if the total received power is at least this. */
  readonly senseDbm: number;
  /**
   * The time from finding the channel free to the first bit. A frame that starts then is missed.
   */
  readonly turnaroundMs: number;
  /** Before try k (from 0) the modem waits 0 .. 2^min(minExponent + k, maxExponent) - 1 slots. */
  readonly slotMs: number;
  readonly minExponent: number;
  readonly maxExponent: number;
  /** How many times the modem listens before it gives up. */
  readonly tries: number;
  /** Whether the modem then drops the frame or sends it anyway. */
  readonly afterwards: 'drop' | 'send';
}

/** A frame's transfer time on one UART. */
export function frameUartMs({ uart }: SharedProfile, bytes: number): number {
  return uartMs(uart.bitsPerSecond, bytes + uart.framingBytes);
}

/** A frame's time on air. */
export function frameAirMs({ airtime, uart }: SharedProfile, bytes: number): number {
  return airtimeMs(airtime, bytes + (uart.framingOnAir ? uart.framingBytes : 0));
}

/** The time from `send` to the receiver's computer, on an idle channel without back-off. */
export function endToEndMs(profile: RadioProfile, bytes: number): number {
  if (profile.medium === 'switched') return profile.hopMs;
  const turnaroundMs = profile.listenBeforeTalk?.turnaroundMs ?? 0;
  const { settleMs } = profile;
  return 2 * frameUartMs(profile, bytes) + settleMs + turnaroundMs + frameAirMs(profile, bytes);
}

/**
 * How long a frame keeps a module busy if the channel is free on the first try. A serial port's
 * `drain()` cannot tell, because USB adapters and modules buffer further bytes.
 */
export function busyMs(profile: SharedProfile, bytes: number): number {
  const turnaroundMs = profile.listenBeforeTalk?.turnaroundMs ?? 0;
  return frameUartMs(profile, bytes) + profile.settleMs + turnaroundMs + frameAirMs(profile, bytes);
}

/**
 * The time after which a frame is assumed to be over, even without a signal from the module. It
 * allows for the longest back-off and doubles the rest, because the completion signal (a UART line
 * or a polled pin) has a latency that no vendor specifies.
 */
export function longestBusyMs(profile: SharedProfile, bytes: number): number {
  return 2 * busyMs(profile, bytes) + longestBackOffMs(profile);
}

/** The worst-case sum of all listen-before-talk back-offs; 0 for a radio that does not listen. */
export function longestBackOffMs({ listenBeforeTalk: rule }: SharedProfile): number {
  if (rule === null) return 0;
  let slots = 0;
  for (let attempt = 0; attempt < rule.tries; attempt += 1) {
    slots += 2 ** Math.min(rule.minExponent + attempt, rule.maxExponent) - 1;
  }
  return slots * rule.slotMs;
}
