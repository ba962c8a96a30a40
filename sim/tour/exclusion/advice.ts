/** Derives a recommendation for a profile from its measurements. */
import { threeDigits } from '../../report/columns.ts';
import type { Profile } from '../profiles.ts';
import type { ExclusionRow } from '../rows.ts';
import { timeText } from '../tables.ts';

interface Measure {
  /** Lower is better; null if unknown. */
  readonly price: (row: ExclusionRow) => number | null;
  readonly describe: (row: ExclusionRow) => string;
}

const MEASURES: Readonly<Record<Profile['matters'], Measure>> = {
  frames: {
    price: ({ framesPerEntry }) => framesPerEntry,
    describe: ({ framesPerEntry }) => framesText(framesPerEntry!),
  },
  delay: {
    price: ({ clientDelayMs }) => clientDelayMs,
    describe: ({ clientDelayMs }) => `${timeText(clientDelayMs)} from request to entry`,
  },
  churn: {
    price: ({ churn }) => churn && -churn.entriesPerMinute,
    describe: ({ churn }) =>
      `${threeDigits(churn!.entriesPerMinute)} entries per minute under churn`,
  },
};

function framesText(frames: number): string {
  const count = threeDigits(frames);
  return `${count} ${count === '1' ? 'frame' : 'frames'} per entry`;
}

/** The minimum Jain's index. An algorithm that keeps admitting the same robot only looks cheap. */
const FAIR = 0.9;

/** Whether the algorithm was safe and live under every fault. */
function withstandsAll({ outcomes, churn }: ExclusionRow): boolean {
  const standsChurn = churn === null || (churn.safe && churn.lastedMs === null);
  return standsChurn && outcomes.every(({ safe, live }) => safe && live);
}

/** `rows` must have one group size. Null if no algorithm withstood every fault. */
export function adviceFor(
  { name, matters }: Profile,
  rows: readonly ExclusionRow[],
): string | null {
  const { price, describe } = MEASURES[matters];
  const isFair = (row: ExclusionRow): boolean => (row.fairness ?? 0) >= FAIR;
  // An uneven share is better than a pad that stays blocked.
  const hasFairFit = rows.some((row) => isFair(row) && withstandsAll(row));
  const [cheapest, ...dearer] = rows
    .filter((row) => price(row) !== null && (isFair(row) || (!hasFairFit && withstandsAll(row))))
    .sort((one, other) => price(one)! - price(other)!);
  const fit = [cheapest, ...dearer].filter((row) => row !== undefined && withstandsAll(row));
  const best = fit[0];
  if (!cheapest || !best) return null;
  const only = rows.filter(withstandsAll).length === 1 ? 'It is the only algorithm that' : 'It';
  const advice =
    `Recommended for ${name}: ${best.algorithm} (${describe(best)}). ` +
    `${only} stayed safe and kept making progress under every tested fault.`;
  if (cheapest === best) return `${advice} No fair alternative performs better.`;
  return `${advice} If failures are not a concern, ${cheapest.algorithm} performs better (${describe(cheapest)}).`;
}
