/** Follows one path through a standard search, to show that the model reaches a situation. */
import { expect } from 'vitest';
import { labelOf } from '../../../sim/explore/explain.ts';
import { ROUNDS, type Round } from '../../../sim/explore/rounds.ts';
import type { Position } from '../../../sim/explore/sides.ts';
import { AT } from '../../../sim/explore/swarm-model.ts';
import { warmedUpModel } from '../../../sim/explore/warm-up.ts';
import { choicesIn } from './choices.ts';

export const WAIT = 'wait for over a docked lease';
export const wants = (robot: number): string => `requests the pad ${robot}`;
export const round = (name: string): Round => ROUNDS.find((candidate) => candidate.name === name)!;

interface Outcome {
  readonly admitted: readonly string[];
  readonly sides: number;
  readonly choices: number;
}

/** Takes the steps with these labels, none of which may violate a guarantee. */
export function follow(name: string, labels: readonly string[]): Outcome {
  const model = warmedUpModel(round(name).bounds);
  let state = model.initial();
  for (const label of labels) {
    const choice = choicesIn(model, state).find(
      ({ action }) => labelOf(model, state, action) === label,
    );
    expect(choice, label).toBeDefined();
    state = choice!.next;
    expect(model.violation(state)).toBeNull();
  }
  const members = state.subarray(AT.members, AT.members + model.members);
  const positions: Position[] = Array.from(members, (local) => model.locals.positions[local]!);
  const nowMs = model.timeMs(state[AT.time]!);
  return {
    admitted: positions.flatMap(({ untilMs }, robot) => (untilMs > nowMs ? `r${robot + 1}` : [])),
    sides: new Set(positions.map(({ side }) => side)).size,
    choices: choicesIn(model, state).length,
  };
}
