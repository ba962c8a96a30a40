/**
 * Reads a log's cells: numbers, flags, timestamps, and the names in its header. An unreadable number
 * or flag is NaN.
 */

const NUMBER = /^([-+]?(?:\d[\d.,']*|[.,]\d+)(?:e[-+]?\d+)?) ?(%|[a-zµ]{1,7})?$/i;
const MAX_QUOTED_CHARACTERS = 40;

export function quotedCell(cell: string): string {
  return JSON.stringify(cell.slice(0, MAX_QUOTED_CHARACTERS));
}

export function isNumber(cell: string): boolean {
  return NUMBER.test(cell);
}

export function unitIn(cell: string): string {
  return NUMBER.exec(cell)?.[2]?.toLowerCase() ?? '';
}

/** A single cell such as 1,200 does not show what its comma means, so the column decides. */
export function numbersIn(cells: readonly string[]): number[] {
  const texts = cells.map((cell) => NUMBER.exec(cell)?.[1] ?? 'NaN');
  const isGrouping = (mark: string, grouped: RegExp): boolean => {
    const marked = texts.filter((text) => text.includes(mark));
    if (!marked.every((text) => grouped.test(text))) return false;
    const plain = texts.filter((text) => /^-?\d{3}$/.test(text));
    const follows999 = plain.length > 0 && marked.some((text) => /^-?1\D/.test(text));
    const hasZero = marked.some((text) => text.endsWith('0'));
    return (follows999 && hasZero) || marked.some((text) => /[.,].*[.,]/.test(text));
  };
  const commas = isGrouping(',', /^[-+]?[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/) ? ',' : '';
  const points = isGrouping('.', /^[-+]?[1-9]\d{0,2}(\.\d{3})+(,\d+)?$/) ? '.' : '';
  const grouping = new RegExp(`['${commas}${points}]`, 'g');
  return texts.map((text) => {
    const value = Number(text.replace(grouping, '').replace(',', '.'));
    return Math.abs(value) < 1e20 ? value : Number.NaN;
  });
}

const CHARGING =
  /^(1([.,]0+)?|t(rue)?|y(es)?|on|ja|wahr|oui|vrai|s[ií]|c|ac|cc|cv|(\w+[ _])?ch(r?g|arg(e|ed|ing))|full|docked|plugged( in)?|connected|bulk|absorption|float|trickle|laden)$/i;
const NOT_CHARGING =
  /^(0([.,]0+)?|-1|f(alse)?|no?|off|nein|falsch|non|faux|d|(\w+[ _])?d(is)?ch(r?g|arg(e|ing))|not[ _-]?charging|un(docked|plugged)|disconnected|(on )?battery|idle|rest|away|work(ing)?|driving|running|moving|cleaning|waiting|entladen)$/i;

export function flagIn(cell: string): number {
  if (NOT_CHARGING.test(cell)) return -1;
  return CHARGING.test(cell) ? 1 : Number.NaN;
}

export const DAY_S = 86_400;
const CLOCK =
  /(?<!\d)(\d{1,4}):(\d\d?)(?::(\d\d?))?(?:[.,:](\d+))? ?(?:([ap])\.?m\b\.?)? ?(?:z|utc|gmt|[a-z]{1,3}[sde]t\b)? ?(?:([-+])(\d\d):?(\d\d)?)?/i;
/** As in file names: 20240131T235900 or 2024-01-31_23-59-00. */
const COMPACT = /^(20\d\d)-?([01]\d)-?([0-3]\d)[T_ -]?([0-2]\d)[-.]?(\d\d)[-.]?(\d\d)(\.\d+)?Z?$/;
const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');

interface Timestamp {
  /** The text around the time of day. */
  readonly date: string;
  readonly seconds: number;
}

export function timestampIn(cell: string): Timestamp | null {
  const text = cell.replace(COMPACT, '$1-$2-$3 $4:$5:$6$7');
  const match = CLOCK.exec(text);
  if (!match) return null;
  const [clock, first, second, third, fraction, half, sign, zoneHours, zoneMinutes] = match;
  // A spreadsheet shortens a time with a fraction to minutes and seconds.
  const fields = fraction && !third ? [0, first, second] : [first, second, third ?? 0];
  const [hours = 0, minutes = 0, seconds = 0] = fields.map(Number);
  const hour = half ? (hours % 12) + (/p/i.test(half) ? 12 : 0) : hours;
  const zone = sign ? Number(`${sign}1`) * (60 * Number(zoneHours) + Number(zoneMinutes ?? 0)) : 0;
  const date = text.replace(clock, ' ').replace(/^[[ ]+|[\]T_, -]+$/g, '');
  // Only a date may follow the time. Any other number is a cell that has not been split off.
  if (/^ *\d{1,3}([.,]\d+)?( |$)/.test(text.slice(match.index + clock.length))) return null;
  return {
    date,
    seconds: 3600 * hour + 60 * (minutes - zone) + seconds + Number(`0.${fraction ?? 0}`),
  };
}

export const DATE_ORDERS = ['day', 'month', 'year'] as const;

/** Days since 1970, or NaN. `first` is the first field of a date that could be read in several ways. */
export function dayIn(date: string, first: (typeof DATE_ORDERS)[number]): number {
  if (/^(\d+ ?d(ays?)?)?$/.test(date)) return Number.parseInt(date || '0', 10);
  const numbers = date.replace(/^(\d{4})(\d\d)(\d\d)$/, '$1-$2-$3').match(/\d+/g) ?? [];
  const [a = 0, b = 0, c = 0] = numbers.map(Number);
  const named = 1 + MONTHS.findIndex((name) => date.toLowerCase().includes(name));
  if (numbers.length > 3) return Number.NaN;
  if (named > 0) return a > 31 ? dayOf(a, named, b) : dayOf(b, named, a);
  if (a > 31 || first === 'year') return dayOf(a, b, c);
  return first === 'day' ? dayOf(c, b, a) : dayOf(c, a, b);
}

function dayOf(year: number, month: number, day: number): number {
  if (month < 1 || month > 12 || day < 1 || day > 31) return Number.NaN;
  return Date.UTC(year < 100 ? 2000 + year : year, month - 1, day) / 1000 / DAY_S;
}

export function isDate(cell: string): boolean {
  return /^(\d{1,4}[-./ ](\d\d?|[a-z]{3,9})[-./ ]\d{1,4}|[a-z]{3,9} \d\d?,? \d{4}|20\d\d[01]\d[0-3]\d)$/i.test(
    cell,
  );
}

/** `level` is a percentage or a voltage. The first pattern that matches a whole word applies. */
// biome-ignore format: one meaning per line is easier to compare.
const MEANINGS = [
  ['other', 'temp\\w*ur[ea]?|temp|°c|cpu|mem|memory|disk|rssi|wifi|signal|humidity|health|soh|m?[aw]h|m?w|design|speed|nanosec|nsecs?|step time|time (to|left|remaining)|remaining time'],
  ['percent', '%|percent(age)?|perc|pct|soc|state of charge|prozent|ladestand|ladezustand'],
  ['voltage', 'm?v|(milli)?volts?|\\w*voltage|[uv]bat+|bat+v|vin|vbus|vpack|u|\\w*spannung|tensi[oó]ne?|voltaje'],
  ['current', '[muµ]?a|(milli)?amp(ere)?s?|current|curr|ibat+|i|strom|courant|corriente'],
  ['time', '(date|up|run)?time|(time)?stamp|date|ts?|elapsed|epoch|unix|utc|clock|[mnuµμ]?s|(m|u|milli|micro|nano)?sec(ond)?s?|millis|micros|nanos|min(ute)?s?|h|hours?|days?|last (changed|updated)|(uhr)?zeit(stempel)?|datum|temps|heure|tiempo|hora'],
  ['charging', '(is|dis)?charging|charger|chr?g|flag|laden|lädt'],
  ['docked', 'dock(ed)?|plugged|ac|on pad'],
  ['robot', '^(robot|device|member|entity|vehicle|host|unit|bot|agv|serial)( ?(id|name|number))?$|^(battery )?(id|name)$'],
  ['status', 'status|state|mode|phase'],
  ['level', 'bat+|batter(y|ie)|akku|level|charge|capacity|reading|value|gauge'],
] as const;

export type Meaning = (typeof MEANINGS)[number][0];

const PATTERNS = MEANINGS.map(
  ([meaning, words]) => [meaning, new RegExp(`(^| )(${words})( |$)`)] as const,
);

/** Splits `battVoltage_mV` into batt, voltage and mv. `rostopic echo -p` starts its header with %. */
export function wordsOf(name: string): string[] {
  const spaced = name.replace(/^%(?=time)/, '').replace(/([a-z]{2})([A-Z])/g, '$1 $2');
  return spaced.toLowerCase().match(/[\p{L}°]+|%/gu) ?? [];
}

export function meaningOf(name: string): Meaning | null {
  const words = wordsOf(name).join(' ');
  return PATTERNS.find(([, pattern]) => pattern.test(words))?.[0] ?? null;
}
