/**
 * The gateway's commands for radio-only members. The radio takes one frame at a time, so a command
 * for the whole fleet goes to one member after another. Each is repeated until its reply arrives or
 * it times out, with the same ticket, so that the member recognizes the duplicate.
 */
import type { MemberIndex } from '../../../src/protocol/index.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import { utf8 } from '../../../src/wire/bytes.ts';
import type { Command, Reply } from '../../../src/wire/service-frames.ts';
import type { CommandOutcome } from '../command.ts';
import { type BareCommand, orderText } from '../commands.ts';
import { PROBE } from './reports/command-receiver.ts';
import type { ReportTimes } from './reports/times.ts';

interface PendingCommandsOptions {
  readonly self: MemberIndex;
  readonly timeline: Timeline;
  readonly times: Pick<ReportTimes, 'commandEveryMs' | 'commandWithinMs'>;
  /** Asks the radio to call `next` when it has room. */
  readonly wake: () => void;
}

/** `hasReplied` tells the member's refusal from the gateway's own failure. */
export type CommandDone = (outcome: CommandOutcome, hasReplied?: boolean) => void;

interface Waiting {
  readonly command: Command;
  readonly done: CommandDone;
  tries: number;
  dueMs: number;
}

/** Each pause before a repetition is longer by this share of the first. */
const SLOWING = 1 / 4;
const MAX_WAITING = 64;
const TICKETS = 2 ** 32;

export class PendingCommands {
  private readonly options: PendingCommandsOptions;
  /** By ticket, the oldest first. */
  private readonly waiting = new Map<number, Waiting>();
  private ticket = 0;
  private closed = false;

  constructor(options: PendingCommandsOptions) {
    this.options = options;
  }

  /** Calls `done` once. `id` names the member in error messages. */
  ask(to: MemberIndex, id: string, order: BareCommand, done: CommandDone): void {
    this.add(to, id, orderText(order), done);
  }

  /** Asks the member for a sign of life. */
  probe(to: MemberIndex): void {
    this.add(to, '', PROBE, () => {});
  }

  /** The command that has waited longest for the radio; null if none is due. */
  next(): Command | null {
    const { timeline, times, wake } = this.options;
    const { nowMs } = timeline;
    // A member gets its commands in order, or a repeated `park` could undo a `resume`.
    const busy = new Set<MemberIndex>();
    let next: Waiting | null = null;
    for (const one of this.waiting.values()) {
      const { to, verb } = one.command;
      if (!busy.has(to) && one.dueMs <= nowMs && (!next || one.dueMs < next.dueMs)) next = one;
      if (verb.length > 0) busy.add(to);
    }
    if (next === null) return null;
    next.dueMs = nowMs + times.commandEveryMs * (1 + SLOWING * next.tries);
    next.tries += 1;
    const { command } = next;
    timeline.at(next.dueMs, () => this.waiting.has(command.ticket) && wake());
    return command;
  }

  /** Handles a reply from `from`. Returns false if it matches no pending command. */
  answer(from: MemberIndex, { to, ticket, error }: Reply): boolean {
    if (to !== this.options.self || this.waiting.get(ticket)?.command.to !== from) return false;
    const text = new TextDecoder().decode(error);
    this.finish(ticket, text === '' ? { status: 'ok' } : failed(text), true);
    return true;
  }

  /** Stops sending, and fails all pending commands. */
  close(): void {
    this.closed = true;
    for (const ticket of [...this.waiting.keys()]) this.finish(ticket, STOPPING);
  }

  private add(to: MemberIndex, id: string, text: string, done: CommandDone): void {
    const { timeline, times, wake } = this.options;
    if (this.closed || this.waiting.size >= MAX_WAITING) {
      done(this.closed ? STOPPING : CROWDED);
      return;
    }
    this.ticket = (this.ticket + 1) % TICKETS;
    const { ticket } = this;
    const command: Command = { kind: 'command', to, ticket, verb: utf8(text) };
    this.waiting.set(ticket, { command, done, tries: 0, dueMs: timeline.nowMs });
    const seconds = Math.ceil(times.commandWithinMs / 1000);
    const silence = `${id} did not reply over the radio within ${seconds} s; it may not have received the command`;
    timeline.at(timeline.nowMs + times.commandWithinMs, () => this.finish(ticket, failed(silence)));
    wake();
  }

  private finish(ticket: number, outcome: CommandOutcome, hasReplied = false): void {
    const asked = this.waiting.get(ticket);
    if (!asked) return;
    this.waiting.delete(ticket);
    asked.done(outcome, hasReplied);
    if (!this.closed && this.waiting.size > 0) this.options.wake();
  }
}

const STOPPING = failed('the gateway is stopping');
const CROWDED = failed('too many commands are waiting for the radio; try again later');

function failed(error: string): CommandOutcome {
  return { status: 'error', error };
}
