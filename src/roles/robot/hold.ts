/** Whether a robot is on hold. An operator's hold survives restarts, and that of a shutdown does not. */

/** Earlier releases begin `roost shutdown` with an ordinary hold, and stop the robot within this time. */
const SHUTDOWN_MS = 10 * 60_000;

export class Hold {
  isOn: boolean;
  /** When the command that began the hold arrived; null if it cannot belong to a shutdown. */
  private beganAtMs: number | null = null;
  /** The hold survives a restart. */
  lasts: boolean;

  constructor(isSaved: boolean) {
    this.isOn = isSaved;
    this.lasts = isSaved;
  }

  /** Every shutdown sends its own hold, so any hold before the last one is an operator's. */
  begin(lasts: boolean, nowMs: number): void {
    this.beganAtMs = lasts && !this.isOn ? nowMs : null;
    this.isOn = true;
    this.lasts ||= lasts;
  }

  end(): void {
    this.isOn = false;
    this.lasts = false;
  }

  noteShutdown(nowMs: number): void {
    if (this.beganAtMs !== null && nowMs - this.beganAtMs < SHUTDOWN_MS) this.lasts = false;
  }
}
