/** Communicates with a user's program across its restarts: one link, and a session for each run. */

import type {
  ProgramConnection,
  ProgramLink,
  ProgramLinkListener,
  ProgramLinkPorts,
} from './link.ts';
import { ProcessLink } from './process-link.ts';
import { Session, wrongText } from './session.ts';
import { SocketLink } from './socket-link.ts';
import { StaleField } from './stale-field.ts';
import type { BadField, Reading, Wrong } from './words.ts';

export interface ProgramListener<Words> {
  /** A new run has started, and was asked for a full report. */
  onUp?(): void;
  /** `bad` are the fields that are invalid or stale. */
  onWords(words: Words, line: string, bad: readonly BadField[]): void;
  /** Invalid output, which is also logged. `line` is null if it was too long to keep. */
  onWrong?(wrong: Wrong, line: string | null): void;
  /** With `hasEnded`, the program has exited. Otherwise it is hung, and may still respond. */
  onLost(reason: string, hasEnded: boolean): void;
}

/** The maximum number of logged errors per minute. */
const MOST_TOLD = 5;
const TOLD_FOR_MS = 60_000;

export class Program<Order extends { readonly do: string }, Words extends object> {
  private readonly ports: ProgramLinkPorts;
  private readonly read: (line: string) => Reading<Words>;
  private readonly listener: ProgramListener<Words>;
  private link: ProgramLink | null = null;
  private session: Session<Order, Words> | null = null;
  /** Kept across restarts, since a restart rarely repairs a sensor. */
  private readonly measurements = ['battery', 'contact'].map((key) => new StaleField(key));
  private told = 0;
  private toldSinceMs = Number.NEGATIVE_INFINITY;

  private constructor(
    ports: ProgramLinkPorts,
    read: (line: string) => Reading<Words>,
    listener: ProgramListener<Words>,
  ) {
    this.ports = ports;
    this.read = read;
    this.listener = listener;
  }

  /**
   * `read` parses a line (read-report.ts). Rejects with a user-facing message if no program could
   * ever connect.
   */
  static async open<Order extends { readonly do: string }, Words extends object>(
    connection: ProgramConnection,
    read: (line: string) => Reading<Words>,
    ports: ProgramLinkPorts,
    listener: ProgramListener<Words>,
  ): Promise<Program<Order, Words>> {
    const program = new Program<Order, Words>(ports, read, listener);
    program.link = await openProgramLink(connection, ports, {
      onUp: () => program.begin(),
      onBytes: (chunk) => program.session?.hear(chunk),
      onDown: (reason) => program.end(reason),
    });
    return program;
  }

  /** The fault message to show until a program responds. */
  get waitsFor(): string {
    return this.link!.waitsFor;
  }

  /** The command is dropped if no program is running. */
  say(order: Order): void {
    this.session?.say(order);
  }

  async close(): Promise<void> {
    this.session?.close();
    this.session = null;
    await this.link!.close();
  }

  private begin(): void {
    const { ports, listener } = this;
    const { clock } = ports;
    this.session = new Session<Order, Words>(
      this.read,
      {
        clock,
        makeAlarm: (ring) => ports.makeAlarm(ring),
        write: (text) => this.link!.write(text),
      },
      {
        onPoll: () => {
          for (const field of this.measurements) field.nextPoll();
        },
        onWords: (words, line, bad) => {
          this.link!.answered();
          const stale = this.measurements.flatMap((field) => field.hear(words, bad));
          listener.onWords(words, line, [...bad, ...stale]);
        },
        onWrong: (wrong, line) => {
          listener.onWrong?.(wrong, line);
          this.tell(wrongText(wrong, line));
        },
        onUnknown: (key) => this.tell(`it says ${key}, which this version of Roost does not know`),
        onHung: (isHung) => {
          if (!isHung) return;
          listener.onLost('the program does not answer', false);
          this.link!.hung();
        },
      },
    );
    listener.onUp?.();
  }

  private end(reason: string): void {
    this.session?.close();
    this.session = null;
    this.listener.onLost(reason, true);
  }

  /** Rate-limited, so that a program that keeps writing invalid output cannot fill the log. */
  private tell(text: string): void {
    const nowMs = this.ports.clock.nowMs();
    if (nowMs - this.toldSinceMs >= TOLD_FOR_MS) {
      this.toldSinceMs = nowMs;
      this.told = 0;
    }
    this.told += 1;
    if (this.told <= MOST_TOLD) this.ports.onNotice(text);
    if (this.told === MOST_TOLD + 1)
      this.ports.onNotice('it goes on writing what Roost cannot read');
  }
}

/**
 * Rejects with SocketPathError if the socket cannot be opened. The listener is not called before
 * this resolves.
 */
async function openProgramLink(
  connection: ProgramConnection,
  ports: ProgramLinkPorts,
  listener: ProgramLinkListener,
): Promise<ProgramLink> {
  return connection.kind === 'program'
    ? new ProcessLink(connection, ports, listener)
    : await SocketLink.open(connection.path, ports, listener);
}
