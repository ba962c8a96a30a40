/** Formats a capacity plan and its assumptions. */

import { formatDuration, plural } from '../../src/common/format.ts';
import { USUAL_PACE } from '../../src/roles/index.ts';
import { columns } from '../report/columns.ts';
import { type Battery, cellModelOf, chemistryName, DEFAULT_STEP } from '../world/battery-kinds.ts';
import type { FleetPlan, PlannedRobot } from './fleet-plan.ts';
import {
  type Choice,
  type DutyProfile,
  MAX_WAIT_SHARE,
  type Plan,
  reserveMs,
  type WindowOutlook,
} from './plan.ts';

/** One plan for each group of pads, if some robots fit only some pads. */
export function fleetPlanText(plan: FleetPlan): string {
  if (plan.groups[0]!.pads === plan.pads) return planText(plan);
  const verdict = verdictText(plan);
  return [
    `${verdict}. Some robots can use only certain pads, so each group of pads is planned separately.`,
    ...plan.groups.map(
      (group) => `${group.padIds.join(', ')} for ${group.robotIds.join(', ')}:\n${planText(group)}`,
    ),
  ].join('\n\n');
}

/** One clause for each group of pads that is too small, with the number that it needs. */
export function shortageTexts({ groups, pads }: FleetPlan): string[] {
  return groups
    .filter(({ isEnough }) => !isEnough)
    .map((group) => {
      const { padIds, robotIds, fewestPads, mostRobots } = group;
      const which = group.pads === pads ? '' : ` (${padIds.join(', ')} for ${robotIds.join(', ')})`;
      const fix = fewestPads === null ? 'several zones' : plural(fewestPads, 'pad');
      return `${verdictText(group)}${which}: use ${fix}, or at most ${plural(mostRobots, 'robot')}`;
    });
}

/** The verdict of a plan with its advice, as clauses for the result of a simulation. */
export function verdictTexts(plan: FleetPlan): string[] {
  const waiting = plan.groups.map(({ waitShare }) => waitPercent(waitShare)).join(' and ');
  const isStarved = plan.groups.some((one) => !one.isEnough && one.waitShare <= MAX_WAIT_SHARE);
  return [
    ...(plan.isEnough ? [verdictText(plan)] : shortageTexts(plan)),
    `in the long run, roost plan expects robots to wait ${waiting} of their time, and accepts up to ${percent(MAX_WAIT_SHARE)}`,
    ...(plan.isEnough ? ['it ignores faults, so leave a margin'] : []),
    ...(isStarved ? ['the waits will grow, because waiting robots also use charge'] : []),
    ...(plan.isInReach ? [] : ['the robots run out of battery before they reach a pad']),
  ];
}

function verdictText({ robots, pads, isEnough }: Plan): string {
  return `${plural(pads, 'pad')} ${pads === 1 ? 'is' : 'are'} ${isEnough ? '' : 'not '}enough for ${plural(robots, 'robot')}`;
}

function planText(plan: Plan): string {
  const { robots, pads, isEnough, busyShare, waitMs, longWaitMs, fewestPads, mostRobots } = plan;
  const verdict = verdictText(plan);
  const busy = `${pads === 1 ? 'The pad' : 'Each pad'} is in use ${percent(busyShare)} of the time`;
  const noWaits =
    robots <= pads ? 'Robots never have to wait' : 'Robots rarely have to stop and wait';
  const waits =
    longWaitMs === 0
      ? noWaits
      : `The average wait is ${waitText(waitMs)}, and 1 in 100 waits is longer than ${waitText(longWaitMs)}`;
  return [
    ...(plan.isInReach
      ? []
      : [
          'The robots run out of battery before they reach a pad. This estimate ignores that problem:',
        ]),
    `${verdict}. ${busy}.`,
    `${waits}.`,
    ...(!isEnough && plan.waitShare <= MAX_WAIT_SHARE
      ? ['The waits will grow beyond this estimate, because waiting robots also use charge.']
      : []),
    ...(isEnough ? [] : [limitText(plan), fixText(robots, fewestPads)]),
    `${plural(pads, 'pad')} can serve up to ${plural(mostRobots, 'robot')}${moreText(mostRobots - robots)}.`,
    ...(plan.windows ?? []).map(windowText),
    '',
    choicesText(plan),
  ].join('\n');
}

function windowText({
  from,
  to,
  usualPercent,
  endPercent,
  isLongEnough,
  park,
}: WindowOutlook): string {
  const levels = `from ${Math.round(usualPercent)} % to ${Math.round(endPercent)} %`;
  const fix =
    park && endPercent < usualPercent ? 'add a pad' : 'start the window earlier or add a pad';
  const hint = isLongEnough ? '' : ` To reach a higher level, ${fix}.`;
  const activity = park ? 'while the robots are parked' : 'if the robots keep working';
  return `Between ${from} and ${to}, the average battery level goes ${levels} ${activity}.${hint}`;
}

function limitText({ pads, workLimit }: Plan): string {
  const supply = pads === 1 ? 'The pad supplies' : 'The pads supply';
  return workLimit > 0
    ? `${supply} enough charge for the robots to work at most ${percent(workLimit)} of the time.`
    : `${supply} less charge than the robots use at rest, so batteries will run empty.`;
}

function moreText(more: number): string {
  if (more < 0) return '';
  return more === 0 ? ', so there is no room for more' : `, so you can add ${more} more`;
}

function fixText(robots: number, fewestPads: number | null): string {
  return fewestPads === null
    ? 'Even the maximum number of pads per zone is not enough. Split the robots into several zones, or use larger batteries or faster chargers.'
    : `${plural(robots, 'robot')} ${robots === 1 ? 'needs' : 'need'} ${plural(fewestPads, 'pad')}.`;
}

/** A predicted wait is an estimate, so finer units would be noise. */
function waitText(ms: number): string {
  const stepMs = ms < 60_000 ? 100 : 60_000;
  return formatDuration(stepMs * Math.round(ms / stepMs));
}

function choicesText({ onePadMore, ...plan }: Plan): string {
  const choices: readonly Choice[] = onePadMore ? [plan, onePadMore] : [plan];
  return columns(
    ['pads', 'in use', 'average wait', '1 in 100 waits', 'at work', 'waiting'],
    choices.map(({ pads, busyShare, waitMs, longWaitMs, workShare, waitShare }) => [
      pads,
      percent(busyShare),
      waitText(waitMs),
      waitText(longWaitMs),
      percent(workShare),
      waitPercent(waitShare),
    ]),
  );
}

/** The warning for a plan that is not `isInReach`. */
export function outOfReachText(profile: DutyProfile): string {
  const { batteryMs, wayMs, requestBelow, chargeTo } = profile;
  const neededPercent = Math.floor((100 * wayMs) / batteryMs) + (profile.battery?.emptyAt ?? 0);
  const fix =
    neededPercent + 1 < chargeTo
      ? `set charging.requestBelow above ${neededPercent}, or move the pads closer`
      : 'move the pads closer, or use larger batteries';
  return (
    `robots will run out of battery on the way to a pad: they request one at ${requestBelow} %, with ` +
    `${formatDuration(reserveMs(profile))} of runtime left, but the drive takes ${formatDuration(wayMs)}; ${fix}`
  );
}

/** A warning if a realistic battery does not outlast a long wait; otherwise null. */
export function longWaitText(profile: DutyProfile, longWaitMs: number): string | null {
  const { battery, wayMs } = profile;
  const lastsMs = (reserveMs(profile) - wayMs) / (battery?.rest ?? USUAL_PACE.restShare);
  if (!battery || longWaitMs <= lastsMs) return null;
  return (
    `robots may run out of battery in the queue: a waiting robot lasts ${formatDuration(lastsMs)}, but ` +
    `1 in 100 waits is longer than ${waitText(longWaitMs)}; add a pad, or raise charging.requestBelow`
  );
}

/** What a battery is assumed to do, as clauses. */
export function batteryText(battery: Battery, restShare = USUAL_PACE.restShare): string {
  const { chemistry = 'ideal', fullAt = 100, emptyAt = 0, rest = restShare } = battery;
  const {
    recording,
    gauge = recording ? 'as logged' : 'smooth',
    step = DEFAULT_STEP,
    sensor,
    charger = 'steady',
  } = battery;
  const taper = `slow down over their last ${100 - cellModelOf(chemistry).tapersFrom} points (${chemistryName(chemistry)})`;
  const modeled = chemistry === 'ideal' ? 'have a constant rate' : taper;
  const kind =
    { stepped: `stepped by ${step}`, voltage: 'based on voltage' }[gauge as string] ?? gauge;
  return (
    `charges ${recording ? 'follow the log' : modeled}, batteries are full at ${fullAt} % and empty at ${emptyAt} %, ` +
    `an idle robot draws ${Math.round(100 * rest)} % of its working power, gauges are ${kind}, ` +
    `robots have ${sensor ? 'a' : 'no'} current sensor, and chargers are ${charger} (--battery)`
  );
}

function batteryLines({
  batteryMs,
  chargeMs,
  battery,
}: NonNullable<PlannedRobot['duty']>): string[] {
  return [
    `A full battery lasts ${formatDuration(batteryMs)} (--work), and a full charge takes ${formatDuration(chargeMs)}${battery?.recording ? ' plus any taper' : ''} (--charge).`,
    battery
      ? `C${batteryText(battery).slice(1)}. Only roost sim models gauges and chargers.`
      : 'Batteries charge at a constant rate and last until 0 % (--battery).',
  ];
}

function mixedBatteryLines(robots: readonly PlannedRobot[]): string[] {
  const kinds = Map.groupBy(robots, ({ duty }) => batteryLines(duty!).join(' '));
  return [
    'The batteries differ, so the estimate uses their average. Confirm it with roost sim.',
    ...[...kinds].map(([text, alike]) => `${alike.map(({ id }) => id).join(', ')}: ${text}`),
  ];
}

const LEVELS = ['requestBelow', 'topUpBelow', 'chargeTo'] as const;

/** The assumptions of a plan. `distance` is the user's text, if the drive was given that way. */
export function assumptionsText(
  profile: DutyProfile,
  distance: string | null,
  robots: readonly PlannedRobot[] = [],
): string {
  const { wayMs, requestBelow, chargeTo, topUpBelow = 0, schedule } = profile;
  const hours = schedule?.length ? ' outside the scheduled windows' : '';
  const way = distance === null ? '' : ` (${distance})`;
  const ownLevels = robots
    .filter((robot) => LEVELS.some((key) => robot[key] !== profile[key]))
    .map(({ id }) => id);
  const assumptions = [
    ...(robots.some(({ duty }) => duty) ? mixedBatteryLines(robots) : batteryLines(profile)),
    `The drive to a pad${way} takes ${formatDuration(wayMs)} (--drive or --distance).`,
    `Robots request a pad at ${requestBelow} % and charge to ${chargeTo} %${hours}.`,
    ...(topUpBelow > requestBelow
      ? [
          `Below ${topUpBelow} %, robots top up when a pad is free. Time in the queue counts as waiting only below ${requestBelow} %.`,
        ]
      : []),
    ...(ownLevels.length > 0
      ? [
          `Custom battery thresholds are set for ${ownLevels.join(', ')}, so the estimate uses the average thresholds.`,
        ]
      : []),
    ...(schedule?.some(({ park }) => park)
      ? [
          'Waits and pad use cover only the hours in which robots are not parked, and ignore the charge gained while parked.',
        ]
      : []),
    `There are enough pads if robots spend at most ${percent(MAX_WAIT_SHARE)} of their time waiting.`,
  ];
  return ['Assumptions:', ...assumptions].join('\n  ');
}

/** Rounding must not make a share look like the limit. */
function waitPercent(share: number): string {
  if (percent(share) !== percent(MAX_WAIT_SHARE)) return percent(share);
  return `${(share > MAX_WAIT_SHARE ? Math.ceil : Math.floor)(1000 * share) / 10} %`;
}

function percent(share: number): string {
  return share > 0 && share < 0.01 ? 'under 1 %' : `${Math.round(100 * share)} %`;
}
