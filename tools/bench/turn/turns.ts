/** How a test gets a pad before it drives there, and reports where the robot is. */

import { type Answers, isAnswered, unconfirmedText } from '../../cli/questions.ts';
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
