/**
 * Packs a state's `batteryFacts` and `chargeSecondsLeft` into the list `b`. Their names alone would
 * double a report, and a released gateway drops a report with a new dictionary number. Such a gateway
 * publishes the list as it is, so the monitor unpacks it too.
 */

type Fields = Readonly<Record<string, unknown>>;

/** The positions in these lists are part of the wire format, so only ever append to them. */
const COLUMNS: readonly (readonly [name: string, words?: readonly unknown[]])[] = [
  ['gauge', ['voltage', 'fuel']],
  ['gaugeFrom', ['file', 'body', 'learned']],
  ['chargeSecondsLeft'],
  ['statedChargeSeconds'],
  ['estimatedChargeSeconds'],
  ['fullPercent'],
];

export function packBattery({ batteryFacts, chargeSecondsLeft, ...others }: Fields): Fields {
  const given: Fields = { ...(batteryFacts as Fields | undefined), chargeSecondsLeft };
  const b = COLUMNS.map(([name, words]) =>
    given[name] === undefined ? null : (words?.indexOf(given[name]) ?? given[name]),
  );
  while (b.at(-1) === null) b.pop();
  return b.length > 0 ? { ...others, b } : others;
}

/** Skips the values that only a later release knows. */
export function unpackBattery<State extends Fields>(state: State): State {
  if (!Array.isArray(state.b)) return state;
  const { b, ...others } = state;
  const known = COLUMNS.flatMap(([name, words], index) => {
    const packed: unknown = b[index];
    const value = typeof packed !== 'number' ? undefined : words ? words[packed] : packed;
    return value === undefined ? [] : [[name, value] as const];
  });
  const { chargeSecondsLeft, ...batteryFacts } = Object.fromEntries(known);
  return {
    ...(others as State),
    ...(Object.keys(batteryFacts).length > 0 && { batteryFacts }),
    ...(chargeSecondsLeft !== undefined && { chargeSecondsLeft }),
  };
}
