/**
 * The body of a pad that a user's program switches, over JSON lines or in the same process.
 *
 * Each power command tells the program to switch off when the lease ends. Roost also sends an
 * explicit off at that time, and as soon as the contact opens, so a program without its own timer
 * is safe while Roost is running.
 */

import { isDeepStrictEqual } from 'node:util';
import type { PadCommand, PadReport } from '../../src/roles/body.ts';
import type { Alarm, Clock, PadBody } from '../../src/runtime/ports.ts';
import { joinProblems, Reported } from './reported.ts';
import type { BadField, PadOrder, PadWords } from './words.ts';

export interface OwnPadPorts {
  readonly clock: Clock;
  makeAlarm(ring: () => void): Alarm;
  /** Called on each change of the report, never synchronously from a method of the pad. */
  onReport(report: PadReport): void;
}

export class OwnPad implements PadBody {
  private readonly ports: OwnPadPorts;
  private readonly say: (order: PadOrder) => void;
  private readonly powerAlarm: Alarm;
  private readonly tellAlarm: Alarm;
  private readonly reported = new Reported<PadWords>();
  /** The last valid value. */
  private contact: boolean | null = null;
  private lostBy: string | null;
  /** Until when the role allows power. */
  private untilMs = Number.NEGATIVE_INFINITY;
  /** The deadline that was last sent to the program; null for off. */
  private toldUntilMs: number | null = null;
  private told: PadReport;
  private isOpen = true;

  /** `send` sends a command to the program. `why` is the fault until the first report. */
  constructor(ports: OwnPadPorts, say: (order: PadOrder) => void, why: string) {
    this.ports = ports;
    this.say = say;
    this.lostBy = why;
    this.powerAlarm = ports.makeAlarm(() => this.switch());
    this.tellAlarm = ports.makeAlarm(() => this.tell());
    this.told = this.report();
  }

  report(): PadReport {
    const { fault, alarm = null } = this.reported.words;
    const isCurrent = this.lostBy === null && !this.reported.isBad('contact');
    // A contact that stays unreadable is a fault, since `null` would mean a pad without a sensor.
    const problems = this.reported.problems(this.ports.clock.nowMs());
    return {
      // An occupied pad stays occupied until a valid report says otherwise.
      contact: isCurrent || this.contact === true ? this.contact : null,
      fault: this.lostBy ?? joinProblems([fault, ...problems]),
      alarm,
    };
  }

  command(command: PadCommand): void {
    this.untilMs = command.on ? command.untilMs : Number.NEGATIVE_INFINITY;
    this.switch();
  }

  /** Switches off: a new program does not know what its predecessor left on. */
  begin(): void {
    this.toldUntilMs = null;
    this.say({ do: 'power', on: false });
  }

  hear(words: PadWords, bad: readonly BadField[] = []): void {
    this.lostBy = null;
    this.reported.update(words, bad, this.ports.clock.nowMs());
    if (words.contact !== undefined) this.contact = words.contact;
    this.switch();
    this.change();
  }

  /** The program is unreachable. An occupied pad stays occupied. */
  lost(reason: string): void {
    this.lostBy = reason;
    this.change();
  }

  async close(): Promise<void> {
    if (!this.isOpen) return;
    this.say({ do: 'power', on: false });
    this.isOpen = false;
    this.powerAlarm.set(null);
    this.tellAlarm.set(null);
  }

  private switch(): void {
    if (!this.isOpen) return;
    const { untilMs, toldUntilMs } = this;
    const nowMs = this.ports.clock.nowMs();
    const flows = untilMs > nowMs && this.contact !== false;
    this.powerAlarm.set(flows ? untilMs : null);
    if ((flows ? untilMs : null) === toldUntilMs) return;
    this.toldUntilMs = flows ? untilMs : null;
    const forMs = Math.floor(untilMs - nowMs);
    this.say(flows ? { do: 'power', on: true, forMs } : { do: 'power', on: false });
  }

  private change(): void {
    if (this.isOpen) this.tellAlarm.set(this.ports.clock.nowMs());
  }

  private tell(): void {
    this.tellAlarm.set(this.reported.nextProblemAtMs(this.ports.clock.nowMs()));
    const report = this.report();
    if (isDeepStrictEqual(report, this.told)) return;
    this.told = report;
    this.ports.onReport(report);
  }
}
