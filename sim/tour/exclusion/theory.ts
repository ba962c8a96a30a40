/**
 * The papers' cost of one entry among N robots: messages with unicast, frames with broadcast. The
 * formulas assume no loss and, unless noted, no contention.
 */

import { quorumOf } from '../baselines/exclusion/quorums.ts';
import { parentOf } from '../baselines/exclusion/raymond.ts';
import type { Medium } from '../names.ts';
import type { Theory } from '../rows.ts';

type Formula = (robots: number) => Theory;
/** By algorithm. */
export type Formulas = Readonly<Record<string, Readonly<Record<Medium, Formula>>>>;

const quorumSize = (robots: number): number => quorumOf(0, robots).length;

const FORMULAS: Formulas = {
  centralised: both(() => ({ formula: '3', frames: 3 })),
  'token ring': both(() => ({ formula: '1 when all want', frames: 1 })),
  Lamport: {
    unicast: (n) => ({ formula: '3 (N - 1)', frames: 3 * (n - 1) }),
    broadcast: (n) => ({ formula: 'N + 1', frames: n + 1 }),
  },
  'Ricart-Agrawala': {
    unicast: (n) => ({ formula: '2 (N - 1)', frames: 2 * (n - 1) }),
    broadcast: (n) => ({ formula: 'N', frames: n }),
  },
  Maekawa: {
    unicast: (n) => ({ formula: '3 (K - 1)', frames: 3 * (quorumSize(n) - 1) }),
    broadcast: (n) => ({ formula: 'K + 1', frames: quorumSize(n) + 1 }),
  },
  Raymond: both((n) => ({ formula: '2 d, about log N', frames: 2 * meanDistance(n) })),
  'Suzuki-Kasami': {
    unicast: (n) => ({ formula: 'N', frames: n }),
    broadcast: () => ({ formula: '2', frames: 2 }),
  },
  Roost: {
    unicast: (n) => ({ formula: '4 N', frames: 4 * n }),
    broadcast: () => ({ formula: '4', frames: 4 }),
  },
};

export function both(formula: Formula): Readonly<Record<Medium, Formula>> {
  return { unicast: formula, broadcast: formula };
}

export function theoryOf(algorithm: string, robots: number, medium: Medium): Theory {
  return FORMULAS[algorithm]![medium](robots);
}

/**
 * The mean tree distance over all pairs, including a robot with itself: the token may be anywhere.
 */
function meanDistance(robots: number): number {
  let sum = 0;
  for (let one = 0; one < robots; one += 1)
    for (let other = 0; other < robots; other += 1) sum += distance(one, other);
  return sum / robots ** 2;
}

/** The larger number is never nearer to the root. */
function distance(one: number, other: number): number {
  if (one === other) return 0;
  return 1 + (one > other ? distance(parentOf(one), other) : distance(one, parentOf(other)));
}
