/** Shared types and helpers of the experiments in which a robot pauses at the wrong moment. */

export interface PauseScenario {
  readonly seed: number;
  readonly leaseMs: number;
  /** How long the first robot is paused. */
  readonly pauseMs: number;
}

export interface StoryEvent {
  readonly atMs: number;
  readonly text: string;
}

export interface PauseResult {
  readonly story: readonly StoryEvent[];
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
export function storyText(story: readonly StoryEvent[]): string {
  const beganMs = story[0]!.atMs;
  return story
    .map(({ atMs, text }) => `${((atMs - beganMs) / 1000).toFixed(3).padStart(6)} s  ${text}`)
    .join('\n');
}
