/** A floor with physics, on which programs drive robots. Start at floor.ts. */

export type { Description } from './description.ts';
export type { Intentions } from './dock-watch.ts';
export { Floor } from './floor.ts';
export type { FloorSummary } from './judge.ts';
export { layOut, type PadPlace, usualLayout } from './layout.ts';
export { readDescription } from './read-description.ts';
