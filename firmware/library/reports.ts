/** Validates what a program passes to `report`, and keeps it for the next full report. */

import type { BadField, Reading, Report, RobotFields } from '../../hardware/program/messages.ts';
import { parseRobotReport } from '../../hardware/program/read-report.ts';
import { joinProblems, type Reported } from '../../hardware/program/reported.ts';

type Fields<Values> = Pick<Report<Values>, 'values' | 'bad' | 'ignored'>;

/** The valid and the bad fields of a call to `report`. */
export function readReport<Values>(
  read: (value: unknown) => Reading<Values>,
  given: Values,
): Fields<Values> {
  const fields = Object.entries(given as object).filter(([, value]) => value !== undefined);
  const reading = read(Object.fromEntries(fields));
  return reading.issue === undefined ? reading : { values: {} as Values, bad: [], ignored: [] };
}

/** `warn` receives one warning for each key whose value is ignored. */
export function robotReportReader(
  warn: (text: string) => void,
): (given: RobotFields) => Fields<RobotFields> {
  const ignoredKeys = new Set<string>();
  return (given) => {
    const fields = readReport(parseRobotReport, given);
    for (const { key, what, fix } of fields.ignored) {
      if (!ignoredKeys.has(key)) warn(`report: ${what}; ${fix}`);
      ignoredKeys.add(key);
    }
    return fields;
  };
}

/** Called after the valid fields have been applied. A bad sensor value must not crash the program. */
export function throwIfMistake(bad: readonly BadField[]): void {
  const mistake = bad.find(({ isMeasured }) => !isMeasured);
  if (mistake !== undefined) throw new TypeError(`report: ${mistake.what}; ${mistake.fix}`);
}

/** A bad field is unknown, and has an alarm once that has lasted. */
export function fullReport(reported: Reported<RobotFields>, nowMs: number): RobotFields {
  return {
    ...Object.fromEntries(reported.badFields.map(({ key }) => [key, null])),
    ...reported.values,
    alarm: joinProblems([...reported.problems(nowMs), reported.values.alarm]),
  };
}
