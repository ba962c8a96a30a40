/** A time of a logical clock, with the robot to break ties: a total order (Lamport 1978, "Ordering the events totally"). */
export interface Timestamp {
  readonly time: number;
  readonly robot: number;
}

export function isBefore(one: Timestamp, other: Timestamp): boolean {
  return one.time < other.time || (one.time === other.time && one.robot < other.robot);
}
