/** Splits a list such as `turtlebot4,rest=0,6` into the keys of a scenario's `battery`. */

import { chemistryLabeled } from '../../hardware/board/chemistry.ts';
import { isMapping } from '../settings/path.ts';

export type BatteryField = readonly [key: string, value: unknown];
type Exists = (path: string) => boolean;

/** What only simulations know. Members need none of it to find `gauge`, `charge` and `measured`. */
interface Context {
  readonly exists: Exists;
  readonly presets: readonly string[];
}

const MEMBER: Context = { exists: () => false, presets: [] };

export function chemistryNamed(name: unknown): string | undefined {
  if (typeof name !== 'string') return undefined;
  return name.trim().toLowerCase() === 'ideal' ? 'ideal' : chemistryLabeled(name);
}

/** Null if the value is neither a list nor a mapping. */
export function batteryEntries(value: unknown, context = MEMBER): BatteryField[] | null {
  if (typeof value !== 'string') return isMapping(value) ? Object.entries(value) : null;
  return withDecimalsJoined(partsOf(value, context.exists), context).map((part) =>
    isLog(part, context) ? ['log', part] : entryOf(part),
  );
}

/** A preset or a log replaces the descriptions before it, and other properties adjust them. */
export function isWholeBattery(entries: readonly BatteryField[]): boolean {
  return entries.some(([key]) => ['preset', 'log', 'recording'].includes(key));
}

function entryOf(part: string): BatteryField {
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
function withDecimalsJoined(parts: readonly string[], { exists }: Context): string[] {
  const joined: string[] = [];
  for (const part of parts) {
    const whole = `${joined.at(-1)},${part}`;
    const isDecimal = /^\w+ *=[\w ]*\d,\d[\w %]*$/.test(whole) && !exists(part);
    if (isDecimal) joined.splice(-1, 1, whole);
    else joined.push(part);
  }
  return joined;
}

/** A preset takes precedence over a file of the same name. */
function isLog(part: string, { exists, presets }: Context): boolean {
  if (presets.includes(part) || /^\w+ *=/.test(part)) return false;
  return /[./]/.test(part) || exists(part);
}

function typed(value: string): string | number | boolean {
  if (value === 'true' || value === 'false') return value === 'true';
  const number = Number(value.replace(',', '.'));
  return value !== '' && Number.isFinite(number) ? number : value;
}
