/**
 * The body of a pad that a user's program switches, over JSON lines.
 *
 * Each power command tells the program to switch off when the lease ends. Roost also sends an
 * explicit off at that time, and as soon as the contact opens, so a program without its own timer
 * is safe while Roost is running.
 */

import { isDeepStrictEqual } from 'node:util';
import { type PadCommand, type PadReport, problemFields, withCode } from '../../src/roles/index.ts';
import type { PadBody, ReportPorts, Timer } from '../../src/runtime/ports.ts';
import type { ProgramBody, ProgramConnection, ProgramLinkPorts } from './link.ts';
import type { BadField, PadFields, PadOrder } from './messages.ts';
import { Program } from './program.ts';
import { readPadLine } from './read-report.ts';
import { joinProblems, Reported } from './reported.ts';
import { StartLimit, waitForStartup } from './start-limit.ts';

interface ProgramPadPorts extends ReportPorts<PadReport>, ProgramLinkPorts {}

/** Like `openProgramRobot`, for a pad. */
export async function openProgramPad(
  connection: ProgramConnection,
  ports: ProgramPadPorts,
): Promise<PadBody & ProgramBody> {
  const start = waitForStartup(ports);
  const program = await Program.open<PadOrder, PadFields>(connection, readPadLine, ports, {
    onUp: () => pad.connected(),
    onReport(values, _line, bad) {
      pad.hear(values, bad);
      start.heard();
      if (values.roostClose) ports.onCloseRequest?.();
    },
    onLost: (reason) => pad.lost(reason),
  });
  const pad = new OwnPad(ports, (order) => program.send(order), program.waitsFor);
  await start.over;
  return {
    report: () => pad.report(),
    command: (command) => pad.command(command),
    replaceProgram() {
      pad.switchOff();
      return program.replace();
    },
    async close() {
      await pad.close();
      const ended = ports.endReason?.();
      if (ended) program.send({ do: 'power', on: false, ended });
      await program.close();
    },
  };
}

export class OwnPad implements PadBody {
  private readonly ports: ReportPorts<PadReport>;
  private readonly send: (order: PadOrder) => void;
  private readonly powerTimer: Timer;
  private readonly reportTimer: Timer;
  private readonly reported = new Reported<PadFields>();
  /** The last valid value. */
  private contact: boolean | null = null;
  private lostReason: string | null;
  private readonly start: StartLimit;
  /** Until when the role allows power. */
  private untilMs = Number.NEGATIVE_INFINITY;
  /** The deadline that was last sent to the program; null for off. */
  private sentUntilMs: number | null = null;
  private lastReport: PadReport;
  private isOpen = true;

  /** `send` sends a command to the program. `why` is the fault until the first report. */
  constructor(ports: ReportPorts<PadReport>, send: (order: PadOrder) => void, why: string) {
    this.ports = ports;
    this.send = send;
    this.lostReason = why;
    this.start = new StartLimit(ports, () => this.change());
    this.powerTimer = ports.makeTimer(() => this.switch());
    this.reportTimer = ports.makeTimer(() => this.emitReport());
    this.lastReport = this.report();
  }

  report(): PadReport {
    const { fault, alarm = null } = this.reported.values;
    const isCurrent = this.lostReason === null && !this.reported.isBad('contact');
    // A contact that stays unreadable is a fault, since `null` would mean a pad without a sensor.
    const problems = this.reported.problems(this.ports.clock.nowMs());
    return {
      // An occupied pad stays occupied until a valid report says otherwise.
      contact: isCurrent || this.contact === true ? this.contact : null,
      ...(this.start.isStarting && { isStarting: true }),
      ...problemFields(
        withCode('program-unavailable', this.lostReason) ??
          withCode(
            fault == null ? 'program-report-invalid' : 'program-fault',
            joinProblems([fault, ...problems]),
          ),
        withCode('program-alarm', alarm),
      ),
    };
  }

  command(command: PadCommand): void {
    this.untilMs = command.on ? command.untilMs : Number.NEGATIVE_INFINITY;
    this.switch();
  }

  /** Call between two programs, because the new one does not know what the old one left on. */
  switchOff(): void {
    this.sentUntilMs = null;
    this.send({ do: 'power', on: false });
  }

  /** A program is running, but has yet to report. */
  connected(): void {
    this.start.cancel();
    this.switchOff();
  }

  hear(values: PadFields, bad: readonly BadField[] = []): void {
    this.lostReason = null;
    this.start.set(false);
    this.reported.update(values, bad, this.ports.clock.nowMs());
    if (values.contact !== undefined) this.contact = values.contact;
    this.switch();
    this.change();
  }

  /** The program is unreachable. An occupied pad stays occupied. */
  lost(reason: string): void {
    this.lostReason = reason;
    this.start.set(false);
    this.change();
  }

  async close(): Promise<void> {
    if (!this.isOpen) return;
    this.send({ do: 'power', on: false });
    this.isOpen = false;
    this.start.cancel();
    this.powerTimer.set(null);
    this.reportTimer.set(null);
  }

  private switch(): void {
    if (!this.isOpen) return;
    const { untilMs, sentUntilMs } = this;
    const nowMs = this.ports.clock.nowMs();
    const flows = untilMs > nowMs && this.contact !== false;
    this.powerTimer.set(flows ? untilMs : null);
    if ((flows ? untilMs : null) === sentUntilMs) return;
    this.sentUntilMs = flows ? untilMs : null;
    const forMs = Math.floor(untilMs - nowMs);
    this.send(flows ? { do: 'power', on: true, forMs } : { do: 'power', on: false });
  }

  private change(): void {
    if (this.isOpen) this.reportTimer.set(this.ports.clock.nowMs());
  }

  private emitReport(): void {
    this.reportTimer.set(this.reported.nextProblemAtMs(this.ports.clock.nowMs()));
    const report = this.report();
    if (isDeepStrictEqual(report, this.lastReport)) return;
    this.lastReport = report;
    this.ports.onReport(report);
  }
}
