/**
 * Brings a swarm to the steady state from which a search starts. Frames arrive immediately and in
 * order, and timers fire on time, until all members follow one leader, the first token exists and
 * all quarantines have ended. With the guard `hub`, every robot has also stored the mandate.
 *
 * Start-up itself is not searched, because its many steps would use up the depth.
 */
import type { Member, MemberIndex } from '../../src/protocol/index.ts';
import { ACTION, actionOf } from './actions.ts';
import type { Bounds } from './bounds.ts';
import type { Fact } from './history.ts';
import { PAD, type SentMessage } from './incarnation.ts';
import { FIRST_MESSAGE } from './locals.ts';
import { SwarmModel } from './swarm-model.ts';

/** The steady state takes a few hundred steps. */
const MAX_STEPS = 10_000;

/** By then the handshakes are over, and the beat has slowed down. */
const SETTLED_MS = 2415;

/** A model whose search starts in the steady state, or where `bounds.start` specifies. */
export function warmedUpModel(bounds: Bounds): SwarmModel {
  const model = new SwarmModel(bounds);
  const calm = new WarmUp(model);
  calm.settle();
  if (bounds.start === 'two-tokens') calm.splitTokens();
  if (bounds.start === 'occupied') calm.outstayLease([ACTION.want, ACTION.dock]);
  if (bounds.start === 'stalled') calm.outstayLease([ACTION.want]);
  if (bounds.start === 'unheard') calm.dockUnheard();
  if (bounds.start === 'forked') calm.fork();
  if (bounds.start === 'without-hub') calm.dockWithoutHub();
  if (bounds.start === 'removed' || bounds.start === 'added') calm.dockAfterRemoval();
  if (bounds.start === 'added') calm.changeRoster(2);
  if (bounds.start === 'adopting' || bounds.start === 'with-hub') calm.dockWithHub();
  calm.startSearch();
  return model;
}

function isOfEntry({ message }: SentMessage): boolean {
  return message.kind === 'enter' || message.kind === 'admit';
}

class WarmUp {
  readonly #model: SwarmModel;
  readonly #members: number[];
  readonly #inFlight: { message: number; to: number }[] = [];
  readonly #facts: Fact[] = [];
  /** Which frames get through. */
  #reaches: (said: SentMessage, to: number) => boolean = () => true;
  #nowMs = 0;

  constructor(model: SwarmModel) {
    this.#model = model;
    const { bounds, locals, members } = model;
    const guard = bounds.start === 'adopting' ? 'controller' : bounds.guard;
    this.#members = Array.from({ length: members }, (_, self) => locals.fresh(self, guard));
  }

  settle(): void {
    for (let member = 0; member < this.#model.members; member += 1)
      this.#step(member, ACTION.start);
    this.#runUntil(() => this.#inFlight.length === 0 && this.#isCalm());
  }

  /**
   * r1 restarts with the token, cut off with the pad. The other robots replace the token; the pad
   * hears of no claim, and issues one in the same epoch. Its TOKEN is still in flight.
   */
  splitTokens(): void {
    const pad = this.#model.members - 1;
    const isIdle = () => this.#inFlight.length === 0;
    for (const action of [ACTION.want, ACTION.leave]) {
      this.#step(0, action);
      this.#runUntil(isIdle);
    }
    const isAtPad = (member: number) => member === 0 || member === pad;
    this.#reaches = ({ from, message }, to) =>
      isAtPad(from) === isAtPad(to) &&
      !(to === pad && 'epoch' in message && message.kind !== 'request');
    for (const action of [ACTION.crash, ACTION.start, ACTION.want]) this.#step(0, action);
    this.#runUntil(() => this.#facts.at(-1)?.kind === 'issued');
    const epochs = this.#facts.flatMap((fact) =>
      fact.kind === 'issued' || fact.kind === 'minted' ? [fact.epoch] : [],
    );
    if (epochs.at(-1) !== epochs.at(-2))
      throw new Error(
        `expected two tokens in the same epoch, but found epochs ${epochs.join(', ')}`,
      );
  }

  /** r1 takes these actions, and stays while its renewals are lost and its lease ends everywhere. */
  outstayLease(actions: readonly number[]): void {
    const { locals } = this.#model;
    for (const action of actions) {
      this.#step(0, action);
      this.#runUntil(() => this.#inFlight.length === 0);
    }
    this.#reaches = ({ message }) => message.kind !== 'enter';
    const hasNoLease = (local: number): boolean => !locals.member(local)!.pads[0]!.acceptor?.lease;
    this.#runUntil(() => this.#inFlight.length === 0 && this.#members.every(hasNoLease));
  }

  /** r2 docks while r1 is out of range. Then the last robot is switched off. */
  dockUnheard(): void {
    this.#reaches = ({ from }, to) => from !== 0 && to !== 0;
    this.#step(1, ACTION.want);
    this.#runUntil(() => this.#inFlight.length === 0);
    this.#step(this.#model.bounds.robots - 1, ACTION.crash);
  }

  /**
   * r1 removes all other robots, and r2 removes r1. The sides stay out of range of each other and
   * of the controller until each has a leader with a token, and may admit.
   */
  fork(): void {
    const { robots } = this.#model.bounds;
    this.#reaches = ({ from }, to) => Math.min(from, to) > 0 && Math.max(from, to) < robots;
    for (let robot = 1; robot < robots; robot += 1) this.#step(0, actionOf(ACTION.repair, robot));
    this.#step(1, actionOf(ACTION.repair, 0));
    const { locals } = this.#model;
    const isReady = (local: number): boolean => this.#isSettled(locals.member(local));
    const leadsWithToken = (local: number): boolean =>
      locals.tokenEpoch[local] !== 0 && locals.member(local)!.isLeading;
    this.#runUntil(
      () =>
        this.#inFlight.length === 0 &&
        this.#members.every(isReady) &&
        this.#members.filter(leadsWithToken).length === 2,
    );
  }

  /** The leader removes the robot before it. Neither that robot nor the hub hears of r1's entry. */
  dockAfterRemoval(): void {
    const { robots } = this.#model.bounds;
    this.changeRoster(1);
    this.#runUntil(() => this.#inFlight.length === 0 && this.#isCalm());
    this.#reaches = (said, to) => (to !== robots && to !== robots - 2) || !isOfEntry(said);
    this.#dock();
  }

  /** The leader removes the robot before it, or adds it again, which yields this version. */
  changeRoster(version: number): void {
    const { bounds, locals } = this.#model;
    this.#step(bounds.robots - 1, actionOf(ACTION.change, bounds.robots - 2));
    const hasChanged = (local: number): boolean => locals.member(local)!.facts.version === version;
    this.#runUntil(() => this.#inFlight.length === 0 && this.#members.every(hasChanged));
  }

  dockWithoutHub(): void {
    const hub = this.#model.bounds.robots;
    this.#reaches = ({ from }, to) => from !== hub && to !== hub;
    this.#dock();
  }

  /** r1 gets the token, but no other robot hears of its entry. */
  dockWithHub(): void {
    const hub = this.#model.bounds.robots;
    this.#reaches = (said, to) => to === 0 || to === hub || !isOfEntry(said);
    this.#dock();
  }

  #dock(): void {
    const { locals } = this.#model;
    this.#step(0, ACTION.want);
    this.#runUntil(() => this.#inFlight.length === 0 && locals.untilMs[this.#members[0]!]! > 0);
    if (this.#model.bounds.hasLane) this.#step(0, ACTION.dock);
    this.#runUntil(() => this.#inFlight.length === 0);
  }

  startSearch(): void {
    const messages = new Set(this.#inFlight.map(({ message }) => message));
    this.#model.startFrom(this.#nowMs, this.#members, this.#facts, [...messages]);
  }

  #runUntil(isDone: () => boolean): void {
    for (let steps = 0; !isDone(); steps += 1) {
      if (steps === MAX_STEPS)
        throw new Error(
          `the swarm did not reach the initial state of the search within ${MAX_STEPS} steps`,
        );
      const copy = this.#inFlight.shift();
      if (copy) this.#step(copy.to, FIRST_MESSAGE + copy.message);
      else this.#tick();
    }
  }

  #step(member: number, input: number): void {
    const { locals } = this.#model;
    const time = this.#model.time(this.#nowMs);
    const step = locals.step(this.#members[member]!, input, time, this.#nowMs);
    this.#members[member] = locals.to[step]!;
    const did = locals.did[step]!;
    if (did === 0) return;
    const { sends, facts } = locals.effects(did);
    this.#facts.push(...locals.facts(facts));
    for (const message of sends)
      for (let to = 0; to < this.#model.members; to += 1)
        if (to !== member && this.#reaches(locals.said(message), to))
          this.#inFlight.push({ message, to });
  }

  /** Ticks the member with the earliest deadline. */
  #tick(): void {
    const deadlines = this.#members.map((local) => this.#model.locals.earliestMs[local]!);
    const earliestMs = Math.min(...deadlines);
    this.#nowMs = Math.max(this.#nowMs, earliestMs);
    this.#step(deadlines.indexOf(earliestMs), ACTION.tick);
  }

  #isCalm(): boolean {
    const leaders = new Set<MemberIndex | undefined>();
    let isHeld = false;
    for (const local of this.#members) {
      const member = this.#model.locals.member(local);
      if (!this.#isSettled(member)) return false;
      if (member?.facts.votes && member.needsController(PAD)) return false;
      leaders.add(member?.leader?.member);
      isHeld ||= member?.layers.pads[0]?.turn.token.held != null;
    }
    return leaders.size === 1 && isHeld && this.#nowMs >= SETTLED_MS;
  }

  #isSettled(member: Member | null): boolean {
    if (!member) return false;
    const { facts, leader, layers } = member;
    const pad = layers.pads[0]!;
    return (
      leader !== null &&
      pad.view.fence.epoch > 0 &&
      facts.durable.standing === 'member' &&
      (pad.acceptor?.mayAdmit ?? true) &&
      (pad.acceptor?.quarantineUntilMs ?? 0) <= this.#nowMs
    );
  }
}
