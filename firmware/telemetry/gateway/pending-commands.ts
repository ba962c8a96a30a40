/**
 * Sends commands from the gateway to radio-only members. Each command is retried with exponential
 * backoff until its reply arrives or it times out.
 *
 * A retry reuses the ticket, so that the member recognizes the duplicate.
 */
import type { MemberIndex } from '../../../src/protocol/index.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import { utf8 } from '../../../src/wire/bytes.ts';
import type { Command, Reply } from '../../../src/wire/service-frames.ts';
import type { CommandOutcome } from '../command.ts';
import { type BareCommand, orderText } from '../commands.ts';

interface PendingCommandsOptions {
  readonly self: MemberIndex;
  readonly timeline: Timeline;
  /** Broadcasts a service frame once. It may be lost. */
  readonly say: (command: Command) => void;
  /** The delay before the first retry. Each further delay is twice as long. */
  readonly repeatMs: number;
}

interface Waiting {
  readonly to: MemberIndex;
  readonly tries: number;
  readonly resolve: (outcome: CommandOutcome) => void;
}

/** How often a command is sent. */
const TRIES = 4;
const MAX_WAITING = 64;
const TICKETS = 2 ** 32;

export class PendingCommands {
  private readonly options: PendingCommandsOptions;
  private readonly waiting = new Map<number, Waiting>();
  private ticket = 0;
  private closed = false;

  constructor(options: PendingCommandsOptions) {
    this.options = options;
  }

  /** Resolves with the outcome and never rejects. `id` names the member in error messages. */
  ask(to: MemberIndex, id: string, order: BareCommand): Promise<CommandOutcome> {
    if (this.closed) return Promise.resolve(STOPPING);
    if (this.waiting.size >= MAX_WAITING)
      return Promise.resolve(
        failed('too many commands are waiting for the radio; try again later'),
      );
    this.ticket = (this.ticket + 1) % TICKETS;
    const { ticket } = this;
    return new Promise((resolve) => {
      // A pad asks the moved robot before it replies.
      const tries = order.moved === undefined ? TRIES : TRIES + 1;
      this.waiting.set(ticket, { to, tries, resolve });
      const seconds = Math.ceil((this.options.repeatMs * (2 ** tries - 1)) / 1000);
      const silence = `${id} did not reply over the radio within ${seconds} s; it may not have received the command`;
      this.say({ kind: 'command', to, ticket, verb: utf8(orderText(order)) }, 1, silence);
    });
  }

  /** Handles a reply from `from`. Returns false if it matches no pending command. */
  answer(from: MemberIndex, { to, ticket, error }: Reply): boolean {
    const asked = this.waiting.get(ticket);
    if (to !== this.options.self || asked?.to !== from) return false;
    this.waiting.delete(ticket);
    const text = new TextDecoder().decode(error);
    asked.resolve(text === '' ? { status: 'ok' } : failed(text));
    return true;
  }

  /** Stops sending, and fails all pending commands. */
  close(): void {
    this.closed = true;
    for (const { resolve } of this.waiting.values()) resolve(STOPPING);
    this.waiting.clear();
  }

  private say(command: Command, attempt: number, silence: string): void {
    const asked = this.waiting.get(command.ticket);
    if (!asked) return;
    if (attempt > asked.tries) {
      this.waiting.delete(command.ticket);
      asked.resolve(failed(silence));
      return;
    }
    const { repeatMs, say, timeline } = this.options;
    timeline.at(timeline.nowMs + repeatMs * 2 ** (attempt - 1), () =>
      this.say(command, attempt + 1, silence),
    );
    say(command);
  }
}

const STOPPING = failed('the gateway is stopping');

function failed(error: string): CommandOutcome {
  return { status: 'error', error };
}
