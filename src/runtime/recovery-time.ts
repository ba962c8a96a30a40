/** The longest time until admissions resume. The simulator checks it, and the monitor waits for it. */

import { dockedLeaseOf, quarantineMs, RECONNECT_BEATS, type Timing } from '../protocol/index.ts';

/** Extra intervals that false suspicions can add to a timeout (src/protocol/detector.ts). */
const MAX_EXTRA_INTERVALS = 6;
/** Maximum back-off after failed elections, in beats (src/protocol/election.ts). */
const BACK_OFF_BEATS = 16;

/**
 * docs/protocol.md, "Recovery (L3)", with every term at its maximum: the rest of a lease and the
 * quarantine for a docked lease; detection of a silent leader and then a silent holder, both with
 * the longest timeout; a back-off and two elections; the wait for reconnecting members; and three
 * exchanges of frames.
 */
export function resumesWithinMs(timing: Timing, robots: number): number {
  const { beatMs, idleFactor, slotMs, leaseMs, drift } = timing;
  const detectionMs = (2 + MAX_EXTRA_INTERVALS + 1) * beatMs * idleFactor + slotMs;
  const electionMs = (2 * robots + 2) * slotMs + 6 * slotMs;
  const leasesMs = leaseMs + quarantineMs(dockedLeaseOf(timing), drift);
  return (
    leasesMs +
    2 * (detectionMs + electionMs) +
    (BACK_OFF_BEATS + RECONNECT_BEATS) * beatMs +
    9 * slotMs
  );
}
