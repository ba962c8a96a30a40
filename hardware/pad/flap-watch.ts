/**
 * Distinguishes a flapping contact from normal bounce. Docking bounces for a few milliseconds. A
 * loose wire, dirt or a misaligned robot opens the contact repeatedly, which arcs under power.
 */

/** The contact is flapping if the window has more breaks of a steady contact, or more edges. */
const MAX_BREAKS = 5;
const MAX_EDGES = 200;
const WINDOW_MS = 10_000;

export class FlapWatch {
  private wasSteady = false;
  private openings = 0;
  private readonly breaksMs: number[] = [];
  private readonly edgesMs: number[] = [];

  /** The board was set up again, and its count of openings restarts at 0. */
  begin(): void {
    this.wasSteady = false;
    this.openings = 0;
  }

  /** Records `steady` and `openings` from the contact (hardware/drivers/contact.ts). */
  observe(steady: boolean, openings: number, nowMs: number): void {
    if (this.wasSteady && !steady) this.breaksMs.push(nowMs);
    this.wasSteady = steady;
    const more = openings - this.openings;
    this.openings = openings;
    for (let i = 0; i < Math.min(more, MAX_EDGES + 1); i++) this.edgesMs.push(nowMs);
    // Entries beyond the limits cannot change the result.
    this.breaksMs.splice(0, this.breaksMs.length - MAX_BREAKS - 1);
    this.edgesMs.splice(0, this.edgesMs.length - MAX_EDGES - 1);
  }

  /** Whether a limit was exceeded in the window that ends now. */
  flaps(nowMs: number): boolean {
    const sinceMs = nowMs - WINDOW_MS;
    return (
      this.breaksMs.filter((atMs) => atMs > sinceMs).length > MAX_BREAKS ||
      this.edgesMs.filter((atMs) => atMs > sinceMs).length > MAX_EDGES
    );
  }

  /** While flapping: when the oldest entry leaves the window. */
  nextMs(nowMs: number): number | null {
    if (!this.flaps(nowMs)) return null;
    const sinceMs = nowMs - WINDOW_MS;
    const oldest = [...this.breaksMs, ...this.edgesMs].filter((atMs) => atMs > sinceMs);
    return Math.min(...oldest) + WINDOW_MS;
  }
}
