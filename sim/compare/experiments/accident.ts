/** Shared types and helpers of the experiments in which a robot pauses at the wrong moment. */

export interface Accident {
  readonly seed: number;
  readonly leaseMs: number;
  /** How long the first robot is paused. */
  readonly pauseMs: number;
}

export interface Happening {
  readonly atMs: number;
  readonly words: string;
}

export interface Aftermath {
  readonly story: readonly Happening[];
  /** The maximum number of robots on the pad at once. */
  readonly together: number;
}

/** Tracks the robots on the pad. */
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

/** Times are relative to the first line. */
export function storyText(story: readonly Happening[]): string {
  const beganMs = story[0]!.atMs;
  return story
    .map(({ atMs, words }) => `${((atMs - beganMs) / 1000).toFixed(3).padStart(6)} s  ${words}`)
    .join('\n');
}
