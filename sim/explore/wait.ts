/**
 * One long step of the search: the swarm runs undisturbed for longer than a docked lease. Frames
 * arrive immediately and in order, and timers fire on time.
 *
 * A quarantine outlasts dozens of timers, so no search could reach its end one timeout at a time.
 */
import { ACTION, ALL, NO_HISTORY, WITH_HUB } from './actions.ts';
import { BROKEN, type Fact } from './history.ts';
import type { Incarnation, SentMessage } from './incarnation.ts';
import type { Locals } from './locals.ts';
import { hasStaleMajority, ignoresJoin, intrudes, type Position } from './sides.ts';

export interface Waited {
  /** By member: its local state. */
  readonly members: readonly number[];
  readonly facts: readonly Fact[];
}

/** Far more than a wait takes. */
const MAX_STEPS = 100_000;

export class Wait {
  readonly #locals: Locals;
  readonly #before: readonly number[];
  /** By member; null while it is down. The states on the way are not interned, which saves most of the time. */
  readonly #running: readonly (Incarnation | null)[];
  readonly #lost: number;
  /** A mask of the members that are out of the others' range. */
  readonly #away: number;
  readonly #inFlight: SentMessage[] = [];
  readonly #facts: Fact[] = [];
  #nowMs: number;
  #isVoid = false;

  /** `lost` is the part of the action, which says what frames are lost. */
  constructor(locals: Locals, members: readonly number[], nowMs: number, lost: number) {
    this.#locals = locals;
    this.#before = members;
    this.#running = members.map((local) => locals.open(local));
    this.#lost = lost;
    const hub = 1 << (members.length - 1);
    this.#away = lost >= WITH_HUB ? hub | (1 << (lost - WITH_HUB)) : 1 << lost;
    this.#nowMs = nowMs;
  }

  /** Returns null if a stale majority arose on the way. */
  runUntil(endMs: number): Waited | null {
    let steps = 0;
    while (steps < MAX_STEPS && (this.#deliver() || this.#tick(endMs))) steps += 1;
    if (this.#isVoid) return null;
    if (steps === MAX_STEPS) this.#facts.push(BROKEN.endless);
    if (this.#lost === ALL && ignoresJoin(this.#positions())) this.#facts.push(BROKEN.join);
    const members = this.#before.map((local, member) =>
      this.#running[member] ? this.#locals.close(member) : local,
    );
    return { members, facts: this.#facts };
  }

  #deliver(): boolean {
    const said = this.#inFlight.shift();
    if (!said) return false;
    if (this.#lost === NO_HISTORY && said.message.kind === 'history') return true;
    for (const one of this.#running)
      if (one && this.#reaches(said.from, one.self)) this.#step(one, said);
    return true;
  }

  #reaches(from: number, to: number): boolean {
    return from !== to && ((this.#away >> from) & 1) === ((this.#away >> to) & 1);
  }

  #tick(endMs: number): boolean {
    const deadlines = this.#running.map((one) => one?.member.nextDeadlineMs() ?? endMs + 1);
    const earliestMs = Math.min(...deadlines);
    if (earliestMs > endMs) return false;
    this.#nowMs = Math.max(this.#nowMs, earliestMs);
    this.#step(this.#running[deadlines.indexOf(earliestMs)]!, null);
    return true;
  }

  #step(one: Incarnation, said: SentMessage | null): void {
    const nowMs = this.#nowMs;
    const didBelieve = one.untilMs > nowMs;
    const { sends, facts } = one.step(ACTION.tick, said, nowMs);
    this.#inFlight.push(...sends);
    if (!didBelieve && one.untilMs > nowMs && intrudes(one.self, this.#positions(), nowMs))
      this.#facts.push(BROKEN.exclusion);
    this.#facts.push(...facts);
    if (facts.some(({ kind }) => kind === 'adopted' || kind === 'branched'))
      this.#isVoid ||= hasStaleMajority(this.#positions());
  }

  #positions(): Position[] {
    return this.#before.map(
      (local, member) => this.#running[member]?.position ?? this.#locals.positions[local]!,
    );
  }
}
