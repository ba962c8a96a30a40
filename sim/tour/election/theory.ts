/**
 * The theoretical worst-case cost of an election among N robots after the highest has crashed,
 * without loss: messages with unicast, frames with broadcast.
 */
import type { Medium } from '../baselines/medium.ts';
import type { Theory } from '../exclusion/theory.ts';

type Formula = (robots: number) => Theory;

const RING: Formula = (n) => ({ formula: '(N - 1) (N + 2) / 2', frames: ((n - 1) * (n + 2)) / 2 });
const DICE: Formula = () => ({ formula: 'about N log N, no bound', frames: null });

const FORMULAS: Readonly<Record<string, Readonly<Record<Medium, Formula>>>> = {
  // Each robot asks all above it, including the dead one, and answers all below. Then the winner
  // announces itself.
  Bully: {
    unicast: (n) => ({ formula: 'N^2 - N - 1', frames: n ** 2 - n - 1 }),
    broadcast: (n) => ({ formula: 'N (N - 1) / 2 + 1', frames: (n * (n - 1)) / 2 + 1 }),
  },
  // In reverse order the ids travel 1, 2 .. N - 1 hops, and the winner's goes around once more.
  'Chang-Roberts': { unicast: RING, broadcast: RING },
  'Itai-Rodeh': { unicast: DICE, broadcast: DICE },
  Raft: {
    unicast: (n) => ({ formula: '3 N - 4 unless votes are split', frames: 3 * n - 4 }),
    broadcast: (n) => ({ formula: 'N unless votes are split', frames: n }),
  },
  // Every frame goes to all members, including the pad.
  Roost: {
    unicast: (n) => ({ formula: 'N (N + 1)', frames: n * (n + 1) }),
    broadcast: (n) => ({ formula: 'N + 1', frames: n + 1 }),
  },
};

export function electionTheory(algorithm: string, robots: number, medium: Medium): Theory {
  return FORMULAS[algorithm]![medium](robots);
}
