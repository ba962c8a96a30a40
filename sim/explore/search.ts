/**
 * Breadth-first search through all reachable states of a model. A state is a row of 32-bit
 * integers. For an expanded state only its fingerprint, parent and action are kept, about 25 bytes.
 * Paths are rebuilt from the actions.
 */

import { Fingerprints } from './fingerprints.ts';
import { Level } from './level.ts';

/** A searchable model. All methods must be deterministic. */
export interface Model {
  /** The state at the start, packed into 32-bit integers. */
  initial(): Int32Array;
  /**
   * Calls `emit` for each successor. `action` is a small integer that the model can describe.
   * `next` may be a reused scratch array, of which the first `length` integers count. `state` is
   * valid only during the call.
   */
  successors(
    state: Int32Array,
    emit: (action: number, next: Int32Array, length: number) => void,
  ): void;
  /** The invariant that this state, or the step recorded in it, violates; null if none. */
  violation(state: Int32Array): string | null;
}

export interface Progress {
  /** Distinct states, including the initial one. */
  states: number;
  /** Transitions, including those to visited states. */
  transitions: number;
  /** Steps from the start to the state that is furthest away. */
  depth: number;
}

interface SearchLimits {
  /** States at this depth are checked but not expanded. */
  maxDepth?: number;
  /** The search gives up with this many different states. */
  maxStates?: number;
  /** Whether to stop at the first violation instead of searching around it. */
  stopAtFirst?: boolean;
  /** Called after every 65,536 expanded states. */
  onProgress?: (progress: Progress) => void;
}

interface SearchResult extends Progress {
  /** The first violation of each invariant, shortest first. Violating states are not expanded. */
  violations: Violation[];
  /** Whether all states within `maxDepth` were visited, without `maxStates` or `stopAtFirst`. */
  complete: boolean;
}

interface Violation {
  promise: string;
  /** The actions from the start to the violation; no path is shorter. */
  path: number[];
}

const STATES_PER_PROGRESS = 65_536;

/** Successors are collected in batches of this size before they are looked up. */
const BATCH = 256;

/** Visits every state within the limits, the nearest first. */
export function search(model: Model, limits: SearchLimits = {}): SearchResult {
  return new Search(model, limits).run();
}

class Search {
  readonly #model: Model;
  readonly #limits: SearchLimits;
  readonly #met = new Fingerprints();
  readonly #parents = new Integers();
  readonly #actions = new Integers();
  /** Successors not yet checked against the visited set, with their parents and actions. */
  readonly #reached = new Level();
  readonly #steps: number[] = [];
  readonly #violations: Violation[] = [];
  #here = new Level();
  #next = new Level();
  #transitions = 0;
  #depth = 0;
  #cut = false;

  constructor(model: Model, limits: SearchLimits) {
    this.#model = model;
    this.#limits = limits;
  }

  run(): SearchResult {
    const { maxDepth = Number.POSITIVE_INFINITY } = this.#limits;
    const first = this.#model.initial();
    this.#met.note(first, first.length);
    if (this.#met.addNoted()) this.#meet(-1, 0, first);
    let firstOfLevel = 0;
    while (!this.#cut && this.#next.count > 0) {
      [this.#here, this.#next] = [this.#next, this.#here];
      this.#next.clear();
      if (this.#depth === maxDepth) break;
      const before = this.#met.size;
      this.#leaveLevel(firstOfLevel);
      if (this.#met.size > before) this.#depth += 1;
      firstOfLevel = before;
    }
    return { ...this.#progress(), violations: this.#violations, complete: !this.#cut };
  }

  /** Expands all states of the current level, which contains no violating states. */
  #leaveLevel(firstOfLevel: number): void {
    const { maxStates = Number.POSITIVE_INFINITY, onProgress } = this.#limits;
    let parent = firstOfLevel;
    const emit = (action: number, next: Int32Array, length: number): void => {
      this.#met.note(next, length);
      this.#reached.push(next, length);
      this.#steps.push(parent, action);
    };
    this.#here.eachState((state) => {
      while (this.#actions.at(parent) === BROKEN) parent += 1;
      this.#model.successors(state, emit);
      parent += 1;
      if (parent % STATES_PER_PROGRESS === 0) onProgress?.(this.#progress());
      if (this.#reached.count >= BATCH) this.#meetReached();
      if (this.#met.size >= maxStates) this.#cut = true;
      return !this.#cut;
    });
    this.#meetReached();
  }

  #meetReached(): void {
    this.#met.prefetch();
    let at = 0;
    this.#reached.eachState((state) => {
      if (this.#met.addNoted()) this.#meet(this.#steps[at]!, this.#steps[at + 1]!, state);
      at += 2;
      return !this.#cut;
    });
    this.#transitions += at / 2;
    this.#reached.clear();
    this.#steps.length = 0;
  }

  /** Records a newly visited state. */
  #meet(parent: number, action: number, state: Int32Array): void {
    const promise = this.#model.violation(state);
    this.#parents.push(parent);
    if (promise === null) {
      this.#actions.push(action);
      this.#next.push(state, state.length);
      return;
    }
    this.#actions.push(BROKEN);
    if (this.#violations.some((violation) => violation.promise === promise)) return;
    const path = parent < 0 ? [] : [...this.#pathTo(parent), action];
    this.#violations.push({ promise, path });
    if (this.#limits.stopAtFirst) this.#cut = true;
  }

  #pathTo(index: number): number[] {
    const path: number[] = [];
    for (let at = index; this.#parents.at(at) >= 0; at = this.#parents.at(at)) {
      path.push(this.#actions.at(at));
    }
    return path.reverse();
  }

  #progress(): Progress {
    return { states: this.#met.size, transitions: this.#transitions, depth: this.#depth };
  }
}

/** Replaces the action of a violating state, which is never expanded. */
const BROKEN = -0x8000_0000;

const PAGE_BITS = 20;
const PAGE_MASK = (1 << PAGE_BITS) - 1;

/** A list of 32-bit integers that grows by pages, so that growing copies nothing. */
class Integers {
  #pages: Int32Array[] = [];
  #length = 0;

  push(value: number): void {
    if ((this.#length & PAGE_MASK) === 0) this.#pages.push(new Int32Array(1 << PAGE_BITS));
    this.#pages[this.#length >>> PAGE_BITS]![this.#length & PAGE_MASK] = value;
    this.#length += 1;
  }

  at(index: number): number {
    return this.#pages[index >>> PAGE_BITS]![index & PAGE_MASK]!;
  }
}
