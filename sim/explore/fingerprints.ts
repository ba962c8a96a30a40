/**
 * The set of visited states, as 64-bit fingerprints in an open-addressing table of integers. As in
 * TLC and SPIN, two states with the same fingerprint count as one. Among n states that has a
 * probability of about n * n / 2^65 (3e-6 for ten million).
 */

const MIN_SLOTS = 1 << 16;

/** Above this share of used slots the table doubles. */
const MAX_LOAD = 0.6;

export class Fingerprints {
  /** How many different fingerprints are held. */
  size = 0;
  #slots = MIN_SLOTS;
  #table = new Int32Array(2 * MIN_SLOTS);
  /** Pending fingerprints, two integers each, and how many of these integers were consumed. */
  readonly #noted: number[] = [];
  #read = 0;
  #touched = 0;

  /** Queues the fingerprint of the first `length` integers of `state` for `addNoted`. */
  note(state: Int32Array, length: number): void {
    let low = LOW.seed;
    let high = HIGH.seed;
    for (let at = 0; at < length; at += 1) {
      const word = state[at]!;
      low = mixHash(low, word, LOW);
      high = mixHash(high, word, HIGH);
    }
    // Two zeros mark an empty slot, so the upper half is never zero.
    this.#noted.push(finalizeHash(low, length), finalizeHash(high, length) || 1);
  }

  /**
   * Prefetches the slots of all pending fingerprints. The table is far larger than the caches, and
   * this lets the loads overlap instead of stalling `addNoted` one by one.
   */
  prefetch(): void {
    const mask = this.#slots - 1;
    for (let at = 0; at < this.#noted.length; at += 2)
      this.#touched ^= this.#table[2 * (this.#noted[at]! & mask)]!;
  }

  /**
   * Adds the oldest pending fingerprint.
   * @returns true if it is new
   */
  addNoted(): boolean {
    const low = this.#noted[this.#read]!;
    const high = this.#noted[this.#read + 1]!;
    this.#read += 2;
    if (this.#read === this.#noted.length) {
      this.#noted.length = 0;
      this.#read = 0;
    }
    if (!insert(this.#table, this.#slots, low, high)) return false;
    this.size += 1;
    if (this.size > this.#slots * MAX_LOAD) this.#grow();
    return true;
  }

  #grow(): void {
    const old = this.#table;
    this.#slots *= 2;
    this.#table = new Int32Array(2 * this.#slots);
    for (let at = 0; at < old.length; at += 2) {
      const high = old[at + 1]!;
      if (high !== 0) insert(this.#table, this.#slots, old[at]!, high);
    }
  }
}

/** Puts a fingerprint into its slot, or the next free one; false when it is there already. */
function insert(table: Int32Array, slots: number, low: number, high: number): boolean {
  const mask = slots - 1;
  let slot = low & mask;
  for (;;) {
    const at = 2 * slot;
    const found = table[at + 1]!;
    if (found === 0) {
      table[at] = low;
      table[at + 1] = high;
      return true;
    }
    if (found === high && table[at] === low) return false;
    slot = (slot + 1) & mask;
  }
}

/**
 * MurmurHash3 (Appleby, 2011; 32-bit variant, public domain) over 32-bit words. The multipliers are
 * parameters, and two sets of them give two independent hashes.
 */
interface Hash {
  readonly seed: number;
  readonly once: number;
  readonly again: number;
}

const LOW: Hash = { seed: 0x2f0b4c47, once: 0xcc9e2d51, again: 0x1b873593 };
const HIGH: Hash = { seed: 0x6c8e9cf5, once: 0x9e3779b1, again: 0x85ebca77 };

/** A 32-bit hash of `length` integers, starting at `first`. */
export function hashLow(state: Int32Array, length: number, first = 0): number {
  return hash(state, first, length, LOW);
}

/** A second, independent 32-bit hash. */
export function hashHigh(state: Int32Array, length: number, first = 0): number {
  return hash(state, first, length, HIGH);
}

function hash(state: Int32Array, first: number, length: number, by: Hash): number {
  let value = by.seed;
  for (let at = first; at < first + length; at += 1) value = mixHash(value, state[at]!, by);
  return finalizeHash(value, length);
}

function mixHash(value: number, word: number, { once, again }: Hash): number {
  const turned = Math.imul(word, once);
  const mixed = value ^ Math.imul((turned << 15) | (turned >>> 17), again);
  return (Math.imul((mixed << 13) | (mixed >>> 19), 5) + 0xe6546b64) | 0;
}

function finalizeHash(value: number, length: number): number {
  let settled = value ^ length;
  settled = Math.imul(settled ^ (settled >>> 16), 0x85ebca6b);
  settled = Math.imul(settled ^ (settled >>> 13), 0xc2b2ae35);
  return settled ^ (settled >>> 16);
}
