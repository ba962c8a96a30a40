/**
 * Semantic validation of a scenario file. It reads the raw value and skips settings that fail the
 * schema, so that its problems can be reported together with the schema's.
 */

import type * as z from 'zod';
import type { Path } from '../../firmware/config/index.ts';
import {
  timingWith,
  validateCharging,
  validateTimes,
  valueAt,
} from '../../firmware/config/index.ts';
import { parseTime } from '../../src/common/duration.ts';
import { plural } from '../../src/common/format.ts';
import type { Issue } from '../../src/common/json.ts';
import { MAX_PADS, robotsAccept, type Timing } from '../../src/protocol/index.ts';
import { FAULT_NAMES, FAULTS, type ScenarioEvent } from '../faults/faults.ts';
import { scenarioWith } from '../scenario/defaults.ts';
import { type MemberCounts, slowestRadio } from '../scenario/scenario.ts';
import {
  validateLinks,
  validateScriptMembers,
  validateScriptOrder,
} from '../scenario/validation.ts';
import { undockMsOf } from '../world/pace.ts';
import { validateFleet } from './fleet.ts';
import { validateFurtherLinks, validateStalls } from './radios.ts';
import { type ScenarioFile, scenarioShape } from './schema.ts';

type Key = keyof typeof scenarioShape.shape;
type Part<K extends Key> = z.output<(typeof scenarioShape.shape)[K]>;

const DEFAULTS = scenarioWith();

/** Null in `script` stands for an event that could not be read. */
export function validateScenario(
  value: unknown,
  script: readonly (ScenarioEvent | null)[],
): Issue[] {
  const members = membersIn(value);
  const radio = given(value, 'radio', DEFAULTS.radio);
  const [links, stalls] = [given(value, 'links', []), given(value, 'stalls', 'none')];
  const found = [
    ...validateScriptOrder(script, members, forMsIn(value)),
    ...validateScriptZones(value, script.length),
    ...validateLateRobots(value),
    ...validateAnonymous(value),
  ];
  if (members !== null) {
    const gains = given(value, 'gains', []) ?? [];
    const hidden = given(value, 'hidden', []) ?? [];
    found.push(...validatePadCount(members));
    found.push(...validateFleet(given(value, 'fleet', []) ?? [], members));
    found.push(...validateScriptMembers(script, members));
    found.push(...validateLinks({ gains, hidden }, members));
  }
  return [
    ...found,
    ...(radio && links ? validateFurtherLinks([radio, ...links], script) : []),
    ...(radio && stalls ? validateStalls(stalls, radio) : []),
    ...validateTiming(value),
    ...validateCharging(value, robotLevelPaths(value)),
  ];
}

/** Where the file has levels of single robots. */
function robotLevelPaths(value: unknown): Path[] {
  const fleet = valueAt(value, ['fleet']);
  return Array.isArray(fleet) ? fleet.map((_, index) => ['fleet', index, 'charging']) : [];
}

/** Resolves `timing` to numbers. Missing ones come from the radio's profile. */
export function timingIn(
  timing: ScenarioFile['timing'],
  {
    radio = DEFAULTS.radio,
    links,
    robots = DEFAULTS.robots,
    guard = DEFAULTS.guard,
  }: TimingContext,
): Timing {
  const numbers = typeof timing === 'string' ? { profile: timing } : (timing ?? {});
  const sharers = { robots, passive: robotsAccept({ guard }), relayed: false };
  return timingWith({ ...numbers, profile: numbers.profile ?? slowestRadio(radio, links) }, sharers)
    .timing;
}

type TimingContext = Pick<ScenarioFile, 'radio' | 'links' | 'robots' | 'guard'>;

/** The value at `key`: `absent` if it is missing, and null if it is invalid. */
function given<K extends Key>(
  value: unknown,
  key: K,
  absent: NonNullable<Part<K>>,
): NonNullable<Part<K>> | null {
  const result = scenarioShape.shape[key].safeParse(valueAt(value, [key]));
  return result.success ? ((result.data ?? absent) as NonNullable<Part<K>>) : null;
}

function membersIn(value: unknown): MemberCounts | null {
  const robots = given(value, 'robots', DEFAULTS.robots);
  const pads = given(value, 'pads', DEFAULTS.pads);
  const corridors = given(value, 'corridors', DEFAULTS.corridors);
  const guard = given(value, 'guard', DEFAULTS.guard);
  if (robots === null || pads === null || corridors === null || guard === null) return null;
  return { robots, pads, corridors, guard };
}

function forMsIn(value: unknown): number | null {
  const text = given(value, 'for', `${DEFAULTS.forMs}ms`);
  return text === null ? null : parseTime(text);
}

function validatePadCount({ pads, corridors = 0 }: MemberCounts): Issue[] {
  if (pads + corridors <= MAX_PADS) return [];
  const what = `${plural(pads, 'pad')} and ${plural(corridors, 'corridor')} are too many for one zone`;
  const fix = `use at most ${MAX_PADS} in total`;
  return [{ path: ['corridors'], also: [['pads']], what, fix }];
}

function validateScriptZones(value: unknown, events: number): Issue[] {
  const zones = given(value, 'zones', DEFAULTS.zones);
  if (zones === null || zones === 1 || events === 0) return [];
  const what = `a script requires a single zone, but there are ${zones} zones`;
  const fix = 'set zones: 1, or remove the script';
  return [{ path: ['zones'], also: [['script']], what, fix }];
}

function validateLateRobots(value: unknown): Issue[] {
  const robots = given(value, 'robots', DEFAULTS.robots);
  const late = given(value, 'late', 0);
  const visitors = given(value, 'visitors', 0);
  if (robots === null || late === null || visitors === null || late + visitors < robots) return [];
  if (visitors > 0) {
    const what = `no robot can be the leader, because late (${late}) and visitors (${visitors}) leave no voting member among ${plural(robots, 'robot')}`;
    const fix = `reduce late and visitors to at most ${robots - 1} in total`;
    return [{ path: ['visitors'], also: [['late'], ['robots']], what, fix }];
  }
  const what = `the swarm would start without members, because late (${late}) is not less than robots (${robots})`;
  return [{ path: ['late'], also: [['robots']], what, fix: `set late to ${robots - 1} or less` }];
}

/** Identical robots have no names, so they cannot be added later or visit from another zone. */
function validateAnonymous(value: unknown): Issue[] {
  if (!given(value, 'anonymous', false)) return [];
  const faults = [given(value, 'faults', []) ?? []].flat();
  const named = [
    ...(['late', 'visitors'] as const).filter((key) => given(value, key, 0)),
    ...FAULT_NAMES.filter((fault) => FAULTS[fault].needs && faults.includes(fault)),
  ];
  if (named.length === 0) return [];
  const what = `anonymous cannot be combined with ${named.join(' and ')}, because identical robots have no fixed IDs`;
  const fix = `remove either anonymous or ${named.join(' and ')}`;
  return [{ path: ['anonymous'], also: [['late'], ['visitors'], ['faults']], what, fix }];
}

function validateTiming(value: unknown): Issue[] {
  const radio = given(value, 'radio', DEFAULTS.radio);
  const speed = given(value, 'speed', DEFAULTS.speed);
  const links = given(value, 'links', []) ?? [];
  const timing = given(value, 'timing', slowestRadio(radio ?? DEFAULTS.radio, links));
  const members = membersIn(value);
  if (radio === null || speed === null || timing === null || members === null) return [];
  const undock = slowestUndock(value, speed, members.corridors ?? 0);
  return validateTimes(timingIn(timing, { radio, links, ...members }), undock);
}

function slowestUndock(value: unknown, speed: number, corridors: number) {
  const undock = (leave: string | null | undefined, path: Path) => ({
    undockMs: undockMsOf(speed, corridors, leave ? parseTime(leave)! : undefined),
    path: leave ? path : ['speed'],
  });
  const own = (given(value, 'fleet', []) ?? []).flatMap(({ leave }, index) =>
    leave === undefined ? [] : [undock(leave, ['fleet', index, 'leave'])],
  );
  const all = [undock(given(value, 'leave', ''), ['leave']), ...own];
  return all.reduce((slowest, one) => (one.undockMs > slowest.undockMs ? one : slowest));
}
