/** A Lamport timestamp, totally ordered by breaking ties with the robot's number (Lamport 1978). */
export interface Timestamp {
  readonly time: number;
  readonly robot: number;
}

export function isBefore(one: Timestamp, other: Timestamp): boolean {
  return one.time < other.time || (one.time === other.time && one.robot < other.robot);
}
