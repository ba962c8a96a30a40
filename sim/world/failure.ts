/** The first guarantee that a run violated. */
export interface Failure {
  /** The guarantee's code, such as `S1`, or `crash` if the code under test threw. */
  readonly promise: string;
  /** Virtual milliseconds. */
  readonly atMs: number;
  /** A description for people. */
  readonly what: string;
}
