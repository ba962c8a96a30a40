/**
 * Lamport clocks: numbers that increase along every causal chain, without real time.
 *
 * Each member counts its own events. A frame carries its sender's count, and a receiver continues
 * from the larger of the two. Any event that could have influenced another thus has a smaller
 * number. The converse does not hold, because concurrent events are numbered too; distinguishing
 * those takes vector clocks.
 *
 * Leslie Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System",
 * Communications of the ACM 21(7), 1978: rules IR1 and IR2.
 */

/** Before a member's first event. */
export const START = 0;

/** IR1: the time of a member's next event, after one at `time`. */
export function tick(time: number): number {
  return time + 1;
}

/** IR2: the time of receiving a frame that was sent at `sent` on its sender's clock. */
export function hear(time: number, sent: number): number {
  return tick(Math.max(time, sent));
}
