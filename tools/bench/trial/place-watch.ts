/** Follows where a robot under test may be. It trusts the program even less than a member does. */

import { CROSSING_MS, DockStateTracker } from '../../../hardware/program/dock-state-tracker.ts';
import type { ProgramLinkPorts } from '../../../hardware/program/link.ts';
import type { RobotOrder } from '../../../hardware/program/messages.ts';
import type { DockState } from '../../../src/roles/index.ts';
import type { Clock, Timer } from '../../../src/runtime/ports.ts';

export class PlaceWatch {
  private readonly tracker: DockStateTracker;
  private readonly clock: Clock;
  private readonly timer: Timer;
  private isKnown = false;
  /** A faulty program reports `away` while it drives, so only `leave` ends an approach. */
  private isSentToPad = false;

  /** `requestReport` is called if a report may have crossed a command. */
  constructor(
    wasAtPad: boolean,
    { clock, makeTimer }: Pick<ProgramLinkPorts, 'clock' | 'makeTimer'>,
    requestReport: () => void,
  ) {
    this.tracker = new DockStateTracker(wasAtPad, CROSSING_MS);
    this.clock = clock;
    this.timer = makeTimer(requestReport);
  }

  /** Null before the first report or approach. */
  get place(): DockState | null {
    const { place } = this.tracker;
    if (!this.isKnown) return null;
    return this.isSentToPad && place === 'away' ? 'approaching' : place;
  }

  get isGuess(): boolean {
    return this.tracker.isGuess && !this.isSentToPad;
  }

  noteOrder(order: RobotOrder): void {
    if (order.do === 'approach') {
      this.tracker.approach(this.clock.nowMs());
      this.isSentToPad = true;
      this.isKnown = true;
    } else if (order.do === 'leave' && this.place !== 'away') {
      this.tracker.leave(this.clock.nowMs());
      this.isSentToPad = false;
    }
  }

  /** A report without a place confirms the one that may have crossed a command. */
  noteReport(reported: DockState | undefined): void {
    const { tracker } = this;
    const place = reported ?? tracker.ignored;
    if (place === null) return;
    this.isKnown = true;
    tracker.tick(this.clock.nowMs());
    tracker.hear(place);
    this.timer.set(this.isSentToPad ? null : tracker.askAtMs);
  }

  /** The program has started again, and may have forgotten its position. */
  noteRestart(): void {
    if (this.isKnown) this.tracker.lost();
  }
}
