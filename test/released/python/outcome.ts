/** What a style of Python program gets when the robot must stop, and when that counts as worse. */

export interface Outcome {
  /** How long the motors still ran. */
  readonly droveS: number;
  /** When the program was ready for its next move. */
  readonly endS: number;
  readonly flaws: readonly Flaw[];
}

/**
 * - `drives-on`: the motors started after the move had been reported as ended.
 * - `cut`: the closing statement did not run.
 * - `swap`: a reply reached the wrong function.
 * - `pauses`: the steering waited for the gauge.
 */
export type Flaw = 'drives-on' | 'cut' | 'swap' | 'fault' | 'pauses';
export type Loss = Flaw | 'drives-longer' | 'ends-later';

/** The module's limits are 0.5 s, 2 s and 3 s, so this separates them without measuring speed. */
const TOLERANCE_S = 0.8;

function isUnnoticed({ flaws }: Outcome): boolean {
  return flaws.includes('drives-on') && !flaws.includes('fault');
}

/** What `now` has lost against an earlier outcome. Null is a refused program. */
export function losses(now: Outcome, before: Outcome | null): Loss[] {
  if (before === null) return [];
  const found: Loss[] = now.flaws.filter((flaw) => !before.flaws.includes(flaw));
  if (isUnnoticed(now) && before.flaws.includes('fault')) found.push('drives-on');
  if (now.droveS > before.droveS + TOLERANCE_S) found.push('drives-longer');
  // A quick, quiet end is worth nothing if the robot drove on, or lost its cleanup.
  if (before.flaws.includes('drives-on')) return found.filter((loss) => loss !== 'fault');
  if (now.endS > before.endS + TOLERANCE_S && before.flaws.length === 0) found.push('ends-later');
  return found;
}
