/**
 * Protects a robot that only remembers its place, and charges although it reports `away`. It may be
 * on a cable, but it may also have been put on a pad, or have failed to leave one.
 *
 * Chargers pause and finish, so the end of a lasting current does not show that the pad is clear.
 * Only a person's statement that names the robot does, or an undocking after which no current flows.
 */

import { type Member, type PadIndex, padsInUse } from '../../protocol/index.ts';
import type { BodyReport } from '../body.ts';
import type { Situation } from '../decisions/situation.ts';
import type { View } from '../member/step.ts';
import type { Cable } from './cable.ts';
import type { Hold } from './hold.ts';

const NEVER = Number.POSITIVE_INFINITY;
const NONE: readonly PadIndex[] = [];
/** In multiples of `settleMs`. */
const SETTLES = {
  /** A shorter current may come from braking. */
  braking: 2,
  /** An averaged reading may outlast the contact by this much. */
  lag: 5,
  /** A charger may pause to measure the battery. */
  pause: 10,
  /** A docked robot that was swapped for this one has given up its pad by then. */
  swap: 100,
} as const;
/** In points below the battery's limit: where a charger may switch off, and where it is on again. */
const CHARGER = { offWithin: 5, onBeyond: 10 } as const;

interface Parts {
  readonly member: View<Member, 'facts' | 'pads'>;
  readonly situation: Situation;
  readonly cable: View<
    Cable,
    'isAttached' | 'mayBeAttached' | 'isSignalRefuted' | 'mayBePad' | 'end'
  >;
  readonly hold: View<Hold, 'isOn'>;
}

interface Doubt {
  /** The operator is asked once the current has lasted until `askAtMs`. */
  stage: 'new' | 'asked' | 'must-undock' | 'undocking';
  readonly askAtMs: number;
  /** What preceded the doubt. After `current`, no undocking is known to have failed. */
  readonly cause: 'current' | 'departure' | 'restart';
  pads: readonly PadIndex[];
  quietSinceMs: number;
}

export class DockDoubt {
  /** When the same report must be applied again. */
  dueMs = NEVER;
  private doubt: Doubt | null = null;
  /** A person has stated that the present charge does not come from a pad. */
  private isDenied = false;
  private wasLeaving = false;
  private mayBeFull = true;
  private readonly parts: Parts;

  constructor(parts: Parts, isSaved: boolean) {
    this.parts = parts;
    if (isSaved)
      this.doubt = {
        stage: 'asked',
        cause: 'restart',
        askAtMs: -NEVER,
        pads: this.allPads,
        quietSinceMs: NEVER,
      };
  }

  /** The pads that other robots must keep off. */
  get pads(): readonly PadIndex[] {
    return this.doubt?.pads ?? NONE;
  }

  /** The robot may be on a pad, so it moves only to undock. */
  get isOpen(): boolean {
    return this.pads.length > 0 || this.doubt?.cause === 'departure';
  }

  get needsAnswer(): boolean {
    return this.isOpen && this.doubt?.stage === 'asked';
  }

  get mustUndock(): boolean {
    return this.doubt?.stage === 'must-undock';
  }

  /** The body considers its departure complete, but the robot does not. */
  get withholdsAway(): boolean {
    return this.doubt?.cause === 'departure' && !this.wasLeaving && !this.mustUndock;
  }

  private get allPads(): readonly PadIndex[] {
    return padsInUse(this.parts.member.facts.roster);
  }

  /** A person states that the robot is on no pad. That lasts for this charge, or until `resume`. */
  dismiss(): void {
    this.doubt = null;
    this.isDenied = true;
    this.dueMs = this.parts.situation.nowMs;
  }

  /** There is no cable, so the robot can drive off whatever it stands on. */
  undock(): void {
    if (this.doubt) this.doubt.stage = 'must-undock';
    this.parts.cable.end();
    this.dueMs = this.parts.situation.nowMs;
  }

  /** The robot has been resumed, so it may have been put anywhere since the statement. */
  forgetAnswer(): void {
    if (this.isDenied || this.doubt) this.dueMs = this.parts.situation.nowMs;
    this.isDenied = false;
  }

  /** Takes the body's report, and returns it with the place that the robot acts on. */
  correct(report: BodyReport): BodyReport {
    const { cable } = this.parts;
    const { place, charging, isPlaceGuessed, isPlugged } = report;
    const hasDeparted = this.wasLeaving && place === 'away';
    const isExplained = isPlugged
      ? this.doubt?.cause !== 'departure'
      : place === 'docked' && !isPlaceGuessed;
    if (place !== 'approaching') this.wasLeaving = place === 'leaving';
    if (isExplained || !cable.mayBePad(report)) this.doubt = null;
    else if (hasDeparted && charging && !cable.isSignalRefuted)
      this.begin('departure', SETTLES.lag);
    else if (hasDeparted || this.wasBrief(report)) this.doubt = null;
    else if (this.wasLeaving && this.doubt) this.doubt.stage = 'undocking';
    if (place !== 'away' || !this.isOpen) return report;
    // A guess of `away` would make the robot undock by itself, perhaps on its cable.
    const isLeaving = this.withholdsAway || this.mustUndock;
    return { ...report, place: isLeaving ? 'leaving' : place, isPlaceGuessed: false };
  }

  /** The current has ended before the operator was asked. A charger may pulse until then. */
  private wasBrief({ charging, paused }: BodyReport): boolean {
    const { doubt } = this;
    if (doubt?.stage !== 'new' || charging !== false || paused) return false;
    return doubt.cause === 'departure' || this.parts.situation.nowMs >= doubt.askAtMs;
  }

  /** Called with the same report, once the cable has been updated. */
  update(report: BodyReport): void {
    const { cable } = this.parts;
    const { place, charging, isPlugged } = report;
    this.dueMs = NEVER;
    this.isDenied &&= cable.isAttached || !!charging;
    const isUnexplained = place === 'away' && charging && !isPlugged && cable.isAttached;
    if (!this.doubt && !this.isDenied && isUnexplained && cable.mayBePad(report)) {
      this.begin('current', SETTLES.braking);
      this.dueMs = this.parts.situation.nowMs;
    }
    if (this.doubt) this.follow(this.doubt, report);
  }

  private begin(cause: Doubt['cause'], settles: number): void {
    const { nowMs, settleMs } = this.parts.situation;
    this.mayBeFull = false;
    const askAtMs = nowMs + settles * settleMs;
    this.doubt = { stage: 'new', cause, askAtMs, pads: this.pads, quietSinceMs: NEVER };
  }

  private follow(doubt: Doubt, report: BodyReport): void {
    const { cable, situation } = this.parts;
    const { nowMs, settleMs } = situation;
    if (doubt.stage === 'new' && this.reach(doubt.askAtMs)) doubt.stage = 'asked';
    if (doubt.cause === 'current') this.suspectVacantPads(doubt);
    else if (doubt.stage === 'asked') doubt.pads = this.allPads;
    if (!this.isOpen && !cable.isAttached) this.doubt = null;
    this.observeLevel();
    const isQuiet = this.needsAnswer && this.mayUndock(doubt, report);
    doubt.quietSinceMs = isQuiet ? Math.min(doubt.quietSinceMs, nowMs) : NEVER;
    if (this.reach(doubt.quietSinceMs + SETTLES.pause * settleMs)) this.undock();
  }

  /** The robot cannot be on a pad on which another one has kept charging. */
  private suspectVacantPads(doubt: Doubt): void {
    const { member, situation } = this.parts;
    const { nowMs, settleMs } = situation;
    if (nowMs >= doubt.askAtMs + SETTLES.swap * settleMs) return;
    const { allPads } = this;
    const { self } = member.facts;
    const isVacant = (pad: PadIndex): boolean =>
      (member.pads[pad]!.view.docked?.robot ?? self) === self;
    doubt.pads = allPads.filter((pad) => doubt.pads.includes(pad) || isVacant(pad));
    // Another robot's departure causes no report.
    if (doubt.pads.length < allPads.length) this.reach(nowMs + settleMs / 10);
  }

  private observeLevel(): void {
    const { percent, limit } = this.parts.situation.battery;
    if (percent === null) return;
    this.mayBeFull = (limit ?? 100) - percent <= CHARGER[this.mayBeFull ? 'onBeyond' : 'offWithin'];
  }

  private mayUndock({ cause }: Doubt, { fault, batteryPercent }: BodyReport): boolean {
    const { cable, hold } = this.parts;
    // A robot on hold may be on a workbench.
    if (cable.mayBeAttached || hold.isOn || fault !== null || batteryPercent === null) return false;
    // With a full battery, no current would show that the undocking has failed again.
    return cause === 'current' || !this.mayBeFull;
  }

  /** Returns whether the time has come, and otherwise plans an update for it. */
  private reach(atMs: number): boolean {
    if (this.parts.situation.nowMs >= atMs) return true;
    this.dueMs = Math.min(this.dueMs, atMs);
    return false;
  }
}
