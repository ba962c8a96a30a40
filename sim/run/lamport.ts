/**
 * Logical time: numbers that rise along every chain of causes, though nobody knows what time it is.
 *
 * Each member counts its own events. A frame carries the count of its sender, and whoever hears it goes on from the
 * later of the two. So whatever could have influenced an event has a smaller number. The reverse does not hold: two
 * events that know nothing of each other have numbers, too, and one of them is smaller. vector.ts tells these apart.
 *
 * Leslie Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", Communications of the ACM 21(7),
 * 1978: the rules IR1 and IR2.
 */

/** Before a member's first event. */
export const START = 0;

/** IR1: the time of a member's next event, after one at `time`. */
export function tick(time: number): number {
  return time + 1;
}

/** IR2: the same, when that event is hearing a frame that was sent at `sent`, by its sender's clock. */
export function hear(time: number, sent: number): number {
  return tick(Math.max(time, sent));
}
