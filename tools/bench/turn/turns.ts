/** How a test gets a pad before it drives there, and reports where the robot is. */

import { type Answers, isAnswered, unconfirmedText } from '../../cli/questions.ts';
import type { RobotBench } from '../boards/robot-bench.ts';
import type { Position } from './bench-role.ts';

export interface Whereabouts extends Omit<Position, 'pad'> {
  /** The ID of the pad under the robot, if it is known. */
  readonly pad?: string | null | undefined;
}

/** How a wait is shown and canceled. */
export interface Waiting {
  say(text: string): void;
  /** Asks the operator whether to continue despite this statement. */
  confirm(statement: string): Promise<boolean>;
  isCanceled(): boolean;
}

/** The operator has canceled the wait. */
export class TurnCanceled extends Error {}

/** No turn comes, and the operator has not stated that the pad is free. */
export class TurnUnconfirmed extends TurnCanceled {}

export interface Turns {
  /** The robot's previous process may have left it at a pad. */
  readonly wasAtPad: boolean;
  /** Resolves when the robot may drive to any of these pads. Rejects with TurnCanceled. */
  take(pads: readonly string[], waiting?: Partial<Waiting>): Promise<void>;
  /** Ends the turn as soon as the robot is clear. */
  finish(): void;
  report(whereabouts: Whereabouts): void;
  /** The listener is called if a turn ends while the robot is at the pad. */
  onLost(listener: () => void): void;
}

/** For a bench that cannot join a swarm. */
export const NO_TURNS: Turns = {
  wasAtPad: false,
  async take() {},
  finish() {},
  report() {},
  onLost() {},
};

/** Rejects with TurnCanceled unless the operator states that this robot may drive without a turn. */
export async function confirmWithoutTurn(
  id: string,
  obstacle: string,
  { answers, say, confirm }: { readonly answers: Answers } & Omit<Waiting, 'isCanceled'>,
): Promise<void> {
  const question = {
    statement: `${id} cannot get a turn, because ${obstacle}.\nMake sure that no other robot is on the pad or on its way there, and that the path is clear`,
    facts: { withoutTurn: [id] },
  };
  if (isAnswered(question, answers))
    say(`warning: ${id} may drive without a turn, because ${obstacle}`);
  else if (!(await confirm(question.statement)))
    throw new TurnUnconfirmed(unconfirmedText(question));
}

/**
 * The turns of a robot on an Arduino or GPIO pins. It drives straight ahead, and cannot tell which pad
 * is there, so it takes all that it can use.
 */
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
