/** Finds the voltage that a battery shows at work, shortly after a full charge. */
import { type LeveledPart, ofKind } from './levels.ts';
import { highest, interpolate } from './series.ts';

const AFTER_S = 300;
/** A discharge from a lower level gives too low a value, which would make the robot read high. */
const MIN_START_PERCENT = 97;

/** Returns null if no discharge starts full. The highest of several values errs on the safe side. */
export function workingVoltsOf(parts: readonly LeveledPart[]): number | null {
  const volts = ofKind(parts, 'discharge')
    .filter(({ fromPercent }) => fromPercent >= MIN_START_PERCENT)
    .map(({ seconds, samples }) =>
      interpolate(
        seconds,
        samples.map(({ trend }) => trend),
        AFTER_S,
      ),
    );
  return volts.length > 0 ? Number(highest(volts).toFixed(2)) : null;
}
