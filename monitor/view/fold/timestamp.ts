/**
 * Orders a member's states relative to its events.
 *
 * A state is captured before it is timestamped and sent (firmware/telemetry). It can therefore miss
 * an event that has an earlier timestamp.
 */

/** A change is captured within 50 ms and sent within 100 ms. The rest allows for a busy machine. */
const WRITTEN_BEFORE_MS = 300;
/** The margin for states without a timestamp, which arrive through a gateway. */
const UNSTAMPED_MS = 1000;

/** A time on the monitor's clock, and on the member's clock if known. */
interface Timestamp {
  readonly atMs: number;
  readonly mono: number | null;
}

/** Whether the state may have been captured before the event. */
export function mayPrecede(state: Timestamp, event: Timestamp): boolean {
  if (state.mono === null || event.mono === null) return state.atMs - event.atMs < UNSTAMPED_MS;
  return state.mono < event.mono + WRITTEN_BEFORE_MS;
}
