/** One button for each preset length of a time range. */

export interface Range {
  readonly name: string;
  readonly lengthMs: number;
}

interface Props {
  readonly ranges: readonly Range[];
  /** The length whose button is pressed, if any. */
  readonly chosenMs: number | null;
  onChoose(range: Range): void;
}

export function RangeButtons({ ranges, chosenMs, onChoose }: Props) {
  return ranges.map((range) => (
    <button
      key={range.name}
      type="button"
      aria-pressed={range.lengthMs === chosenMs}
      onClick={() => onChoose(range)}
    >
      {range.name}
    </button>
  ));
}
