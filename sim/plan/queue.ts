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
/** Bisection steps: precise to a thousandth of a visit, even in a long queue. */
const HALVINGS = 20;
/** Smaller probabilities are ignored. */
const NEVER = 1e-9;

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
  // Find the fixed point: longer cycles shorten the queue, and a longer queue lengthens the cycles.
  // The pads' capacity gives a lower bound.
  const min = Math.max(0, robots / pads - apart);
  const isLonger = (tried: number): boolean => waitIn(apart + tried) > tried;
  const wait = isLonger(min) ? bisect(min, max, isLonger) : min;
  const round = apart + wait;
  const long = bisect(0, max, (tried) => waitsLonger(tried, others, pads, round) > RARE);
  // When the pads are saturated, every robot waits this much on top of the random part.
  const backlog = Math.max(0, wait - waitIn(round));
  const slack = slackMs / visitMs;
  const lost = slack <= backlog ? wait - slack : waitIn(round, slack - backlog);
  return {
    waitMs: lost * visitMs,
    longWaitMs: Math.max(0, long + backlog - slack) * visitMs,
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
 */
function waitsLonger(wait: number, others: number, pads: number, round: number): number {
  let visits = Math.floor(wait) + 1;
  let width = visits - wait;
  let passed = 0;
  let found = 0;
  /** The probability of each number of requests so far. */
  let asked = new Float64Array(others + 1);
  asked[0] = 1;
  while (visits * pads <= others && passed < round) {
    const share = Math.min(1, width / (round - passed));
    const next = new Float64Array(others + 1);
    for (let count = 0; count <= others; count += 1) {
      if (asked[count]! < NEVER) continue;
      eachBinomial(others - count, share, (more, probability) => {
        const part = asked[count]! * probability;
        if (count + more >= visits * pads) found += part;
        else next[count + more]! += part;
      });
    }
    asked = next;
    passed += width;
    width = 1;
    visits += 1;
  }
  return found;
}

/** Enumerates the binomial distribution for `count` trials with probability `share`. */
function eachBinomial(
  count: number,
  share: number,
  visit: (came: number, probability: number) => void,
): void {
  if (share >= 1) {
    visit(count, 1);
    return;
  }
  let probability = (1 - share) ** count;
  for (let came = 0; came <= count; came += 1) {
    visit(came, probability);
    probability *= (share / (1 - share)) * ((count - came) / (came + 1));
  }
}
