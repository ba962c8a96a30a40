/**
 * Packs what a robot's state says about its battery and its availability into the list `b`, and each
 * of its `requests` into a list in `q`. Their names alone would double a report.
 */

type Fields = Readonly<Record<string, unknown>>;
/** The positions in these lists are part of the wire format, so only ever append to them. */
type Columns = readonly (readonly [name: string, words?: readonly unknown[]])[];

const REASONS = `disabled stopping starting fault cable battery-unknown stranded held parked
needs-charge charging deadline busy`.split(/\s/);
const FACTS = [
  'gauge',
  'gaugeFrom',
  'statedChargeSeconds',
  'estimatedChargeSeconds',
  'fullPercent',
];
const BATTERY: Columns = [
  ['gauge', ['voltage', 'fuel']],
  ['gaugeFrom', ['file', 'body', 'learned']],
  ['chargeSecondsLeft'],
  ['statedChargeSeconds'],
  ['estimatedChargeSeconds'],
  ['fullPercent'],
  ['available', [false, true]],
  ['availableForSeconds'],
  ['unavailableReason', REASONS],
  ['availableInSeconds'],
];
const REQUEST: Columns = [
  ['status', ['open', 'late', 'reached', 'missed', 'canceled']],
  ['transaction'],
  ['to'],
  ['secondsLeft'],
  ['battery'],
  ['cause'],
];

function packRow(columns: Columns, given: Fields): unknown[] {
  const row = columns.map(([name, words]) =>
    given[name] === undefined ? null : (words?.indexOf(given[name]) ?? given[name]),
  );
  while (row.at(-1) === null) row.pop();
  return row;
}

/** Skips the values that only a later release knows. */
function unpackRow(columns: Columns, row: readonly unknown[], types: readonly string[]): Fields {
  const known = columns.flatMap(([name, words], index) => {
    const packed = types.includes(typeof row[index]) ? row[index] : undefined;
    const value = words ? words.find((_, at) => at === packed) : packed;
    return value === undefined ? [] : [[name, value] as const];
  });
  return Object.fromEntries(known);
}

function without(fields: Fields, isOmitted: (name: string) => boolean): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !isOmitted(name)));
}

export function packBattery({ batteryFacts, requests, ...others }: Fields): Fields {
  const b = packRow(BATTERY, { ...(batteryFacts as Fields | undefined), ...others });
  const q = ((requests ?? []) as Fields[]).map((request) => packRow(REQUEST, request));
  const rest = without(others, (name) => BATTERY.some(([column]) => column === name));
  return { ...rest, ...(b.length > 0 && { b }), ...(q.length > 0 && { q }) };
}

export function unpackBattery<State extends Fields>(state: State): State {
  if (!Array.isArray(state.b)) return state;
  const { b, q, ...others } = state;
  const known = unpackRow(BATTERY, b, ['number']);
  const batteryFacts = without(known, (name) => !FACTS.includes(name));
  const requests = (Array.isArray(q) ? q : []).filter(Array.isArray).map((row) => ({
    transaction: null,
    to: null,
    ...unpackRow(REQUEST, row, ['number', 'string']),
  }));
  return {
    ...(others as State),
    ...(Object.keys(batteryFacts).length > 0 && { batteryFacts }),
    ...without(known, (name) => FACTS.includes(name)),
    ...(requests.length > 0 && { requests }),
  };
}
