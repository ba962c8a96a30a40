/**
 * The history that the invariants of protocol.md, "Guarantees" depend on. Each distinct history is
 * interned as a small integer, and the facts of a step lead from one history to the next.
 */
import {
  compareFences,
  type Fence,
  isControllerFence,
  type MemberIndex,
  type Output,
} from '../../src/protocol/index.ts';

/** An effect of a step that matters to an invariant. */
export type Fact =
  | { readonly kind: 'led' | 'minted' | 'issued'; readonly by: MemberIndex; readonly epoch: number }
  | { readonly kind: 'admitted' | 'entered'; readonly by: MemberIndex; readonly fence: Fence }
  | {
      readonly kind: 'voted';
      readonly by: MemberIndex;
      readonly epoch: number;
      readonly candidate: MemberIndex;
    }
  | { readonly kind: 'threw'; readonly by: MemberIndex; readonly error: string };

interface History {
  /** By epoch. */
  readonly leaders: Readonly<Record<number, MemberIndex>>;
  readonly minted: readonly number[];
  /** The last epoch in which the controller has issued a token. */
  readonly issued: number;
  /** By acceptor: the newest fence that it admitted. */
  readonly admitted: Readonly<Record<MemberIndex, Fence>>;
  readonly entered: Fence | null;
  /** The candidate, by `ballotOf` a voter and an epoch. */
  readonly ballots: Readonly<Record<number, MemberIndex>>;
  /** The violated invariant, with a description. */
  readonly broken: string | null;
}

/** An integer key, because objects order integer keys regardless of insertion order. */
function ballotOf(voter: MemberIndex, epoch: number): number {
  return epoch * 64 + voter;
}

const NOTHING: History = {
  leaders: {},
  minted: [],
  issued: 0,
  admitted: {},
  entered: null,
  ballots: {},
  broken: null,
};

/** The fact in an output of member `by`, or null. */
export function factOf(by: MemberIndex, output: Output): Fact | null {
  if (output.do === 'send') {
    const { message } = output;
    if (message.kind === 'vote')
      return { kind: 'voted', by, epoch: message.epoch, candidate: message.candidate };
    if (message.kind === 'claim') return { kind: 'voted', by, epoch: message.epoch, candidate: by };
    return null;
  }
  if (output.do !== 'event') return null;
  const { event } = output;
  switch (event.event) {
    case 'leader':
      return event.leader === by ? { kind: 'led', by, epoch: event.epoch } : null;
    case 'mint':
      return {
        kind: isControllerFence(event.fence) ? 'issued' : 'minted',
        by,
        epoch: event.fence.epoch,
      };
    case 'admit':
      return { kind: 'admitted', by, fence: event.fence };
    case 'enter':
      return { kind: 'entered', by, fence: event.fence };
    default:
      return null;
  }
}

export class Histories {
  readonly #histories: History[] = [];
  readonly #ids = new Map<string, number>();

  constructor() {
    this.#intern(NOTHING);
  }

  /** The empty history. */
  static readonly FIRST = 0;

  /** The invariant that a history violates, or null. */
  broken(history: number): string | null {
    return this.#histories[history]!.broken;
  }

  /** The history after one more step. */
  after(history: number, facts: readonly Fact[]): number {
    return this.#intern(facts.reduce(extend, this.#histories[history]!));
  }

  #intern(history: History): number {
    const key = JSON.stringify(history);
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    this.#ids.set(key, this.#histories.length);
    return this.#histories.push(history) - 1;
  }
}

function extend(history: History, fact: Fact): History {
  if (history.broken !== null) return history;
  switch (fact.kind) {
    case 'led': {
      const { [fact.epoch]: before = fact.by } = history.leaders;
      if (before !== fact.by) return { ...history, broken: 'S2: two leaders in one epoch' };
      return { ...history, leaders: { ...history.leaders, [fact.epoch]: fact.by } };
    }
    case 'minted':
      if (history.minted.includes(fact.epoch))
        return { ...history, broken: 'S2: two tokens minted in one epoch' };
      return { ...history, minted: [...history.minted, fact.epoch].sort((a, b) => a - b) };
    case 'issued':
      if (fact.epoch <= history.issued)
        return { ...history, broken: 'S2: the controller issues two tokens in one epoch' };
      return { ...history, issued: fact.epoch };
    case 'admitted': {
      const last = history.admitted[fact.by];
      if (last && compareFences(fact.fence, last) <= 0)
        return { ...history, broken: 'S3: an acceptor admits an outdated fencing token' };
      return { ...history, admitted: { ...history.admitted, [fact.by]: fact.fence } };
    }
    case 'entered':
      if (history.entered && compareFences(fact.fence, history.entered) <= 0)
        return { ...history, broken: 'S4: a robot enters with an outdated fencing token' };
      return { ...history, entered: fact.fence };
    case 'voted': {
      const ballot = ballotOf(fact.by, fact.epoch);
      const { [ballot]: before = fact.candidate } = history.ballots;
      if (before !== fact.candidate)
        return { ...history, broken: 'S5: two votes of one robot in one epoch' };
      return { ...history, ballots: { ...history.ballots, [ballot]: fact.candidate } };
    }
    case 'threw':
      return { ...history, broken: `crash: ${fact.error}` };
  }
}
