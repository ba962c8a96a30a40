/** A request to charge, as a robot stores it. The protocol only saves it (src/roles/requests). */

/** A `planned` robot keeps working, a `due` one needs a pad, and a `charged` one rests. */
export const REQUEST_STAGES = ['planned', 'due', 'charged'] as const;
export const REQUEST_RESULTS = ['reached', 'missed', 'canceled'] as const;
export type RequestResult = (typeof REQUEST_RESULTS)[number];

/** Times are on the robot's wall clock. */
export interface ChargeRequest {
  readonly transaction: string | null;
  /** The level in percent; null for the robot's `chargeTo`. */
  readonly to: number | null;
  /** Null for a charge that begins now. */
  readonly untilMs: number | null;
  readonly isScheduled?: true | undefined;
  readonly status: (typeof REQUEST_STAGES)[number] | RequestResult;
  /** When the status was set. */
  readonly atMs: number;
  /** With a result. */
  readonly cause?: string | undefined;
  readonly battery?: number | null | undefined;
}
