/** A clock and scheduler: virtual time in the simulator, the machine's clock in a real process. */
export interface Timeline {
  /** Monotonic milliseconds since an arbitrary origin. */
  readonly nowMs: number;
  /** Calls `act` at `atMs`. Callbacks for the same time run in the order of scheduling. */
  at(atMs: number, act: () => void): void;
}
