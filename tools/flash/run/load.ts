/** Selects the boards of a run, and checks their local files before any board is contacted. */

import { dirname } from 'node:path';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { configError, findMember, shownPath } from '../../../firmware/config/index.ts';
import { swarmCommand, UserError } from '../../../firmware/index.ts';
import { LOCAL_BROKER_VARIABLE, MONITOR_USER } from '../../../firmware/mqtt/index.ts';
import { isLoopbackHost } from '../../../firmware/radio/index.ts';
import { mainBroker, TOKENS_FILE, usesHub } from '../../broker/hub-settings.ts';
import { type NewSecrets, passwordPath } from '../../hub/secrets.ts';
import { ignoreSecrets } from '../../keys/secret-files.ts';
import {
  allZones,
  namedBoards,
  namedHub,
  selectedZone,
  selectedZones,
} from '../../swarm-file/swarm-file.ts';
import type { PreservedSettings } from '../board/facts.ts';
import type { FlashOptions, FlashRun } from '../context.ts';
import { type Etc, etcFilesOf } from '../etc/etc-files.ts';
import { hubMonitor, NEW_MONITOR_OPTIONS } from '../hub/monitor.ts';
import { reportNotes } from '../program/notes.ts';
import type { Program, ProgramFile } from '../program/program-files.ts';

/** The boards to flash in one zone. */
export interface ZoneTarget {
  /** The options, narrowed to this zone. */
  readonly options: FlashOptions;
  readonly config: SwarmConfig;
  /** In flashing order. */
  readonly ids: readonly string[];
  /** By member. Empty before a move to the hub, which adds files to the folder. */
  readonly programs: ReadonlyMap<string, Program>;
  /** Only for a single board. */
  readonly etc?: Etc;
}

export interface Targets {
  readonly zones: readonly ZoneTarget[];
  /** Null if the run leaves the broker unchanged. */
  readonly hubId: string | null;
}

/** Throws a ConfigError. */
export function loadOne({ options }: FlashRun, id: string, secrets: NewSecrets): Targets {
  completeSecrets(secrets, options);
  const etc = etcOf(options, id);
  const programs = new Map([[id, etc.program]]);
  return { zones: [{ options, config: etc.zones[0]!, ids: [id], programs, etc }], hubId: null };
}

/** With a hub, all zones are one installation, and the hub's zone comes first. Throws a ConfigError. */
export function loadAll({ options, reporter }: FlashRun, secrets: NewSecrets): Targets {
  const { set, without = [] } = options;
  const hasHub = namedHub(options) !== undefined;
  const zones = hasHub ? selectedZones(options) : [selectedZone(options)];
  const { hub = null } = zones[0]!;
  requireMembers(zones, without);
  const hubId = hub === null || without.includes(hub) ? null : hub;
  if (hubId !== hub) reporter.warn(`${hub} is the hub, so no broker account is added or revoked`);
  const isHome = ({ boards }: SwarmConfig): number => Number(boards.has(hub ?? ''));
  const narrowed = ({ zone, boards }: SwarmConfig): FlashOptions => ({
    ...options,
    set: [...set, `zone=${zone}`],
    without: without.filter((id) => boards.has(id)),
  });
  const targets = zones
    .toSorted((a, b) => isHome(b) - isHome(a))
    .map((config) => ({
      options: zones.length === 1 ? options : narrowed(config),
      config,
      ids: namedBoards(config, without),
      programs: new Map<string, Program>(),
    }));
  completeSecrets(secrets, options, { updatesBroker: hubId !== null });
  for (const target of targets) {
    const notes = checkFiles(target.options, target.ids);
    // The move to the hub resolves some warnings, such as those about a shared key.
    if (hubId !== null && !usesHub(target.config)) continue;
    reportFiles({ options, reporter }, notes);
    for (const { id, program } of notes) target.programs.set(id, program);
  }
  return { zones: targets, hubId };
}

/** Throws a ConfigError for an ID that none of the zones has. */
export function requireMembers(zones: readonly SwarmConfig[], ids: readonly string[]): void {
  for (const id of ids) findMember(zones.find(({ boards }) => boards.has(id)) ?? zones[0]!, id);
}

type FileNotes = Pick<Etc, 'id' | 'warnings' | 'program'>;

/** Throws a ConfigError if a member's files cannot be deployed. */
export function checkFiles(options: FlashOptions, ids: readonly string[]): FileNotes[] {
  // Programs may be large, so members share the memory of equal files.
  const latest = new Map<string, Buffer>();
  const shared = (file: ProgramFile): ProgramFile => {
    if (!latest.get(file.path)?.equals(file.content)) latest.set(file.path, file.content);
    return { ...file, content: latest.get(file.path)! };
  };
  return ids.map((id) => {
    const { warnings, program } = etcOf(options, id);
    return { id, warnings, program: { ...program, files: program.files.map(shared) } };
  });
}

export function reportFiles(
  { options, reporter }: Pick<FlashRun, 'options' | 'reporter'>,
  notes: readonly Omit<FileNotes, 'id'>[],
): void {
  for (const warning of new Set(notes.flatMap(({ warnings }) => warnings))) reporter.warn(warning);
  const programs = notes.map(({ program }) => program);
  reportNotes(programs, options.dryRun ?? false, reporter);
}

/** Throws a ConfigError instead of giving a board new credentials that the broker will not get. */
export function completeSecrets(
  secrets: NewSecrets,
  options: FlashOptions,
  { updatesBroker = false } = {},
): void {
  const { status, rollback } = options;
  if (namedHub(options) === undefined) return;
  const zones = allZones(options);
  secrets.complete(zones);
  const config = zones[0]!;
  if (updatesBroker || status || rollback || !usesHub(config)) return;
  const lost = [config.broker.caFile!, passwordPath(config, MONITOR_USER)].find((one) =>
    secrets.isNew(one),
  );
  if (lost !== undefined)
    throw configError(
      shownPath(lost),
      "this folder lacks the broker's credentials",
      `copy them from the folder that flashed last, or replace them on all boards with ${swarmCommand('flash', '--all')}`,
    );
}

/** Call this before a secret leaves the computer. */
export function keepSecrets(
  secrets: NewSecrets,
  { options, reporter }: Pick<FlashRun, 'options' | 'reporter'>,
): void {
  const paths = secrets.keep();
  if (paths.length === 0) return;
  ignoreSecrets(dirname(options.config), [TOKENS_FILE]);
  reporter.log(`created ${paths.map(shownPath).join(', ')}; update your backup of this folder`);
}

export function isHub(config: SwarmConfig, id: string): boolean {
  return config.hub === id && usesHub(config);
}

/** Builds the board's configuration from local files only. Throws a ConfigError. */
export function etcOf(
  options: FlashOptions,
  id: string,
  onBoard?: PreservedSettings,
  program?: Program,
): Etc {
  const home = namedHub(options) === id ? selectedZone(options, { member: id }) : null;
  const runsHub = home !== null && isHub(home, id);
  if (runsHub && options.monitor === false)
    throw new UserError(
      `${id} is the hub, which always runs the monitor; remove --no-monitor`,
      'usage',
    );
  const kept = runsHub ? hubMonitor(onBoard) : onBoard;
  const { monitor = kept?.monitor } = options;
  return etcFilesOf({
    ...options,
    id,
    monitor,
    hasOldGuard: options.oldGuard?.includes(id),
    settings: {
      // A monitor that already runs is never opened to the network unasked.
      ...(monitor && !kept?.monitor && { ROOST_MONITOR_OPTIONS: NEW_MONITOR_OPTIONS }),
      ...kept?.settings,
      ...(runsHub && localBroker(home)),
    },
    isInspection: options.status || options.rollback,
    program,
  });
}

function localBroker(config: SwarmConfig): Record<string, string> {
  const { host, port } = mainBroker(config)!;
  return isLoopbackHost(host) ? {} : { [LOCAL_BROKER_VARIABLE]: `${host}:${port}` };
}
