/**
 * Keeps the dead-man switch's grant alive for a program, and brings its drives to a consistent stop
 * after a trip.
 *
 * johnny-five does not know of a trip. It would trust a direction or an enable pin that the board has
 * changed, and with `invertPWM` its next `stop()` would start the motor.
 */

import type { FirmataBoard } from '../../hardware/link/board-link.ts';
import { MAX_GRANT_MS } from '../../hardware/link/dead-man-frames.ts';
import { nameOf } from '../../hardware/link/guard.ts';
import { isOutputMode } from '../../hardware/link/outputs.ts';
import type { DriveWatch } from './drive-watch.ts';

interface SupervisorListener {
  /** A trip has stopped a motor that the program had started. */
  onDisturbance(error: Error): void;
  /** The program cannot continue. */
  onFatal(error: Error): void;
}

const STALLED = 'the program was blocked or paused for longer than timeoutMs';
const UNHEARD = 'the board received no heartbeat within timeoutMs';

export class DriveSupervisor {
  private readonly live: FirmataBoard;
  private readonly watch: DriveWatch;
  private readonly motorPins: readonly number[];
  private readonly listener: SupervisorListener;
  /** A motor has run since the board last reported that it had not tripped. */
  private hasRun = false;

  constructor(
    live: FirmataBoard,
    watch: DriveWatch,
    motorPins: readonly number[],
    listener: SupervisorListener,
  ) {
    this.live = live;
    this.watch = watch;
    this.motorPins = motorPins;
    this.listener = listener;
    live.io.beforeWrite = (change) => this.beforeWrite(change);
  }

  /** To be called several times within each timeout. */
  renew(): void {
    this.checkGrant();
    // A component with a custom controller may never write to the board.
    this.watch.discover();
    this.live.deadMan.grant(MAX_GRANT_MS);
  }

  /** Resolves when the listener knows of any trip so far. */
  confirm(): Promise<void> {
    this.checkGrant();
    return new Promise((resolve) => this.live.deadMan.confirm(resolve));
  }

  /** The board has reported a trip that this computer's clock did not show. */
  handleTrip(): void {
    this.recover(UNHEARD, this.hasRun || this.isRunning());
  }

  /** The board has reported no new trip. */
  handleAllClear(): void {
    this.hasRun = false;
  }

  private beforeWrite(change?: { readonly pin: number; readonly mode: number }): void {
    this.checkGrant();
    this.hasRun ||= this.isRunning();
    // The first guard sets the board's timeout, without which a grant is void.
    if (this.watch.discover()) this.live.deadMan.grant(MAX_GRANT_MS);
    if (change && isOutputMode(change.mode)) this.watch.checkMode(change.pin, change.mode);
  }

  /** The board's report may still be unread when the program resumes. */
  private checkGrant(): void {
    if (this.live.deadMan.hasLapsed()) this.recover(STALLED, this.isRunning());
  }

  private isRunning(): boolean {
    return this.watch.drives.some((drive) => drive.isOn()) || this.activeLoosePins().length > 0;
  }

  /** The pins of `motorPins` that are on, and belong to no drive. */
  private activeLoosePins(): number[] {
    const { drives } = this.watch;
    return this.motorPins.filter(
      (pin) =>
        this.live.io.outputs.isActive(pin) &&
        !drives.some(({ speed, controls }) => speed === pin || controls.includes(pin)),
    );
  }

  private recover(cause: string, wasRunning: boolean): void {
    const { deadMan, io } = this.live;
    deadMan.acknowledgeTrip();
    deadMan.grant(MAX_GRANT_MS);
    for (const drive of this.watch.drives) {
      for (const control of drive.controls) io.outputs.restore(control);
      if (drive.guards.some(({ output }) => io.outputs.isActive(output))) drive.stop();
    }
    this.hasRun = false;
    // The program's own `stop` gets its turn first.
    setImmediate(() => this.requireLoosePinsWritten());
    if (wasRunning)
      this.listener.onDisturbance(new Error(`the dead-man switch stopped the motors: ${cause}`));
  }

  /** Such a pin may be a motor, which must stay off, or an enable pin, without which nothing drives. */
  private requireLoosePinsWritten(): void {
    const pin = this.activeLoosePins().find((one) => this.live.io.outputs.isCut(one));
    if (pin === undefined) return;
    this.listener.onFatal(
      new Error(
        `the dead-man switch turned ${nameOf(pin)} off after a stall, and only a restart of the program sets it again; ` +
          "if it enables a driver, remove it from motorPins, or make it a Motor's enable pin",
      ),
    );
  }
}
