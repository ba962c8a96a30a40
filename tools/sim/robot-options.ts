/** The options that describe real robots: their battery, their jobs and the time of day. */

import { type Command, InvalidArgumentError } from 'commander';
import { MINUTES_PER_DAY, minuteOfDay, WEEKDAYS } from '../../src/roles/charging/index.ts';
import { duration } from '../cli/arguments.ts';
import { BATTERY_HELP } from '../plan/duty-defaults.ts';

/** Durations are in milliseconds. */
export interface RobotFlags {
  readonly work?: number;
  readonly charge?: number;
  readonly drive?: number;
  readonly battery?: string;
  readonly job?: number;
  readonly idle?: number;
  readonly shift?: { readonly from: string; readonly to: string };
  readonly start?: { readonly typed: string; readonly minuteOfWeek: number };
}

export function addRobotOptions(command: Command): Command {
  return command
    .option(
      '--work <time>',
      'working time on a full battery (default: 8h)',
      duration('8h or "8 hours"'),
    )
    .option(
      '--charge <time>',
      'time to charge from empty to full (default: 90min)',
      duration('45min or 1h30m'),
    )
    .option('--drive <time>', 'time to drive to a pad (default: 1min)', duration('30s or 2min'))
    .option('--battery <list>', BATTERY_HELP)
    .option('--job <time>', 'give robots jobs of this mean duration', duration('20min'))
    .option('--idle <time>', 'mean idle time between jobs (default: 1min)', duration('10min'))
    .option(
      '--shift <from-to>',
      'start jobs only during these hours, for example 06:00-22:00',
      shift,
    )
    .option(
      '--start <time>',
      'simulated start time, for example 05:00 or "fri 05:00" (default: mon 00:00)',
      start,
    );
}

function shift(text: string): NonNullable<RobotFlags['shift']> {
  const [from = '', to = '', ...rest] = text.split('-').map((part) => part.trim());
  if (rest.length === 0 && minuteOfDay(from) !== null && minuteOfDay(to) !== null)
    return { from, to };
  throw new InvalidArgumentError('Use two times of day, for example 06:00-22:00.');
}

function start(text: string): NonNullable<RobotFlags['start']> {
  const [, name = 'mon', time = ''] =
    /^(?:([a-z]+) +)?(\S+)$/.exec(text.trim().toLowerCase()) ?? [];
  const day = (WEEKDAYS as readonly string[]).indexOf(name);
  const minute = minuteOfDay(time);
  if (day >= 0 && minute !== null)
    return { typed: text, minuteOfWeek: day * MINUTES_PER_DAY + minute };
  throw new InvalidArgumentError(
    `Use a time of day with an optional weekday (${WEEKDAYS.join(', ')}), for example 05:00 or "fri 05:00".`,
  );
}
