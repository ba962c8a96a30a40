/**
 * The turns of a robot on an Arduino or GPIO pins. It drives straight ahead, and cannot tell which pad
 * is there, so it takes all that it can use.
 */

import type { RobotBench } from '../boards/robot-bench.ts';
import type { Turns, Waiting } from './turns.ts';

export class WiredTurns {
  private readonly turns: Turns;
  private readonly pads: readonly string[];
  private readonly bench: Pick<RobotBench, 'readings'>;
  /** Where the robot is while its contact is open. `unsure` comes from an earlier process. */
  private offContacts: 'away' | 'approaching' | 'leaving' | 'unsure';

  constructor(turns: Turns, pads: readonly string[], bench: Pick<RobotBench, 'readings' | 'stop'>) {
    this.turns = turns;
    this.pads = pads;
    this.bench = bench;
    this.offContacts = turns.wasAtPad ? 'unsure' : 'away';
    turns.onLost(() => this.offContacts === 'approaching' && bench.stop());
  }

  /** Rejects with TurnCanceled. */
  take(waiting: Waiting): Promise<void> {
    this.report();
    return this.turns.take(this.pads, waiting);
  }

  finish(): void {
    this.turns.finish();
  }

  noteMove(place: 'away' | 'approaching' | 'leaving'): void {
    this.offContacts = place;
    this.report();
  }

  report(): void {
    const { offContacts } = this;
    const { dock, battery } = this.bench.readings();
    if (dock.closed === null && offContacts === 'away') return;
    const isPlaceGuessed = offContacts === 'unsure';
    const place = dock.closed ? 'docked' : isPlaceGuessed ? 'leaving' : offContacts;
    this.turns.report({ place, isPlaceGuessed, batteryPercent: battery.percent });
  }
}
