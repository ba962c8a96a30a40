/** `--set zone=NAME` selects one zone of a file with several. */

const BY_SET = /^\s*zone\s*=\s*(.*?)\s*$/s;

/** The last zone that the values of --set name, or undefined. */
export function zoneIn(set: readonly string[]): string | undefined {
  return set.flatMap((text) => BY_SET.exec(text)?.[1] ?? []).at(-1);
}

export function withoutZone(set: readonly string[]): readonly string[] {
  return set.filter((text) => !BY_SET.test(text));
}
