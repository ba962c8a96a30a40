/**
 * Adapts a radio profile for emulated modules, by removing the delays that they model themselves.
 */
import type { SharedProfile } from '../../../src/radio/profile.ts';

/** A transparent modem ends a packet after this many byte times of silence (E32 manual, 6.2). */
export const SILENCE_BYTES = 3;

/** A baud rate at which bytes take no time. */
const AT_ONCE = Number.POSITIVE_INFINITY;

/**
 * Packets reach the air after the emulated UART, so the profile must not count the UART or the
 * driver's framing again. There is no size limit, because modules enforce their own and the jammer
 * has none.
 */
export function moduleAir(profile: SharedProfile, isTransparent: boolean): SharedProfile {
  const { uart, settleMs } = profile;
  const silenceMs = isTransparent ? (SILENCE_BYTES * 10_000) / uart.bitsPerSecond : 0;
  return {
    ...profile,
    mtuBytes: Number.POSITIVE_INFINITY,
    settleMs: Math.max(0, settleMs - silenceMs),
    uart: { ...uart, bitsPerSecond: AT_ONCE, framingBytes: 0, framingOnAir: false },
  };
}

/** The longest packet of a transparent modem, including the driver's framing. */
export function packetBytesOf({ mtuBytes, uart }: SharedProfile): number {
  return mtuBytes + (uart.framingOnAir ? uart.framingBytes : 0);
}
