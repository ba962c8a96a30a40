/** Raises and clears the alarms of a robot that does not get onto its pad. */

import { alarmText, type PadIndex } from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';
import type { Problems } from '../body.ts';
import type { Situation } from '../decisions/situation.ts';
import type { Turn } from './robot-state.ts';

/** Consecutive turns without finding the contacts after which the robot raises an alarm. */
const MAX_MISSED_TURNS = 3;
/** Approaches that end in a fault, without a docking in between, after which it raises an alarm. */
export const MAX_CRASHES = 3;

export class DockingAlarms {
  private missedTurns = 0;
  /** The pads that the alarm `wrong-pad` names. Reaching either of them as commanded clears it. */
  private confusedPads: readonly PadIndex[] = [];
  private readonly alarms: ActiveAlarms;
  private readonly situation: Situation;
  /** Saved, so that a restart does not send a program that crashes to the pad again. */
  crashes: number;

  constructor(alarms: ActiveAlarms, situation: Situation, crashes: number) {
    this.alarms = alarms;
    this.situation = situation;
    this.crashes = crashes;
  }

  /** The robot's last turn has ended before it reached the contacts. */
  get hasFailedToDock(): boolean {
    return this.missedTurns > 0 || this.crashes > 0 || this.alarms.has('dock');
  }

  noteStart(): void {
    if (this.crashes >= MAX_CRASHES) this.alarms.set('crash', 'dock-crashed');
  }

  /** A fault has ended an approach. It may clear within seconds, and then leaves no other trace. */
  noteCrash({ fault, isStarting }: Problems): void {
    const { alarms } = this;
    if (isStarting) return;
    this.crashes = Math.min(this.crashes + 1, MAX_CRASHES);
    if (this.crashes < MAX_CRASHES) return;
    alarms.set('crash', 'dock-crashed', null, `${alarmText('dock-crashed', alarms.id)}: ${fault}`);
  }

  noteArrival({ pad, approaches }: Turn): void {
    this.alarms.set('pad', null);
    if (approaches > 0 && this.confusedPads.includes(pad)) this.alarms.set('map', null);
    this.forgetMisses();
    // A robot that was carried onto the pad has not shown that it can dock.
    if (approaches === 0) return;
    this.crashes = 0;
    this.alarms.set('crash', null);
  }

  forgetMisses(): void {
    this.alarms.set('dock', null);
    this.missedTurns = 0;
  }

  noteMissedTurn(pad: PadIndex): void {
    this.missedTurns += 1;
    if (this.missedTurns >= MAX_MISSED_TURNS) this.alarms.set('dock', 'dock-missed', pad);
  }

  noteTimeout(pad: PadIndex, limitMs: number): void {
    const within = `${this.situation.padId(pad)} within ${Math.round(limitMs / 1000)} s`;
    const reason = `${this.alarms.id} did not reach ${within}, so its turn was canceled`;
    this.alarms.set('dock', 'approach-timeout', pad, reason);
  }

  /** `reached` is null if the body does not know where it has docked. */
  noteWrongPad(intended: PadIndex, reached: PadIndex | null): void {
    const { alarms, situation } = this;
    if (reached === null) alarms.set('dock', 'dock-missed', intended);
    else {
      const reason = `${alarms.id} was sent to ${situation.padId(intended)}, but docked at ${situation.padId(reached)}`;
      alarms.set('map', 'wrong-pad', intended, reason);
      this.confusedPads = [intended, reached];
    }
  }

  /** `pad` is null if the body cannot name it. */
  noteStayWithoutTurn(pad: PadIndex | null): void {
    const { alarms, situation } = this;
    const blocked =
      pad === null ? 'every pad, because it cannot name its own' : situation.padId(pad);
    const reason = `${alarms.id} is charging without a turn, and blocks ${blocked}`;
    if (!alarms.has('pad')) alarms.set('pad', 'docked-out-of-turn', pad, reason);
  }

  noteCritical(awaited: PadIndex | null, isHeld: boolean): void {
    const { id, battery, pads } = this.situation;
    const retries = !isHeld && pads.some(({ backOff }) => backOff);
    const unqueued = retries ? 'will retry charging after a pause' : 'needs help';
    const what = awaited === null ? unqueued : `is waiting for ${this.situation.padId(awaited)}`;
    const level = battery.percent === null ? 'is critical' : `at ${Math.floor(battery.percent)} %`;
    const reason = `battery ${level}: ${id} has parked and ${what}`;
    this.alarms.set('battery', 'battery-critical', null, reason);
  }
}
