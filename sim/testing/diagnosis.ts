/** Compares what a program reports with the truth, and names the likely causes of a failure. */

import type { FloorFailure } from '../floor/dock-watch.ts';
import { type Computer, NOT_ON_FLOOR } from './computer.ts';

/** An owner's formula for the voltage may be far off, and still work. */
const MAX_BATTERY_ERROR = 40;

const NAMES = {
  typescript: { dock: 'driveTo()', undock: 'backOff()', docked: 'isDocked()', way: 'makeWay()' },
  python: { dock: 'dock()', undock: 'undock()', docked: 'docked()', way: 'make_way()' },
  /** Of a program that exchanges JSON lines, or uses `joinSwarm`. */
  other: {
    dock: 'its approach',
    undock: 'its departure',
    docked: 'its sensor',
    way: 'a move aside (roostWay)',
  },
} as const;

function namesOf({ steps }: Computer): (typeof NAMES)[keyof typeof NAMES] {
  return NAMES[!steps ? 'other' : steps.names.dock === 'dock' ? 'python' : 'typescript'];
}

/** Null if the reports agree with the truth at this moment. */
export function wrongReportOf(computer: Computer): string | null {
  const { id, state, steps, rover } = computer;
  if (!state) return null;
  const names = namesOf(computer);
  const isDocked = rover.pad !== null;
  const truth = `${id} is ${isDocked ? 'on' : 'not on'} the contacts`;
  if (steps?.contacts === !isDocked)
    return `${names.docked} returns ${steps.contacts}, but ${truth}`;
  if (state.place === 'docked' && !isDocked && !computer.wasMoved)
    return `${names.dock} has reported success, but ${truth}; it must report a missed dock, and not hide an error`;
  const [reported, percent] = [state.batteryPercent, Math.round(rover.pack.percent)];
  if (reported !== null && Math.abs(reported - percent) > MAX_BATTERY_ERROR)
    return `${id} reports a battery level of ${Number(reported.toFixed(2))}, but it is at ${percent} %; report it from 0 to 100`;
  return null;
}

/** `all` has every robot of the swarm. */
export function causesOf(
  { code, robots }: FloorFailure,
  all: readonly Computer[],
  isFloorUsed: boolean,
): string[] {
  const involved = robots.map((id) => all.find((computer) => computer.id === id)!);
  const first = involved[0]!;
  if (code === 'program-error') return [];
  if (!isFloorUsed) return [NOT_ON_FLOOR];
  if (code === 'wrong-report') return [];
  if (code === 'motors-after-stop')
    return ['stop() must switch every motor off, and no timer or thread may start one afterward'];
  if (code.startsWith('contact') || code === 'waits-in-lane') return involved.map(activityOf);
  if (code === 'sent-onto-robot') return [leftInLane(first)];
  const others = all.filter((other) => other !== first && other.rover.lanes.length > 0);
  return [
    ...[wrongReportOf(first) ?? []].flat(),
    ...(first.lastFailure ? [`the last failed move of ${first.id}: ${first.lastFailure}`] : []),
    ...[first, ...others].map(activityOf),
  ];
}

function leftInLane(computer: Computer): string {
  return `${computer.id} has reported that it is clear; ${namesOf(computer).undock} must succeed only outside the lane, and fail if the robot is stuck`;
}

function activityOf(computer: Computer): string {
  const { id, order, state, rover, isResting } = computer;
  const names = namesOf(computer);
  const where = rover.pad
    ? ` on ${rover.pad}`
    : rover.lanes[0]
      ? ` in the lane of ${rover.lanes[0]}`
      : '';
  if (!state) return `${id} was switched off${where}`;
  const motion = `${rover.isDriven ? 'driving' : 'standing'}${where}`;
  if (state.place !== 'away')
    return `${id} was ${motion}${isResting ? '' : ` during ${order.do === 'approach' ? names.dock : names.undock}`}`;
  if (order.do === 'work') return `${id} was ${motion} during its work`;
  if (state.way === undefined)
    return `${id} was waiting${where} where it had stopped; add ${names.way} to move it to a resting place`;
  if (state.way !== 'made') return `${id} was ${motion} during ${names.way}`;
  return `${id} was waiting${where} where ${names.way} had ended, which must be outside every lane and route`;
}
