/**
 * The quorum experiment. A subset may decide for the whole group if any two such subsets share a
 * member, which knows the earlier decision.
 *
 * Any two majorities do. Maekawa's quorums need only about sqrt(N) robots, but they are fixed sets,
 * one per robot. If each has a member down, nothing can be decided, however many robots are up.
 */

import { majority } from '../../../src/protocol/index.ts';
import { columns } from '../../report/columns.ts';
import { RandomStream } from '../../world/random-stream.ts';
import { quorumOf } from '../baselines/exclusion/quorums.ts';
import { SEED } from './world.ts';

/** A quorum system. */
interface Quorums {
  /** The number of robots in a quorum. */
  readonly size: number;
  /** Whether some quorum is entirely up. `up` is indexed by robot. */
  isLeft(up: readonly boolean[]): boolean;
}

/** The simplest system, which one crash blocks. */
function everybody(robots: number): Quorums {
  return { size: robots, isLeft: (up) => up.every((isUp) => isUp) };
}

export function majorities(robots: number): Quorums {
  const size = majority(robots);
  return { size, isLeft: (up) => up.filter((isUp) => isUp).length >= size };
}

export function maekawas(robots: number): Quorums {
  const groups = Array.from({ length: robots }, (_, robot) => quorumOf(robot, robots));
  return {
    size: groups[0]!.length,
    isLeft: (up) => groups.some((group) => group.every((robot) => up[robot])),
  };
}

/** Estimates the probability that a quorum is up, if each robot is down with probability `down`. */
export function shareLeft(
  quorums: Quorums,
  robots: number,
  down: number,
  { seed, samples }: { readonly seed: number; readonly samples: number },
): number {
  const random = new RandomStream(seed, 'crashes');
  let left = 0;
  for (let sample = 0; sample < samples; sample += 1)
    if (quorums.isLeft(Array.from({ length: robots }, () => !random.happens(down)))) left += 1;
  return left / samples;
}

const ROBOTS = [5, 7, 13, 31];
const DOWN = [0.1, 0.3];
const SAMPLES = 10_000;

export function quorums(): string {
  const kinds = { all: everybody, majority: majorities, Maekawa: maekawas };
  const rows = ROBOTS.flatMap((robots) => {
    const made = Object.values(kinds).map((make) => make(robots));
    return DOWN.map((down) => [
      ...[robots, 100 * down],
      ...made.flatMap((kind) => [
        kind.size,
        100 * (1 - shareLeft(kind, robots, down, { seed: SEED, samples: SAMPLES })),
      ]),
    ]);
  });
  const head = ['robots', '% down', ...Object.keys(kinds).flatMap((name) => [name, '% blocked'])];
  return `Quorum size of each system, and how often no quorum is available ("% blocked"):\n\n${columns(head, rows)}`;
}
