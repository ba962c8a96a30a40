/**
 * The body of a robot on a real board. Connects the pure motion logic (robot/motion.ts) and the
 * battery gauge to the devices, which are reopened whenever the link comes up.
 *
 * It drives only onto and off the pad; during `work` it leaves the motors off. Whatever drives the
 * robot at work must not move it unless `place` is `away`.
 */

import { errorMessage } from '../src/common/format.ts';
import type { BodyCommand, BodyReport } from '../src/roles/index.ts';
import { type DockState, problemFields, withCode } from '../src/roles/index.ts';
import type { Body, Timer } from '../src/runtime/ports.ts';
import type { RobotBoard } from './board/board.ts';
import { DEFAULTS } from './board/complete.ts';
import type { BatteryOptions } from './drivers/battery.ts';
import { batteryAdvice } from './drivers/battery-advice.ts';
import { BatteryEstimate } from './drivers/battery-estimate.ts';
import { BatteryGauge } from './drivers/battery-gauge.ts';
import { type Drive, guardedMotorPins } from './drivers/drive.ts';
import type { LedPattern } from './drivers/led-patterns.ts';
import type { BoardLink, LinkPlan, LiveBoard } from './link/board-link.ts';
import type { BodyPorts, Connection } from './link/connection.ts';
import { NO_DEAD_MAN } from './link/dead-man.ts';
import { MOTOR_GRANT_MS, motorGrantEveryMs } from './link/grants.ts';
import { openBoardLink } from './link/open.ts';
import type { PadMemory } from './program/own-robot.ts';
import { ReportQueue } from './report-queue.ts';
import { openRobotDevices, type RobotDevices } from './robot/devices.ts';
import { Motion } from './robot/motion.ts';

/** A connected board responds within this time. An Uno boots for 2 s after its port is opened. */
const STARTUP_TIMEOUT_MS = 4000;
/** A working battery sensor delivers its first reading well within this time. */
const FIRST_READING_MS = 1500;
const BATTERY_EVERY_MS = 200;

interface RobotPorts extends BodyPorts<BodyReport>, BatteryOptions {
  /** Only the bench sets it, because it can stop the robot halfway. The body clears it. */
  readonly memory?: PadMemory | undefined;
}

/**
 * Resolves when the board has reported the robot's position, or after a timeout with a fault in the
 * report. The body keeps reconnecting in that case.
 */
export async function openRobotBody(
  connection: Connection,
  board: RobotBoard,
  ports: RobotPorts,
): Promise<Body> {
  const body = new RobotBody(board, ports);
  try {
    body.join(await openBoardLink(connection, robotPlan(board), ports, body));
  } catch (error) {
    await body.close();
    throw error;
  }
  await body.ready.promise;
  return body;
}

/** The dead-man guards the motor pins. `none` accepts any firmware, but still uses Roost's. */
export function robotPlan({ model, deadMan, drive }: RobotBoard): LinkPlan {
  const guarded = guardedMotorPins(drive);
  if (deadMan.kind !== 'none') return { model, deadMan, guarded };
  const ifPresent = { kind: 'firmware', timeoutMs: DEFAULTS.robotTimeoutMs } as const;
  return { model, deadMan: ifPresent, isDeadManOptional: true, guarded };
}

class RobotBody implements Body {
  readonly undockMs: number;
  /** Resolves when the first report is available. */
  readonly ready = Promise.withResolvers<void>();
  private readonly board: RobotBoard;
  private readonly ports: RobotPorts;
  private readonly estimate: BatteryEstimate;
  private readonly motion: Motion;
  private readonly grantEveryMs: number;
  private readonly motionTimer: Timer;
  private readonly batteryTimer: Timer;
  private readonly grantTimer: Timer;
  private readonly reportTimer: Timer;
  private readonly startupTimer: Timer;
  private link: BoardLink | null = null;
  private devices: RobotDevices | null = null;
  private gauge: BatteryGauge | null = null;
  /** The dock contact has reported its first level. */
  private hasPosition = false;
  /** The last value written to the motors. */
  private written: Drive = 'off';
  private commanded: BodyCommand['do'] | null = null;
  /** Null until the first report is known. */
  private reports: ReportQueue | null = null;
  private remembersPad: boolean;
  private isOpen = true;

  constructor(board: RobotBoard, ports: RobotPorts) {
    this.board = board;
    this.ports = ports;
    this.undockMs = board.drive.leaveMs;
    this.estimate = new BatteryEstimate(board.battery);
    this.remembersPad = Boolean(ports.memory?.remembered?.[0]);
    this.motion = new Motion(board.drive, this.remembersPad);
    this.grantEveryMs = motorGrantEveryMs(board.deadMan);
    // A move that ends by the clock counts only if the board has driven until then.
    this.motionTimer = ports.makeTimer(() =>
      (this.devices?.live.deadMan ?? NO_DEAD_MAN).confirm(() => this.update()),
    );
    this.batteryTimer = ports.makeTimer(() => this.pollBattery());
    this.grantTimer = ports.makeTimer(() => {
      this.checkGrant();
      if (this.written !== 'off') this.grant();
    });
    this.reportTimer = ports.makeTimer(() =>
      this.reports?.deliver((report) => ports.onReport(report)),
    );
    this.startupTimer = ports.makeTimer(() => this.handleStartupTimeout());
    this.startupTimer.set(ports.clock.nowMs() + STARTUP_TIMEOUT_MS);
    const advice = batteryAdvice(board.battery);
    if (advice !== null) ports.onNotice(advice);
  }

  join(link: BoardLink): void {
    this.link = link;
  }

  report(): BodyReport {
    const { place, placeFlags, codedFault } = this.motion;
    // The battery state is unknown while the board is lost.
    const battery = this.gauge?.state() ?? { percent: null, charging: null, alarm: null };
    const alarm =
      withCode('battery-sensor-failed', battery.alarm) ??
      withCode('current-sensor-failed', this.devices?.draw?.fault);
    return {
      place,
      ...placeFlags,
      batteryPercent: battery.percent,
      charging: battery.charging,
      ...(battery.gauge && { gauge: battery.gauge }),
      ...problemFields(codedFault, alarm),
    };
  }

  command(command: BodyCommand): void {
    this.checkGrant();
    this.commanded = command.do;
    this.motion.command(command, this.ports.clock.nowMs());
    this.apply();
  }

  async close(): Promise<void> {
    this.isOpen = false;
    this.releaseDevices();
    for (const timer of [this.motionTimer, this.reportTimer, this.startupTimer]) timer.set(null);
    await this.link?.close();
  }

  onUp(live: LiveBoard): void {
    if (!this.isOpen) return;
    const { board, ports } = this;
    this.gauge = new BatteryGauge(board.battery, ports.clock.nowMs(), this.estimate);
    try {
      this.devices = openRobotDevices(live, board, ports, () => this.update(), ports);
    } catch (error) {
      // The board is a different model than its file says, with fewer pins.
      this.onDown(`cannot configure the board as its board file specifies: ${errorMessage(error)}`);
      return;
    }
    if (live.deadMan.kind === 'none') ports.onNotice(noDeadMan(board));
    ports.onBoard?.(true);
    this.pollBattery();
  }

  onDown(reason: string): void {
    if (!this.isOpen) return;
    this.ports.onBoard?.(false);
    this.motion.boardDown(reason);
    this.releaseDevices();
    this.apply();
  }

  onTrip(): void {
    const { deadMan } = this.board;
    const timeoutMs = deadMan.kind === 'firmware' ? deadMan.timeoutMs : MOTOR_GRANT_MS;
    this.motion.tripped(Math.min(timeoutMs, MOTOR_GRANT_MS), this.ports.clock.nowMs());
    this.apply();
  }

  /** After a stall, timers fire before the board's report is read, and would complete a move that was cut. */
  private checkGrant(): void {
    const deadMan = this.devices?.live.deadMan;
    if (!deadMan?.hasLapsed()) return;
    deadMan.acknowledgeTrip();
    this.onTrip();
  }

  /** Reads the devices and updates the motion. */
  private update(): void {
    this.checkGrant();
    const { devices, motion } = this;
    const nowMs = this.ports.clock.nowMs();
    const closed = devices?.dock.closed ?? null;
    if (closed !== null) {
      if (this.hasPosition) motion.contact(closed, nowMs);
      else this.initPosition(closed);
    }
    const amps = devices?.draw?.amps() ?? null;
    if (amps !== null) motion.amps(amps, nowMs);
    motion.tick(nowMs);
    this.apply();
  }

  private initPosition(closed: boolean): void {
    this.hasPosition = true;
    this.motion.boardUp(closed);
    this.checkReady();
    if (this.reports === null) this.startupTimer.set(this.ports.clock.nowMs() + FIRST_READING_MS);
  }

  private pollBattery(): void {
    const { devices, gauge } = this;
    if (devices === null || gauge === null) return;
    const nowMs = this.ports.clock.nowMs();
    if (this.motion.drive !== 'off') gauge.driving();
    gauge.note(devices.battery.reading(), devices.battery.fault, nowMs);
    this.batteryTimer.set(nowMs + BATTERY_EVERY_MS);
    this.checkReady();
    this.apply();
  }

  private forgetPad(): void {
    this.remembersPad = false;
    // Saving fails only if the store is closed.
    this.ports.memory?.store.save(Uint8Array.of(0)).then(null, () => {});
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
        this.grantTimer.set(null);
      } else {
        this.gauge?.driving();
        // Grant first: the firmware ignores writes without a grant.
        this.grant();
        devices.motors.set(drive);
      }
    }
    if (place === 'away' && this.remembersPad) this.forgetPad();
    devices?.led?.show(fault === null ? ledPattern(place, this.commanded) : 'fault');
    this.motionTimer.set(motion.nextMs());
    this.reports?.add(this.report());
    this.reportTimer.set(nowMs);
  }

  private grant(): void {
    this.devices?.live.deadMan.grant(MOTOR_GRANT_MS);
    this.grantTimer.set(this.ports.clock.nowMs() + this.grantEveryMs);
  }

  private releaseDevices(): void {
    this.batteryTimer.set(null);
    this.grantTimer.set(null);
    this.devices?.close();
    this.devices = null;
    this.gauge = null;
    this.hasPosition = false;
    this.written = 'off';
  }

  private checkReady(): void {
    if (!this.hasPosition || this.reports !== null) return;
    const { percent, alarm } = this.gauge!.state();
    if (percent !== null || alarm !== null) this.markReady();
  }

  private handleStartupTimeout(): void {
    if (!this.hasPosition && this.motion.fault === null) {
      this.motion.boardDown('the board has not responded yet');
    }
    this.markReady();
    this.apply();
  }

  private markReady(): void {
    this.reports ??= new ReportQueue(this.report());
    this.startupTimer.set(null);
    this.ready.resolve();
  }
}

/** The body knows only its dock state and its last command, not the phase. */
export function ledPattern(place: DockState, commanded: BodyCommand['do'] | null): LedPattern {
  if (place !== 'away') return place === 'docked' ? 'solid' : 'fast';
  return commanded === 'wait' || commanded === 'stop' ? 'double' : 'slow';
}

function noDeadMan({ model }: RobotBoard): string {
  const fix =
    model === 'pi'
      ? 'add a hardware timer, and set deadMan: { pulse: { pin: GPIO23 } }'
      : 'install RoostFirmata with roost flash --arduino, and set deadMan: firmware';
  return `no dead-man switch: the motors keep running if this process dies or freezes; ${fix}`;
}
