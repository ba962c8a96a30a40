/**
 * What an election costs in the worst case, for N robots of which the strongest has just crashed: messages where each receiver needs its
 * own, frames where one reaches all. As long as nothing is lost.
 */
import type { Medium } from '../baselines/medium.ts';
import type { Theory } from '../exclusion/theory.ts';

type Formula = (robots: number) => Theory;

const RING: Formula = (n) => ({ formula: '(N - 1) (N + 2) / 2', frames: ((n - 1) * (n + 2)) / 2 });
const DICE: Formula = () => ({ formula: 'about N log N, no bound', frames: null });

const FORMULAS: Readonly<Record<string, Readonly<Record<Medium, Formula>>>> = {
  // Everybody asks all above, the dead one too, and answers all below; then the winner tells the others.
  Bully: {
    unicast: (n) => ({ formula: 'N^2 - N - 1', frames: n ** 2 - n - 1 }),
    broadcast: (n) => ({ formula: 'N (N - 1) / 2 + 1', frames: (n * (n - 1)) / 2 + 1 }),
  },
  // Numbers that stand in the wrong order go 1, 2 .. N - 1 steps; the winner's goes round once more.
  'Chang-Roberts': { unicast: RING, broadcast: RING },
  'Itai-Rodeh': { unicast: DICE, broadcast: DICE },
  Raft: {
    unicast: (n) => ({ formula: '3 N - 4 unless votes are split', frames: 3 * n - 4 }),
    broadcast: (n) => ({ formula: 'N unless votes are split', frames: n }),
  },
  // Every frame is for everybody, the pad among them.
  Roost: {
    unicast: (n) => ({ formula: 'N (N + 1)', frames: n * (n + 1) }),
    broadcast: (n) => ({ formula: 'N + 1', frames: n + 1 }),
  },
};

export function electionTheory(algorithm: string, robots: number, medium: Medium): Theory {
  return FORMULAS[algorithm]![medium](robots);
}
