/** The rows of `roost check` that describe when robots charge. */

import type { BatterySetting, SwarmConfig } from '../../firmware/config/index.ts';
import { formatDuration } from '../../src/common/format.ts';

export type Row = [name: string, text: string];
type Charging = SwarmConfig['charging'];

export function chargingRows({ charging, batteries = [] }: SwarmConfig): Row[] {
  const { requestBelow, chargeTo, criticalBelow, topUpBelow, policy } = charging;
  const { approachMs, settleMs } = charging;
  const levels = `request at ${requestBelow} %, charge to ${chargeTo} %, critical at ${criticalBelow} %`;
  const rows: Row[] = [['charging', policy ? `${levels}; policy ${policy}` : levels]];
  if (topUpBelow)
    rows.push(['top-up', `at or below ${topUpBelow} %, if no other robot needs the pad`]);
  rows.push(...scheduleRows(charging), ...robotRows(charging), ...batteryRows(batteries));
  if (approachMs !== undefined)
    rows.push(['approach', `${formatDuration(approachMs)} time limit to reach a pad`]);
  if (settleMs !== undefined)
    rows.push([
      'settle',
      `${formatDuration(settleMs)} before a sudden change in a battery reading is accepted`,
    ]);
  return rows;
}

function scheduleRows({ schedule = [], timeZone }: Charging): Row[] {
  const zone = timeZone ?? "each board's time zone";
  return schedule.map(({ from, to, days, ...levels }) => [
    'schedule',
    `${days?.join(', ') ?? 'daily'} ${from} to ${to} (${zone}): ${levelTexts(levels).join(', ')}`,
  ]);
}

/** Robots with equal settings share a row. */
function robotRows({ robots = [] }: Charging): Row[] {
  const groups = Map.groupBy(robots, ({ id: _, pads, ...levels }) =>
    [...levelTexts(levels), ...(pads ? [`uses only ${pads.join(', ')}`] : [])].join(', '),
  );
  groups.delete('');
  return [...groups].map(([text, alike]) => [
    'per robot',
    `${alike.map(({ id }) => id).join(', ')}: ${text}`,
  ]);
}

function batteryRows(batteries: readonly BatterySetting[]): Row[] {
  const groups = Map.groupBy(batteries, ({ value }) =>
    typeof value === 'string' ? value : JSON.stringify(value),
  );
  return [...groups].map(([text, alike]) => {
    const ids = alike.map(({ robot }) => robot);
    return ['battery', ids.includes(null) ? text : `${ids.join(', ')}: ${text}`];
  });
}

function levelTexts(levels: object): string[] {
  return Object.entries(levels).map(([key, value]) => {
    if (key === 'park') return value ? 'robots are parked' : 'robots are not parked';
    return key === 'offDock' ? `${key} ${value}` : `${key} ${value} %`;
  });
}
