/** `roost board` as a process: the virtual Arduinos of a swarm, and what is seen at their pins. */

import { type ScriptedRobot, startScripted } from './scripted-robot.ts';

/** A change at the pins or in the world, at `mono` of the host's CLOCK_MONOTONIC in milliseconds. */
export interface BoardLine {
  readonly mono: number;
  readonly event: string;
  readonly board?: string;
  /** Of relay and contact. */
  readonly closed?: boolean;
  /** Of motors, in percent; negative is backward. */
  readonly left?: number;
  readonly right?: number;
  /** Of charging. */
  readonly on?: boolean;
  readonly pad?: string | null;
  readonly percent?: number;
  /** Of missed: how long the boards stood still because their process stalled. */
  readonly ms?: number;
}

/** Commands such as `unplug r2`, `relay p1 welded`, `miss r1 2`. */
export type Boards = ScriptedRobot<BoardLine>;

export interface BoardsOptions {
  /** How many times faster than real batteries live. */
  readonly speed: number;
  /** Percent at the start. */
  readonly battery: number;
  /** HEX file of a boot loader; without one, boards can't be flashed at their ports. */
  readonly bootLoader?: string;
  /** As `--firmware`; without it, what the board files ask for. */
  readonly firmware?: string;
}

/** Resolves when all ports are there. */
export function startBoards(
  file: string,
  { speed, battery, bootLoader, firmware }: BoardsOptions,
): Promise<Boards> {
  const argv = ['-c', file, '--speed', `${speed}`, '--battery', `${battery}`];
  if (bootLoader !== undefined) argv.push('--boot-loader', bootLoader);
  if (firmware !== undefined) argv.push('--firmware', firmware);
  return startScripted('board', ['board', ...argv]);
}
