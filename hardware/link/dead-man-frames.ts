/**
 * The wire format of the dead-man in Roost's firmware: Firmata sysex 0x0B, a subcommand and its
 * arguments. Every byte is below 0x80, and 14-bit numbers have their low 7 bits first.
 */

import type { DeadManState } from './board-link.ts';
import { FIRMATA } from './frames.ts';
import { type Channel, firstRegisterOf, PCA9685 } from './guard.ts';

const ARM = 0x01;
const GRANT = 0x02;
const QUERY = 0x03;
const ARM_REGISTER = 0x04;

/** The largest 14-bit value. */
export const MAX_GRANT_MS = 0x3fff;
/** Flags, beat, remaining (2), trips (2), cause, pins, timeout (2). */
const STATE_BYTES = 10;

export type Sysex = readonly number[];

/** Guards a pin and sets it to its safe level. */
export function armFrame(pin: number, safe: 0 | 1, timeoutMs: number): Sysex {
  return [FIRMATA.roost, ARM, pin, safe, ...low14(timeoutMs)];
}

/** Guards the register that switches a channel off. */
export function armChannelFrame(channel: Channel, timeoutMs: number): Sysex {
  const register = firstRegisterOf(channel) + PCA9685.registersPerChannel - 1;
  const numbers = [register, PCA9685.fullOff, timeoutMs];
  return [FIRMATA.roost, ARM_REGISTER, channel.address, ...numbers.flatMap(low14)];
}

/** `beat` is the grant's sequence number, modulo 128. */
export function grantFrame(beat: number, forMs: number): Sysex {
  return [FIRMATA.roost, GRANT, beat & 0x7f, ...low14(forMs)];
}

export function queryFrame(): Sysex {
  return [FIRMATA.roost, QUERY];
}

/** Parses a complete sysex message, including its delimiters; null if it is not a state report. */
export function readState(message: Uint8Array): DeadManState | null {
  const [start, command, word, ...rest] = message;
  if (start !== FIRMATA.startSysex || command !== FIRMATA.roost || word !== QUERY) return null;
  const data = rest.slice(0, -1);
  if (data.length < STATE_BYTES) return null;
  const [flags, beat, left0, left1, trips0, trips1, cause, guardedPins, timeout0, timeout1] =
    data as [number, number, number, number, number, number, number, number, number, number];
  return {
    armed: (flags & 1) !== 0,
    tripped: (flags & 2) !== 0,
    granted: (flags & 4) !== 0,
    beat,
    remainingMs: left0 | (left1 << 7),
    trips: trips0 | (trips1 << 7),
    resetCause: cause,
    guardedPins,
    timeoutMs: timeout0 | (timeout1 << 7),
  };
}

function low14(value: number): [number, number] {
  const whole = Math.max(0, Math.min(MAX_GRANT_MS, Math.floor(value)));
  return [whole & 0x7f, whole >> 7];
}
