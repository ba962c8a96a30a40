/** The physical robot that a user's program drives: a base with a dock sensor, and a battery with a gauge. */

import type { RobotTask } from '../../../../firmware/library/robot.ts';
import type { RobotFields } from '../../../../hardware/program/messages.ts';
import type { PadIndex } from '../../../../src/protocol/index.ts';
import type { DockState } from '../../../../src/roles/body.ts';
import { USUAL_PACE } from '../../../../src/roles/virtual-body.ts';
import type { Timer } from '../../../../src/runtime/ports.ts';
import { SECOND_MS } from '../../../support/clock.ts';
import {
  type Defects,
  FAULT_TEXT,
  gaugeReading,
  type Job,
  NO_DEFECTS,
  PAUSE_TEXT,
  sensedDockState,
  type Truth,
  type World,
  type WorldOptions,
} from '../world.ts';
import { Battery } from './battery.ts';

export const DRIVE_MS = USUAL_PACE.driveMs;
/** What the swarm file says of the robot, with a margin over the time that it really needs. */
export const LEAVE_MS = 5 * SECOND_MS;
const UNDOCK_MS = 3 * SECOND_MS;

export class Chassis {
  place: DockState = 'away';
  defects = NO_DEFECTS;
  /** Called after each change of place or defects, and every second for the battery. */
  onChange = (): void => {};
  private readonly options: WorldOptions;
  private readonly battery: Battery;
  private readonly driveTimer: Timer;
  private target: PadIndex = 0;
  private isOnContacts = false;
  private isDriving = false;
  private isWorking = false;
  private hasPower = false;
  private job: Job | null = null;
  private ready: number | undefined;

  constructor(options: WorldOptions) {
    const { time, percent } = options;
    this.options = options;
    this.battery = new Battery(time, percent);
    this.driveTimer = time.makeTimer(() => this.endDrive());
    const tick = (): void => {
      this.onChange();
      time.after(SECOND_MS, tick);
    };
    time.after(SECOND_MS, tick);
  }

  /** The part of a world that is only physical. */
  get world(): Omit<World, 'body' | 'close'> {
    return {
      truth: () => this.truth(),
      setPower: (on) => {
        if (on === this.hasPower) return;
        this.hasPower = on;
        this.change();
      },
      setDefects: (defects) => this.setDefects(defects),
      carry: (pad) => {
        this.target = pad ?? this.target;
        this.standAt(pad === null ? 'away' : 'docked');
      },
      driveTo: (pad) => this.approach(pad),
      program: {
        report: (job) => {
          this.job = job;
          this.change();
        },
        ready: () => this.ready,
      },
    };
  }

  /** Everything that the robot's sensors show. */
  values(): RobotFields {
    const { defects, isCharging } = this;
    const { pads, situations } = this.options;
    const place = sensedDockState(this.place, defects);
    const level = gaugeReading(this.battery.percent, isCharging, defects);
    const reachMs = Object.fromEntries(pads.map((id) => [id, DRIVE_MS]));
    return {
      place,
      ...(!defects.isGaugeSilent && { battery: level === null ? null : Math.floor(level) }),
      charging: isCharging && !defects.isChargingSignalOff,
      fault: defects.hasFault ? FAULT_TEXT : null,
      alarm: defects.pause === 'alarm' ? PAUSE_TEXT : null,
      ...(situations.includes('announced pause') && { paused: defects.pause === 'announced' }),
      ...(situations.includes('names its pad') &&
        place === 'docked' && { pad: pads[this.target]! }),
      ...(situations.includes('states its travel time') && { reachMs }),
      ...this.job,
    };
  }

  truth(): Truth {
    const { isDriving, isWorking } = this;
    const pad = this.isOnContacts ? this.target : null;
    return { pad, isDriving, isWorking, percent: this.battery.percent };
  }

  /** Works, or waits near the pads. */
  setTask(task: RobotTask): void {
    this.isWorking = task.do === 'work';
    this.ready = task.do === 'work' ? task.ready : undefined;
    this.change();
  }

  approach(pad: PadIndex): void {
    if (this.isOnContacts || (this.isDriving && this.place === 'approaching')) return;
    this.target = pad;
    this.drive('approaching', this.defects.isBlocked ? null : DRIVE_MS);
  }

  /** Returns whether the base accepts the order. */
  leave(): boolean {
    if (this.isOnContacts && this.defects.refusesLeave) return false;
    const isUnderWay = this.isDriving && this.place === 'leaving';
    if (this.place !== 'away' && !isUnderWay) this.drive('leaving', UNDOCK_MS);
    return true;
  }

  stop(): void {
    this.ready = undefined;
    this.standAt(this.isOnContacts ? 'docked' : this.place);
  }

  private get isCharging(): boolean {
    const { isOnCable, pause } = this.defects;
    return isOnCable || (this.isOnContacts && this.hasPower && pause === null);
  }

  private setDefects(defects: Defects): void {
    const isFreed = this.defects.isBlocked && !defects.isBlocked;
    this.defects = defects;
    if (isFreed && this.isDriving && this.place === 'approaching')
      this.drive('approaching', DRIVE_MS);
    else this.change();
  }

  private drive(place: DockState, forMs: number | null): void {
    this.place = place;
    this.isDriving = true;
    this.isWorking = false;
    this.driveTimer.set(forMs === null ? null : this.options.time.nowMs() + forMs);
    this.change();
  }

  private endDrive(): void {
    this.standAt(this.place === 'approaching' && !this.defects.misses ? 'docked' : 'away');
  }

  private standAt(place: DockState): void {
    this.place = place;
    this.isOnContacts = place === 'docked';
    this.isDriving = false;
    this.isWorking = false;
    this.driveTimer.set(null);
    this.change();
  }

  private change(): void {
    this.battery.use(this.isCharging, this.isWorking || this.isDriving);
    this.onChange();
  }
}
