/** Looks up an own property, so that untrusted ids such as `constructor` find nothing. */
export function lookup<T>(records: Readonly<Record<string, T>> | undefined, id: string): T | null {
  return records !== undefined && Object.hasOwn(records, id) ? (records[id] ?? null) : null;
}
