/** A floor with physics, on which real members and programs drive robots. Start at floor.ts. */

export type { Intentions } from './dock-watch.ts';
export { Floor } from './floor.ts';
export type { FloorSummary } from './judge.ts';
export { DOCK, LANE, layOut, ROBOT_RADIUS } from './layout.ts';
