/**
 * Receives commands from the gateway over the radio. Each command is executed once, and answered
 * every time it is received.
 *
 * Only the configured gateway is obeyed. That is not a security boundary: any holder of the swarm
 * key can impersonate the gateway.
 */
import type { MemberIndex } from '../../../../src/protocol/index.ts';
import { utf8 } from '../../../../src/wire/bytes.ts';
import type { Command, Reply } from '../../../../src/wire/service-frames.ts';
import { type BareCommand, orderOf } from '../../commands.ts';

/** The command that only asks for a sign of life. */
export const PROBE = '';

interface CommandReceiverOptions {
  readonly self: MemberIndex;
  readonly gateway: MemberIndex;
  /** Broadcasts a service frame once. It may be lost. */
  readonly say: (reply: Reply) => void;
  /** Executes a command. `done` is called once, with null or an error message. */
  readonly obey: (order: BareCommand, done: (error: string | null) => void) => void;
}

interface KnownCommand {
  readonly ticket: number;
  /** Undefined while the command is running. */
  error?: string | null;
}

/** The gateway has at most sixteen commands in flight per member (telemetry.ts). */
const MAX_KNOWN = 32;
/** A reply must fit one frame on every radio, and the smallest carries 100 bytes. */
const MAX_ERROR_BYTES = 64;

export class CommandReceiver {
  private readonly options: CommandReceiverOptions;
  private boot = -1;
  /** Commands from the gateway's current incarnation, oldest first. */
  private known: KnownCommand[] = [];
  /** The highest ticket that was evicted from the list. */
  private forgotten = 0;

  constructor(options: CommandReceiverOptions) {
    this.options = options;
  }

  /** Handles a command that `from` sent in `boot`. Returns false if this member must ignore it. */
  hear(from: MemberIndex, boot: number, command: Command): boolean {
    const { self, gateway } = this.options;
    if (from !== gateway || command.to !== self || boot < this.boot) return false;
    if (boot > this.boot) {
      this.boot = boot;
      this.known = [];
      this.forgotten = 0;
    }
    const { ticket } = command;
    const known = this.known.find((one) => one.ticket === ticket);
    if (known) this.answer(known);
    // An evicted ticket may already have been executed.
    else if (ticket > this.forgotten) this.begin(ticket, command.verb, boot);
    return true;
  }

  private begin(ticket: number, bytes: Uint8Array, boot: number): void {
    const known: KnownCommand = { ticket };
    this.known.push(known);
    if (this.known.length > MAX_KNOWN)
      this.forgotten = Math.max(this.forgotten, this.known.shift()!.ticket);
    const text = new TextDecoder().decode(bytes);
    const order = orderOf(text);
    const done = (error: string | null) => {
      if (known.error !== undefined) return;
      known.error = error;
      if (boot === this.boot) this.answer(known);
    };
    if (order) this.options.obey(order, done);
    else done(text === PROBE ? null : 'unknown command; this member may need an update');
  }

  private answer({ ticket, error }: KnownCommand): void {
    if (error === undefined) return;
    const { gateway, say } = this.options;
    say({ kind: 'reply', to: gateway, ticket, error: shortened(error ?? '') });
  }
}

/** Encodes as UTF-8, truncated at a character boundary. */
function shortened(text: string): Uint8Array {
  const bytes = utf8(text.toWellFormed());
  if (bytes.length <= MAX_ERROR_BYTES) return bytes;
  let end = MAX_ERROR_BYTES;
  // 10xxxxxx is a continuation byte.
  while (end > 0 && ((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return bytes.slice(0, end);
}
