/** Decides which column of a log holds what: by the owner's settings, by name, or else by its cells. */
import {
  flagIn,
  isDate,
  isNumber,
  type Meaning,
  meaningOf,
  numbersIn,
  quotedCell,
  timestampIn,
  unitIn,
  wordsOf,
} from './cells.ts';
import { LogError, type LogSettings, type Notes, ROLES, type Role } from './log.ts';
import { differences, quantile, selection, shareOf } from './series.ts';
import type { Table } from './table.ts';

export interface Column {
  readonly index: number;
  readonly name: string;
  /** The column in a message. */
  readonly label: string;
  /** The words of its name, and the unit in its cells. */
  readonly words: readonly string[];
  readonly meaning: Meaning | null;
  /** Cells from all over the column that are not blank. */
  readonly examples: readonly string[];
}

export interface Columns {
  readonly time: Column;
  readonly date: Column | undefined;
  readonly reading: Column;
  readonly isVoltage: boolean;
  /** The voltage next to a percentage, which may be computed from it. */
  readonly voltage: Column | undefined;
  readonly current: Column | undefined;
  readonly charging: Column | undefined;
  readonly robot: Column | undefined;
}

const BLANK = /^(|-+|nan|null|none|n\/?a|unknown|unavailable)$/i;
const MAX_LISTED = 12;
/** The highest voltage of a 48 V pack. */
const MAX_LIKELY_VOLTS = 60;

export function isBlank(cell: string): boolean {
  return BLANK.test(cell);
}

export function listed(labels: readonly string[]): string {
  return labels.slice(0, MAX_LISTED).join(', ') + (labels.length > MAX_LISTED ? ' and more' : '');
}

export function columnsOf(table: Table, settings: LogSettings, notes: Notes): Columns {
  const all = described(table);
  const given = Object.fromEntries(ROLES.map((role) => [role, chosen(all, role, settings)]));
  const free = all.filter((one) => one.examples.length > 0 && !Object.values(given).includes(one));
  const time = given.time ?? timeColumn(free) ?? missing(all, 'the time', 'time=NUMBER');
  const date = free.find((one) => holds(time, timestampIn) && holds(one, isDate));
  const others = free.filter((one) => one !== time && one !== date);
  const numbers = others.filter((one) => holds(one, isNumber));
  const numeric = numbers.filter((one) => !holds(one, isFlag, 0.99));
  const named = (role: Role, among = numeric): Column[] =>
    settings[role] === undefined ? ofBattery(among.filter(({ meaning }) => meaning === role)) : [];
  const reading =
    given.percent ??
    given.voltage ??
    only(named('percent', numeric.filter(varies)), 'percent=NUMBER') ??
    only(named('voltage'), 'voltage=NUMBER') ??
    unnamedReading(numeric) ??
    missing(all, 'a percentage or a voltage', 'percent=NUMBER or voltage=NUMBER');
  const isVoltage =
    reading !== given.percent && (reading === given.voltage || holdsVolts(reading, notes));
  if (!isVoltage && named('voltage').length > 0)
    notes.assumed.push(
      'the robot reports the percentage, so that is used instead of the voltage (percent=none)',
    );
  return {
    time,
    date,
    reading,
    isVoltage,
    voltage: isVoltage ? undefined : (given.voltage ?? named('voltage')[0]),
    current: given.current ?? only(named('current', numbers), 'current=NUMBER or current=none'),
    charging: settings.charging === undefined ? flagColumn(others) : given.charging,
    robot: robotColumn(others),
  };
}

function described({ names, rows, cellsOf }: Table): Column[] {
  const tried = selection(rows, 500).map(cellsOf);
  return names.map((name, index) => {
    const examples = tried.map((cells) => cells[index] ?? '').filter((cell) => !isBlank(cell));
    const withUnit = `${name} ${unitIn(examples[examples.length >> 1] ?? '')}`;
    const label = `column ${index + 1}${name && ` ${quotedCell(name)}`}`;
    return { index, name, label, words: wordsOf(withUnit), meaning: meaningOf(withUnit), examples };
  });
}

function chosen(all: readonly Column[], role: Role, settings: LogSettings): Column | undefined {
  const wanted = String(settings[role] ?? 'none').toLowerCase();
  if (wanted === 'none') return undefined;
  return (
    all.find(({ name, index }) => [name.toLowerCase(), `${index + 1}`].includes(wanted)) ??
    missing(all, `the name or number ${quotedCell(wanted)}`, `${role}=NUMBER`)
  );
}

function overview(columns: readonly Column[]): string {
  return listed(
    columns.map(({ label, name, examples }) =>
      name ? label : `${label} (such as ${quotedCell(examples[examples.length >> 1] ?? '')})`,
    ),
  );
}

function missing(all: readonly Column[], what: string, setting: string): never {
  throw new LogError(
    'missing-column',
    `found no column with ${what} among ${overview(all)}`,
    `use a header such as time,voltage or time,percent, or select the column with ${setting}`,
  );
}

function only(candidates: readonly Column[], setting: string): Column | undefined {
  if (candidates.length <= 1) return candidates[0];
  throw new LogError(
    'ambiguous-column',
    `several columns could describe the battery: ${overview(candidates)}`,
    `select one with ${setting}`,
  );
}

function holds({ examples }: Column, test: (cell: string) => unknown, share = 0.5): boolean {
  return shareOf(examples, test) > share;
}

const isFlag = (cell: string): boolean => !Number.isNaN(flagIn(cell));
const varies = ({ examples }: Column): boolean => new Set(examples).size > 1;

/** Prefers the whole battery to its cells and to other circuits. */
function ofBattery(columns: Column[]): Column[] {
  const whole = columns.filter(
    ({ name }) => !/cell|motor|shunt|solar|charger|m(in|ax)/i.test(name),
  );
  const named = whole.filter(({ name }) => /bat|pack|soc/i.test(name));
  return [named, whole].find((some) => some.length > 0) ?? columns;
}

function timeColumn(columns: readonly Column[]): Column | undefined {
  const named = columns.filter(({ meaning }) => meaning === 'time');
  const rises = ({ examples }: Column) =>
    shareOf(differences(numbersIn(examples)), (step) => step > 0) > 0.9;
  return (
    [...named, ...columns].find(
      (one) => one.meaning !== 'other' && varies(one) && holds(one, timestampIn),
    ) ??
    named.find(rises) ??
    named.find((one) => !holds(one, isDate)) ??
    named[0] ??
    columns.find((one) => one.name === '' && rises(one)) ??
    // Nanoseconds are usually only the fraction of another column.
    columns.find((one) => /n(ano)?sec/i.test(one.name) && rises(one))
  );
}

function unnamedReading(numeric: readonly Column[]): Column | undefined {
  const [level, status, unknown] = ['level', 'status', null].map((wanted) =>
    numeric.filter(({ meaning }) => meaning === wanted),
  );
  const candidates = level!.length > 0 ? level! : [...status!, ...unknown!].filter(varies);
  return only(ofBattery(candidates), 'percent=NUMBER or voltage=NUMBER');
}

/** A battery's voltage never halves, and is not a small whole number. */
function holdsVolts({ meaning, examples, label, index }: Column, notes: Notes): boolean {
  if (meaning === 'voltage' || meaning === 'percent') return meaning === 'voltage';
  const values = numbersIn(examples);
  const [low, high] = [quantile(values, 0.02), quantile(values, 0.98)];
  const isVolts = high > 1 && high < MAX_LIKELY_VOLTS && values.some((value) => value % 1 > 0);
  const isVoltage = low > high / 2 && (isVolts || high > 1000);
  const [kind, other] = isVoltage ? ['voltage', 'percent'] : ['percentage', 'voltage'];
  notes.assumed.push(`${label} is a ${kind}, judging by its values (${other}=${index + 1})`);
  return isVoltage;
}

function flagColumn(columns: readonly Column[]): Column | undefined {
  const flags = columns.filter((one) => varies(one) && holds(one, isFlag));
  const isTelling = ({ name, examples }: Column) =>
    examples.some((cell) => (name === '' ? /[a-z]/i : /ch(a?r)?g|dock/i).test(cell));
  return (
    flags.find(({ meaning }) => meaning === 'charging') ??
    flags.find(({ meaning }) => meaning === 'docked') ??
    flags.find(isTelling)
  );
}

/** A column called `id` may also number the rows. */
function robotColumn(columns: readonly Column[]): Column | undefined {
  const named = columns.filter(
    ({ meaning, examples }) => meaning === 'robot' && new Set(examples).size <= examples.length / 2,
  );
  return named.find(varies) ?? named[0];
}
