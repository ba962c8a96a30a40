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
import { type HubFact, type HubHistory, hubHistoryAfter, NO_HUB_HISTORY } from './hub-history.ts';
import type { Side } from './sides.ts';

/** An effect of a step that matters to an invariant. */
export type Fact =
  | SideFact
  | HubFact
  | { readonly kind: 'issued'; readonly epoch: number }
  | { readonly kind: 'admitted'; readonly by: MemberIndex; readonly fence: Fence }
  | { readonly kind: 'branched' | 'adopted'; readonly side: Side }
  | {
      readonly kind: 'voted';
      readonly by: MemberIndex;
      readonly epoch: number;
      readonly candidate: MemberIndex;
    }
  | { readonly kind: 'broke'; readonly what: string };

/** A fact about S2 or S4, which hold only within each side of a fork. */
type SideFact = { readonly side: Side } & (
  | { readonly kind: 'led'; readonly by: MemberIndex; readonly epoch: number }
  | { readonly kind: 'minted'; readonly epoch: number }
  | { readonly kind: 'entered'; readonly fence: Fence }
);

/** The violations that are detected during a step. */
export const BROKEN = {
  exclusion: { kind: 'broke', what: 'S1: two robots believe that they may occupy the pad' },
  fork: {
    kind: 'broke',
    what: 'S1: a robot grants a lease within a docked lease of hearing a fork',
  },
  join: { kind: 'broke', what: 'S7: members in range still have different histories after a join' },
  endless: { kind: 'broke', what: 'crash: the members answer each other without end' },
} as const satisfies Record<string, Fact>;

/** What has happened under one history of the roster, including its earlier versions. */
interface Ledger {
  readonly side: Side;
  /** By epoch. */
  readonly leaders: Readonly<Record<number, MemberIndex>>;
  readonly minted: readonly number[];
  readonly entered: Fence | null;
}

interface History {
  /** One for version 0 and for each history that has branched off, sorted by side. */
  readonly ledgers: readonly Ledger[];
  /** The last epoch in which the controller has issued a token. */
  readonly issued: number;
  /** By acceptor: the newest fence that it admitted. */
  readonly admitted: Readonly<Record<MemberIndex, Fence>>;
  /** The candidate, by `ballotOf` a voter and an epoch. */
  readonly ballots: Readonly<Record<number, MemberIndex>>;
  readonly hub: HubHistory;
  /** The violated invariant, with a description. */
  readonly broken: string | null;
}

/** An integer key, because objects order integer keys regardless of insertion order. */
function ballotOf(voter: MemberIndex, epoch: number): number {
  return epoch * 64 + voter;
}

const NOTHING: History = {
  ledgers: [{ side: '', leaders: {}, minted: [], entered: null }],
  issued: 0,
  admitted: {},
  ballots: {},
  hub: NO_HUB_HISTORY,
  broken: null,
};

/** The fact in an output of member `by`, or null. */
export function factOf(by: MemberIndex, side: Side, output: Output): Fact | null {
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
      return event.leader === by ? { kind: 'led', side, by, epoch: event.epoch } : null;
    case 'mint':
      return isControllerFence(event.fence)
        ? { kind: 'issued', epoch: event.fence.epoch }
        : { kind: 'minted', side, epoch: event.fence.epoch };
    case 'admit':
      return { kind: 'admitted', by, fence: event.fence };
    case 'enter':
      return { kind: 'entered', side, fence: event.fence };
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

  hub(history: number): HubHistory {
    return this.#histories[history]!.hub;
  }

  /** The history after one more step. */
  after(history: number, facts: readonly Fact[]): number {
    return this.#intern(facts.reduce(extend, this.#histories[history]!));
  }

  #intern(history: History): number {
    const key = JSON.stringify(history);
    return this.#ids.getOrInsertComputed(key, () => this.#histories.push(history) - 1);
  }
}

function extend(history: History, fact: Fact): History {
  if (history.broken !== null) return history;
  switch (fact.kind) {
    case 'led':
    case 'minted':
    case 'entered':
      return extendLedgers(history, fact);
    case 'branched':
    case 'adopted': {
      const parent = history.ledgers.findLast(({ side }) => fact.side.startsWith(side))!;
      if (parent.side === fact.side) return history;
      if (fact.kind === 'adopted')
        return { ...history, broken: 'S7: a member combines the changes of two histories' };
      const ledgers = [...history.ledgers, { ...parent, side: fact.side }];
      return { ...history, ledgers: ledgers.sort((a, b) => (a.side < b.side ? -1 : 1)) };
    }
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
    case 'voted': {
      const ballot = ballotOf(fact.by, fact.epoch);
      const { [ballot]: before = fact.candidate } = history.ballots;
      if (before !== fact.candidate)
        return { ...history, broken: 'S5: two votes of one robot in one epoch' };
      return { ...history, ballots: { ...history.ballots, [ballot]: fact.candidate } };
    }
    case 'broke':
      return { ...history, broken: fact.what };
    default: {
      const hub = hubHistoryAfter(history.hub, fact);
      if (typeof hub === 'string') return { ...history, broken: hub };
      return { ...history, hub, ...(fact.kind === 'lost-disk' && withoutDisk(history, fact)) };
    }
  }
}

/** S3 and the controller's part of S2 hold for each disk. */
function withoutDisk(
  { admitted, issued }: History,
  { by, isHub }: HubFact & { kind: 'lost-disk' },
): Partial<History> {
  const { [by]: _, ...others } = admitted;
  return { admitted: others, issued: isHub ? 0 : issued };
}

/** A member that is only behind belongs to every side that continues its history. */
function extendLedgers(history: History, fact: SideFact): History {
  const ledgers: Ledger[] = [];
  for (const ledger of history.ledgers) {
    const next = ledger.side.startsWith(fact.side) ? extendLedger(ledger, fact) : ledger;
    if (typeof next === 'string') return { ...history, broken: next };
    ledgers.push(next);
  }
  return { ...history, ledgers };
}

/** Returns the next ledger, or the violated invariant. */
function extendLedger(ledger: Ledger, fact: SideFact): Ledger | string {
  switch (fact.kind) {
    case 'led': {
      const { [fact.epoch]: before = fact.by } = ledger.leaders;
      if (before !== fact.by) return 'S2: two leaders in one epoch';
      return { ...ledger, leaders: { ...ledger.leaders, [fact.epoch]: fact.by } };
    }
    case 'minted':
      if (ledger.minted.includes(fact.epoch)) return 'S2: two tokens minted in one epoch';
      return { ...ledger, minted: [...ledger.minted, fact.epoch].sort((a, b) => a - b) };
    case 'entered':
      if (ledger.entered && compareFences(fact.fence, ledger.entered) <= 0)
        return 'S4: a robot enters with an outdated fencing token';
      return { ...ledger, entered: fact.fence };
  }
}
