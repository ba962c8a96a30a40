/**
 * Decides which members get the rank in their line. A roster change stores its rank, so the swarm
 * can differ from the file, and no change may give two robots the same rank.
 */
import type { RobotEntry } from '../../src/protocol/index.ts';

/** By id. A gateway reports a rank above 32 bits as null. */
export type Ranks = Readonly<Record<string, number | null>>;

/** A later run recognizes a temporary rank by its value. These fit in a gateway's 32 bits. */
const TEMPORARY = { from: 4_294_000_000, count: 256 } as const;

export function isTemporary(rank: number | null | undefined): boolean {
  return rank != null && rank >= TEMPORARY.from && rank < TEMPORARY.from + TEMPORARY.count;
}

/** A rank for a robot whose own is still taken. */
export function temporaryRank(listed: readonly RobotEntry[], ranks: Ranks): number {
  const used = [...listed.map(({ rank }) => rank), ...Object.values(ranks)];
  let rank: number = TEMPORARY.from;
  while (used.includes(rank)) rank += 1;
  return rank;
}

/** The members whose rank in the swarm is not the one in their line. */
export function withOtherRank(listed: readonly RobotEntry[], ranks: Ranks): RobotEntry[] {
  return listed.filter(({ id, rank }) => Object.hasOwn(ranks, id) && (ranks[id] ?? rank) !== rank);
}

/**
 * A rank from `roost member rank` stays, unless its line was edited since, or another listed robot
 * needs that rank. `listed` are the robots that are members or are to become members.
 */
export function toRerank(
  listed: readonly RobotEntry[],
  ranks: Ranks,
  edited: readonly string[],
): RobotEntry[] {
  const others = withOtherRank(listed, ranks);
  const moving = new Set(others.filter(({ id }) => edited.includes(id) || isTemporary(ranks[id])));
  // The loop also visits the robots that it adds.
  const claimants = new Set(listed.filter((robot) => moving.has(robot) || !others.includes(robot)));
  for (const { rank } of claimants)
    for (const holder of others.filter(({ id }) => ranks[id] === rank)) claimants.add(holder);
  return others.filter((robot) => claimants.has(robot));
}
