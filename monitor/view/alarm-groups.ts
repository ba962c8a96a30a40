/** Identifies alarms and groups them by cause, for the page, the terminal and notifications. */
import type { AlarmView } from './view.ts';

export interface AlarmGroup<Alarm extends AlarmView = AlarmView> {
  readonly cause: Alarm;
  readonly consequences: readonly Alarm[];
}

/** Identifies one occurrence of an alarm. */
export function alarmKey({ id, sinceMs }: AlarmView): string {
  return `${id}/${Math.round(sinceMs)}`;
}

/** Keeps the order of `alarms`. An alarm whose cause is not in the list forms its own group. */
export function groupAlarms<Alarm extends AlarmView>(
  alarms: readonly Alarm[],
): AlarmGroup<Alarm>[] {
  const roots = new Set(alarms.filter(({ causedBy }) => !causedBy).map(({ id }) => id));
  const byCause = Map.groupBy(alarms, ({ causedBy }) =>
    causedBy !== undefined && roots.has(causedBy) ? causedBy : null,
  );
  return (byCause.get(null) ?? []).map((cause) => ({
    cause,
    consequences: byCause.get(cause.id) ?? [],
  }));
}
