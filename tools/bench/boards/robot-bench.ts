/**
 * A robot's board on the bench: reads the sensors and runs the motors for a limited time on
 * request. Its only autonomous action is to switch the motors off.
 */

import type { RobotBoard } from '../../../hardware/board/board.ts';
import { BatteryGauge } from '../../../hardware/drivers/battery-gauge.ts';
import type { Wheels } from '../../../hardware/drivers/drive.ts';
import type { LiveBoard } from '../../../hardware/link/board-link.ts';
import type { Connection, LinkPorts } from '../../../hardware/link/connection.ts';
import { MOTOR_GRANT_MS, motorGrantEveryMs } from '../../../hardware/link/grants.ts';
import { openRobotDevices, type RobotDevices } from '../../../hardware/robot/devices.ts';
import { OVER_CURRENT_MS } from '../../../hardware/robot/motion.ts';
import { robotPlan } from '../../../hardware/robot-body.ts';
import type { Timer } from '../../../src/runtime/ports.ts';
import { BoardBench } from './board-bench.ts';
import { ampsReading, contactReading, type RobotReadings, Taps } from './readings.ts';

const BATTERY_EVERY_MS = 200;
/** Polling interval while the motors run. */
const POLL_INTERVAL_MS = 20;

export interface MoveResult {
  readonly how: MoveEnd;
  /** Time since the move started. For a silent move, that is also the time since the last grant. */
  readonly afterMs: number;
}

interface Running {
  readonly move: Move;
  readonly watch: MoveMonitor;
  readonly startedMs: number;
  nextGrantMs: number;
  readonly done: (end: MoveResult) => void;
}

export class RobotBench extends BoardBench<RobotBoard, RobotDevices> {
  readonly role = 'robot';
  private gauge: BatteryGauge | null = null;
  private running: Running | null = null;
  private readonly batteryTimer: Timer;
  private readonly moveTimer: Timer;

  private constructor(board: RobotBoard, ports: LinkPorts) {
    super(board, robotPlan(board), ports);
    this.batteryTimer = ports.makeTimer(() => this.pollBattery());
    this.moveTimer = ports.makeTimer(() => this.poll());
  }

  /** Rejects with BoardAway if the board does not come up. */
  static async open(
    connection: Connection,
    board: RobotBoard,
    ports: LinkPorts,
  ): Promise<RobotBench> {
    return await new RobotBench(board, ports).connect(connection);
  }

  readings(): RobotReadings {
    const { current: board, devices, taps, running, gauge } = this;
    const reading = devices?.battery.reading() ?? null;
    const state = gauge?.state() ?? { percent: null, charging: null, alarm: null };
    const { volts } = board.battery;
    const sign = running?.move.drive === 'backward' ? -1 : 1;
    const speedOf = (side: 'left' | 'right'): number => {
      if (running === null) return 0;
      const { wheels, speedPercent } = running.move;
      return wheels === 'both' || wheels === side ? sign * speedPercent : 0;
    };
    return {
      role: 'robot',
      board: this.boardReading(),
      battery: {
        volts: reading?.volts ?? null,
        raw: volts.kind === 'divider' ? (taps?.sample(volts.pin) ?? null) : null,
        amps: reading?.amps ?? null,
        percent: state.percent,
        charging: state.charging,
        fault: state.alarm,
      },
      dock: contactReading(board.dock, devices?.dock ?? null, taps),
      motors: { left: speedOf('left'), right: speedOf('right') },
      draw: board.drive.current && ampsReading(board.drive.current, devices?.draw ?? null, taps),
      led: board.led && this.pattern,
    };
  }

  /** Runs the motors and resolves when they are off again. Throws BoardAway. */
  async move(move: Move): Promise<MoveResult> {
    const { deadMan } = this.requireLive();
    this.stop();
    const startedMs = this.ports.clock.nowMs();
    const { promise, resolve } = Promise.withResolvers<MoveResult>();
    const watch = new MoveMonitor(move, this.current.drive.limitAmps, startedMs);
    this.running = { move, watch, startedMs, nextGrantMs: startedMs, done: resolve };
    // Grant first: the board ignores outputs that are written without a grant.
    if (move.isSilent) deadMan.grant(this.timeoutMs);
    this.gauge?.driving();
    this.poll();
    if (this.running) this.devices?.motors.turn(move.wheels, move.drive, move.speedPercent);
    return promise;
  }

  /** Switches the motors off. */
  stop(): void {
    this.end('stopped');
  }

  protected up(live: LiveBoard): void {
    const { current: board } = this;
    const taps = new Taps(live.io);
    taps.digital(board.dock.pin);
    const { volts } = board.battery;
    if (volts.kind === 'divider') taps.analog(volts.pin);
    if (board.drive.current) taps.analog(board.drive.current.pin);
    this.taps = taps;
    this.gauge = new BatteryGauge(board.battery, this.ports.clock.nowMs());
    this.devices = openRobotDevices(live, board, this.ports, () => this.poll(), {});
    this.devices.led?.show(this.pattern);
    this.pollBattery();
  }

  protected override down(): void {
    this.end('lost');
    this.batteryTimer.set(null);
    super.down();
    this.gauge = null;
  }

  protected trip(): void {
    this.end('trip');
  }

  private get timeoutMs(): number {
    const { deadMan } = this.current;
    return deadMan.kind === 'firmware' ? deadMan.timeoutMs : MOTOR_GRANT_MS;
  }

  private poll(): void {
    const { running, devices } = this;
    if (running === null || devices === null) return;
    const nowMs = this.ports.clock.nowMs();
    const closed = devices.dock.closed;
    const how = running.watch.poll(closed, devices.draw?.amps() ?? null, nowMs);
    if (how !== null) {
      this.end(how);
      return;
    }
    if (!running.move.isSilent && nowMs >= running.nextGrantMs) {
      devices.live.deadMan.grant(MOTOR_GRANT_MS);
      running.nextGrantMs = nowMs + motorGrantEveryMs(this.current.deadMan);
    }
    this.moveTimer.set(nowMs + POLL_INTERVAL_MS);
  }

  private end(how: MoveEnd): void {
    const { running, devices } = this;
    if (running === null) return;
    this.running = null;
    this.moveTimer.set(null);
    devices?.motors.set('off');
    devices?.live.deadMan.grant(0);
    running.done({ how, afterMs: this.ports.clock.nowMs() - running.startedMs });
  }

  private pollBattery(): void {
    const { devices, gauge } = this;
    if (devices === null || gauge === null) return;
    const nowMs = this.ports.clock.nowMs();
    if (this.running !== null) gauge.driving();
    gauge.note(devices.battery.reading(), devices.battery.fault, nowMs);
    this.batteryTimer.set(nowMs + BATTERY_EVERY_MS);
  }
}

interface Move {
  readonly wheels: Wheels;
  readonly drive: 'forward' | 'backward';
  readonly speedPercent: number;
  /** Maximum duration. */
  readonly forMs: number;
  /** Ends the move early: when the dock contact closes, or has been open for `openForMs`. */
  readonly until?: 'contact' | { readonly openForMs: number };
  /** Sends no grants after the start, to test that the dead-man stops the motors. */
  readonly isSilent?: boolean;
}

type MoveEnd =
  /** `forMs` has elapsed. */
  | 'time'
  /** The `until` condition was met. */
  | 'arrived'
  /** The current exceeded the board file's limit: the wheels are blocked. */
  | 'current'
  /** The board's dead-man tripped. */
  | 'trip'
  /** The link to the board was lost. */
  | 'lost'
  /** The operator stopped the move. */
  | 'stopped';

class MoveMonitor {
  private readonly move: Move;
  private readonly limitAmps: number;
  private readonly untilMs: number;
  private openSinceMs: number | null = null;
  private overSinceMs: number | null = null;

  constructor(move: Move, limitAmps: number, nowMs: number) {
    this.move = move;
    this.limitAmps = limitAmps;
    this.untilMs = nowMs + move.forMs;
  }

  /** Returns why the move ends, or null while it continues. */
  poll(closed: boolean | null, amps: number | null, nowMs: number): MoveEnd | null {
    const { until } = this.move;
    if (closed === false) this.openSinceMs ??= nowMs;
    else this.openSinceMs = null;
    if (amps === null || Math.abs(amps) <= this.limitAmps) this.overSinceMs = null;
    else this.overSinceMs ??= nowMs;

    if (until === 'contact') {
      if (closed) return 'arrived';
    } else if (until && this.openSinceMs !== null) {
      if (nowMs - this.openSinceMs >= until.openForMs) return 'arrived';
    }
    if (this.overSinceMs !== null && nowMs - this.overSinceMs >= OVER_CURRENT_MS) return 'current';
    return nowMs >= this.untilMs ? 'time' : null;
  }
}
