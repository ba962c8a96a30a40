/** The settings that a running member can change without a restart: levels, schedule and names. */

import { createHash } from 'node:crypto';
import {
  CHARGING_NUMBERS,
  type ChargingSettings,
  minuteOfDay,
  type NameIn,
  type ScheduleEntry,
  WEEKDAYS,
} from '../../src/roles/charging/index.ts';
import { robotCharging } from '../settings/defaults.ts';
import { isMapping } from '../settings/path.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';

export interface LiveSettings {
  /** The member's own levels. */
  readonly levels: Pick<ChargingSettings, NameIn<'window' | 'robot'>>;
  readonly schedule: readonly ScheduleEntry[];
  readonly timeZone?: string | undefined;
  /** Of all members, because a gateway publishes them for the others. */
  readonly names: NonNullable<SwarmConfig['names']>;
}

/** Settings sent over MQTT. They override those of one flashed configuration. */
export interface SettingsUpdate {
  /** Identifies the member and the flashing, so the update is void on other boards and after the next one. */
  readonly stamp: string;
  /** Must exceed that of the update in effect, which prevents replays. */
  readonly serial: number;
  readonly settings: LiveSettings;
}

const LEVELS = Object.entries(CHARGING_NUMBERS).flatMap(([name, { scope }]) =>
  scope === 'swarm' ? [] : name,
);

export function liveSettingsOf(config: SwarmConfig, id: string): LiveSettings {
  const own = Object.entries(robotCharging(config, id)).filter(([name]) => LEVELS.includes(name));
  const { schedule = [], timeZone } = config.charging;
  const levels = Object.fromEntries(own.sort()) as LiveSettings['levels'];
  return { levels, schedule, timeZone, names: config.names ?? [] };
}

/** Replaces all levels, so one that `settings` omits returns to its default. */
export function withLevels(charging: ChargingSettings, { levels }: LiveSettings): ChargingSettings {
  return { ...omit(charging, LEVELS), ...levels };
}

export function settingsDigest(settings: LiveSettings): string {
  return createHash('sha256').update(JSON.stringify(settings)).digest('hex').slice(0, 12);
}

/** The part of a valid, parsed swarm file that takes effect only at a start. */
export function withoutLiveSettings(file: Readonly<Record<string, unknown>>): object {
  const fixed = (members: unknown): unknown =>
    Array.isArray(members) ? members.map(fixedOfMember) : members;
  return {
    ...omit(file, ['charging', 'ssh']),
    robots: fixed(file.robots),
    pads: fixed(file.pads),
    charging: omit(file.charging ?? {}, [...LEVELS, 'schedule', 'timeZone']),
  };
}

function fixedOfMember(member: { readonly charging?: object }): object {
  return { ...omit(member, ['name', 'charging', 'ssh']), ...omit(member.charging ?? {}, LEVELS) };
}

function omit(value: object, names: readonly string[]): object {
  return Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name)));
}

/** Checks only the shape. The sender validated the swarm file that the values come from. */
export function isSettingsUpdate(value: unknown): value is SettingsUpdate {
  if (!isMapping(value) || !isMapping(value.settings)) return false;
  const { levels, schedule, timeZone = '', names } = value.settings;
  return (
    isText(value.stamp) &&
    Number.isSafeInteger(value.serial) &&
    areLevels(levels) &&
    ['requestBelow', 'chargeTo', 'criticalBelow'].every((name) => name in levels) &&
    isListOf(schedule, isWindow) &&
    isText(timeZone) &&
    isListOf(names, (pair) => isListOf(pair, isText) && pair.length === 2)
  );
}

function areLevels(value: unknown): value is object {
  const isLevel = ([name, level]: [string, unknown]): boolean =>
    LEVELS.includes(name) && typeof level === 'number' && level >= 0 && level <= 100;
  return isMapping(value) && Object.entries(value).every(isLevel);
}

function isWindow(value: unknown): boolean {
  if (!isMapping(value)) return false;
  const { from, to, by, days = [], park = false, ...levels } = value;
  const times = by === undefined ? [from, to] : 'chargeTo' in levels ? [by] : [null];
  return (
    times.every((time) => isText(time) && minuteOfDay(time) !== null) &&
    isListOf(days, (day) => WEEKDAYS.some((known) => known === day)) &&
    typeof park === 'boolean' &&
    areLevels(levels)
  );
}

function isText(value: unknown): value is string {
  return typeof value === 'string';
}

function isListOf(value: unknown, isItem: (item: unknown) => boolean): value is unknown[] {
  return Array.isArray(value) && value.every(isItem);
}
