/**
 * Notices a queue that moves within milliseconds. Its positions are outdated before a body could act
 * on them, so the waiting robots decide once it stands still, instead of at every frame.
 */
import type { MessageKind } from '../../protocol/index.ts';

const RAPID_MS = 50;
const HAND_OVER: ReadonlySet<MessageKind> = new Set(['request', 'token', 'enter', 'admit']);

export class QueuePace {
  /** When the rapid hand-overs count as over. */
  settlesAtMs = Number.NEGATIVE_INFINITY;
  private passedAtMs = Number.NEGATIVE_INFINITY;

  noteToken(nowMs: number): void {
    if (nowMs - this.passedAtMs < RAPID_MS) this.settlesAtMs = nowMs + RAPID_MS;
    this.passedAtMs = nowMs;
  }

  isRapid(kind: MessageKind, nowMs: number): boolean {
    return nowMs < this.settlesAtMs && HAND_OVER.has(kind);
  }
}
