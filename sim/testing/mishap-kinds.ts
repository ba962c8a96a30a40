/** The mishaps of `roost test`, and when they happen. The command line loads this file. */

export const MISHAP_KINDS = [
  'jam',
  'link',
  'dead-sensor',
  'noisy-sensor',
  'stall',
  'reboot',
  'carry',
  'push',
] as const;

export type MishapKind = (typeof MISHAP_KINDS)[number];

export interface Mishap {
  readonly kind: MishapKind;
  /** From then on, it waits for a robot in the right place. */
  readonly atMs: number;
}

/** Kinds that take turns, or mishaps at stated times. */
export type Faults =
  { readonly kinds: readonly MishapKind[] } | { readonly mishaps: readonly Mishap[] };

const FIRST_MS = 10_000;
const EVERY_MS = 90_000;

/** Each seed begins with another kind, so that short runs together cover all of them. */
export function planMishaps(kinds: readonly MishapKind[], seed: number, forMs: number): Mishap[] {
  const length = kinds.length > 0 ? Math.max(0, Math.ceil((forMs - FIRST_MS) / EVERY_MS)) : 0;
  return Array.from({ length }, (_, at) => ({
    kind: kinds[(seed + at) % kinds.length]!,
    atMs: FIRST_MS + at * EVERY_MS,
  }));
}
