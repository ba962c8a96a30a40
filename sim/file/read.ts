/**
 * Reads a scenario file and applies command-line options. Returns a complete scenario, or throws an
 * error that lists every problem.
 */

import { dirname } from 'node:path';
import { suggestion } from '../../firmware/config/choices.ts';
import {
  chargingOf,
  checkAgainst,
  describe,
  type FileHints,
  type Finding,
  isMapping,
  locate,
  misleadingValues,
  type Path,
  parseSource,
  pathText,
  problemText,
  readSource,
  type Setting,
  type Source,
  valueAt,
  withCause,
  withoutReported,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import { parseTime } from '../../src/common/duration.ts';
import { USUAL_PACE } from '../../src/roles/index.ts';
import {
  type FaultName,
  faultsOf,
  isFrameFaultName,
  EVENT_NAMES as NAMES,
  readEvent,
  type ScenarioEvent,
} from '../faults/faults.ts';
import { scenarioWith } from '../scenario/defaults.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Bodies } from '../world/swarm-options.ts';
import { EVENT_SCHEMAS, FIELD_KEYS } from './event-schemas.ts';
import { fleetIn } from './fleet.ts';
import { stallsIn } from './radios.ts';
import { type ScenarioFile, scenarioShape } from './schema.ts';
import { timingIn, validateScenario } from './validation.ts';

/** A command-line setting that overrides the file's. */
export interface OptionSetting extends Setting {
  readonly path: readonly [keyof ScenarioFile] | readonly ['stalls' | 'timing', string];
  /** In the file's syntax. */
  readonly value: unknown;
}

const SCENARIO_FILE: FileHints = {
  missing: 'check the path of the scenario file',
  folder: 'specify a scenario file in it, for example calm.yaml',
  empty: 'add a setting, for example robots: 5',
};

/** Reads the scenario file at `path`. Throws ConfigError. */
export function readScenario(
  path: string,
  options: readonly OptionSetting[] = [],
  onWarning: (text: string) => void = () => {},
): Scenario {
  const source = readSource(path, SCENARIO_FILE);
  const scenario = scenarioOf(source, options);
  const warnings = [
    ...source.suspects,
    ...source.misreadings,
    ...locate(misleadingValues(source, options), source, options),
  ];
  for (const warning of warnings) onWarning(problemText(warning));
  return scenario;
}

/** Like `readScenario`, for a string. Messages use `shown` as the file name. */
export function parseScenario(
  text: string,
  shown: string,
  options: readonly OptionSetting[] = [],
): Scenario {
  return scenarioOf(parseSource(text, shown, SCENARIO_FILE), options);
}

function scenarioOf(source: Source, options: readonly OptionSetting[]): Scenario {
  const { value } = source;
  for (const option of options) applyOption(value, option);
  const shape = checkAgainst(scenarioShape, value);
  const script = readScript(value);
  const shapeFindings = [...(Array.isArray(shape) ? shape : []), ...script.findings];
  const findings = [
    ...shapeFindings,
    ...withoutReported(validateScenario(value, script.events), shapeFindings),
  ];
  if (findings.length > 0 || Array.isArray(shape)) {
    throw new ConfigError(source.shown, withCause(locate(findings, source, options), source));
  }
  // Without findings every event could be read.
  return complete(shape, script.events as readonly ScenarioEvent[], dirname(source.shown));
}

function applyOption(file: Record<string, unknown>, { path, value }: OptionSetting): void {
  const [key, inner] = path;
  if (inner === undefined) {
    file[key] = value;
    return;
  }
  let mapping = file[key] ?? {};
  if (key === 'timing' && typeof mapping === 'string') mapping = { profile: mapping };
  if (key === 'stalls' && mapping === 'none') mapping = {};
  // Anything else stays as written, so that the schema reports it.
  if (isMapping(mapping)) file[key] = { ...mapping, [inner]: value };
}

function complete(file: ScenarioFile, script: readonly ScenarioEvent[], folder: string): Scenario {
  const { starts, leave, jobs, battery, padRates, rescue, program, help, fleet, ...others } = file;
  const { timing, charging, queue, faults, bodies, stalls, for: forText, ...plain } = others;
  // The simulated wall clock shows local time, whatever the time zone.
  const { schedule, timeZone: _, ...levels } = chargingOf(charging);
  const { waitUntilClear: _hasNoEffect, ...settings } = plain;
  const given = Object.entries(settings).filter(([, part]) => part !== undefined);
  const names = (typeof faults === 'string' ? [faults] : (faults ?? [])).filter(
    (name): name is FaultName | 'all' => name !== 'none',
  );
  return scenarioWith({
    ...(Object.fromEntries(given) as Partial<Scenario>),
    ...(forText === undefined ? {} : { forMs: parseTime(forText)! }),
    ...(timing === undefined
      ? {}
      : { timing: typeof timing === 'string' ? timing : timingIn(timing, file) }),
    ...(stalls === undefined ? {} : { stalls: stallsIn(stalls) }),
    ...(bodies === undefined ? {} : { bodies: bodiesOf(bodies) }),
    charging: levels,
    ...(schedule && { schedule }),
    ...fleetIn({ starts, leave, jobs, battery, padRates, rescue, program, help, fleet }, folder),
    ...(queue?.maxOvertakes === undefined ? {} : { maxOvertakes: queue.maxOvertakes }),
    faults: faultsOf(names),
    script,
  });
}

function bodiesOf(bodies: NonNullable<ScenarioFile['bodies']>): Bodies {
  const { work, charge, drive, near, rest, differ } = bodies;
  const { workMs, chargeMs, driveMs, restShare } = USUAL_PACE;
  const time = (text: string | undefined, usualMs: number): number =>
    text === undefined ? usualMs : parseTime(text)!;
  return {
    workMs: time(work, workMs),
    chargeMs: time(charge, chargeMs),
    driveMs: time(drive, driveMs),
    ...(near === undefined ? {} : { nearMs: parseTime(near)! }),
    restShare: rest ?? restShare,
    differ: differ ?? 0,
  };
}

interface ReadScript {
  /** Null for each entry that is invalid. */
  readonly events: readonly (ScenarioEvent | null)[];
  readonly findings: readonly Finding[];
}

/**
 * Reads the script of a scenario. Each entry is validated against the schema of its own event, so
 * that error messages fit what the author meant.
 * `root` is the whole file. A script that is not a list is left to the file's schema.
 */
function readScript(root: unknown): ReadScript {
  const list = valueAt(root, ['script']);
  if (!Array.isArray(list)) return { events: [], findings: [] };
  const read = list.map((_, index) => readOne(root, ['script', index]));
  return {
    events: read.map((result) => (Array.isArray(result) ? null : result)),
    findings: read.flatMap((result) => (Array.isArray(result) ? result : [])),
  };
}

function readOne(root: unknown, path: Path): ScenarioEvent | Finding[] {
  const value = valueAt(root, path);
  const text = pathText(path);
  if (!isMapping(value)) {
    const what = `${text} must be a mapping, but is ${describe(value)}`;
    return [{ path, what, fix: 'use the form - { at: 10s, crash: r2, for: 3s }' }];
  }
  const [name, ...others] = NAMES.filter((candidate) => Object.hasOwn(value, candidate));
  if (name === undefined) return [missingEventName(value, path)];
  if (others.length > 0) {
    const what = `${text} contains more than one event: ${[name, ...others].join(' and ')}`;
    return [{ path, what, fix: 'use a separate entry for each event' }];
  }
  const given = checkAgainst(EVENT_SCHEMAS[name], root, path);
  if (!Array.isArray(given)) return readEvent(name, given);
  return isFrameFaultName(name) ? given.map(explainFrameFaultTime) : given;
}

function missingEventName(value: Readonly<Record<string, unknown>>, path: Path): Finding {
  const unknown = Object.keys(value).find((key) => !FIELD_KEYS.has(key));
  if (unknown === undefined) {
    const what = `${pathText(path)} has no event name`;
    return { path, what, fix: `add one of: ${NAMES.join(', ')}` };
  }
  const what = `unknown key '${unknown}' in ${pathText(path)}`;
  return { path: [...path, unknown], atKey: true, what, fix: suggestion(unknown, NAMES) };
}

/** Explains that a frame fault has no time, instead of reporting an unknown key. */
function explainFrameFaultTime(finding: Finding): Finding {
  if (finding.path.at(-1) !== 'at') return finding;
  const what = `${pathText(finding.path)} is not allowed, because a frame fault occurs when the frame is sent`;
  return { ...finding, what, fix: 'remove it' };
}
