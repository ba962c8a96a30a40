/**
 * The zod schema of `radio.serial` in swarm.yaml, built from the module records, and its conversion
 * to a `SerialConfig`.
 */

import * as z from 'zod';
import { DEFAULT_PROFILE } from '../../settings/defaults.ts';
import { isMapping } from '../../settings/path.ts';
import { described, optional, reject } from '../../settings/schema-kit.ts';
import type { LinkConfigs } from '../../settings/swarm-config.ts';
import type { TransportSettings } from '../transport.ts';
import type { Limit, ModuleKind, PortConfig, PortFile, Setting, Settings } from './module-kind.ts';
import {
  defaultTimingOf,
  isTransparent,
  MODULE_NAMES,
  MODULES,
  type ModuleName,
  type ModuleSelector,
  moduleOfFile,
  type SerialConfig,
} from './modules.ts';

const KINDS = Object.values(MODULES);

/** The schema lists these settings first, and all others in the order of the table. */
const LISTED_FIRST = ['channel', 'network', 'address', 'powerDbm', 'powerLevel'];

type SettingsOf<Name extends ModuleName> = (typeof MODULES)[Name]['settings'];
type SettingKey = { [Name in ModuleName]: keyof SettingsOf<Name> }[ModuleName];
type ValueOf<Own, Key> = Own extends Settings ? Own[Key & keyof Own]['example'] : never;
type SettingsShape = {
  [Key in SettingKey]: z.ZodOptional<z.ZodType<ValueOf<SettingsOf<ModuleName>, Key>>>;
};

/** The settings of all modules side by side. `validateSettings` checks which of them the module has. */
function settingsShape(): SettingsShape {
  const all: Settings = Object.assign({}, ...KINDS.map(({ settings }) => settings));
  const keys = unique([...LISTED_FIRST, ...Object.keys(all)]);
  return Object.fromEntries(keys.map((key) => [key, settingSchema(all[key]!)])) as SettingsShape;
}

function settingSchema({ type, description, example }: Setting): z.ZodType {
  const scalars = { integer: z.int, number: z.number, boolean: z.boolean };
  const schema: z.ZodType = typeof type === 'string' ? scalars[type]() : z.enum(type);
  return optional(schema, description, example);
}

/** For example `9600, 57600 for sik, 115200 for reyax and xbee`. */
function formatDefaultBauds(): string {
  const groups = Map.groupBy(MODULE_NAMES, (name) => MODULES[name].defaultBaud);
  return Array.from(groups, ([baud, names]) =>
    names.includes('plain') ? baud : `${baud} for ${names.join(' and ')}`,
  ).join(', ');
}

function unique<Item>(items: readonly Item[]): Item[] {
  return [...new Set(items)];
}

function line<const Names extends readonly [string, ...string[]]>(names: Names, what: string) {
  return optional(z.enum(names), what, names[0]);
}

const shape = {
  driver: described(
    z.enum(unique(KINDS.map(({ driver }) => driver))),
    `The protocol that the radio module uses on the serial port: ${unique(KINDS.map(({ protocol }) => protocol)).join(', ')}.`,
    'transparent',
  ),
  path: described(
    z.string().min(1),
    "The path of the serial port, in which %id is replaced with the member's ID.",
    '/dev/ttyUSB0',
  ),
  baud: optional(
    z.int().min(1200).max(1_000_000),
    `The baud rate of the serial port. Defaults to ${formatDefaultBauds()}.`,
    9600,
  ),
  module: optional(
    z.enum(MODULE_NAMES.filter(isTransparent)),
    'The type of radio module, for the transparent driver. Defaults to plain.',
    'hc12',
  ),
  dutyPercent: optional(
    z.number().min(0.1).max(100),
    'The duty cycle limit, as the percentage of time that a member may transmit. Use 100 for no limit. Defaults to the European ' +
      "limit for the configured channel if known, and otherwise to the timing profile's limit, which is usually 10.",
    1,
  ),
  ...settingsShape(),
  lines: optional(
    z.strictObject({
      set: line(
        ['rts', 'dtr'],
        "The serial control line that is wired to the module's configuration pin: SET (HC-12), M1 (E22), or M0 and M1 (E32).",
      ),
      aux: line(['cts', 'dsr'], "The serial control line that is wired to the module's AUX pin."),
    }),
    "The serial control lines that are wired to the module's pins.",
    { set: 'rts' },
  ),
};

/** All settings are on one level. The check rejects those that the selected module lacks. */
export const serialSchema = described(
  z.strictObject(shape).check((context) => {
    for (const { key, message } of validateSettings(context.value)) reject(context, message, [key]);
  }),
  'A radio module on a serial port.',
  { driver: 'transparent', path: '/dev/ttyUSB0', module: 'hc12' },
);

export type SerialFile = z.output<typeof serialSchema>;

/** Resolves a validated file. */
export function serialConfigOf(file: SerialFile): SerialConfig {
  const kind = moduleOfFile(file);
  const port = { path: file.path, baud: file.baud ?? kind.defaultBaud };
  return kind.configOf(file, port) as SerialConfig;
}

export const serialSettings: TransportSettings<LinkConfigs['serial'], SerialFile> = {
  schema: serialSchema,
  paths: [['path']],
  defaultProfile: (written) =>
    isMapping(written) ? defaultTimingOf(written as SerialFile) : DEFAULT_PROFILE,
  warnings(written, path) {
    const found = moduleOfFile(written).settingWarning?.(written);
    return found ? [{ path: [...path, found.key], what: found.what, fix: found.fix }] : [];
  },
  resolve(written, resolvePath) {
    const config = serialConfigOf(written);
    const { dutyPercent } = written;
    return {
      serial: { ...config, path: resolvePath(config.path) },
      dutyShare: dutyPercent === undefined ? null : dutyPercent / 100,
    };
  },
};

/** The keys that validation reads by name. All other keys are module settings. */
type SettingsFile = ModuleSelector & PortFile;

interface SettingIssue {
  readonly key: string;
  /** The problem and its fix, separated by `; `, or only the fix. */
  readonly message: string;
}

const NOT_SETTINGS = ['driver', 'path', 'baud', 'module', 'dutyPercent', 'lines'];

/**
 * Validates `radio.serial` against the record of its module: unsupported settings, values out of
 * range, and missing or superfluous control lines.
 */
function validateSettings(file: SettingsFile): SettingIssue[] {
  const kind = moduleOfFile(file);
  const found: SettingIssue[] = [];
  if (file.module !== undefined && file.driver !== 'transparent') {
    const message = `the ${file.driver} driver does not use this setting; remove it`;
    found.push({ key: 'module', message });
  }
  for (const [key, value] of Object.entries(file)) {
    const setting = kind.settings[key];
    if (setting === undefined && !NOT_SETTINGS.includes(key))
      found.push({ key, message: unknownSettingMessage(kind, key) });
    const limit = key === 'baud' ? kind.bauds && { oneOf: kind.bauds } : setting?.limit;
    const allowed = limit === undefined ? null : limitOf(limit, value as number);
    if (allowed !== null) found.push({ key, message: `${kind.label} accepts ${allowed}` });
  }
  return [...found, ...validateLines(file, kind)];
}

function unknownSettingMessage(kind: ModuleKind<PortConfig>, key: string): string {
  const known = Object.keys(kind.settings);
  if (known.length === 0) {
    const fix = 'remove it, or specify the module, for example module: hc12';
    return `cannot set ${key} because the module type is unknown; ${fix}`;
  }
  return `${kind.label} has no such setting; remove it (supported settings: ${known.join(', ')})`;
}

/** Describes the allowed values if `value` is not one of them, otherwise null. */
function limitOf(rule: Limit, value: number): string | null {
  if ('oneOf' in rule) return rule.oneOf.includes(value) ? null : `one of ${rule.oneOf.join(', ')}`;
  return value >= rule.from && value <= rule.to ? null : `${rule.from} to ${rule.to}`;
}

function validateLines(file: SettingsFile, kind: ModuleKind<PortConfig>): SettingIssue[] {
  const { lines = {} } = file;
  const pins = kind.setPins;
  const found: SettingIssue[] = [];
  if (lines.set !== undefined && pins === undefined) {
    const message = `${kind.label} has no configuration pin; remove lines.set`;
    found.push({ key: 'lines', message });
  }
  if (lines.aux !== undefined && !kind.hasAux) {
    found.push({ key: 'lines', message: `${kind.label} has no AUX pin; remove lines.aux` });
  }
  const first = Object.keys(file).find((key) => !NOT_SETTINGS.includes(key));
  if (pins !== undefined && lines.set === undefined && first !== undefined) {
    const what = `${kind.label} can be configured only through its ${pins}`;
    const fix = 'specify which serial control line you wired, for example lines: { set: rts }';
    found.push({ key: first, message: `${what}; ${fix}, or remove ${first}` });
  }
  return found;
}
