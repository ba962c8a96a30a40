/** Formats a capacity plan and its assumptions. */
import { plural } from '../../src/runtime/format.ts';
import { columns } from '../compare/columns.ts';
import { formatRoughDuration } from '../scenario/duration.ts';
import type { FleetPlan } from './fleet-plan.ts';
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
  const verdict = `${plural(plan.pads, 'pad')} will ${plan.isEnough ? '' : 'not '}do for ${plural(plan.robots, 'robot')}`;
  return [
    `${verdict}. Some robots fit only some pads, so each group has its own queue.`,
    ...plan.groups.map(
      (group) => `${group.padIds.join(', ')} for ${group.robotIds.join(', ')}:\n${planText(group)}`,
    ),
  ].join('\n\n');
}

function planText(plan: Plan): string {
  const { robots, pads, isEnough, busyShare, waitMs, longWaitMs, fewestPads, mostRobots } = plan;
  const verdict = `${plural(pads, 'pad')} will ${isEnough ? '' : 'not '}do for ${plural(robots, 'robot')}`;
  const busy = `${pads === 1 ? 'it' : 'each'} is busy ${percent(busyShare)} of the time`;
  const noWaits = robots <= pads ? 'no robot ever waits' : 'robots rarely have to stop and wait';
  const waits =
    longWaitMs === 0
      ? noWaits
      : `a robot waits ${formatRoughDuration(waitMs)} on average, and once in 100 times longer than ${formatRoughDuration(longWaitMs)}`;
  return [
    ...(plan.isInReach ? [] : ['The robots do not reach a pad. If they did:']),
    `${verdict}: ${busy}; ${waits}.`,
    ...(isEnough ? [] : [fixText(robots, fewestPads)]),
    `${plural(pads, 'pad')} ${pads === 1 ? 'is' : 'are'} enough for up to ${plural(mostRobots, 'robot')}${moreText(mostRobots - robots)}.`,
    ...(plan.windows ?? []).map(windowText),
    '',
    choicesText(plan),
  ].join('\n');
}

function windowText({ from, to, usualPercent, endPercent, isLongEnough }: WindowOutlook): string {
  const levels = `from ${Math.round(usualPercent)} % to ${Math.round(endPercent)} %`;
  const hint = isLongEnough ? '' : ' For more, start the window earlier or add a pad.';
  return `From ${from} to ${to} the average battery goes ${levels}, if the robots keep working.${hint}`;
}

function moreText(more: number): string {
  if (more < 0) return '';
  return more === 0 ? ', so there could be no more' : `, so there could be ${more} more`;
}

function fixText(robots: number, fewestPads: number | null): string {
  return fewestPads === null
    ? 'No zone can have enough pads for them: part the robots, or give them larger batteries or faster chargers.'
    : `${plural(robots, 'robot')} ${robots === 1 ? 'needs' : 'need'} ${plural(fewestPads, 'pad')}.`;
}

function choicesText({ onePadMore, ...plan }: Plan): string {
  const choices: readonly Choice[] = onePadMore ? [plan, onePadMore] : [plan];
  return columns(
    ['pads', 'busy', 'average wait', '1 in 100 longer than', 'at work', 'waiting'],
    choices.map(({ pads, busyShare, waitMs, longWaitMs, workShare, waitShare }) => [
      pads,
      percent(busyShare),
      formatRoughDuration(waitMs),
      formatRoughDuration(longWaitMs),
      percent(workShare),
      percent(waitShare),
    ]),
  );
}

/** The warning for a plan that is not `isInReach`. */
export function outOfReachText(profile: DutyProfile): string {
  const { batteryMs, wayMs, requestBelow, chargeTo } = profile;
  const neededPercent = Math.floor((100 * wayMs) / batteryMs);
  const fix =
    neededPercent + 1 < chargeTo
      ? `set charging.requestBelow above ${neededPercent}, or move the pads closer`
      : 'move the pads closer, or use larger batteries';
  return (
    `robots run empty on the way: they ask for a pad at ${requestBelow} %, with ` +
    `${formatRoughDuration(reserveMs(profile))} of battery left, and the drive takes ${formatRoughDuration(wayMs)}; ${fix}`
  );
}

/** The assumptions of a plan. `distance` is the user's text, if the drive was given that way. */
export function assumptionsText(
  profile: DutyProfile,
  distance: string | null,
  ownLevels: readonly string[] = [],
): string {
  const { batteryMs, chargeMs, wayMs, requestBelow, chargeTo, topUpBelow = 0, schedule } = profile;
  const hours = schedule?.length ? 'outside the windows of the schedule' : 'at any time of the day';
  const way = distance === null ? '' : ` for ${distance}`;
  return [
    `Reckoned with: ${formatRoughDuration(batteryMs)} of work on a full battery (--work), ${formatRoughDuration(chargeMs)} to charge an empty one (--charge),`,
    `${formatRoughDuration(wayMs)}${way} to the pad (--drive or --distance). Robots ask for a pad at ${requestBelow} % and charge up to ${chargeTo} %, ${hours}.`,
    ...(topUpBelow > requestBelow
      ? [
          `From ${topUpBelow} % they top up at a free pad. Time in the queue counts as waiting only below ${requestBelow} %.`,
        ]
      : []),
    ...(ownLevels.length > 0
      ? [`The levels of ${ownLevels.join(', ')} differ, so the plan uses the average levels.`]
      : []),
    `Pads will do when robots wait for at most ${percent(MAX_WAIT_SHARE)} of their time.`,
  ].join('\n');
}

function percent(share: number): string {
  return share > 0 && share < 0.01 ? 'under 1 %' : `${Math.round(100 * share)} %`;
}
