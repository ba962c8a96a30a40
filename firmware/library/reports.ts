/** Validates what a program passes to `report`. */

import type { BadField, Reading, Report } from '../../hardware/program/messages.ts';

/** The valid and the bad fields of a call to `report`. */
export function readReport<Values>(
  read: (value: unknown) => Reading<Values>,
  given: Values,
): Pick<Report<Values>, 'values' | 'bad' | 'ignored'> {
  const fields = Object.entries(given as object).filter(([, value]) => value !== undefined);
  const reading = read(Object.fromEntries(fields));
  return reading.issue === undefined ? reading : { values: {} as Values, bad: [], ignored: [] };
}

/** Called after the valid fields have been applied. A bad sensor value must not crash the program. */
export function throwIfMistake(bad: readonly BadField[]): void {
  const mistake = bad.find(({ isMeasured }) => !isMeasured);
  if (mistake !== undefined) throw new TypeError(`report: ${mistake.what}; ${mistake.fix}`);
}
