/** A token-bucket rate limiter with one bucket per key. */

const MAX_KEYS = 1000;

/** Returns a function that takes one token, or returns false if the key's bucket is empty. */
export function rateLimit(burst: number, perSecond: number, wallMs: () => number) {
  const buckets = new Map<string, { left: number; atMs: number }>();
  return (key: string): boolean => {
    const nowMs = wallMs();
    const bucket = buckets.get(key) ?? { left: burst, atMs: nowMs };
    // If the clock was set back, refill from the new time.
    if (nowMs < bucket.atMs) bucket.atMs = nowMs;
    const left = Math.min(burst, bucket.left + ((nowMs - bucket.atMs) / 1000) * perSecond);
    if (left < 1) return false;
    // Evict the least recently used bucket.
    buckets.delete(key);
    if (buckets.size >= MAX_KEYS) buckets.delete(buckets.keys().next().value!);
    buckets.set(key, { left: left - 1, atMs: nowMs });
    return true;
  };
}
