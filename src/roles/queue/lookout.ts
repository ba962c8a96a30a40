/** Builds the outlook of each pad from the overheard queues, the forecasts and the robot's failures. */
import {
  dockedLeaseOf,
  type Enter,
  type Fence,
  type Forecast,
  isSame,
  type Member,
  type MemberIndex,
  type PadFacts,
  type PadIndex,
  type PadUse,
} from '../../protocol/index.ts';
import { addDuration, typicalMs, UNKNOWN_DURATION } from '../battery/duration-estimate.ts';
import type { Claims } from './claims.ts';
import { type DatedForecast, prospectOf } from './hints.ts';
import { MIN_REAL_VISIT_SETTLES, type PadHealth, type PadOutlook, type Waiter } from './outlook.ts';
import type { Listed, OverheardQueues } from './overheard-queues.ts';
import { PadFailures } from './pad-failures.ts';

/** What a pad has been used for, and since when. */
interface Spell {
  /** The entry that charges there; null if the pad is free or on standby. */
  readonly fence: Fence | null;
  /** Each change of a pad without such an entry starts the race for top-ups again. */
  readonly spare: PadUse | 'free' | 'down' | null;
  readonly hasDocked: boolean;
  readonly sinceMs: number;
}

/** What the outlook depends on in the robot itself. */
interface Observer {
  /** An urgent robot leaves it to others to find out whether a pad has been repaired. */
  readonly isUrgent: boolean;
  /** The usual length of a visit; null if unknown. */
  readonly visitMs: number | null;
  /** With top-ups, visits vary too much in length to guess the end of one. */
  readonly topsUp: boolean;
  /** Set for a stranded robot: the one pad that it can reach, or null for none. */
  readonly onlyPad?: PadIndex | null | undefined;
}

const NEVER = Number.POSITIVE_INFINITY;

export class Lookout {
  readonly failures = new PadFailures();
  private turns = UNKNOWN_DURATION;
  private refreshedAtMs = 0;
  /** By robot: the newest forecasts, and those at the last refresh. */
  private readonly heard: (DatedForecast | undefined)[] = [];
  private forecasts = this.heard.slice();
  /** By pad. */
  private spells: Spell[] = [];
  private listed: readonly (readonly Listed[])[] = [];
  private readonly member: Member;
  private readonly queues: OverheardQueues;
  private readonly settleMs: number;
  private readonly claims: Claims;

  constructor(member: Member, queues: OverheardQueues, settleMs: number, claims: Claims) {
    this.claims = claims;
    this.member = member;
    this.queues = queues;
    this.settleMs = settleMs;
  }

  /** The usual length of the turns of all robots; null before the first has ended. */
  get turnMs(): number | null {
    return typicalMs(this.turns);
  }

  forgetTurns(): void {
    this.turns = UNKNOWN_DURATION;
    this.spells = [];
  }

  noteEnter(robot: MemberIndex, { isDocked }: Enter): void {
    if (!isDocked) return;
    // A forecast from before a visit would make a charged robot seem urgent in its next queue.
    if (this.heard[robot]?.forecast.charging === false) this.heard[robot] = undefined;
  }

  /** Returns whether the sender charges on a pad that has failed this robot. */
  noteForecast(from: MemberIndex, forecast: Forecast, nowMs: number): boolean {
    const isSimulated =
      !forecast.charging && forecast.needsMs > 0 && !this.isReal(forecast.needsMs);
    this.heard[from] = isSimulated ? undefined : { forecast, atMs: nowMs };
    const pad = this.member.pads.find(({ view }) => view.served === from);
    if (!pad || !forecast.charging || !this.failures.has(pad.index)) return false;
    this.failures.noteOtherSuccess(pad.index);
    return true;
  }

  /** Reads the queues and forecasts. The outlooks count from this time. */
  refresh(nowMs: number): void {
    this.refreshedAtMs = nowMs;
    this.forecasts = this.heard.slice();
    this.listed = this.member.pads.map(({ index }) => this.queues.at(index, nowMs));
  }

  /** Times the turns. A robot on standby leaves as soon as another one asks, so its turn is over. */
  observe(nowMs: number): void {
    const { timing } = this.member.facts;
    for (const { index: pad, view } of this.member.pads) {
      const last = this.spells[pad];
      // The stay of a stranded robot says nothing about the length of a visit either.
      const { use, docked } = view;
      const isIdle = use === 'standby' || this.member.isStrandedOn(pad);
      const fence = isIdle ? null : (docked?.fence ?? view.inside);
      const spare = fence ? null : this.isDown(pad) ? 'down' : (use ?? 'free');
      const isOver = fence ? !last?.fence || !isSame(last.fence, fence) : last?.spare !== spare;
      // Only a longer lease shows that a robot has docked.
      const hasDocked = docked !== null || dockedLeaseOf(timing) <= timing.leaseMs;
      if (!isOver && hasDocked && !last!.hasDocked) this.spells[pad] = { ...last!, hasDocked };
      if (!isOver) continue;
      // A failed approach says nothing about the length of a visit.
      if (last?.fence && last.hasDocked && this.isReal(nowMs - last.sinceMs))
        this.turns = addDuration(this.turns, nowMs - last.sinceMs);
      this.spells[pad] = { fence, spare, hasDocked, sinceMs: nowMs };
    }
  }

  /** By pad, including corridors. */
  outlooks(observer: Observer, nowMs: number): readonly PadOutlook[] {
    return this.member.pads.map((facts) => this.outlookOf(facts, observer, nowMs));
  }

  /** From when an outlook may change without news. */
  staleAtMs(nowMs: number): number {
    const { member, failures } = this;
    const ahead = (endMs?: number | null): number =>
      endMs != null && endMs > nowMs ? endMs : NEVER;
    let atMs = NEVER;
    for (const { index: pad, view } of member.pads) {
      if (this.isDown(pad)) return nowMs;
      atMs = Math.min(
        atMs,
        ahead(view.docked?.untilMs),
        ahead(failures.suspectUntilMs(pad)),
        ahead(failures.backOff(pad, nowMs)?.untilMs),
      );
    }
    return atMs;
  }

  private isDown(pad: PadIndex): boolean {
    return this.member.isOutOfOrder(pad) || this.member.isTurnedAway(pad);
  }

  private isReal(visitMs: number): boolean {
    return visitMs >= MIN_REAL_VISIT_SETTLES * this.settleMs;
  }

  private outlookOf(facts: PadFacts, observer: Observer, nowMs: number): PadOutlook {
    const { index: pad, view } = facts;
    const { refreshedAtMs: atMs } = this;
    const { self } = this.member.facts;
    const listed = this.listed[pad] ?? [];
    // A holder that has left the queue has its turn, even if this robot missed the admission.
    const robot =
      view.served ?? (view.inside && listed[0]?.robot !== view.holder ? view.holder : null);
    const occupant = robot === null || robot === self ? null : { robot, use: view.use ?? 'charge' };
    const freeInMs = occupant ? this.freeInMs(pad, occupant.robot, observer) : 0;
    const usualMs = observer.visitMs ?? (freeInMs || null);
    const queue: Waiter[] = [];
    // On average, a visit of unknown length is half over.
    let waitMs = freeInMs ?? (usualMs && usualMs / 2);
    let own = view.holder === self ? { before: 0, turnInMs: waitMs } : null;
    for (const { robot: other, urgency } of listed) {
      if (other === self) own ??= { before: queue.length, turnInMs: waitMs };
      if (other === self || other === robot) continue;
      const { lastsMs, needsMs } = prospectOf(this.forecasts[other], false, this.settleMs, atMs);
      const visitMs = needsMs ?? usualMs;
      queue.push({
        robot: other,
        urgency,
        lastsMs,
        needsMs,
        isDue: this.claims.isDue(other, atMs),
      });
      if (visitMs !== null) waitMs = (waitMs ?? 0) + visitMs;
      else waitMs ||= null;
    }
    const spell = this.spells[pad];
    return {
      pad,
      atMs,
      occupant,
      freeInMs,
      queue,
      before: own ? own.before : queue.length,
      waitMs,
      turnInMs: own ? own.turnInMs : waitMs,
      health: this.healthOf(facts, observer, nowMs),
      backOff: this.failures.backOff(pad, nowMs),
      spareSinceMs: spell && !spell.fence ? spell.sinceMs : null,
    };
  }

  private freeInMs(
    pad: PadIndex,
    robot: MemberIndex,
    { visitMs, topsUp }: Observer,
  ): number | null {
    const { refreshedAtMs: atMs } = this;
    const spell = this.spells[pad];
    if (this.member.pads[pad]!.view.use === 'standby') return 0;
    const { needsMs } = prospectOf(this.forecasts[robot], true, this.settleMs, atMs);
    if (needsMs !== null || topsUp || visitMs === null || !spell) return needsMs;
    return Math.max(0, spell.sinceMs + visitMs - atMs);
  }

  private healthOf(
    { index: pad, leftRobot }: PadFacts,
    { isUrgent, onlyPad = pad }: Observer,
    nowMs: number,
  ): PadHealth {
    if (this.member.isTurnedAway(pad) || onlyPad !== pad) return 'closed';
    if (this.member.isOutOfOrder(pad)) return 'out-of-order';
    const untilMs = this.failures.suspectUntilMs(pad);
    if (untilMs !== null && (isUrgent || nowMs < untilMs)) return 'suspect';
    return leftRobot === null ? 'working' : 'obstructed';
  }
}
