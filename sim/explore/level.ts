/**
 * The states at one depth of a breadth-first search, packed into chunks of integers. Two levels
 * exist at a time, and their chunks are reused.
 */

const CHUNK_LENGTH = 1 << 20;

/** Marks the end of a chunk whose rest was too short for the next state. */
const END_OF_CHUNK = -1;

export class Level {
  /** How many states the level holds. */
  count = 0;
  #chunks: Int32Array[] = [];
  #used = 0;
  #at = CHUNK_LENGTH;
  /** One array for each length of state, so that handing out a state allocates nothing. */
  readonly #views: Int32Array[] = [];

  /** Forgets the states and keeps the memory. */
  clear(): void {
    this.#used = 0;
    this.#at = CHUNK_LENGTH;
    this.count = 0;
  }

  /**
   * Appends the first `length` integers of `state`.
   * @throws RangeError when the state alone is longer than a chunk (a million integers)
   */
  push(state: Int32Array, length: number): void {
    if (length + 1 > CHUNK_LENGTH)
      throw new RangeError(`search state is too large (${length} integers)`);
    if (this.#at + length + 1 > CHUNK_LENGTH) this.#nextChunk();
    const chunk = this.#chunks[this.#used - 1]!;
    let at = this.#at;
    chunk[at++] = length;
    for (let from = 0; from < length; from += 1) chunk[at++] = state[from]!;
    this.#at = at;
    this.count += 1;
  }

  /**
   * Calls `visit` for each state in insertion order, until it returns false. The array is valid
   * only during the call.
   */
  eachState(visit: (state: Int32Array) => boolean): void {
    for (let index = 0, seen = 0; index < this.#used; index += 1) {
      const chunk = this.#chunks[index]!;
      for (let at = 0; at < CHUNK_LENGTH && seen < this.count; seen += 1) {
        const length = chunk[at]!;
        if (length === END_OF_CHUNK) break;
        this.#views[length] ??= new Int32Array(length);
        const view = this.#views[length]!;
        for (let to = 0; to < length; to += 1) view[to] = chunk[at + 1 + to]!;
        if (!visit(view)) return;
        at += length + 1;
      }
    }
  }

  #nextChunk(): void {
    if (this.#used > 0 && this.#at < CHUNK_LENGTH) {
      this.#chunks[this.#used - 1]![this.#at] = END_OF_CHUNK;
    }
    if (this.#used === this.#chunks.length) this.#chunks.push(new Int32Array(CHUNK_LENGTH));
    this.#used += 1;
    this.#at = 0;
  }
}
