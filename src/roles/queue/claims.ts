/**
 * The DEADLINE frames, with which robots claim time on the pads. Every robot derives the same order
 * from them. They are hints: a lost one costs work or a deadline, but no safety.
 */
import type { Deadline, Member, MemberIndex, Message } from '../../protocol/index.ts';
import { hintDelayMs } from './hints.ts';

/** A DEADLINE with its times on this member's clock. */
export interface Claim extends Pick<Deadline, 'stage' | 'needsMs' | 'pads'> {
  readonly untilMs: number;
  readonly rankMs: number;
  readonly atMs: number;
}

/** As shares of the time until the deadline: how often a claim is repeated, and what change is news. */
const PACE = { repeat: 1 / 16, news: 1 / 64 } as const;
/** In multiples of `settleMs`. */
const MIN_SETTLES = { repeat: 100, news: 5 } as const;
const NEVER = Number.POSITIVE_INFINITY;

export class Claims {
  /** The claim by which the others know this robot. */
  sent: Claim | null = null;
  /** When `announce` must be called again. */
  dueMs = NEVER;
  /** Increases with each new or changed claim of another robot. */
  news = 0;
  private readonly heard = new Map<MemberIndex, Claim>();
  private readonly facts: Member['facts'];
  private readonly settleMs: number;

  constructor({ facts }: Member, settleMs: number) {
    this.facts = facts;
    this.settleMs = settleMs;
  }

  /** Returns whether the claim is news. */
  hear(from: MemberIndex, { inMs, rankMs, stage, needsMs, pads }: Deadline, atMs: number): boolean {
    const known = this.heard.get(from);
    const claim = { stage, needsMs, pads, atMs, untilMs: atMs + inMs, rankMs: atMs + rankMs };
    const isNews = !known || differs(known, claim, PACE.news * inMs);
    this.heard.set(from, claim);
    if (isNews) this.news += 1;
    return isNews;
  }

  others(nowMs: number): Claim[] {
    return [...this.heard.values()].filter(({ untilMs }) => untilMs > nowMs);
  }

  isDue(robot: MemberIndex, nowMs: number): boolean {
    const claim = this.heard.get(robot);
    return claim?.stage === 'due' && claim.untilMs > nowMs;
  }

  /** Returns the frame to send now, if any. */
  announce(own: Claim | null, nowMs: number): Message | null {
    const { sent, facts, settleMs } = this;
    const isStanding = sent !== null && sent.untilMs > nowMs;
    const claim = own ?? (isStanding ? { ...sent, untilMs: nowMs } : null);
    const slotsMs = hintDelayMs(facts, 1 + this.heard.size / 4);
    const leftMs = (claim?.untilMs ?? nowMs) - nowMs;
    const waitMs =
      sent && claim && !differs(sent, claim, PACE.news * leftMs)
        ? Math.max(MIN_SETTLES.repeat * settleMs, PACE.repeat * leftMs)
        : MIN_SETTLES.news * settleMs;
    // A schedule gives all robots their deadline at once, so each waits for its own slot.
    const firstMs = Math.min(this.dueMs, nowMs + facts.self * facts.timing.slotMs);
    this.dueMs = !claim ? NEVER : isStanding ? sent.atMs + Math.max(slotsMs, waitMs) : firstMs;
    if (!claim || nowMs < this.dueMs) return null;
    this.sent = { ...claim, atMs: nowMs };
    this.dueMs = own ? nowMs + Math.max(slotsMs, MIN_SETTLES.repeat * settleMs) : NEVER;
    const encode = (ms: number): number => Math.min(Math.max(Math.round(ms), 0), 2 ** 32 - 1);
    const times = { inMs: encode(leftMs), rankMs: encode(claim.rankMs - nowMs) };
    const { stage, pads, needsMs } = claim;
    return { kind: 'deadline', stage, pads, needsMs: encode(needsMs), ...times };
  }
}

/** A docked robot's need shrinks by itself. */
export function needLeftMs({ stage, needsMs, atMs }: Claim, nowMs: number): number {
  return stage === 'docked' ? Math.max(0, needsMs - (nowMs - atMs)) : needsMs;
}

function differs(sent: Claim, own: Claim, byMs: number): boolean {
  const changes = [needLeftMs(sent, own.atMs) - own.needsMs, sent.untilMs - own.untilMs];
  const limitMs = Math.max(byMs, own.needsMs / 16);
  return sent.stage !== own.stage || changes.some((ms) => Math.abs(ms) > limitMs);
}
