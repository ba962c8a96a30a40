/** A token-bucket rate limiter with one bucket per key. */

const MAX_KEYS = 1000;

export class RateLimit {
  private readonly burst: number;
  private readonly perSecond: number;
  private readonly wallMs: () => number;
  private readonly buckets = new Map<string, { left: number; atMs: number }>();

  constructor(burst: number, perSecond: number, wallMs: () => number) {
    this.burst = burst;
    this.perSecond = perSecond;
    this.wallMs = wallMs;
  }

  /** Takes one token, or returns false if the bucket is empty. */
  take(key: string): boolean {
    const nowMs = this.wallMs();
    const bucket = this.buckets.get(key) ?? { left: this.burst, atMs: nowMs };
    // If the clock was set back, refill from the new time.
    if (nowMs < bucket.atMs) bucket.atMs = nowMs;
    const gained = ((nowMs - bucket.atMs) / 1000) * this.perSecond;
    const left = Math.min(this.burst, bucket.left + gained);
    if (left < 1) return false;
    // Evict the least recently used bucket.
    this.buckets.delete(key);
    if (this.buckets.size >= MAX_KEYS) this.buckets.delete(this.buckets.keys().next().value!);
    this.buckets.set(key, { left: left - 1, atMs: nowMs });
    return true;
  }
}
