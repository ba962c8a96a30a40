/**
 * Validates `radio.serial` against the record of its module: unsupported settings, values out of
 * range, and missing or superfluous control lines.
 */

import type { Limit, ModuleKind, PortConfig, PortFile, SettingWarning } from './module-kind.ts';
import { type ModuleSelector, moduleOfFile } from './modules.ts';

/** The keys that validation reads by name. All other keys are module settings. */
type SettingsFile = ModuleSelector & PortFile;

interface SettingIssue {
  readonly key: string;
  /** The problem and its fix, separated by `; `, or only the fix. */
  readonly message: string;
}

const NOT_SETTINGS = ['driver', 'path', 'baud', 'module', 'dutyPercent', 'lines'];

export function validateSettings(file: SettingsFile): SettingIssue[] {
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

/** Warns of valid values that the module does not apply as written. */
export function settingWarningsOf(file: SettingsFile): SettingWarning[] {
  const warning = moduleOfFile(file).settingWarning?.(file);
  return warning ? [warning] : [];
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
