/**
 * The record that describes one kind of serial radio module: its settings, their limits, its band,
 * its air time and its driver. modules.ts lists all records.
 *
 * Every member loads the records at start-up, so settings are plain data. Only schema.ts turns them
 * into zod schemas.
 */

import type { Airtime } from '../../../src/radio/airtime.ts';
import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import type { TimingProfile } from '../../../src/radio/timing.ts';
import type { ModuleDriver } from './driver.ts';
import type { InputLine, OutputLine } from './port.ts';

export interface ModuleKind<Config extends PortConfig, Own extends Settings = Settings> {
  /** The value of `driver:`. Transparent modules share one driver and are selected by `module:`. */
  readonly driver: Config['driver'];
  /** The driver's protocol, for the description of `driver:` in the schema. */
  readonly protocol: string;
  /** The module's name in messages, with its article. */
  readonly label: string;
  readonly defaultBaud: number;
  /** The baud rates that the module supports. Absent: any. */
  readonly bauds?: readonly number[];
  /** The module's settings, in the order in which messages list them. */
  readonly settings: Own;
  /** The pins that `lines.set` drives. The module accepts settings only through them. */
  readonly setPins?: string;
  readonly hasAux?: true;
  /** The share of time that the module transmits by itself. It counts against the duty cycle. */
  readonly idleShare?: number;
  /** Advice added to duty-cycle warnings. */
  readonly bandHint?: string;

  /** The timing profile of a swarm that names none. `file` may not be validated yet. */
  defaultTiming(file: ModuleFile<Own>): TimingProfile;
  /** Resolves a validated file. A setting that is null leaves the module's value unchanged. */
  configOf(file: ModuleFile<Own>, port: Omit<PortConfig, 'driver'>): Config;
  /** Creates the driver. Does no I/O, so `roost check` can ask the driver for its limits. */
  open(config: Config, profile: SharedProfile, timeline: Timeline): ModuleDriver;

  /** Warns of a valid value that the module does not apply as written. */
  settingWarning?(file: ModuleFile<Own>): SettingWarning | null;
  /** Warns if the module is unsuitable for this many members. */
  swarmSizeWarning?(members: number): string | null;
  /** Warns if the band is unknown and the file has no `dutyPercent`. */
  unknownBandWarning?(config: Config): string | null;
  /** The centre frequencies that the settings can mean. Empty if they do not specify one. */
  frequenciesMhz?(config: Config): readonly number[];
  /** The width of the signal. Null or absent: 125 kHz. */
  bandwidthKhz?(config: Config): number | null;
  /** The air time with these settings. `assumed` is the timing profile's, and the default. */
  airtime?(config: Config, assumed: Airtime): Airtime;
  /** Whether the module listens before it talks under a LoRa profile. Absent: it does not. */
  listensOnLora?(config: Config): boolean;
}

/** What the resolved configuration of every module has. */
export interface PortConfig {
  readonly driver: string;
  /** The serial port. %id is replaced with the member's id before the port is opened. */
  readonly path: string;
  /** Bits per second between computer and module, at 8N1. */
  readonly baud: number;
}

/**
 * One key of `radio.serial`. The schema is flat, so modules that use the same key must agree on
 * everything except `limit`.
 */
export interface Setting<Value = number | boolean | string> {
  /** A list is an enumeration. */
  readonly type: 'integer' | 'number' | 'boolean' | readonly string[];
  readonly description: string;
  readonly example: Value;
  readonly limit?: Limit;
}

export type Settings = Readonly<Record<string, Setting>>;

export type Limit =
  { readonly from: number; readonly to: number } | { readonly oneOf: readonly number[] };

type SettingValues<Own extends Settings> = {
  readonly [Key in keyof Own]?: Own[Key]['example'] | undefined;
};

/** The keys of `radio.serial` that describe the port and its wiring. */
export interface PortFile {
  readonly baud?: number | undefined;
  readonly lines?:
    | { readonly set?: OutputLine | undefined; readonly aux?: InputLine | undefined }
    | undefined;
}

/** `radio.serial` as one module reads it. */
export type ModuleFile<Own extends Settings> = PortFile &
  (string extends keyof Own ? unknown : SettingValues<Own>);

export interface SettingWarning {
  readonly key: string;
  readonly what: string;
  readonly fix: string;
}

export function integerSetting(
  description: string,
  example: number,
  limit: Limit,
): Setting<number> {
  return { type: 'integer', description, example, limit };
}

export const UINT16: Limit = { from: 0, to: 65_535 };

/** Settings that several modules have, each with its own limit. */
export const COMMON = {
  channel: (limit: Limit) =>
    integerSetting('The radio channel, which must be the same for all members.', 3, limit),
  network: (limit: Limit) =>
    integerSetting('The network ID, which must be the same for all members.', 7, limit),
  address: (limit: Limit) =>
    integerSetting('The module address, which must be the same for all members.', 0, limit),
  powerDbm: (limit: Limit) => integerSetting('The transmit power in dBm.', 14, limit),
  airRate: (limit: Limit) => integerSetting('The air data rate in bits per second.', 4800, limit),
};
