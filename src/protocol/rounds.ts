/**
 * Schedules HELLO and WELCOME on a shared channel, where members that start together would
 * otherwise collide (docs/protocol.md, "Staggered answers").
 *
 * Each member sends at most once per round, at the position given by its roster index. It derives
 * the start of the round from the last HELLO or WELCOME that it heard, so no common clock is
 * needed.
 */
import type { Context } from './context.ts';
import type { MemberIndex } from './roster.ts';

const INTRODUCTIONS = ['hello', 'introduce', 'welcome'] as const;
type Introduction = (typeof INTRODUCTIONS)[number];

export class Rounds {
  private readonly context: Context;
  private beganAtMs = 0;

  constructor(context: Context) {
    this.context = context;
  }

  /** Starts a round now. This holds until another member is heard. */
  begin(): void {
    if (this.context.isStaggered) this.beganAtMs = this.context.now;
  }

  /**
   * Synchronizes to a frame from `from`, which ends one stagger interval after its position begins.
   */
  synchronize(from: MemberIndex): void {
    const { context } = this;
    if (context.isStaggered) this.beganAtMs = context.now - (from + 1) * context.timing.staggerMs;
  }

  /**
   * Sets the timer to `fromMs` or, with staggering, to this member's next free position from then.
   */
  schedule(introduction: Introduction, fromMs: number): void {
    const { context } = this;
    context.setTimer(
      introduction,
      context.isStaggered ? this.nextPositionMs(introduction, fromMs) : fromMs,
    );
  }

  private nextPositionMs(introduction: Introduction, fromMs: number): number {
    const { timers, timing, self, answersMs } = this.context;
    const others = INTRODUCTIONS.filter((other) => other !== introduction);
    const isTaken = (atMs: number): boolean =>
      others.some((other) => Math.abs((timers.get(other) ?? 0) - atMs) < timing.staggerMs / 2);
    const positionMs = this.beganAtMs + self * timing.staggerMs;
    let atMs = positionMs + Math.ceil((fromMs - positionMs) / answersMs) * answersMs;
    while (isTaken(atMs)) atMs += answersMs;
    return atMs;
  }
}
