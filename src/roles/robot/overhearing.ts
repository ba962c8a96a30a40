/** Notes what the frames of all members, including its own, tell a robot about the queues. */
import type { MemberInput, Message, MessageKind } from '../../protocol/index.ts';
import type { View } from '../member/step.ts';
import type { Claims } from '../queue/claims.ts';
import type { Lookout } from '../queue/lookout.ts';
import type { PadOutlook } from '../queue/outlook.ts';
import type { OverheardQueues } from '../queue/overheard-queues.ts';
import type { WaitStatus } from '../queue/wait-status.ts';
import type { Bystanders } from './bystanders.ts';
import type { StateView } from './current-state.ts';
import type { LiveSituation } from './live-situation.ts';
import { isAtPad } from './robot-state.ts';

interface Parts {
  readonly current: StateView;
  readonly situation: View<LiveSituation, 'report' | 'refresh' | 'noteNews'>;
  readonly queues: Pick<OverheardQueues, 'heard' | 'sent' | 'hasChanged'>;
  readonly lookout: Pick<Lookout, 'noteEnter' | 'noteForecast'>;
  readonly claims: Pick<Claims, 'hear'>;
  readonly waitStatus: Pick<WaitStatus, 'observe'>;
  readonly bystanders: Pick<Bystanders, 'hear'>;
}

/** A queue that moves this fast is outdated before a body could act on its position. */
const RAPID_MS = 50;
const HAND_OVER: ReadonlySet<MessageKind> = new Set(['request', 'token', 'enter', 'admit']);

export class Overhearing {
  private tokenAtMs = Number.NEGATIVE_INFINITY;
  private rapidUntilMs = Number.NEGATIVE_INFINITY;
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  /** `awaited` is the pad or corridor that the robot waits for. */
  noteHeard(
    heard: MemberInput & { type: 'message' },
    awaited: PadOutlook | null,
    nowMs: number,
  ): void {
    const { current, situation, queues, lookout, waitStatus, bystanders } = this.parts;
    const { from, message } = heard;
    const { kind } = message;
    queues.heard(heard, nowMs);
    waitStatus.observe(from, message, nowMs);
    if (kind === 'token') this.noteToken(nowMs);
    if (kind === 'enter') lookout.noteEnter(from, message);
    if (bystanders.hear(from, message, nowMs)) situation.noteNews();
    if (kind === 'deadline' && this.parts.claims.hear(from, message, nowMs)) situation.refresh();
    if (kind !== 'forecast') return;
    const isRepaired = lookout.noteForecast(from, message, nowMs);
    // The occupant and the next robot act on each other's forecasts. The others can wait for a report.
    if (message.charging ? awaited?.before === 0 || isRepaired : isAtPad(current.state))
      situation.refresh();
  }

  private noteToken(nowMs: number): void {
    if (nowMs - this.tokenAtMs < RAPID_MS) this.rapidUntilMs = nowMs + RAPID_MS;
    this.tokenAtMs = nowMs;
  }

  noteSent(message: Message, nowMs: number): void {
    this.parts.queues.sent(message, nowMs);
  }

  /** Passes any change of the queues on to the situation. */
  update(nowMs: number): void {
    const { situation, queues } = this.parts;
    if (queues.hasChanged(nowMs)) situation.refresh();
  }

  /** A robot in a rapid queue decides once that stands still. Null if it must decide now. */
  postponedUntilMs({ kind }: Message, nowMs: number): number | null {
    if (nowMs >= this.rapidUntilMs || !HAND_OVER.has(kind)) return null;
    const { current, situation } = this.parts;
    return current.request && situation.report.place === 'away' ? this.rapidUntilMs : null;
  }
}
