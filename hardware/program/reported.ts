/**
 * The state that a program has reported so far. A field that is left out keeps its value. A bad or
 * stale field is unknown until the program reports a valid value for it.
 */

import type { BadField } from './messages.ts';
import { truncateText } from './report-text.ts';

/** A single bad reading is logged, and raises no alarm. */
export const BAD_FIELD_GRACE_MS = 3000;

export class Reported<Values extends object> {
  values: Partial<Values> = {};
  /** The first bad value is kept, so that the alarm's text does not change with each report. */
  private readonly bad = new Map<string, BadField & { readonly alarmAtMs: number }>();

  update(values: Values, bad: readonly BadField[], nowMs = 0): void {
    if (bad.length + this.bad.size === 0) {
      this.values = { ...this.values, ...values };
      return;
    }
    const isGood = (key: string): boolean => bad.every((field) => field.key !== key);
    const kept = Object.entries(this.values).filter(([key]) => isGood(key));
    this.values = { ...Object.fromEntries(kept), ...values };
    for (const key of Object.keys(values).filter(isGood)) this.bad.delete(key);
    for (const field of bad.filter(({ key }) => !this.bad.has(key)))
      this.bad.set(field.key, { ...field, alarmAtMs: nowMs + BAD_FIELD_GRACE_MS });
  }

  get badFields(): BadField[] {
    return [...this.bad.values()];
  }

  isBad(key: keyof Values & string): boolean {
    return this.bad.has(key);
  }

  /** Names each field that has stayed bad, and its fix. */
  problems(nowMs: number): string[] {
    return [...this.bad.values()]
      .filter(({ alarmAtMs }) => alarmAtMs <= nowMs)
      .map(({ what, fix }) => `invalid report from the program: ${what}; ${fix}`);
  }

  /** When `problems` grows next; null if it will not. */
  nextProblemAtMs(nowMs: number): number | null {
    return [...this.bad.values()].find(({ alarmAtMs }) => alarmAtMs > nowMs)?.alarmAtMs ?? null;
  }
}

/** One text for the `alarm` or `fault` of a report. */
export function joinProblems(problems: readonly (string | null | undefined)[]): string | null {
  return truncateText(problems.filter((text) => text != null).join('. ')) || null;
}
