/** The order of ids (r2 before r10) and of queues, shared by the page and the terminal. */
import type { RobotView, WaitView } from './view.ts';

const names = new Intl.Collator('en', { numeric: true });

export function compareIds(a: string, b: string): number {
  return names.compare(a, b);
}

/** Prefers the token's queue, in which positions are unique, over the robot's own report. */
export function queuePositionOf({
  wait,
  waiting,
}: RobotView): Pick<WaitView, 'pad' | 'place'> | null {
  if (waiting === null || (wait?.pad === waiting.pad && wait.place !== null)) return wait;
  return { pad: waiting.pad, place: waiting.position };
}
