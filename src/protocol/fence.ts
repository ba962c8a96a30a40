/**
 * Fencing numbers, which order all entries of a pad.
 *
 * A fence is (epoch, counter): the epoch in which the token was minted, and a counter that
 * increases at each pass and each entry. Fences compare by epoch first (Gray & Cheriton 1989;
 * docs/protocol.md, "Token").
 */
export interface Fence {
  readonly epoch: number;
  readonly counter: number;
}

/** Lower than every real fence, because epochs start at 1. */
export const NO_FENCE: Fence = { epoch: 0, counter: 0 };

/**
 * A controller's token counts from a random number in [2^30, 2^31). A leader's token counts from 1,
 * so the two share no fence even in the same epoch (S2).
 */
export const CONTROLLER_COUNTERS = 2 ** 30;

export function isControllerFence({ counter }: Fence): boolean {
  return counter >= CONTROLLER_COUNTERS;
}

/** Negative when `a` is older than `b`, zero when equal, positive when newer. */
export function compareFences(a: Fence, b: Fence): number {
  return a.epoch - b.epoch || a.counter - b.counter;
}

export function isNewer(a: Fence, b: Fence): boolean {
  return compareFences(a, b) > 0;
}

export function isSame(a: Fence, b: Fence): boolean {
  return a.epoch === b.epoch && a.counter === b.counter;
}

export function newest(a: Fence, b: Fence): Fence {
  return compareFences(a, b) >= 0 ? a : b;
}

/** The next fence of the same token. */
export function next(fence: Fence): Fence {
  return { epoch: fence.epoch, counter: fence.counter + 1 };
}
