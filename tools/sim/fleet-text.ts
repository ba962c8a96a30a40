/** Formats the results per robot and pad: all of a small swarm, and the worst of a large one. */
import type { FleetFigures, PadFigures, RobotFigures } from '../../sim/campaign/index.ts';
import type { ZoneHistory } from '../../sim/history/index.ts';
import { columns, quantile } from '../../sim/report/index.ts';
import { formatDuration } from '../../src/common/format.ts';

/** With more robots or pads than this, only the worst are listed. */
const SHOWN = 12;
const WORST = 5;

/**
 * `speed` is the speed-up of the simulated bodies. With `histories`, the table shows how long a
 * robot stood still instead of how long it was queued, because a queued robot may keep working.
 */
export function fleetLines(
  figures: FleetFigures,
  speed: number,
  histories: readonly ZoneHistory[] = [],
): string[] {
  const { pads } = figures;
  const robots = figures.robots.map((robot) => {
    const history = histories.find(({ zone }) => zone === robot.zone);
    const stopMs = history?.robots.find(({ id }) => id === robot.id)?.longestStopMs;
    return { ...robot, longestWaitMs: stopMs ?? robot.longestWaitMs };
  });
  const head = [
    'robot',
    histories.length > 0 ? 'longest stop' : 'longest wait',
    'lowest battery',
    'at work',
  ];
  if (robots.length === 0) return [];
  const isZoned = new Set(robots.map(({ zone }) => zone)).size > 1;
  const nameOf = ({ zone, id }: RobotFigures | PadFigures): string =>
    isZoned ? `${id} in ${zone}` : id;
  const rows = shownRobots(robots).map((robot) => rowOf(nameOf(robot), robot));
  if (rows.length < robots.length) rows.push(medianOf(robots));
  return ['', ...columns(head, rows).split('\n'), padsLine(pads, nameOf), ...speedNotes(speed)];
}

export function speedNotes(speed: number): string[] {
  const note = `the robots ran at ${speed} times real speed; multiply the waiting times by ${speed} for real robots`;
  return speed === 1 ? [] : [note];
}

function shownRobots(robots: readonly RobotFigures[]): readonly RobotFigures[] {
  if (robots.length <= SHOWN) return robots;
  return [...robots].sort((a, b) => b.longestWaitMs - a.longestWaitMs).slice(0, WORST);
}

type Shown = Pick<RobotFigures, 'longestWaitMs' | 'lowestBattery' | 'workShare'>;

function rowOf(name: string, { longestWaitMs, lowestBattery, workShare }: Shown): string[] {
  const battery = lowestBattery === null ? 'unknown' : `${Math.round(lowestBattery)} %`;
  return [name, formatDuration(longestWaitMs), battery, percent(workShare)];
}

function medianOf(robots: readonly RobotFigures[]): string[] {
  const batteries = robots.flatMap(({ lowestBattery }) => lowestBattery ?? []);
  const median = (values: readonly number[]): number => quantile(values, 0.5);
  return rowOf(`median of ${robots.length}`, {
    longestWaitMs: median(robots.map(({ longestWaitMs }) => longestWaitMs)),
    lowestBattery: batteries.length === 0 ? null : median(batteries),
    workShare: median(robots.map(({ workShare }) => workShare)),
  });
}

function padsLine(pads: readonly PadFigures[], nameOf: (pad: PadFigures) => string): string {
  const busiest = [...pads].sort((a, b) => b.busyShare - a.busyShare).slice(0, WORST);
  const shown = pads.length <= SHOWN ? pads : busiest;
  const list = shown.map((pad) => `${nameOf(pad)} ${percent(pad.busyShare)}`).join(', ');
  if (shown.length === pads.length) return `pad utilization: ${list}`;
  const median = quantile(
    pads.map(({ busyShare }) => busyShare),
    0.5,
  );
  return `utilization of the busiest of ${pads.length} pads: ${list}; median ${percent(median)}`;
}

function percent(share: number): string {
  return `${Math.round(100 * share)} %`;
}
