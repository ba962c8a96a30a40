/**
 * Vector clocks: for each member, the number of its events that precede a given event.
 *
 * Each member counts its own events and keeps the highest count that it has learned, directly or
 * indirectly, for every other member. Event a happened before b exactly when a's vector is less
 * than b's. If neither is less, the events are concurrent.
 *
 * Colin Fidge, "Timestamps in Message-Passing Systems That Preserve the Partial Ordering", 11th
 * Australian Computer Science Conference, 1988. Friedemann Mattern, "Virtual Time and Global States
 * of Distributed Systems", Parallel and Distributed Algorithms, 1989.
 */

/** Event counts, indexed by member. */
export type VectorTime = readonly number[];

/** The time before any event. */
export function start(members: number): VectorTime {
  return Array.from({ length: members }, () => 0);
}

/** The time of a member's next local event after `time`. */
export function tick(time: VectorTime, member: number): VectorTime {
  return time.with(member, time[member]! + 1);
}

/** The time of a member's next event, if that is receiving a frame sent at `sent`. */
export function receive(time: VectorTime, sent: VectorTime, member: number): VectorTime {
  return tick(
    time.map((count, of) => Math.max(count, sent[of]!)),
    member,
  );
}

/** Whether the event at `a` could have influenced the one at `b`: Lamport's a -> b. */
export function happenedBefore(a: VectorTime, b: VectorTime): boolean {
  return a.every((count, of) => count <= b[of]!) && a.some((count, of) => count < b[of]!);
}

/** Whether neither of two events could have influenced the other. */
export function concurrent(a: VectorTime, b: VectorTime): boolean {
  return !happenedBefore(a, b) && !happenedBefore(b, a);
}
