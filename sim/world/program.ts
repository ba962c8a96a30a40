/**
 * A program like the one that `roost init` writes, behind the firmware's real adapter. It reports no
 * pad and no current, and after a restart it reports `away`, or what it remembers, until the robot moves.
 */
import { commandOf, type RobotOrder } from '../../hardware/program/messages.ts';
import { OwnRobot } from '../../hardware/program/own-robot.ts';
import type { BodyReport, DockState } from '../../src/roles/index.ts';
import type { RobotBody } from './body.ts';
import type { DriftingClock } from './clock.ts';
import type { Disk } from './disk.ts';
import { LocalTimer } from './local-timer.ts';
import type { Schedule } from './schedule.ts';

interface ProgramPorts {
  readonly schedule: Schedule;
  readonly clock: DriftingClock;
  readonly disk: Disk;
  readonly body: RobotBody;
  readonly pads: readonly string[];
  readonly startsDocked: boolean;
  readonly remembersPlace: boolean;
  /** Runs a function in the member's process. */
  act(what: () => void): void;
  onReport(report: BodyReport): void;
}

export class MinimalProgram {
  readonly adapter: OwnRobot;
  /** The program has neither moved the robot nor seen a pad since the start, so its `away` proves nothing. */
  isUnsure = true;
  /** Where the body stood at the start; null once it has moved. */
  private forgotten: DockState | null;
  /** What the program reports until then. */
  private readonly assumed: DockState;
  private readonly ports: ProgramPorts;

  constructor(ports: ProgramPorts) {
    const { schedule, clock, disk, body, act } = ports;
    this.ports = ports;
    this.forgotten = body.dockState;
    this.assumed = ports.remembersPlace ? disk.programPlace : 'away';
    const save = (bytes: Uint8Array): PromiseLike<void> => disk.savePadFile(bytes, act);
    this.adapter = new OwnRobot(
      {
        ...ports,
        makeTimer: (fire) => new LocalTimer(schedule, clock, () => act(fire)),
        memory: { remembered: disk.padFile, store: { save } },
        leaveMs: body.undockMs,
        maxLeaveMs: body.undockMs,
        crossingMs: 0,
      },
      (order) => this.obey(order),
      'the program is starting',
    );
    this.hear(body.report());
    body.isOutOfControl ||= this.isLost;
  }

  /** The robot is at a pad, but the program reports `away`. */
  get isLost(): boolean {
    return this.forgotten !== null && this.forgotten !== 'away' && this.assumed === 'away';
  }

  /** The robot was carried off its pad while it was off, and the adapter or the program does not know. */
  get seemsDocked(): boolean {
    if (this.forgotten === 'away' && this.assumed !== 'away') return true;
    return this.ports.startsDocked && this.isUnsure && !this.isLost;
  }

  hear({
    place,
    batteryPercent,
    fault,
    alarm,
    paused,
    activity,
    needPercent,
    way,
  }: BodyReport): void {
    if (this.ports.body.dockState !== this.forgotten) this.forgotten = null;
    const isAssumed = this.isLost || (this.forgotten !== null && this.assumed !== 'away');
    const reported = isAssumed ? this.assumed : place;
    const { disk } = this.ports;
    if (!disk.hasFailed) disk.programPlace = reported === 'approaching' ? 'leaving' : reported;
    this.isUnsure &&= reported === 'away';
    this.adapter.hear({
      place: reported,
      battery: batteryPercent,
      fault,
      alarm,
      paused: paused ?? null,
      activity: activity ?? null,
      need: needPercent ?? null,
      ...(way && { roostWay: way }),
    });
  }

  private obey(order: RobotOrder): void {
    const { schedule, body, pads, act } = this.ports;
    if (order.do === 'report') return;
    body.command(commandOf(order, pads));
    if (order.do !== 'approach' && order.do !== 'leave') return;
    this.forgotten = null;
    this.isUnsure = false;
    // The program also answers a command that changes nothing.
    schedule.after(0, () => act(() => this.hear(body.report())));
  }
}
