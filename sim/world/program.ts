/**
 * A program like the one that `roost init` writes, behind the firmware's real adapter. It reports no
 * pad and no current, and after a restart it reports `away`, or what it remembers, until the robot moves.
 */
import { commandOf, type RobotFields, type RobotOrder } from '../../hardware/program/messages.ts';
import { OwnRobot } from '../../hardware/program/own-robot.ts';
import type { BodyReport, DockState } from '../../src/roles/index.ts';
import type { RobotBody } from './body.ts';
import type { DriftingClock } from './clock.ts';
import type { Disk } from './disk.ts';
import { LocalTimer } from './local-timer.ts';
import type { Schedule } from './schedule.ts';

export interface ProgramPorts {
  readonly schedule: Schedule;
  readonly clock: DriftingClock;
  readonly disk: Disk;
  readonly body: RobotBody;
  readonly pads: readonly string[];
  readonly startsDocked: boolean;
  readonly speed: number;
  /** Runs a function in the member's process. */
  act(what: () => void): void;
  onReport(report: BodyReport): void;
}

/** An owner's program. The flags compare it with the truth, and only checks and people read them. */
export interface Program {
  readonly adapter: OwnRobot;
  /** The program has neither moved the robot nor seen a pad since the start, so its `away` proves nothing. */
  readonly isUnsure: boolean;
  /** The robot is at a pad, and the program cannot know that. */
  readonly isLost: boolean;
  /** The robot is clear of the pads, and the adapter or the program cannot know that. */
  readonly seemsDocked: boolean;
  /** A sensor shows the robot on the contacts or in a lane. */
  readonly sensesPad: boolean;
  /** The program has neither a dock sensor nor a lane sensor. */
  readonly hasNoSensor?: boolean;
  /** The program has a fault of its own, which `resume` ends. */
  readonly isPaused?: boolean;
  hear(report: BodyReport): void;
  replace?(): void;
}

export function makeAdapter(ports: ProgramPorts, obey: (order: RobotOrder) => void): OwnRobot {
  const { schedule, clock, disk, body, act } = ports;
  const save = (bytes: Uint8Array): PromiseLike<void> => disk.savePadFile(bytes, act);
  return new OwnRobot(
    {
      ...ports,
      makeTimer: (fire) => new LocalTimer(schedule, clock, () => act(fire)),
      memory: { remembered: disk.padFile, store: { save } },
      leaveMs: body.undockMs,
      maxLeaveMs: body.undockMs,
      crossingMs: 0,
    },
    obey,
    'the program is starting',
  );
}

/** What every program passes on from its body. */
export function fieldsOf(report: BodyReport): RobotFields {
  const { batteryPercent, fault, alarm, paused, activity, needPercent, way } = report;
  return {
    battery: batteryPercent,
    fault,
    alarm,
    paused: paused ?? null,
    activity: activity ?? null,
    need: needPercent ?? null,
    ...(way && { roostWay: way }),
  };
}

export class MinimalProgram implements Program {
  readonly adapter: OwnRobot;
  isUnsure = true;
  /** Where the body stood at the start; null once it has moved. */
  private forgotten: DockState | null;
  /** What the program reports until then. */
  private readonly assumed: DockState;
  /** A statement has stopped the body on a pad where a person put it, and no sensor objects. */
  private isMisinformed = false;
  private readonly ports: ProgramPorts;

  constructor(ports: ProgramPorts, remembersPlace: boolean) {
    const { disk, body } = ports;
    this.ports = ports;
    this.forgotten = body.dockState;
    this.assumed = remembersPlace ? disk.programPlace : 'away';
    this.adapter = makeAdapter(ports, (order) => this.obey(order));
    this.hear(body.report());
    body.isOutOfControl ||= this.isLost;
  }

  get isLost(): boolean {
    return this.isMisinformed || this.hasForgottenPad;
  }

  private get hasForgottenPad(): boolean {
    return this.forgotten !== null && this.forgotten !== 'away' && this.assumed === 'away';
  }

  get seemsDocked(): boolean {
    if (this.forgotten === 'away' && this.assumed !== 'away') return true;
    return this.ports.startsDocked && this.isUnsure && !this.isLost;
  }

  get sensesPad(): boolean {
    return this.ports.body.dockState === 'docked' && this.forgotten === null;
  }

  hear(report: BodyReport): void {
    if (this.ports.body.dockState !== this.forgotten) this.forgotten = null;
    this.isMisinformed &&= report.place === 'leaving';
    const isAssumed = this.hasForgottenPad || (this.forgotten !== null && this.assumed !== 'away');
    const reported = isAssumed ? this.assumed : report.place;
    const { disk } = this.ports;
    if (!disk.hasFailed) disk.programPlace = reported === 'approaching' ? 'leaving' : reported;
    this.isUnsure &&= reported === 'away';
    this.adapter.hear({ place: reported, ...fieldsOf(report) });
  }

  private obey(order: RobotOrder): void {
    const { schedule, body, pads, act } = this.ports;
    if (order.do === 'report') return;
    body.command(commandOf(order, pads));
    if (order.do === 'stop' && order.moved)
      this.isMisinformed = body.isUnbidden && body.dockState === 'leaving';
    if (order.do !== 'approach' && order.do !== 'leave') return;
    this.forgotten = null;
    this.isUnsure = false;
    // The program also answers a command that changes nothing.
    schedule.after(0, () => act(() => this.hear(body.report())));
  }
}
