/** Communicates with a user's program across its restarts: one link, and a session for each run. */

import { isDeepStrictEqual } from 'node:util';
import { START_WITHIN_MS } from '../../src/roles/index.ts';
import type { Timer } from '../../src/runtime/ports.ts';
import type {
  ProgramConnection,
  ProgramCrash,
  ProgramLink,
  ProgramLinkListener,
  ProgramLinkPorts,
  ProgramLoss,
} from './link.ts';
import type { BadField, Reading } from './messages.ts';
import { ProcessLink } from './process-link.ts';
import { formatIssue, Session } from './session.ts';
import { SocketLink } from './socket-link.ts';

export interface ProgramListener<Values> {
  /** A new run has started, and was asked for a full report. */
  onUp?(): void;
  /** `bad` are the fields that are invalid or stale. */
  onReport(
    values: Values,
    line: string,
    bad: readonly BadField[],
    isAcknowledgement: boolean,
  ): void;
  onLost(reason: string, loss: ProgramLoss, crash?: ProgramCrash): void;
}

/** The maximum number of logged errors per minute. */
const MAX_LOGGED = 5;
const LOG_WINDOW_MS = 60_000;

export class Program<Order extends { readonly do: string }, Values extends object> {
  private readonly connection: ProgramConnection;
  private readonly ports: ProgramLinkPorts;
  private readonly read: (line: string) => Reading<Values>;
  private readonly listener: ProgramListener<Values>;
  private link: ProgramLink | null = null;
  private session: Session<Order, Values> | null = null;
  /** Kept across restarts, since a restart rarely repairs a sensor. */
  private readonly measurements = ['battery', 'contact'].map((key) => new StaleField(key));
  /** During a replacement, what the listener gets unless the new program reports in time. */
  private withheldLoss: { readonly reason: string; readonly loss: ProgramLoss } | null = null;
  private readonly graceTimer: Timer;
  private closing: Promise<void> | null = null;
  private isOpen = true;
  private loggedCount = 0;
  private windowStartMs = Number.NEGATIVE_INFINITY;

  private constructor(
    connection: ProgramConnection,
    ports: ProgramLinkPorts,
    read: (line: string) => Reading<Values>,
    listener: ProgramListener<Values>,
  ) {
    this.connection = connection;
    this.ports = ports;
    this.graceTimer = ports.makeTimer(() => this.endGrace({ isOverdue: true }));
    this.read = read;
    this.listener = listener;
  }

  /**
   * `read` parses a line (read-report.ts). Rejects with a user-facing message if no program could
   * ever connect.
   */
  static async open<Order extends { readonly do: string }, Values extends object>(
    connection: ProgramConnection,
    read: (line: string) => Reading<Values>,
    ports: ProgramLinkPorts,
    listener: ProgramListener<Values>,
  ): Promise<Program<Order, Values>> {
    const program = new Program<Order, Values>(connection, ports, read, listener);
    ports.onBoard?.(false);
    await program.connect();
    return program;
  }

  /** The fault message to show until a program responds. */
  get waitsFor(): string {
    return this.link!.waitsFor;
  }

  /** The command is dropped if no program is running. */
  send(order: Order): void {
    this.session?.send(order);
  }

  /**
   * Starts the program anew. Until it reports, it does not count as lost, even if it crashes: the
   * owner sees that in the terminal, and the board rolls back. Calls must not overlap.
   */
  async replace(): Promise<void> {
    if (!this.isOpen) return;
    const closing = this.disconnect();
    if (this.withheldLoss === null) this.graceTimer.set(this.ports.clock.nowMs() + START_WITHIN_MS);
    this.withheldLoss = { reason: this.waitsFor, loss: 'replaced' };
    await closing;
    if (this.isOpen) await this.connect();
  }

  /** A program that is still being replaced counts as lost from now on. */
  endGrace({ isOverdue = false } = {}): void {
    const withheld = this.withheldLoss;
    this.withheldLoss = null;
    if (withheld) this.listener.onLost(withheld.reason, isOverdue ? 'ended' : withheld.loss);
  }

  async close(): Promise<void> {
    this.isOpen = false;
    this.graceTimer.set(null);
    await this.disconnect();
  }

  private async connect(): Promise<void> {
    this.link = await openProgramLink(this.connection, this.ports, {
      onUp: () => this.begin(),
      onBytes: (chunk) => this.session?.hear(chunk),
      onDown: (reason, crash) => this.end(reason, crash),
    });
    this.closing = null;
  }

  private disconnect(): Promise<void> {
    this.session?.close();
    this.session = null;
    this.closing ??= this.link!.close();
    return this.closing;
  }

  private begin(): void {
    const { ports, listener } = this;
    const { clock } = ports;
    this.session = new Session<Order, Values>(
      this.read,
      {
        clock,
        makeTimer: (fire) => ports.makeTimer(fire),
        write: (text) => this.link!.write(text),
      },
      {
        onPoll: () => {
          for (const field of this.measurements) field.nextPoll();
        },
        onReport: ({ values, bad, isAcknowledgement }, line) => {
          this.link!.answered();
          this.withheldLoss = null;
          // A program that acknowledges polls sends its measurements only when they change.
          const stale = isAcknowledgement
            ? []
            : this.measurements.flatMap((field) => field.hear(values, bad));
          listener.onReport(values, line, [...bad, ...stale], isAcknowledgement);
          ports.onBoard?.(true);
        },
        onIssue: (issue, line) => this.log(formatIssue(issue, line)),
        onPrint: (line) => ports.onOutput?.(line, 'print'),
        onUnknown: (key) =>
          this.log(
            `the program reported ${key}, a key that this version of Roost does not support`,
          ),
        onHung: (isHung) => {
          if (!isHung) return;
          ports.onBoard?.(false);
          listener.onLost('the program is not responding', 'hung');
          this.link!.hung();
        },
      },
    );
    listener.onUp?.();
  }

  private end(reason: string, crash?: ProgramCrash): void {
    this.session?.close();
    this.session = null;
    this.ports.onBoard?.(false);
    if (this.withheldLoss === null) this.listener.onLost(reason, 'ended', crash);
    else this.withheldLoss = { reason, loss: 'ended' };
  }

  /** Rate-limited, so that a program that keeps writing invalid output cannot fill the log. */
  private log(text: string): void {
    const nowMs = this.ports.clock.nowMs();
    if (nowMs - this.windowStartMs >= LOG_WINDOW_MS) {
      this.windowStartMs = nowMs;
      this.loggedCount = 0;
    }
    this.loggedCount += 1;
    if (this.loggedCount <= MAX_LOGGED) this.ports.onNotice(text);
    if (this.loggedCount === MAX_LOGGED + 1)
      this.ports.onNotice(
        'the program keeps writing invalid output; suppressing further warnings for now',
      );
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
  if (ports.openLink) return ports.openLink(listener);
  return connection.kind === 'program'
    ? new ProcessLink(connection, ports, listener)
    : await SocketLink.open(connection.path, ports, listener, connection.group);
}

const REGULAR_AFTER_POLLS = 3;
/** About 15 s. */
export const STALE_AFTER_POLLS = 7;

/**
 * Detects a measurement that a program used to include in every answer and now leaves out. A
 * program that reports only changes is never suspected, because it repeats no value.
 *
 * Time is counted in polls, so a pause of Roost itself makes nothing stale.
 */
export class StaleField {
  private readonly key: string;
  /** The last report that had the field. */
  private last: Readonly<Record<string, unknown>> | null = null;
  private poll = { hasField: false, hasRepeat: false, hasOthers: false };
  private regularPolls = 0;
  private missingPolls = 0;
  private isRegular = false;
  /** Otherwise `{}` may mean that nothing has changed, from a program that sends whole states. */
  private repeatsWholeReports = false;

  constructor(key: string) {
    this.key = key;
  }

  /** Returns the field if it is stale despite this report. */
  hear(report: object, bad: readonly BadField[]): BadField[] {
    const { key, last, poll } = this;
    const fields = Object.entries(report);
    if (key in report || bad.some((field) => field.key === key)) {
      poll.hasField = true;
      poll.hasRepeat ||= fields.some(([name, value]) => isDeepStrictEqual(value, last?.[name]));
      this.repeatsWholeReports ||= isDeepStrictEqual(report, last);
      // An explicit null says that nothing measures the field, so it cannot go stale.
      this.isRegular &&= !fields.some(([name, value]) => name === key && value === null);
      this.last = { ...report };
      this.missingPolls = 0;
    } else poll.hasOthers ||= fields.length > 0 || this.repeatsWholeReports;
    if (!this.isRegular || this.missingPolls < STALE_AFTER_POLLS) return [];
    const fix = 'check the sensor, and include the value in every reply to {"do":"report"}';
    return [{ key, what: `${key} is now missing`, fix, isMeasured: true }];
  }

  /** The program is asked for a report, which ends the previous poll. */
  nextPoll(): void {
    const { hasField, hasRepeat, hasOthers } = this.poll;
    this.poll = { hasField: false, hasRepeat: false, hasOthers: false };
    const isFirst = this.regularPolls === 0;
    const isMeasured = this.last?.[this.key] !== null;
    this.regularPolls =
      hasField && isMeasured && (hasRepeat || isFirst) ? this.regularPolls + 1 : 0;
    this.isRegular ||= this.regularPolls >= REGULAR_AFTER_POLLS;
    if (!hasField && hasOthers) this.missingPolls += 1;
  }
}
