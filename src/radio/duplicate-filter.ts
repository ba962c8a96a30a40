/**
 * Passes the first copy of each frame that arrives over several links.
 *
 * Frames are compared byte for byte before authentication, so a forged copy cannot suppress the real
 * frame. Copies are counted per link: a frame that repeats on one link passes again, because some
 * senders retry with identical bytes, and because the replay guard must see and report real replays.
 */

/** The most links that a member may have. */
export const MAX_LINKS = 4;

/** Longer than a frozen connection survives its keepalive, and than any radio holds a frame. */
const RETENTION_MS = 30_000;
/** Bounds the memory under a flood. A forgotten frame only reaches the replay guard twice. */
const MAX_FRAMES = 4096;
/** A link that missed many identical retries suppresses at most this many when it takes over. */
const MAX_OWED = 3;

interface SeenFrame {
  readonly firstAtMs: number;
  /** By link: how many copies it still owes, because other links have delivered them. */
  readonly owed: number[];
}

/** By the frame's bytes. */
type Generation = Map<string, SeenFrame>;

/** Whether the medium itself repeated a frame on `link`, `ageMs` after the frame's first copy. */
type IsMediumRepeat = (link: number, frame: Uint8Array, ageMs: number) => boolean;

/** Recent frames. Two generations expire entries without a timestamp for each. */
class Recent {
  current: Generation = new Map();
  previous: Generation = new Map();
  startedAtMs = Number.NEGATIVE_INFINITY;

  expire(nowMs: number): void {
    const ageMs = nowMs - this.startedAtMs;
    if (ageMs < RETENTION_MS && this.current.size < MAX_FRAMES) return;
    this.previous = ageMs < 2 * RETENTION_MS ? this.current : new Map();
    this.current = new Map();
    this.startedAtMs = nowMs;
  }
}

export class DuplicateFilter {
  /** By the link that delivered the frame, so that a flood displaces only its own link's frames. */
  private readonly recent: Recent[];
  /** By link: the frames from the time of its last disconnection. */
  private readonly stranded: Generation[][];
  private readonly isMediumRepeat: IsMediumRepeat;

  constructor(links: number, isMediumRepeat: IsMediumRepeat = () => false) {
    this.isMediumRepeat = isMediumRepeat;
    this.recent = Array.from({ length: links }, () => new Recent());
    this.stranded = Array.from({ length: links }, () => []);
  }

  /** Records a frame that arrived on `link`. Returns false if another link has delivered it. */
  isFirstCopy(link: number, frame: Uint8Array, nowMs: number): boolean {
    for (const recent of this.recent) recent.expire(nowMs);
    const key = frameKey(frame);
    const known = this.find(key);
    const entry = known ?? { firstAtMs: nowMs, owed: this.recent.map(() => 0) };
    const { owed } = entry;
    if (owed[link]! > 0) {
      owed[link]! -= 1;
      return false;
    }
    if (known && this.isMediumRepeat(link, frame, nowMs - known.firstAtMs)) return false;
    for (let other = 0; other < owed.length; other += 1)
      if (other !== link) owed[other] = Math.min(MAX_OWED, owed[other]! + 1);
    this.recent[link]!.current.set(key, entry);
    return true;
  }

  /**
   * A frozen broker delivers its backlog when it resumes, which may be hours later. The frames from
   * just before and after the disconnection are therefore kept until the link's next one.
   */
  noteDisconnect(link: number, nowMs: number): void {
    this.stranded[link] = this.recent.flatMap((recent) => {
      recent.expire(nowMs);
      // Other members notice the outage a few seconds later, and send until then.
      recent.startedAtMs = nowMs;
      return [recent.current, recent.previous];
    });
  }

  private find(key: string): SeenFrame | undefined {
    for (const { current, previous } of this.recent) {
      const entry = current.get(key) ?? previous.get(key);
      if (entry) return entry;
    }
    for (const generations of this.stranded)
      for (const generation of generations) {
        const entry = generation.get(key);
        if (entry) return entry;
      }
    return undefined;
  }
}

/** A frame's bytes as the key of a map. */
export function frameKey(frame: Uint8Array): string {
  return Reflect.apply(String.fromCharCode, null, frame);
}
