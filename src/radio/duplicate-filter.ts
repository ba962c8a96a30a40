/**
 * Passes the first copy of each frame that arrives over several links.
 *
 * Frames are compared byte for byte before authentication, so a forged copy cannot suppress the real
 * frame. Copies are counted per link: a frame that repeats on one link passes again, because some
 * senders retry with identical bytes, and because the replay guard must see and report real replays.
 */

/** Longer than a frozen connection survives its keepalive, and than any radio holds a frame. */
const RETENTION_MS = 30_000;
/** Bounds the memory under a flood. A forgotten frame only reaches the replay guard twice. */
const MAX_FRAMES = 4096;

/** The number of copies that each link has delivered, by the frame's bytes. */
type Generation = Map<string, number[]>;

export class DuplicateFilter {
  private readonly links: number;
  /** Two generations expire entries without a timestamp for each. */
  private current: Generation = new Map();
  private previous: Generation = new Map();
  private startedAtMs = Number.NEGATIVE_INFINITY;

  constructor(links: number) {
    this.links = links;
  }

  /** Records a frame that arrived on `link`. Returns false if another link has delivered it. */
  isFirstCopy(link: number, frame: Uint8Array, nowMs: number): boolean {
    this.expire(nowMs);
    const key: string = Reflect.apply(String.fromCharCode, null, frame);
    let copies = this.current.get(key);
    if (copies === undefined) {
      copies = this.previous.get(key) ?? new Array<number>(this.links).fill(0);
      this.current.set(key, copies);
    }
    const delivered = Math.max(...copies);
    copies[link]! += 1;
    return copies[link]! > delivered;
  }

  private expire(nowMs: number): void {
    const ageMs = nowMs - this.startedAtMs;
    if (ageMs < RETENTION_MS && this.current.size < MAX_FRAMES) return;
    this.previous = ageMs < 2 * RETENTION_MS ? this.current : new Map();
    this.current = new Map();
    this.startedAtMs = nowMs;
  }
}
