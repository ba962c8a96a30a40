/** The first guarantee that a run violated. */
export interface Failure {
  /** The guarantee's code, such as `S1`, or `crash` if the code under test threw. */
  readonly promise: string;
  /** Virtual milliseconds. */
  readonly atMs: number;
  /** A description for people. */
  readonly what: string;
}

/** Why a member's process has ended. Traces carry these words. */
export type DownReason =
  | 'battery empty'
  | 'compared'
  | 'died'
  | 'fault'
  | 'lost disk'
  | 'restored'
  | 'stopped'
  | 'switched off';
