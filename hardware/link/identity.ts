/** Identifies a board's firmware, and explains why an unsuitable one cannot be used. */

import type { LinkPlan } from './board-link.ts';
import { FIRMATA } from './frames.ts';

/** The firmware's name and version, as reported by the board. */
export interface Identity {
  readonly name: string;
  readonly major: number;
  readonly minor: number;
  /** The Firmata protocol version. */
  readonly protocol: { readonly major: number; readonly minor: number };
}

export const OWN_FIRMWARE = 'RoostFirmata';
/** Versions of Roost's firmware with the same major number are compatible. */
const OWN_MAJOR = 1;
/** The first version that can guard I2C registers. */
const BUS_GUARD_MINOR = 2;

/**
 * Parses a complete sysex message, including its delimiters; null if it is not a firmware report.
 */
export function readFirmware(message: Uint8Array): Omit<Identity, 'protocol'> | null {
  const [start, command, major = 0, minor = 0, ...rest] = message;
  if (start !== FIRMATA.startSysex || command !== FIRMATA.queryFirmware) return null;
  let name = '';
  for (let i = 0; i + 1 < rest.length - 1; i += 2)
    name += String.fromCharCode((rest[i]! | (rest[i + 1]! << 7)) & 0xff);
  return { name, major, minor };
}

/** Why this firmware cannot be used, with a suggested fix; null if it can. */
export function firmwareProblem(identity: Identity, plan: LinkPlan, port: string): string | null {
  const { protocol } = identity;
  const found = `the board at ${port} runs ${describe(identity)}`;
  if (protocol.major !== 2)
    return `${found} with Firmata ${protocol.major}.${protocol.minor}, but Firmata 2 is required; ${flashHint(port)}`;
  if (plan.deadMan.kind !== 'firmware') return null;
  if (identity.name !== OWN_FIRMWARE)
    return `${found}, which leaves outputs on if this process dies; ${OWN_FIRMWARE} is required, and also supports servos and the HC-SR04, so ${flashHint(port)}`;
  if (identity.major !== OWN_MAJOR)
    return `${found}, but this version of Roost requires ${OWN_FIRMWARE} ${OWN_MAJOR}; ${flashHint(port)}`;
  return null;
}

/** Null if this version of Roost's firmware can guard outputs on the I2C bus, or else the fix. */
export function busGuardProblem(identity: Identity, port: string): string | null {
  if (identity.minor >= BUS_GUARD_MINOR) return null;
  return `${describe(identity)} cannot guard I2C devices, so ${flashHint(port)}`;
}

/** Such as `RoostFirmata 1.0`. */
export function describe({ name, major, minor }: Identity): string {
  const short = name.replace(/\.(ino|cpp)$/, '');
  return `${printable(short) || 'unnamed firmware'} ${major}.${minor}`;
}

/** The hint for installing Roost's firmware (docs/start/hardware.md). */
export function flashHint(port: string): string {
  return `install the firmware with: roost flash --arduino ${port}`;
}

/** A name received from the board may contain arbitrary bytes. */
function printable(text: string): string {
  return text.replace(/[^\x20-\x7e]/g, '').slice(0, 40);
}
