/** Splits a list such as `turtlebot4,rest=0,6` into the keys of a scenario's `battery`. */

import { ConfigError } from '../../../firmware/index.ts';
import { chemistryLabeled } from '../../../hardware/board/chemistry.ts';
import { parseScenario } from '../../../sim/file/index.ts';
import { BATTERY_PRESETS } from '../../../sim/index.ts';

export type Entry = readonly [key: string, value: unknown];
type Exists = (path: string) => boolean;

export function chemistryNamed(name: unknown): string | undefined {
  if (typeof name !== 'string') return undefined;
  return name.trim().toLowerCase() === 'ideal' ? 'ideal' : chemistryLabeled(name);
}

export function entriesOf(text: string, exists: Exists): Entry[] {
  return withDecimalsJoined(partsOf(text, exists), exists).map((part) =>
    isLog(part, exists) ? ['log', part] : entryOf(part),
  );
}

function entryOf(part: string): Entry {
  const [key = '', value] = part.split(/=(.*)/s).map((word) => word.trim());
  if (value !== undefined) return [key, typed(value)];
  return [chemistryNamed(key) ? 'chemistry' : 'preset', key];
}

/** A path at the start of the list may contain commas. */
function partsOf(text: string, exists: Exists): string[] {
  const parts = text.split(',');
  const count =
    1 + parts.findLastIndex((_, at) => at === 0 || exists(parts.slice(0, at + 1).join(',')));
  return [parts.slice(0, count).join(','), ...parts.slice(count)].map((part) => part.trim());
}

/** No preset or property starts with a digit, so such a part continues the number before it. */
function withDecimalsJoined(parts: readonly string[], exists: Exists): string[] {
  const lastPreset = parts.findLastIndex((part) =>
    Object.hasOwn(BATTERY_PRESETS, part.replace(/^preset *= */, '')),
  );
  const joined: string[] = [];
  for (const [at, part] of parts.entries()) {
    const whole = `${joined.at(-1)},${part}`;
    const isDecimal = /^\w+ *=[\w ]*\d,\d[\w %]*$/.test(whole) && !exists(part);
    // Release 0.4.0 ignored any word before a preset, so `step=2,5,rover` gets only a warning.
    if (isDecimal && (at > lastPreset || isValid(entryOf(whole)))) joined.splice(-1, 1, whole);
    else joined.push(part);
  }
  return joined;
}

function isValid([key, value]: Entry): boolean {
  // Voltages can be checked only together with the other properties.
  if (/^(?:empty|full|charger)Volts$/.test(key)) return typeof value === 'number';
  try {
    parseScenario(JSON.stringify({ battery: { [key]: value } }), '');
    return true;
  } catch (error) {
    if (error instanceof ConfigError) return false;
    throw error;
  }
}

/** A preset takes precedence over a file of the same name. */
function isLog(part: string, exists: Exists): boolean {
  if (Object.hasOwn(BATTERY_PRESETS, part) || /^\w+ *=/.test(part)) return false;
  return /[./]/.test(part) || exists(part);
}

function typed(value: string): string | number | boolean {
  if (value === 'true' || value === 'false') return value === 'true';
  const number = Number(value.replace(',', '.'));
  return value !== '' && Number.isFinite(number) ? number : value;
}
