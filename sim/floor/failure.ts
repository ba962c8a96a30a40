/** The ways in which a run on the floor fails (docs/reference/floor.md). */

export interface FloorFailure {
  readonly code:
    | 'contact-in-lane'
    | 'contact'
    | 'sent-onto-robot'
    | 'waits-in-lane'
    | 'blocked-without-alarm'
    | 'battery-empty'
    | 'never-charged'
    | 'motors-after-stop'
    | 'wrong-report'
    | 'program-error';
  readonly atSeconds: number;
  /** The one that is most likely at fault comes first. */
  readonly robots: readonly string[];
  readonly text: string;
}
