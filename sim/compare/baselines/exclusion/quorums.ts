/**
 * Small groups, one for each robot, of which any two have a member in common.
 *
 * Robot i asks i + d for each d of one set in which every distance round the ring of N is the difference of two (a difference cover:
 * Luk & Wong, Two new quorum based algorithms for distributed mutual exclusion, ICDCS 1997). Where Maekawa's projective planes exist,
 * as for 7, 13 or 31 robots, some such set is one, and has about sqrt(N) members.
 */

/** The quorum of a robot, itself included. */
export function quorumOf(robot: number, robots: number): number[] {
  return differenceCover(robots).map((distance) => (robot + distance) % robots);
}

/** Takes what adds most differences that are still missing, until there are all. Not always the smallest set. */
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
