/**
 * Finds the robots that may stand in this one's way. A robot whose moves keep failing sends
 * OBSTRUCTED, and those that rest without having made way answer with RESTING. Only the text of an
 * alarm depends on these frames.
 */
import type { Member, MemberIndex, Message } from '../../protocol/index.ts';
import { hintDelayMs, MISSED, waitingIntervalMs } from '../queue/hints.ts';

const NEVER = Number.POSITIVE_INFINITY;

export class Bystanders {
  /** When each robot last said that it rests. */
  private readonly answers = new Map<MemberIndex, number>();
  private askAtMs = NEVER;
  private answerAtMs = NEVER;
  /** Until this time, another robot wants to hear of changes. */
  private askedUntilMs = -NEVER;
  private answered = { isResting: false, atMs: -NEVER };
  private readonly facts: Member['facts'];
  private readonly send: (message: Message) => void;

  constructor({ facts }: Member, send: (message: Message) => void) {
    this.facts = facts;
    this.send = send;
  }

  get dueMs(): number {
    return Math.min(this.askAtMs, this.answerAtMs);
  }

  get resting(): MemberIndex[] {
    return [...this.answers.keys()].sort((a, b) => a - b);
  }

  /** Returns whether the message calls for an `update`. */
  hear(from: MemberIndex, message: Message, nowMs: number): boolean {
    if (message.kind === 'obstructed') {
      this.askedUntilMs = nowMs + MISSED * waitingIntervalMs(this.facts);
      if (this.answered.isResting) this.planAnswer(nowMs);
    } else if (message.kind !== 'resting') return false;
    else if (message.isResting) this.answers.set(from, nowMs);
    else this.answers.delete(from);
    return true;
  }

  update(isObstructed: boolean, isResting: boolean, nowMs: number): void {
    if (isObstructed) this.ask(nowMs);
    else {
      this.askAtMs = NEVER;
      if (this.answers.size > 0) this.answers.clear();
    }
    if (nowMs < this.askedUntilMs && isResting !== this.answered.isResting) this.planAnswer(nowMs);
    if (nowMs < this.answerAtMs) return;
    this.answerAtMs = NEVER;
    this.answered = { isResting, atMs: nowMs };
    this.send({ kind: 'resting', isResting });
  }

  end(): void {
    this.askAtMs = NEVER;
    this.answerAtMs = NEVER;
  }

  private ask(nowMs: number): void {
    if (this.askAtMs === NEVER) this.askAtMs = nowMs + hintDelayMs(this.facts, 1);
    if (nowMs < this.askAtMs) return;
    const intervalMs = waitingIntervalMs(this.facts);
    for (const [robot, atMs] of this.answers)
      if (nowMs - atMs > MISSED * intervalMs) this.answers.delete(robot);
    this.askAtMs = nowMs + intervalMs;
    this.send({ kind: 'obstructed' });
  }

  /** One answer serves all robots that ask, so that the frames do not grow with their square. */
  private planAnswer(nowMs: number): void {
    const pausedUntilMs = this.answered.atMs + waitingIntervalMs(this.facts) / 2;
    const atMs = Math.max(nowMs + hintDelayMs(this.facts, 1), pausedUntilMs);
    this.answerAtMs = Math.min(this.answerAtMs, atMs);
  }
}
