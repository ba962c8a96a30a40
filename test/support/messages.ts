/** Prepares messages for snapshots, which must be the same on every machine. */

import { tmpdir } from 'node:os';

const TEMP = tmpdir();

/** The text or pattern that each placeholder replaces, by the name of the placeholder. */
type Placeholders = Readonly<Record<string, string | RegExp>>;

/** Replaces `placeholders`, scratch folders and local ports in every string of `value`. */
export function normalize(value: unknown, placeholders: Placeholders = {}): unknown {
  if (typeof value === 'string') return normalizeText(value, placeholders);
  if (value instanceof Error) return normalizeText(`${value.name}: ${value.message}`, placeholders);
  if (Array.isArray(value)) return value.map((item) => normalize(item, placeholders));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, normalize(item, placeholders)]),
  );
}

function normalizeText(text: string, placeholders: Placeholders): string {
  return Object.entries(placeholders)
    .reduce((result, [name, pattern]) => result.replaceAll(pattern, `<${name}>`), text)
    .replaceAll(`${TEMP}/roost-`, '<scratch>')
    .replace(/<scratch>\w{6}/g, '<scratch>')
    .replace(/(127\.0\.0\.1|localhost):\d+/g, '$1:<port>');
}

export function thrownBy(act: () => unknown): unknown {
  try {
    act();
  } catch (error) {
    return error;
  }
  throw new Error('expected the function to throw');
}

export function rejectionOf(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    () => Promise.reject(new Error('expected the promise to reject')),
    (error: unknown) => error,
  );
}
