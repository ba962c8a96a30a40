/**
 * Writes a scenario as readable YAML that reproduces the same run.
 *
 * Defaults are written too, so a committed scenario keeps its meaning when a default changes.
 */

import type { StallPattern } from '../../src/radio/profile.ts';
import { MINUTES_PER_DAY, WEEKDAYS } from '../../src/roles/charging/index.ts';
import { formatExactDuration } from '../faults/duration.ts';
import { eventText, faultNames } from '../faults/faults.ts';
import { listText, mappingText } from '../faults/fields.ts';
import type { Failure } from '../world/failure.ts';
import type { RobotOverrides } from '../world/fleet.ts';
import type { Bodies } from '../world/swarm-options.ts';
import { stallsOf } from './defaults.ts';
import type { Gain, Scenario } from './scenario.ts';

/** The failure that a shrunk scenario reproduces. */
interface SeedFailure extends Failure {
  readonly seed: number;
  /** Null when it isn't known. */
  readonly commit: string | null;
  /** The command that repeats the run. */
  readonly command: string;
}

/** The text of a scenario file. `comment` has the header lines, without `#`. */
export function scenarioText(scenario: Scenario, comment: readonly string[] = []): string {
  const head = comment.flatMap((text) => text.split(/\r\n|[\n\r\u2028\u2029]/));
  const lines = head.map((line) => `# ${printable(line)}`.trimEnd());
  if (lines.length > 0) lines.push('');
  return `${[...lines, ...settings(scenario)].join('\n')}\n`;
}

/** The comment for a scenario that repeats a failure. */
export function failureComment(failure: SeedFailure): string[] {
  const { promise, atMs, what, seed, commit, command } = failure;
  return [
    `${promise === 'crash' ? 'internal error' : `${promise} is violated`} at ${formatExactDuration(atMs)}: ${what}`,
    `seed ${seed}, commit ${commit ?? 'unknown'}`,
    `repeat: ${command}`,
  ];
}

function settings(scenario: Scenario): string[] {
  const { timing, charging, faults, gains, hidden, script, expect } = scenario;
  const names = faultNames(faults);
  return [
    `seed: ${scenario.seed}`,
    `robots: ${scenario.robots}`,
    ...(scenario.late === 0 ? [] : [`late: ${scenario.late}`]),
    ...(scenario.visitors === 0 ? [] : [`visitors: ${scenario.visitors}`]),
    `pads: ${scenario.pads}`,
    ...(scenario.corridors === 0 ? [] : [`corridors: ${scenario.corridors}`]),
    `guard: ${scenario.guard}`,
    ...(
      ['padSensors', 'padRelays', 'minimalPrograms', 'remembersPlace', 'makesWay'] as const
    ).flatMap((key) => (scenario[key] === undefined ? [] : `${key}: ${scenario[key]}`)),
    `anonymous: ${scenario.anonymous}`,
    `radio: ${scenario.radio}`,
    ...(scenario.links === undefined ? [] : [`links: ${listText(scenario.links)}`]),
    ...(stallsOf(scenario.radio) === null ? [] : [`stalls: ${stallsText(scenario.stalls)}`]),
    ...(scenario.copiesPerSecond ? [`copiesPerSecond: ${scenario.copiesPerSecond}`] : []),
    `timing: ${typeof timing === 'string' ? timing : mappingText(Object.entries(timing))}`,
    `zones: ${scenario.zones}`,
    `for: ${formatExactDuration(scenario.forMs)}`,
    `speed: ${scenario.speed}`,
    ...(scenario.bodies === null ? [] : [`bodies: ${bodiesText(scenario.bodies)}`]),
    `drift: ${scenario.drift}`,
    `charging: ${flowText({ ...charging, schedule: scenario.schedule })}`,
    ...fleetLines(scenario),
    `queue: { maxOvertakes: ${scenario.maxOvertakes} }`,
    `faults: ${names.length === 0 ? 'none' : listText(names)}`,
    ...items('gains', gains.map(gainText)),
    ...items('hidden', hidden.map(listText)),
    ...items('script', script.map(eventText)),
    ...(expect === null ? [] : [`expect: { promise: ${expect.promise} }`]),
  ];
}

function fleetLines({
  startMinute,
  fleet,
  padRates,
  rescueMs,
  rescuePercent,
  helpMs,
  ...common
}: Scenario): string[] {
  const starts = startMinute === undefined ? undefined : timeOfWeekText(startMinute);
  const rescue = optionalDuration(rescueMs);
  const help = optionalDuration(helpMs);
  const shared = Object.entries({
    starts,
    ...bodySettings(common),
    padRates,
    rescue,
    rescuePercent,
    help,
  });
  const robots = Object.entries(fleet ?? {}).map(([robot, own]) => {
    const pads = own.pads?.map((pad) => `p${pad + 1}`);
    return flowText({ robot, charging: own.charging, pads, ...bodySettings(own) });
  });
  return [
    ...shared.flatMap(([key, value]) => (value === undefined ? [] : `${key}: ${flowText(value)}`)),
    ...items('fleet', robots),
  ];
}

function optionalDuration(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : formatExactDuration(ms);
}

function bodySettings({
  leaveMs,
  jobs,
  battery,
  program,
}: Omit<RobotOverrides, 'charging' | 'pads'>): object {
  const { workMs, chargeMs, ...kind } = battery ?? {};
  return {
    leave: optionalDuration(leaveMs),
    battery: battery && {
      ...kind,
      work: optionalDuration(workMs),
      charge: optionalDuration(chargeMs),
    },
    jobs: jobs && {
      work: formatExactDuration(jobs.jobMs),
      idle: formatExactDuration(jobs.idleMs),
      shift: jobs.shift,
      need: jobs.needPercent,
      report: jobs.reports,
    },
    program,
  };
}

function timeOfWeekText(minute: number): string {
  const parts = [(minute % MINUTES_PER_DAY) / 60, minute % 60];
  const time = parts.map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');
  return `${WEEKDAYS[Math.floor(minute / MINUTES_PER_DAY) % WEEKDAYS.length]} ${time}`;
}

/** YAML on one line, without undefined values. Times of day are quoted for YAML 1.1 readers. */
function flowText(value: unknown): string {
  if (Array.isArray(value)) return listText(value.map(flowText));
  if (typeof value === 'string' && value.includes(':')) return `"${value}"`;
  if (typeof value !== 'object' || value === null) return String(value);
  const given = Object.entries(value).filter(([, part]) => part !== undefined);
  return mappingText(given.map(([key, part]) => [key, flowText(part)]));
}

function stallsText(stalls: StallPattern | null): string {
  if (stalls === null) return 'none';
  const { everyMs, minMs, maxMs } = stalls;
  return `{ every: ${formatExactDuration(everyMs)}, for: ${formatExactDuration(minMs)}..${formatExactDuration(maxMs)} }`;
}

function bodiesText({ workMs, chargeMs, driveMs, nearMs, restShare, differ }: Bodies): string {
  const times = {
    work: formatExactDuration(workMs),
    charge: formatExactDuration(chargeMs),
    drive: formatExactDuration(driveMs),
    ...(nearMs === undefined ? {} : { near: formatExactDuration(nearMs) }),
  };
  return mappingText(Object.entries({ ...times, rest: restShare, differ }));
}

function items(key: string, texts: readonly string[]): string[] {
  return texts.length === 0 ? [] : [`${key}:`, ...texts.map((text) => `  - ${text}`)];
}

function gainText({ from, to, gainDb }: Gain): string {
  return mappingText(Object.entries({ from, to, gainDb }));
}

/** Replaces characters that a YAML comment cannot contain. */
function printable(line: string): string {
  return line.replaceAll(/[^\t\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '?');
}
