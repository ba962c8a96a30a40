/**
 * Robots that stand on a pad without a lease (docs/protocol.md, "Presence").
 *
 * Such a robot broadcasts PRESENT until it has left. This only makes acceptors refuse more and
 * robots hold back, so no safety property depends on it.
 */
import type { Context } from './context.ts';
import type { BlockedPads, PadMessage } from './message.ts';
import type { MemberIndex, PadIndex } from './roster.ts';
import type { Heard } from './step.ts';
import { dockedLeaseOf, renewAfterMs } from './timing.ts';

interface Claim {
  readonly robot: MemberIndex;
  readonly blocked: BlockedPads;
}

interface Sighting extends Claim {
  readonly boot: number;
  readonly sequence: number;
  readonly atMs: number;
}

/** This robot's own announcement. */
interface Announcement {
  readonly blocked: BlockedPads;
  readonly sentAtMs: number;
  readonly gapMs: number;
  /** Until this time, another member may still believe that this robot is on a pad. */
  readonly rememberedUntilMs: number;
}

/** A robot holds back until it has missed this many announcements. */
const MISSED_ANNOUNCEMENTS = 2.5;

export const MARKS = ['isRemembered', 'isInFront', 'isGuess'] as const;
export const NOT_BLOCKING: BlockedPads = { pads: [] };

export function isSameBlock(one: BlockedPads, other: BlockedPads): boolean {
  if (one === other) return true;
  return MARKS.every((mark) => one[mark] === other[mark]) && one.pads.join() === other.pads.join();
}

export class Presence {
  private sightings: readonly Sighting[] = [];
  private own: Announcement | null = null;
  private readonly context: Context;

  constructor(context: Context) {
    this.context = context;
  }

  /** Announces that this robot is on one of the pads without a lease, or on none. */
  announce(blocked: BlockedPads): void {
    const { now, timing } = this.context;
    const { rememberedUntilMs = now } = this.own ?? {};
    this.send({ blocked, sentAtMs: now, gapMs: timing.beatMs, rememberedUntilMs });
  }

  /** This robot's announcement, which may be a guess. */
  get announced(): BlockedPads {
    return this.own?.blocked ?? NOT_BLOCKING;
  }

  /** Sends this robot's announcement once more, even if it is on no pad, and returns it. */
  repeat(): BlockedPads {
    this.context.send({ kind: 'present', ...this.announced });
    return this.announced;
  }

  onTimer(): void {
    const { own, context } = this;
    if (!own) return;
    const hasLeft = own.blocked.pads.length === 0;
    const maxGapMs = hasLeft ? Number.POSITIVE_INFINITY : this.intervalMs;
    if (hasLeft && context.now >= own.rememberedUntilMs) this.own = null;
    else this.send({ ...own, gapMs: Math.min(2 * own.gapMs, maxGapMs) });
  }

  private send(own: Announcement): void {
    const { context } = this;
    const { now, timing } = context;
    const { blocked, gapMs } = own;
    const rememberedUntilMs =
      blocked.pads.length > 0 ? now + dockedLeaseOf(timing) : own.rememberedUntilMs;
    this.own = { blocked, gapMs, rememberedUntilMs, sentAtMs: now };
    context.send({ kind: 'present', ...blocked });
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
    const isOnItsWay = message.kind === 'enter' && !message.isDocked;
    const { pads } = own.blocked;
    const isMissed =
      pads.length > 0
        ? pads.includes(message.pad) && (isOnItsWay || message.kind === 'request')
        : message.kind === 'refuse' && message.reason === 'contact';
    // The acceptors answer first.
    const atMs = Math.max(now + context.answersMs, own.sentAtMs + timing.beatMs);
    if (isMissed && atMs < (timers.get('present') ?? atMs)) context.setTimer('present', atMs);
  }

  /** Handles PRESENT. Returns the pads that the sender has left, or null for an outdated frame. */
  handlePresent(
    { from: robot, boot, sequence }: Heard,
    blocked: BlockedPads,
  ): readonly PadIndex[] | null {
    const { context } = this;
    const last = this.sightings.find((each) => each.robot === robot);
    if (last?.boot === boot && last.sequence > sequence) return null;
    const others = this.sightings.filter((each) => each !== last);
    this.sightings = [...others, { robot, blocked, boot, sequence, atMs: context.now }];
    context.news += 1;
    return last?.blocked.pads.filter((pad) => !blocked.pads.includes(pad)) ?? [];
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
    return this.current(pad).find(({ blocked }) => blocked.pads.every(isOnlyPad))?.robot ?? null;
  }

  /** Whether `robot` is announcing exactly this pad, and may be what has closed its contact. */
  isOnContacts(pad: PadIndex, robot: MemberIndex): boolean {
    const seen = this.current(pad).find((each) => each.robot === robot)?.blocked;
    return seen?.pads.length === 1 && !seen.isInFront;
  }

  private current(pad: PadIndex): readonly Claim[] {
    if (this.sightings.length === 0 && !this.own) return this.sightings;
    const recent = this.on(pad, MISSED_ANNOUNCEMENTS * this.intervalMs);
    return recent.filter(({ blocked }) => !blocked.isGuess);
  }

  private on(pad: PadIndex, withinMs: number): readonly Claim[] {
    const { self, now } = this.context;
    const heard = this.sightings.filter(({ atMs }) => now - atMs < withinMs);
    const own = { robot: self, blocked: this.announced };
    return [...heard, own].filter(({ blocked }) => blocked.pads.includes(pad));
  }
}
