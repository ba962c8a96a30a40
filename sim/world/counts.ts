/** Adds up counters that are kept by name. */

type Counts = Readonly<Record<string, number>>;

export function sumByKey(all: readonly Counts[]): Record<string, number> {
  const sums: Record<string, number> = {};
  for (const counts of all)
    for (const [key, count] of Object.entries(counts)) sums[key] = (sums[key] ?? 0) + count;
  return sums;
}

/** Unlike `sumByKey`, it lists every name, also with a count of 0. */
export function sumCounts<Name extends string>(
  names: Readonly<Record<Name, unknown>>,
  all: readonly Counts[],
): Record<Name, number> {
  const sums = sumByKey(all);
  const listed = Object.keys(names).map((name) => [name, sums[name] ?? 0]);
  return Object.fromEntries(listed);
}
