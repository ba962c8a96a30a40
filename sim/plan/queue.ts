/**
 * Models robots that share pads as a closed queue: each works, requests a pad, waits, charges and
 * works again. Visits have about the same length. The only randomness is that each robot makes its
 * request at an independent, uniformly distributed point of its cycle.
 *
 * The classic machine-repair queue (M/M/c//N) assumes exponential visits, from seconds to hours,
 * and predicts two to three times the waits.
 */

export interface Fleet {
  readonly robots: number;
  readonly pads: number;
  /** From leaving a pad until the next request. */
  readonly workMs: number;
  /** How long one robot occupies a pad. */
  readonly visitMs: number;
  /** How long a robot continues to work after its request, if the pad is not free. Default: 0. */
  readonly slackMs?: number;
}

export interface Outlook {
  /** The mean wait without work. One visit in a hundred waits longer than `longWaitMs`. */
  readonly waitMs: number;
  readonly longWaitMs: number;
  /** The share of the time that a pad is occupied. */
  readonly busyShare: number;
  /** The shares of their time that robots spend working and waiting. */
  readonly workShare: number;
  readonly waitShare: number;
}

const RARE = 1 / 100;
/** Integration steps per visit. */
const STEPS = 4;
/** The search for a wait is precise to a thousandth of a visit, even in a long queue. */
const HALVINGS = 20;
/** Smaller probabilities are ignored. */
const NEVER = 1e-9;
/** The tail of a distribution ends here, so that all omitted terms together stay below `NEVER`. */
const NEGLIGIBLE = 1e-14;

export function outlookOf({ robots, pads, workMs, visitMs, slackMs = 0 }: Fleet): Outlook {
  const others = robots - 1;
  /** The cycle without waiting. All times below are in visits. */
  const apart = workMs / visitMs + 1;
  const max = Math.max(0, Math.ceil((others + 1 - pads) / pads));
  /** The mean part of a wait that exceeds `beyond`. */
  const waitIn = (round: number, beyond = 0): number => {
    let sum = 0;
    for (let step = 0.5; step < max * STEPS; step += 1) {
      const probability = waitsLonger(beyond + step / STEPS, others, pads, round);
      sum += probability;
      if (probability < NEVER) break;
    }
    return sum / STEPS;
  };
  const randomWaits = new Map<number, number>();
  const randomWait = (wait: number): number =>
    randomWaits.getOrInsertComputed(wait, () => waitIn(apart + wait));
  // Find the fixed point: longer cycles shorten the queue, and a longer queue lengthens the cycles.
  // The pads' capacity gives a lower bound.
  const min = Math.max(0, robots / pads - apart);
  const wait = randomWait(min) > min ? fixedPoint(min, max, 2 ** HALVINGS, randomWait) : min;
  const round = apart + wait;
  // When the pads are saturated, every robot waits this much on top of the random part.
  const backlog = Math.max(0, wait - randomWait(wait));
  const slack = slackMs / visitMs;
  const lost = slack <= backlog ? wait - slack : waitIn(round, slack - backlog);
  return {
    waitMs: lost * visitMs,
    // Computed on demand, because the searches of a plan never read it.
    get longWaitMs() {
      const long = bisect(0, max, (tried) => waitsLonger(tried, others, pads, round) > RARE);
      return Math.max(0, long + backlog - slack) * visitMs;
    },
    busyShare: robots / pads / round,
    workShare: (workMs / visitMs + (wait - lost)) / round,
    waitShare: lost / round,
  };
}

/** Where `isMore` turns from true to false. */
function bisect(from: number, to: number, isMore: (tried: number) => boolean): number {
  let [low, high] = [from, to];
  for (let halving = 0; halving < HALVINGS; halving += 1) {
    const middle = (low + high) / 2;
    if (isMore(middle)) low = middle;
    else high = middle;
  }
  return high;
}

/**
 * The probability that a robot waits longer than `wait`, if each other robot made its request at a
 * uniformly random time within the last `round`. That happens if, for some number of visits, the
 * requests during that many visits before its own are enough to keep all pads busy throughout.
 *
 * Uniform requests are a Poisson process with a given total. Its intervals are independent, so one
 * distribution serves every visit, and the total is imposed at the end.
 */
function waitsLonger(wait: number, others: number, pads: number, round: number): number {
  let visits = Math.floor(wait) + 1;
  if (visits * pads > others) return 0;
  const rate = others / round;
  const perVisit = poisson(rate, others);
  let passed = visits - wait;
  /** The probability of each number of requests so far, with a pad free at every step. */
  let asked = poisson(rate * passed, visits * pads - 1);
  for (visits += 1; visits * pads <= others; visits += 1) {
    asked = convolve(asked, perVisit, visits * pads);
    passed += 1;
  }
  if (passed >= round) return 1;
  const later = poisson(rate * (round - passed), others);
  let free = 0;
  for (let count = Math.max(0, others + 1 - later.length); count < asked.length; count += 1)
    free += asked[count]! * later[others - count]!;
  return Math.max(0, 1 - free / poisson(others, others)[others]!);
}

/** The Poisson distribution with this mean, for counts up to `most`. */
function poisson(mean: number, most: number): number[] {
  let probability = Math.exp(-mean);
  const probabilities = [probability];
  for (let count = 1; count <= most && (count < mean || probability > NEGLIGIBLE); count += 1) {
    probability *= mean / count;
    probabilities.push(probability);
  }
  return probabilities;
}

/** The distribution of the sum of two counts, for sums below `limit`. */
function convolve(first: readonly number[], second: readonly number[], limit: number): number[] {
  const sums: number[] = [];
  for (let sum = 0; sum < limit; sum += 1) {
    const last = Math.min(sum, first.length - 1);
    let probability = 0;
    for (let count = Math.max(0, sum + 1 - second.length); count <= last; count += 1)
      probability += first[count]! * second[sum - count]!;
    sums.push(probability);
  }
  return sums;
}

/** After this many secant steps, bisection guarantees the end. */
const MAX_SECANTS = 8;

/**
 * Divides the range into `steps`, and returns the first point after `from` that `next` does not
 * raise, or else `to`. `next(point) - point` must fall as the point rises. It needs few
 * evaluations, because each one solves a queue.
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
