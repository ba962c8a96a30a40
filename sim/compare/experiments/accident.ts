/** What the stories of a robot that stands still at the wrong moment have in common. */

export interface Accident {
  readonly seed: number;
  readonly leaseMs: number;
  /** How long the first robot stands still. */
  readonly pauseMs: number;
}

export interface Happening {
  readonly atMs: number;
  readonly words: string;
}

export interface Aftermath {
  readonly story: readonly Happening[];
  /** The most robots that were on the pad at the same time. */
  readonly together: number;
}

/** Who is on the pad. */
export class Occupants {
  together = 0;
  private readonly inside = new Set<number>();

  come(robot: number): void {
    this.inside.add(robot);
    this.together = Math.max(this.together, this.inside.size);
  }

  leave(robot: number): void {
    this.inside.delete(robot);
  }
}

/** Times count from the first line. */
export function storyText(story: readonly Happening[]): string {
  const beganMs = story[0]!.atMs;
  return story
    .map(({ atMs, words }) => `${((atMs - beganMs) / 1000).toFixed(3).padStart(6)} s  ${words}`)
    .join('\n');
}
