/**
 * The body of a robot on a real board. Connects the pure motion logic (robot/motion.ts) and the
 * battery gauge to the devices, which are reopened whenever the link comes up.
 *
 * It drives only onto and off the pad; during `work` it leaves the motors off. Whatever drives the
 * robot at work must not move it unless `place` is `away`.
 */

import type { BodyCommand, BodyReport } from '../src/roles/body.ts';
import { errorMessage } from '../src/runtime/format.ts';
import type { Alarm, Body } from '../src/runtime/ports.ts';
import type { RobotBoard } from './board/board.ts';
import type { BatteryPlaces } from './drivers/battery.ts';
import { BatteryGauge } from './drivers/battery-gauge.ts';
import { guardedMotorPins } from './drivers/drive.ts';
import type { BoardLink, DeadManState, LinkPlan, LiveBoard } from './link/board-link.ts';
import type { BodyPorts, Connection } from './link/connection.ts';
import { MOTOR_GRANT_MS, motorGrantEveryMs } from './link/grants.ts';
import { openBoardLink } from './link/open.ts';
import { ReportQueue } from './report-queue.ts';
import { openRobotDevices, type RobotDevices } from './robot/devices.ts';
import { type Drive, Motion } from './robot/motion.ts';
import { ledPattern } from './robot/phase.ts';

/** A connected board responds within this time. An Uno boots for 2 s after its port is opened. */
const PATIENCE_MS = 4000;
/** A working battery sensor delivers its first reading well within this time. */
const FIRST_READING_MS = 1500;
const BATTERY_EVERY_MS = 200;

/**
 * Resolves when the board has reported the robot's position, or after a timeout with a fault in the
 * report. The body keeps reconnecting in that case.
 */
export async function openRobotBody(
  connection: Connection,
  board: RobotBoard,
  ports: BodyPorts<BodyReport>,
  places: BatteryPlaces = {},
): Promise<Body> {
  const body = new RobotBody(board, ports, places);
  try {
    body.join(await openBoardLink(connection, robotPlan(board), ports, body));
  } catch (error) {
    await body.close();
    throw error;
  }
  await body.known;
  return body;
}

/** The firmware's dead-man guards the motor pins. */
export function robotPlan({ model, deadMan, drive }: RobotBoard): LinkPlan {
  const guarded = deadMan.kind === 'firmware' ? guardedMotorPins(drive) : [];
  return { model, deadMan, guarded };
}

class RobotBody implements Body {
  readonly undockMs: number;
  /** Resolves when the first report is available. */
  readonly known: Promise<void>;
  private readonly board: RobotBoard;
  private readonly ports: BodyPorts<BodyReport>;
  private readonly places: BatteryPlaces;
  private readonly motion: Motion;
  private readonly grantEveryMs: number;
  private readonly motionAlarm: Alarm;
  private readonly batteryAlarm: Alarm;
  private readonly grantAlarm: Alarm;
  private readonly tellAlarm: Alarm;
  private readonly patience: Alarm;
  private link: BoardLink | null = null;
  private devices: RobotDevices | null = null;
  private gauge: BatteryGauge | null = null;
  /** The dock contact has reported its first level. */
  private isPlaced = false;
  /** The last value written to the motors. */
  private written: Drive = 'off';
  private commanded: BodyCommand['do'] | null = null;
  /** Null until the first report is known. */
  private reports: ReportQueue | null = null;
  private nowKnown: (() => void) | null = null;
  private isOpen = true;

  constructor(board: RobotBoard, ports: BodyPorts<BodyReport>, places: BatteryPlaces) {
    this.board = board;
    this.ports = ports;
    this.places = places;
    this.undockMs = board.drive.leaveMs;
    this.motion = new Motion(board.drive);
    this.grantEveryMs = motorGrantEveryMs(board.deadMan);
    this.motionAlarm = ports.makeAlarm(() => this.look());
    this.batteryAlarm = ports.makeAlarm(() => this.lookAtBattery());
    this.grantAlarm = ports.makeAlarm(() => this.grant());
    this.tellAlarm = ports.makeAlarm(() =>
      this.reports?.deliver((report) => ports.onReport(report)),
    );
    this.known = new Promise((resolve) => {
      this.nowKnown = resolve;
    });
    this.patience = ports.makeAlarm(() => this.outOfPatience());
    this.patience.set(ports.clock.nowMs() + PATIENCE_MS);
    if (board.deadMan.kind === 'none') ports.onNotice(noDeadMan(board));
  }

  join(link: BoardLink): void {
    this.link = link;
  }

  report(): BodyReport {
    const { place, fault } = this.motion;
    // The battery state is unknown while the board is lost.
    const battery = this.gauge?.state() ?? { percent: null, charging: null, alarm: null };
    return {
      place,
      batteryPercent: battery.percent,
      charging: battery.charging,
      fault,
      alarm: battery.alarm ?? this.devices?.draw?.fault ?? null,
    };
  }

  command(command: BodyCommand): void {
    this.commanded = command.do;
    this.motion.command(command, this.ports.clock.nowMs());
    this.apply();
  }

  async close(): Promise<void> {
    this.isOpen = false;
    this.letGo();
    for (const alarm of [this.motionAlarm, this.tellAlarm, this.patience]) alarm.set(null);
    await this.link?.close();
  }

  onUp(live: LiveBoard): void {
    if (!this.isOpen) return;
    const { board, ports, places } = this;
    this.gauge = new BatteryGauge(board.battery, ports.clock.nowMs());
    try {
      this.devices = openRobotDevices(live, board, ports, () => this.look(), places);
    } catch (error) {
      // The board is a different model than its file says, with fewer pins.
      const text = errorMessage(error);
      this.onDown(`the board cannot be set up as its board file says: ${text}`);
      return;
    }
    ports.onBoard?.(true);
    this.lookAtBattery();
  }

  onDown(reason: string): void {
    if (!this.isOpen) return;
    this.ports.onBoard?.(false);
    this.motion.boardDown(reason);
    this.letGo();
    this.apply();
  }

  onTrip({ timeoutMs }: DeadManState): void {
    this.motion.tripped(timeoutMs, this.ports.clock.nowMs());
    this.apply();
  }

  /** Reads the devices and updates the motion. */
  private look(): void {
    const { devices, motion } = this;
    const nowMs = this.ports.clock.nowMs();
    const closed = devices?.dock.closed ?? null;
    if (closed !== null) {
      if (this.isPlaced) motion.contact(closed, nowMs);
      else this.place(closed);
    }
    const amps = devices?.draw?.amps() ?? null;
    if (amps !== null) motion.amps(amps, nowMs);
    motion.tick(nowMs);
    this.apply();
  }

  private place(closed: boolean): void {
    this.isPlaced = true;
    this.motion.boardUp(closed);
    this.lookWhetherKnown();
    if (this.nowKnown !== null) this.patience.set(this.ports.clock.nowMs() + FIRST_READING_MS);
  }

  private lookAtBattery(): void {
    const { devices, gauge } = this;
    if (devices === null || gauge === null) return;
    const nowMs = this.ports.clock.nowMs();
    if (this.motion.drive !== 'off') gauge.driving();
    gauge.note(devices.battery.reading(), devices.battery.fault, nowMs);
    this.batteryAlarm.set(nowMs + BATTERY_EVERY_MS);
    this.lookWhetherKnown();
    this.apply();
  }

  /** Applies the motion's state to the devices, and queues a report. */
  private apply(): void {
    if (!this.isOpen) return;
    const { motion, devices } = this;
    const { drive, place, fault } = motion;
    const nowMs = this.ports.clock.nowMs();
    if (devices !== null && drive !== this.written) {
      this.written = drive;
      if (drive === 'off') {
        devices.motors.set('off');
        devices.live.deadMan.grant(0);
        this.grantAlarm.set(null);
      } else {
        this.gauge?.driving();
        // Grant first: the firmware ignores writes without a grant.
        this.grant();
        devices.motors.set(drive);
      }
    }
    devices?.led?.show(ledPattern({ fault, place, commanded: this.commanded }));
    this.motionAlarm.set(motion.nextMs());
    this.reports?.add(this.report());
    this.tellAlarm.set(nowMs);
  }

  private grant(): void {
    this.devices?.live.deadMan.grant(MOTOR_GRANT_MS);
    this.grantAlarm.set(this.ports.clock.nowMs() + this.grantEveryMs);
  }

  private letGo(): void {
    this.batteryAlarm.set(null);
    this.grantAlarm.set(null);
    this.devices?.close();
    this.devices = null;
    this.gauge = null;
    this.isPlaced = false;
    this.written = 'off';
  }

  private lookWhetherKnown(): void {
    if (!this.isPlaced || this.nowKnown === null) return;
    const { percent, alarm } = this.gauge!.state();
    if (percent !== null || alarm !== null) this.becomeKnown();
  }

  private outOfPatience(): void {
    if (!this.isPlaced && this.motion.fault === null) {
      this.motion.boardDown('the board does not answer yet');
    }
    this.becomeKnown();
    this.apply();
  }

  private becomeKnown(): void {
    this.reports ??= new ReportQueue(this.report());
    this.patience.set(null);
    this.nowKnown?.();
    this.nowKnown = null;
  }
}

function noDeadMan({ model }: RobotBoard): string {
  const mend =
    model === 'pi'
      ? 'give it a timer that a pulsing pin feeds (deadMan: pulse)'
      : "use Roost's firmware (deadMan: firmware)";
  return `the motors run on if this process dies or freezes while they turn: ${mend}`;
}
