/**
 * Gives each robot a hue that is the same in every diagram and far from those of its neighbours by
 * number. Red is reserved for errors.
 */

/** Stepping by the golden ratio puts each new hue into the widest remaining gap. */
const GOLDEN = 0.618034;
const FIRST_HUE = 52;
/** The rest of the colour wheel is red. */
const HUES = 308;

/** Degrees in OKLCH. */
export function hueOf(number: number): number {
  return FIRST_HUE + ((number * GOLDEN) % 1) * HUES;
}

/** The number in an id such as `r12`, or else a hash of the id. */
export function numberIn(id: string): number {
  const digits = /\d+/.exec(id)?.[0];
  if (digits !== undefined) return Number(digits) % 100_000;
  let sum = 0;
  for (let index = 0; index < id.length; index += 1) {
    sum = (sum * 31 + id.charCodeAt(index)) % 100_000;
  }
  return sum;
}
