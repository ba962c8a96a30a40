/**
 * Reads the script of a scenario. Each entry is validated against the schema of its own event, so
 * that error messages fit what the author meant.
 */

import { suggestion } from '../../firmware/config/choices.ts';
import type { Finding } from '../../firmware/config/index.ts';
import {
  checkAgainst,
  describe,
  isMapping,
  type Path,
  pathText,
  valueAt,
} from '../../firmware/config/index.ts';
import {
  isFrameFaultName,
  EVENT_NAMES as NAMES,
  readEvent,
  type ScenarioEvent,
} from '../faults/faults.ts';
import { EVENT_SCHEMAS, FIELD_KEYS } from './event-schemas.ts';

interface ReadScript {
  /** Null for each entry that is invalid. */
  readonly events: readonly (ScenarioEvent | null)[];
  readonly findings: readonly Finding[];
}

/** `root` is the whole file. A script that is not a list is left to the file's schema. */
export function readScript(root: unknown): ReadScript {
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
