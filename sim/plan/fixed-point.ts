/** Finds fixed points with few evaluations, because each one solves a queue. */

/** After this many secant steps, bisection guarantees the end. */
const MAX_SECANTS = 8;

/**
 * Divides the range into `steps`, and returns the first point after `from` that `next` does not
 * raise, or else `to`. `next(point) - point` must fall as the point rises.
 */
export function fixedPoint(
  from: number,
  to: number,
  steps: number,
  next: (point: number) => number,
): number {
  const size = (to - from) / steps;
  let [low, high] = [0, size > 0 ? steps : 1];
  let previous: { readonly at: number; readonly rise: number } | null = null;
  for (let tries = 0, guess = 1; high - low > 1; tries += 1) {
    const isGuided = tries < MAX_SECANTS && !Number.isNaN(guess);
    const at = Math.min(
      high - 1,
      Math.max(low + 1, Math.ceil(isGuided ? guess : (low + high) / 2)),
    );
    const point = from + at * size;
    const rise = (next(point) - point) / size;
    if (rise > 0) low = at;
    else high = at;
    guess = at + (previous ? (rise * (at - previous.at)) / (previous.rise - rise) : rise);
    previous = { at, rise };
  }
  return high === steps ? to : from + high * size;
}
