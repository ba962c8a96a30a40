/**
 * Loads the swarm file. Combines the file, --set options and the environment into one complete,
 * frozen configuration, or throws an error that lists all problems.
 */

import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { nameKey } from '../../src/common/display-name.ts';
import type { Roster } from '../../src/protocol/index.ts';
import { withDockedLease } from '../../src/radio/timing.ts';
import { ownWithoutRun } from '../body/user-program.ts';
import { ConfigError, orConfigError, type Problem, problemText } from '../settings/config-error.ts';
import {
  chargingOf,
  DEFAULT_LEAVE_MS,
  DEFAULT_MAX_OVERTAKES,
  slowestSpeed,
  timingWith,
} from '../settings/defaults.ts';
import {
  type Finding,
  locate,
  misreadingsOf,
  suspectsOf,
  withCause,
  withoutReported,
} from '../settings/finding.ts';
import { renumber, withoutOrderMarks } from '../settings/numbering.ts';
import type { BoardConfig, SwarmConfig } from '../settings/swarm-config.ts';
import { resolveBatteries, resolveStatedBatteries } from './battery-entry.ts';
import { resolveBoard } from './board-entry.ts';
import { readBoards, type SwarmBoards, slowestUndock } from './boards.ts';
import { validateBridge } from './broker-entry.ts';
import { frozen } from './compiled.ts';
import { deriveSettings, validateDerived, type ZoneSource } from './derived-settings.ts';
import { namesIn } from './display-names.ts';
import { findHostedPads, sharedAddressWarnings } from './hosted-pads.ts';
import { completeHubPads } from './hub-guard.ts';
import { asWritten, withListedRobots } from './identical-robots.ts';
import { type Locations, locationsIn, locationsOf } from './locations.ts';
import { resolveNotify } from './notify-entry.ts';
import { defaultProfileIn, resolveLinks, zoneSharers } from './radio-entry.ts';
import { rosterOf } from './roster.ts';
import type { SwarmFile } from './schema.ts';
import { applySettings } from './settings.ts';
import { checkShape } from './shape.ts';
import { sshDestination } from './ssh-entry.ts';
import { resolveTelemetry } from './telemetry-entry.ts';
import { addedPads, validateSwarm } from './validate.ts';
import { chargingWarnings } from './validate-charging.ts';
import { validateIdenticalRobotLinks } from './validate-radio.ts';
import { misleadingValues, pastedSecrets, warningsIn } from './warnings.ts';
import { deployedIds, type NumberOptions, zoneNumbers } from './zone-numbers.ts';
import { readZone, readZones, type ZoneChoice } from './zones.ts';

export interface LoadOptions extends NumberOptions, Omit<ZoneChoice, 'isWhole'> {
  /** Supplies ROOST_STATE and ROOST_KEY. Defaults to the environment of the process. */
  readonly env?: NodeJS.ProcessEnv | undefined;
  /**
   * The path that the swarm file will have when it is used. All paths, including its own, resolve
   * from there.
   */
  readonly at?: string | undefined;
}

/**
 * Loads the selected zone of the swarm file at `path`. Does not read the key. Throws ConfigError.
 */
export function loadSwarm(path: string, options: LoadOptions = {}): SwarmConfig {
  const { zone, set } = readZone(path, options);
  return loadZone(zone, path, { ...options, set });
}

/**
 * Loads all zones, or the one that --set names. Throws a ConfigError with the problems of all of
 * them.
 */
export function loadZones(path: string, options: LoadOptions = {}): readonly SwarmConfig[] {
  const { zones, set } = readZones(path, options);
  const loaded = zones.map((zone) =>
    orConfigError(() => loadZone(zone, path, { ...options, set })),
  );
  const problems = loaded.flatMap((one) => (one instanceof ConfigError ? one.problems : []));
  if (problems.length > 0) throw new ConfigError(path, deduplicate(problems));
  return loaded as SwarmConfig[];
}

/**
 * Translates what the user typed for a member to its ID. Returns any text that is not a display name
 * unchanged, also if the file is missing or invalid, so the caller reports these cases as for an ID.
 */
export function resolveMemberId(path: string, typed: string, set: readonly string[] = []): string {
  const members = orConfigError(() => {
    const chosen = readZones(path, { set });
    for (const { value } of chosen.zones) applySettings(value, chosen.set);
    return chosen.zones.flatMap(({ value }) => namesIn(value));
  });
  if (members instanceof ConfigError || members.some(({ id }) => id === typed)) return typed;
  return members.find(({ name }) => name !== null && nameKey(name) === nameKey(typed))?.id ?? typed;
}

/** A setting that is written once but applies to many members or zones is reported once. */
function deduplicate(problems: readonly Problem[]): Problem[] {
  const reported = new Map<string, Problem>();
  for (const problem of problems) {
    const { where, path, mend: hint } = problem;
    const key = [where, path.replaceAll(/\.\d+/g, ''), hint].join('\n');
    reported.getOrInsert(key, problem);
  }
  return [...reported.values()];
}

function loadZone(source: ZoneSource, path: string, options: LoadOptions): SwarmConfig {
  const { member, env = process.env } = options;
  const { value: written } = source;
  const settings = applySettings(written, options.set ?? []);
  const replacedGuards = completeHubPads(written);
  const now = locationsOf(path, written, { member, env });
  const hostedPads = findHostedPads(written, () => deployedIds(written, now, options));
  deriveSettings(source, options.set ?? [], hostedPads);
  // The schema would call `board: own` an invalid value, and give no useful fix.
  const unstarted = ownWithoutRun(written);
  const shape = unstarted.length > 0 ? unstarted : checkShape(written);
  const { value, anonymous } = withListedRobots(written);
  const located = (findings: readonly Finding[]): Problem[] =>
    deduplicate(locate(anonymous ? asWritten(findings, written) : findings, source, settings));
  const locations = options.at === undefined ? now : locationsIn(options.at, value, env);
  const boards = readBoards(value, now, locations);
  const violations = Array.isArray(shape) ? shape : [];
  const numbers =
    anonymous || Array.isArray(shape) ? null : zoneNumbers(shape as SwarmFile, now, options);
  const known = numbers?.known?.members;
  const unmarked = numbers ? withoutOrderMarks(value, numbers.replacesMarks) : value;
  const found = [
    ...validateSwarm(unmarked, boards),
    ...validateDerived(value),
    ...validateBridge(value),
    ...addedPads(unmarked, { anonymous }),
    ...(anonymous ? validateIdenticalRobotLinks(value) : []),
    ...boards.findings,
    ...pastedSecrets(value, now),
  ];
  const issues = anonymous ? asWritten(found, written) : found;
  const problems = deduplicate(
    locate([...violations, ...withoutReported(issues, violations)], source, settings),
  );
  problems.push(...boards.problems);
  if (problems.length > 0 || Array.isArray(shape)) {
    throw new ConfigError(subjectOf(path, boards.problems), withCause(problems, source, settings));
  }
  const file = { ...shape, robots: value.robots as SwarmFile['robots'] };
  const { undockMs } = slowestUndock(value, boards, DEFAULT_LEAVE_MS);
  const fileRoster = numbers?.fileRoster ?? rosterOf(file);
  const roster = known ? (renumber(fileRoster, known) as Roster) : fileRoster;
  const config = complete(
    { file, roster, anonymous, real: boards.boards, leaveMs: undockMs },
    locations,
    env,
  );
  const suspicious = [
    // Correcting the path alone would leave a member without its state.
    ...suspectsOf(source, settings).map((one) => {
      const rename = 'if the character is part of a path, also rename that file or directory';
      return { ...one, mend: `${one.mend}; ${rename}` };
    }),
    ...misreadingsOf(source, settings),
    ...located([
      ...misleadingValues(source, settings),
      ...warningsIn(value, config, now),
      ...chargingWarnings(value),
      ...replacedGuards,
      ...sharedAddressWarnings(written),
    ]),
  ];
  const batteries = resolveBatteries(source, settings, locations.folder);
  const { stated, warnings: mistakes } = resolveStatedBatteries(batteries, config);
  const warnings = [
    suspicious.map(problemText),
    now.warnings,
    numbers?.warnings ?? [],
    mistakes,
  ].flat();
  return frozen({
    ...config,
    ...(hostedPads.length > 0 && { hostedPads }),
    ...(batteries.length > 0 && { batteries }),
    ...(stated.length > 0 && { statedBatteries: stated }),
    ...(!isDeepStrictEqual(roster, fileRoster) && { fileRoster }),
    ...(numbers?.known?.isGiven && { givenNumbers: numbers.known.members.length }),
    ...(warnings.length > 0 && { warnings }),
  });
}

/** The files that have problems: `swarm.yaml with boards/r1.yaml`. */
function subjectOf(path: string, inBoards: readonly Problem[]): string {
  const files = new Set(inBoards.map(({ where }) => where.replace(/:\d+:\d+$/, '')));
  return [path, [...files].join(' and ')].filter((part) => part !== '').join(' with ');
}

/** Makes a path in the swarm file absolute. */
type Find = (path: string) => string;

interface Checked extends Pick<SwarmConfig, 'roster' | 'anonymous' | 'leaveMs'> {
  readonly file: SwarmFile;
  readonly real: SwarmBoards['boards'];
}

function complete(
  { file, roster, anonymous, real, leaveMs }: Checked,
  locations: Locations,
  env: NodeJS.ProcessEnv,
): SwarmConfig {
  const { folder, state } = locations;
  const find: Find = (path) => resolve(locations.folderOf(path), path);
  const given = typeof file.timing === 'string' ? { profile: file.timing } : file.timing;
  const repeaters = file.pads.flatMap(({ id, relay }) => (relay ? [id] : []));
  const links = resolveLinks(file, find);
  const { timing, profile } = timingWith(
    { ...given, profile: given?.profile ?? defaultProfileIn(file) },
    zoneSharers({ roster, relays: repeaters, links }),
    leaveMs,
  );
  const noBoards = (file.corridors ?? []).map(({ id }): [string, BoardConfig] => [
    id,
    resolveBoard({ id, board: 'virtual' }, undefined, folder),
  ]);
  const boardsOf = (kind: 'robots' | 'pads') =>
    file[kind].map((member, index): [string, BoardConfig] => [
      member.id,
      resolveBoard(member, real.get(`${kind}.${index}`), folder),
    ]);
  const boards = new Map([...boardsOf('robots'), ...boardsOf('pads'), ...noBoards]);
  const notify = resolveNotify(file.notify, find, folder);
  const bridge = typeof file.bridge === 'string' ? { mqtt: file.bridge } : file.bridge;
  const names = [...file.robots, ...file.pads].flatMap(({ id, name }) =>
    name === undefined ? [] : [[id, name] as const],
  );
  const members: readonly { id: string; ssh?: string | undefined }[] = [
    ...(anonymous ? [] : file.robots),
    ...file.pads,
    ...(file.corridors ?? []),
  ];
  const addresses = members.flatMap(({ id, ssh = file.ssh }) =>
    ssh === undefined ? [] : [[id, sshDestination(ssh.replaceAll('%id', id))] as const],
  );
  return {
    file: locations.file,
    swarm: file.swarm,
    zone: file.zone,
    key: keyOf(file.key, find, env),
    ...(addresses.length > 0 && { ssh: addresses }),
    ...(file.hub !== undefined && { hub: file.hub }),
    ...(bridge && { bridge: { url: bridge.mqtt, ...brokerOf(bridge, find) } }),
    links,
    telemetry: resolveTelemetry(file),
    ...(file.signedCommands && { signedCommands: file.signedCommands }),
    broker: brokerOf(file.broker, find),
    update: file.update ?? null,
    ...(notify.length > 0 && { notify }),
    timing: withDockedLease(timing, slowestSpeed({ roster, boards })),
    timingProfile: profile,
    leaveMs,
    roster,
    anonymous,
    relays: repeaters,
    places: file.pads.flatMap(({ id, place, lane }): SwarmConfig['places'] =>
      place ? [lane ? [id, place, lane] : [id, place]] : [],
    ),
    ...(names.length > 0 && { names }),
    boards,
    charging: resolveCharging(file),
    queue: { maxOvertakes: file.queue?.maxOvertakes ?? DEFAULT_MAX_OVERTAKES },
    state,
  };
}

function resolveCharging({ charging, robots }: SwarmFile): SwarmConfig['charging'] {
  const own = robots.flatMap(({ id, charging: levels, pads }) =>
    levels || pads ? [{ id, ...levels, ...(pads && { pads }) }] : [],
  );
  return chargingOf({ ...charging, ...(own.length > 0 && { robots: own }) });
}

function brokerOf(broker: SwarmFile['broker'], find: Find): SwarmConfig['broker'] {
  const { user = null, passwordFile, caFile } = broker ?? {};
  const inFolder = (path: string | undefined) => (path === undefined ? null : find(path));
  return { user, passwordFile: inFolder(passwordFile), caFile: inFolder(caFile) };
}

function keyOf(key: SwarmFile['key'], find: Find, env: NodeJS.ProcessEnv): SwarmConfig['key'] {
  if (env.ROOST_KEY) return { env: 'ROOST_KEY' };
  return key.file === undefined ? { env: key.env! } : { file: find(key.file) };
}
