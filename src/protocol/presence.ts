/**
 * Robots that stand on a pad without a lease (docs/protocol.md, "Presence").
 *
 * Such a robot broadcasts PRESENT until it has left. This only makes acceptors refuse more and
 * robots hold back, so no safety property depends on it.
 */
import type { Context } from './context.ts';
import { DOCKED_ATTEMPTS, type PadMessage } from './message.ts';
import { MAX_PADS, type MemberIndex, type PadIndex, type Roster } from './roster.ts';
import type { Heard } from './step.ts';
import { dockedLeaseOf, renewAfterMs } from './timing.ts';

interface Claim {
  readonly robot: MemberIndex;
  /** The robot stands on one of these; empty once it has left. */
  readonly pads: readonly PadIndex[];
}

interface Sighting extends Claim {
  readonly boot: number;
  readonly sequence: number;
  readonly atMs: number;
}

/** This robot's own announcement. */
interface Announcement {
  readonly pads: readonly PadIndex[];
  readonly sentAtMs: number;
  readonly gapMs: number;
  /** Until this time, another member may still believe that this robot is on a pad. */
  readonly rememberedUntilMs: number;
}

/** A robot holds back until it has missed this many announcements. */
const MISSED_ANNOUNCEMENTS = 2.5;

/** Wire format 1 has no room for a flag, but older releases ignore a pad that their zone lacks. */
const GUESS: PadIndex = MAX_PADS - 1;
const IN_FRONT: PadIndex = MAX_PADS - 2;

/** Marks a list of pads as a guess, which neither adds its robot to a record nor clears it. */
export function asGuess(roster: Roster, pads: readonly PadIndex[]): readonly PadIndex[] {
  return roster.pads[GUESS] ? pads : [...pads, GUESS];
}

export function isGuess(roster: Roster, pads: readonly PadIndex[]): boolean {
  return !roster.pads[GUESS] && pads.includes(GUESS);
}

/** Marks the list of a robot that blocks a pad, but is not on its contacts. */
export function asInFront(roster: Roster, pads: readonly PadIndex[]): readonly PadIndex[] {
  return roster.pads[IN_FRONT] || pads.length === 0 ? pads : [...pads, IN_FRONT];
}

export function isInFront(roster: Roster, pads: readonly PadIndex[]): boolean {
  return !roster.pads[IN_FRONT] && pads.includes(IN_FRONT);
}

export class Presence {
  private sightings: readonly Sighting[] = [];
  private own: Announcement | null = null;
  private readonly context: Context;

  constructor(context: Context) {
    this.context = context;
  }

  /**
   * Announces that this robot is on one of `pads` without a lease, or on none if `pads` is empty.
   */
  announce(pads: readonly PadIndex[]): void {
    const { now, timing } = this.context;
    const { rememberedUntilMs = now } = this.own ?? {};
    this.send({ pads, sentAtMs: now, gapMs: timing.beatMs, rememberedUntilMs });
  }

  /** This robot's announcement, which may be a guess. */
  get announced(): readonly PadIndex[] {
    return this.own?.pads ?? [];
  }

  /** Sends this robot's announcement once more, even if it is on no pad, and returns it. */
  repeat(): readonly PadIndex[] {
    const pads = this.announced;
    this.context.send({ kind: 'present', pads });
    return pads;
  }

  onTimer(): void {
    const { own, context } = this;
    if (!own) return;
    const maxGapMs = own.pads.length > 0 ? this.intervalMs : Number.POSITIVE_INFINITY;
    if (own.pads.length === 0 && context.now >= own.rememberedUntilMs) this.own = null;
    else this.send({ ...own, gapMs: Math.min(2 * own.gapMs, maxGapMs) });
  }

  private send(own: Announcement): void {
    const { context } = this;
    const { now, timing } = context;
    const { pads, gapMs } = own;
    const rememberedUntilMs = pads.length > 0 ? now + dockedLeaseOf(timing) : own.rememberedUntilMs;
    this.own = { pads, gapMs, rememberedUntilMs, sentAtMs: now };
    context.send({ kind: 'present', pads });
    context.setTimer('present', now + gapMs);
  }

  private get intervalMs(): number {
    const { timing } = this.context;
    return renewAfterMs(dockedLeaseOf(timing), timing);
  }

  /** Repeats the announcement early when another member's frame shows that it was missed. */
  overhear(message: PadMessage): void {
    const { own, context } = this;
    if (!own) return;
    const { now, timing, timers } = context;
    const isOnItsWay = message.kind === 'enter' && message.attempt < DOCKED_ATTEMPTS;
    const isMissed =
      own.pads.length > 0
        ? own.pads.includes(message.pad) && (isOnItsWay || message.kind === 'request')
        : message.kind === 'refuse' && message.reason === 'contact';
    // The acceptors answer first.
    const atMs = Math.max(now + context.answersMs, own.sentAtMs + timing.beatMs);
    if (isMissed && atMs < (timers.get('present') ?? atMs)) context.setTimer('present', atMs);
  }

  /** Handles PRESENT. Returns the pads that the sender has left, or null for an outdated frame. */
  handlePresent(
    { from: robot, boot, sequence }: Heard,
    pads: readonly PadIndex[],
  ): readonly PadIndex[] | null {
    const { context } = this;
    const last = this.sightings.find((each) => each.robot === robot);
    if (last?.boot === boot && last.sequence > sequence) return null;
    const others = this.sightings.filter((each) => each !== last);
    this.sightings = [...others, { robot, pads, boot, sequence, atMs: context.now }];
    context.news += 1;
    return last?.pads.filter((pad) => !pads.includes(pad)) ?? [];
  }

  /** A robot has restarted and is not on any pad. */
  forgetOldIncarnation(robot: MemberIndex, boot: number): void {
    const isPast = (each: Sighting): boolean => each.robot === robot && each.boot !== boot;
    if (this.sightings.some(isPast))
      this.sightings = this.sightings.filter((each) => !isPast(each));
  }

  /** Whether `robot` has announced the pad within a docked lease, if only as a guess. */
  mayBeOn(pad: PadIndex, robot: MemberIndex): boolean {
    return this.on(pad, dockedLeaseOf(this.context.timing)).some((seen) => seen.robot === robot);
  }

  /** Whether `robot`, which may be this one, is announcing the pad. */
  isOn(pad: PadIndex, robot: MemberIndex): boolean {
    return this.current(pad).some((seen) => seen.robot === robot);
  }

  /** Whether a robot other than `asker` is announcing the pad. */
  isOccupied(pad: PadIndex, asker = this.context.self): boolean {
    return this.current(pad).some(({ robot }) => robot !== asker);
  }

  /** The robot that is announcing exactly this pad, or null. */
  occupantOf(pad: PadIndex): MemberIndex | null {
    const { roster } = this.context;
    const isOnlyPad = (each: PadIndex): boolean => each === pad || !roster.pads[each];
    return this.current(pad).find(({ pads }) => pads.every(isOnlyPad))?.robot ?? null;
  }

  /** Whether `robot` is announcing exactly this pad, and may be what has closed its contact. */
  isOnContacts(pad: PadIndex, robot: MemberIndex): boolean {
    return this.current(pad).some((seen) => seen.robot === robot && seen.pads.length === 1);
  }

  private current(pad: PadIndex): readonly Claim[] {
    if (this.sightings.length === 0 && !this.own) return this.sightings;
    const recent = this.on(pad, MISSED_ANNOUNCEMENTS * this.intervalMs);
    return recent.filter(({ pads }) => !isGuess(this.context.roster, pads));
  }

  private on(pad: PadIndex, withinMs: number): readonly Claim[] {
    const { self, now } = this.context;
    const heard = this.sightings.filter(({ atMs }) => now - atMs < withinMs);
    const own = { robot: self, pads: this.announced };
    return [...heard, own].filter(({ pads }) => pads.includes(pad));
  }
}
