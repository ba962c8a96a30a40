/**
 * Detects a measurement that a program used to include in every answer and now leaves out. A
 * program that reports only changes is never suspected, because it repeats no value.
 *
 * Time is counted in polls, so a pause of Roost itself makes nothing stale.
 */

import { isDeepStrictEqual } from 'node:util';
import type { BadField } from './messages.ts';

const REGULAR_AFTER_POLLS = 3;
/** About 15 s. */
export const STALE_AFTER_POLLS = 7;

export class StaleField {
  private readonly key: string;
  /** The last report that had the field. */
  private last: Readonly<Record<string, unknown>> | null = null;
  private poll = { hasField: false, hasRepeat: false, hasOthers: false };
  private regularPolls = 0;
  private missingPolls = 0;
  private isRegular = false;
  /** Otherwise `{}` may mean that nothing has changed, from a program that sends whole states. */
  private repeatsWholeReports = false;

  constructor(key: string) {
    this.key = key;
  }

  /** Returns the field if it is stale despite this report. */
  hear(report: object, bad: readonly BadField[]): BadField[] {
    const { key, last, poll } = this;
    const fields = Object.entries(report);
    if (key in report || bad.some((field) => field.key === key)) {
      poll.hasField = true;
      poll.hasRepeat ||= fields.some(([name, value]) => isDeepStrictEqual(value, last?.[name]));
      this.repeatsWholeReports ||= isDeepStrictEqual(report, last);
      // An explicit null says that nothing measures the field, so it cannot go stale.
      this.isRegular &&= !fields.some(([name, value]) => name === key && value === null);
      this.last = { ...report };
      this.missingPolls = 0;
    } else poll.hasOthers ||= fields.length > 0 || this.repeatsWholeReports;
    if (!this.isRegular || this.missingPolls < STALE_AFTER_POLLS) return [];
    const fix = 'check the sensor, and include the value in every reply to {"do":"report"}';
    return [{ key, what: `${key} is now missing`, fix, isMeasured: true }];
  }

  /** The program is asked for a report, which ends the previous poll. */
  nextPoll(): void {
    const { hasField, hasRepeat, hasOthers } = this.poll;
    this.poll = { hasField: false, hasRepeat: false, hasOthers: false };
    const isFirst = this.regularPolls === 0;
    const isMeasured = this.last?.[this.key] !== null;
    this.regularPolls =
      hasField && isMeasured && (hasRepeat || isFirst) ? this.regularPolls + 1 : 0;
    this.isRegular ||= this.regularPolls >= REGULAR_AFTER_POLLS;
    if (!hasField && hasOthers) this.missingPolls += 1;
  }
}
