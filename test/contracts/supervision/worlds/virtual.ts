/** The virtual body has no defects of its own, so this world drops its commands and distorts its reports. */

import { isDeepStrictEqual } from 'node:util';
import { runVirtualBody } from '../../../../hardware/virtual.ts';
import type { PadIndex } from '../../../../src/protocol/index.ts';
import type { BodyCommand, BodyReport } from '../../../../src/roles/body.ts';
import { USUAL_PACE, VirtualBody } from '../../../../src/roles/virtual-body.ts';
import type { Body, Timer } from '../../../../src/runtime/ports.ts';
import {
  type Defects,
  FAULT_TEXT,
  gaugeReading,
  NO_DEFECTS,
  type OpenWorld,
  PAUSE_TEXT,
  sensedDockState,
  type Truth,
  type World,
  type WorldOptions,
} from '../world.ts';

export const openVirtualWorld: OpenWorld = async (options) => new VirtualWorld(options);

/** An approach that will miss turns round after this time, before it would arrive. */
const MISS_MS = USUAL_PACE.driveMs - 1000;

class VirtualWorld implements World {
  readonly body: Body;
  private readonly options: WorldOptions;
  private readonly model: VirtualBody;
  private readonly adapter: Body;
  private readonly reportTimer: Timer;
  private readonly missTimer: Timer;
  private defects = NO_DEFECTS;
  private command: BodyCommand = { do: 'work' };
  private target: PadIndex = 0;
  private hasPower = false;
  /** The robot is told to approach, and makes no progress. */
  private isStuck = false;
  /** How far the model's clock is ahead. Carrying the robot skips a drive. */
  private skippedMs = 0;
  private workedMs = 0;
  private reported: BodyReport;

  constructor(options: WorldOptions) {
    const { time, percent } = options;
    const levels = { speed: 1, requestBelow: 35, chargeTo: 90, measures: true };
    this.options = options;
    this.model = new VirtualBody({ ...levels, batteryPercent: percent }, this.nowMs());
    this.model.setPower(false, this.nowMs());
    this.reportTimer = time.makeTimer(() => this.publish());
    this.missTimer = time.makeTimer(() => this.adapter.command({ do: 'leave' }));
    const makeTimer = (fire: () => void): Timer => {
      const timer = time.makeTimer(fire);
      return { set: (atMs) => timer.set(atMs === null ? null : atMs - this.skippedMs) };
    };
    this.adapter = runVirtualBody(this.model, this.nowMs(), this, makeTimer, () => this.publish());
    this.reported = this.report();
    this.body = {
      undockMs: this.adapter.undockMs,
      report: () => this.reported,
      command: (command) => this.obey(command),
      close: () => this.adapter.close(),
    };
  }

  nowMs(): number {
    return this.options.time.nowMs() + this.skippedMs;
  }

  truth(): Truth {
    const { model, workedMs } = this;
    const { place, batteryPercent } = model.report(this.nowMs());
    const isUnderWay = this.isStuck || place === 'approaching' || place === 'leaving';
    this.workedMs = model.workedMs(this.nowMs());
    return {
      pad: model.isOnContacts(this.nowMs()) ? this.target : null,
      isDriving: isUnderWay && this.command.do !== 'stop',
      isWorking: this.workedMs > workedMs,
      percent: batteryPercent!,
    };
  }

  setPower(on: boolean): void {
    if (on === this.hasPower) return;
    this.hasPower = on;
    this.setDefects(this.defects);
  }

  setDefects(defects: Defects): void {
    this.defects = defects;
    this.model.setPower(this.hasPower && defects.pause === null, this.nowMs());
    if (this.isStuck && !defects.isBlocked) this.obey(this.command);
    // The rate may have changed, and a command makes the adapter plan its next report again.
    if (this.model.report(this.nowMs()).place === 'docked') this.adapter.command({ do: 'stop' });
    if (!defects.misses) this.missTimer.set(null);
    this.reportTimer.set(this.options.time.nowMs());
  }

  carry(pad: PadIndex | null): void {
    this.target = pad ?? this.target;
    this.adapter.command(pad === null ? { do: 'leave' } : { do: 'approach', pad });
    this.skippedMs += pad === null ? this.adapter.undockMs : USUAL_PACE.driveMs;
    this.adapter.command(this.command);
  }

  driveTo(pad: PadIndex): void {
    this.obey({ do: 'approach', pad });
  }

  close(): Promise<void> {
    return this.body.close();
  }

  private obey(command: BodyCommand): void {
    const { defects, options } = this;
    const isOnPad = this.model.isOnContacts(this.nowMs());
    if (command.do === 'leave' && isOnPad && defects.refusesLeave) return;
    const setsOut = command.do === 'approach' && !isOnPad;
    if (setsOut) this.target = command.pad;
    this.command = command;
    this.isStuck = setsOut && defects.isBlocked;
    this.adapter.command(this.isStuck ? { do: 'stop' } : command);
    this.missTimer.set(setsOut && defects.misses ? options.time.nowMs() + MISS_MS : null);
    this.reportTimer.set(options.time.nowMs());
  }

  private report(): BodyReport {
    const { defects } = this;
    const { pads, situations } = this.options;
    const { place: trueDockState, batteryPercent } = this.adapter.report();
    const isCharging = this.model.report(this.nowMs()).charging === true;
    const place = sensedDockState(this.isStuck ? 'approaching' : trueDockState, defects);
    const reachMs = Object.fromEntries(pads.map((_, pad) => [pad, USUAL_PACE.driveMs]));
    return {
      place,
      batteryPercent: gaugeReading(batteryPercent!, isCharging, defects),
      charging: isCharging && !defects.isChargingSignalOff,
      fault: defects.hasFault ? FAULT_TEXT : null,
      alarm: defects.pause === 'alarm' ? PAUSE_TEXT : null,
      ...(defects.pause === 'announced' && { paused: true }),
      ...(situations.includes('names its pad') && place === 'docked' && { pad: this.target }),
      ...(situations.includes('states its travel time') && { reachMs }),
    };
  }

  private publish(): void {
    const report = this.report();
    if (isDeepStrictEqual(report, this.reported)) return;
    this.reported = report;
    this.options.onReport(report);
  }
}
