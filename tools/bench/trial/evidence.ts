/** Judges whether a robot's sensors bear out the docking and undocking that its program reports. */

import type { RobotFields } from '../../../hardware/program/messages.ts';
import { WARNINGS, type Wording } from './wording.ts';

/** A move, and the program's report once the readings have settled after it. */
export interface ObservedMove {
  readonly tookMs: number;
  readonly state: RobotFields;
}

/** No robot covers its own length in less time. */
const SHORTEST_MOVE_MS = 300;

/** These are only warnings, because such a robot may still dock well. */
export function findDoubts(
  docking: ObservedMove,
  undocking: ObservedMove,
  wording: Wording,
): string[] {
  const { roostDockSensor, charging, at } = docking.state;
  const isInPlace = !!at && at.join() === undocking.state.at?.join();
  return [
    roostDockSensor === false && wording.noDockSensor,
    docking.tookMs < SHORTEST_MOVE_MS && WARNINGS.movedNothing('docking'),
    (undocking.tookMs < SHORTEST_MOVE_MS || isInPlace) && WARNINGS.movedNothing('undocking'),
    !roostDockSensor && charging === false && WARNINGS.noCurrent,
    undocking.state.charging === true && WARNINGS.currentAfterLeaving,
  ].filter((warning) => warning !== false);
}
