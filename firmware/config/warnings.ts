/** Settings that are valid and safe, but probably mistakes. */

import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { listedRobots } from '../../src/protocol/index.ts';
import { BODIES } from '../body/bodies.ts';
import { mayHaveRawPassword } from '../settings/broker-url.ts';
import {
  type Finding,
  hasSmallUnit,
  type Setting,
  thousandsDotHint,
  typedValue,
} from '../settings/finding.ts';
import { HOME, looksLikeKey, type Path, pathText, valueAt } from '../settings/path.ts';
import type { Source } from '../settings/source.ts';
import type { BoardConfig, SwarmConfig } from '../settings/swarm-config.ts';
import { membersOf } from '../settings/written-members.ts';
import { brokerUrlPaths } from './broker-entry.ts';
import { type Locations, matches } from './locations.ts';
import { radioPathsIn, transportWarnings } from './radio-entry.ts';
import { invertedOffset } from './time-zone-entry.ts';

const SECRET_FILES: readonly Path[] = [
  ['key', 'file'],
  ['broker', 'passwordFile'],
];

const MIN_PLAUSIBLE_MS = { approachMs: 1000, settleMs: 100 };

/** `value` is a valid swarm file of one zone, and `config` its resolved form. */
export function warningsIn(value: unknown, config: SwarmConfig, locations: Locations): Finding[] {
  return [
    ...pathsIn(value).flatMap((path) => homeAsFolder(value, path, locations)),
    ...chargingSeconds(config),
    ...rawPasswords(value),
    ...inheritedNames(value),
    ...transportWarnings(value),
    ...BODIES.flatMap((body) => body.warnings?.(config) ?? []),
  ];
}

/** Values of a valid swarm file or scenario that do not mean what they appear to. */
export function misleadingValues(source: Source, settings: readonly Setting[]): Finding[] {
  const dotted = numberPaths(source.value, []).flatMap((path): Finding[] => {
    const typed = hasSmallUnit(path) ? typedValue(path, source, settings) : null;
    const fix = thousandsDotHint(path, typed);
    if (fix === null) return [];
    const what = `${path.at(-1)} is ${Number(typed)}, because the dot in ${typed} is a decimal point`;
    return [{ path, what, fix }];
  });
  return [...dotted, ...invertedOffset(source.value)];
}

function numberPaths(value: unknown, path: Path): Path[] {
  if (typeof value === 'number') return [path];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) =>
    numberPaths(part, [...path, Array.isArray(value) ? Number(key) : key]),
  );
}

/** The monitor drops every message with such a name, because any object seems to contain it. */
function inheritedNames(value: unknown): Finding[] {
  const members = membersOf(value).map(({ path }): Path => [...path, 'id']);
  return [['zone'], ...members].flatMap((path) => {
    const name = valueAt(value, path);
    if (typeof name !== 'string' || !Object.hasOwn(Object.prototype, name)) return [];
    const what = `the name '${name}' is reserved in JavaScript, so the monitor and the commands that watch the swarm ignore all messages that contain it`;
    return [{ path, what, fix: `use another name, such as ${name.replaceAll('_', '')}-1` }];
  });
}

/**
 * A secret in place of the path of its file. That never worked, and is an error because the message
 * about the missing file would print it.
 */
export function pastedSecrets(value: unknown, { folderOf }: Locations): Finding[] {
  return SECRET_FILES.flatMap((path) => {
    const text = valueAt(value, path);
    if (typeof text !== 'string' || !looksLikeKey(text) || matches(folderOf(text), text) > 0)
      return [];
    const what = `${pathText(path)} must be a path, but looks like the secret itself`;
    const fix = 'save the secret in a file with mode 0600, and use the path of that file';
    return [{ path, what, fix }];
  });
}

function pathsIn(value: unknown): Path[] {
  const options = [...new Set(BODIES.flatMap(({ pathOptions = [] }) => pathOptions))];
  const boards = membersOf(value, 'robots', 'pads').flatMap(({ path }) =>
    options.map((key) => [...path, 'board', key]),
  );
  return [...SECRET_FILES, ['broker', 'caFile'], ['state'], ...radioPathsIn(value), ...boards];
}

function homeAsFolder(value: unknown, path: Path, { folderOf, state }: Locations): Finding[] {
  const text = valueAt(value, path);
  const home = typeof text === 'string' ? HOME.exec(text)?.[0] : undefined;
  if (typeof text !== 'string' || home === undefined) return [];
  const actual =
    path[0] === 'state' && state.includes(home) ? state : resolve(folderOf(text), text);
  const meant = text.replace(home, () => homedir());
  const what = `'${home}' is not expanded here, so ${pathText(path)} resolves to ${actual}`;
  const keep = `use ./${text} to keep that location, or stop the members, move it to ${meant} and use that path`;
  return [{ path, what, fix: existsSync(actual) ? keep : `use ${meant}` }];
}

/** Times this short suit only fast virtual robots, so they were probably meant as seconds. */
function chargingSeconds({ charging, roster, boards }: SwarmConfig): Finding[] {
  const isFast = (board?: BoardConfig) => board?.kind === 'virtual' && board.speed > 1;
  if (listedRobots(roster).every(({ id }) => isFast(boards.get(id)))) return [];
  return (['approachMs', 'settleMs'] as const).flatMap((key) => {
    const ms = charging[key] ?? 0;
    if (ms === 0 || ms >= MIN_PLAUSIBLE_MS[key]) return [];
    const what = `${key} is ${ms} milliseconds, which is too short for a real robot`;
    const hint = `for ${ms} seconds, use ${key}: ${Math.round(ms * 1000)}`;
    return [{ path: ['charging', key], what, fix: hint }];
  });
}

function rawPasswords(value: unknown): Finding[] {
  return brokerUrlPaths(value).flatMap((path) => {
    const url = valueAt(value, path);
    if (typeof url !== 'string' || !mayHaveRawPassword(url)) return [];
    const what =
      'the URL contains an @ after the host, so the text before it is not treated as a username and password';
    const hint =
      'encode /, ? and # in a password as %2F, %3F and %23, or encode any other @ as %40';
    return [{ path, what, fix: hint }];
  });
}

const MAX_LISTED = 5;

/** Returns one warning, or none if all robots are simulated or all are real. */
export function simulatedAmongReal(zones: readonly SwarmConfig[]): string[] {
  const simulated = new Set<string>();
  const real = new Set<string>();
  for (const { roster, boards } of zones)
    for (const { id } of listedRobots(roster))
      (boards.get(id)?.kind === 'virtual' ? simulated : real).add(id);
  if (simulated.size === 0 || real.size === 0) return [];
  return [
    `${idsWithVerb([...simulated])} simulated (board: virtual), but ${idsWithVerb([...real])} real; ` +
      'a simulated robot reserves pads and drives no hardware, so set board for every real robot',
  ];
}

function idsWithVerb(ids: readonly string[]): string {
  const more = ids.length > MAX_LISTED ? ` and ${ids.length - MAX_LISTED} more` : '';
  return `${ids.slice(0, MAX_LISTED).join(', ')}${more} ${ids.length === 1 ? 'is' : 'are'}`;
}
