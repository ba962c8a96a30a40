/**
 * Maekawa's quorums: one small set per robot, such that any two intersect.
 *
 * Robot i's quorum is i + d for each d of a difference cover, a set in which every residue modulo N
 * is the difference of two elements (Luk & Wong, Two new quorum based algorithms for distributed
 * mutual exclusion, ICDCS 1997). Where a projective plane exists, as for 7, 13 or 31 robots, it
 * corresponds to such a set with about sqrt(N) elements.
 */

/** The quorum of a robot, itself included. */
export function quorumOf(robot: number, robots: number): number[] {
  return differenceCover(robots).map((distance) => (robot + distance) % robots);
}

/** Greedily adds the element that covers the most missing differences. Not always minimal. */
export function differenceCover(size: number): number[] {
  const cover = [0];
  const covered = new Set([0]);
  const addedBy = (next: number): number[] => {
    const both = cover.flatMap((old) => [(next - old + size) % size, (old - next + size) % size]);
    return [...new Set(both)].filter((difference) => !covered.has(difference));
  };
  while (covered.size < size) {
    let best: { readonly next: number; readonly added: readonly number[] } | null = null;
    for (let next = 1; next < size; next += 1) {
      const added = addedBy(next);
      if (added.length > (best?.added.length ?? 0)) best = { next, added };
    }
    cover.push(best!.next);
    for (const difference of best!.added) covered.add(difference);
  }
  return cover;
}
