/**
 * Collects the files that one zone of a swarm file names, and rewrites their paths for the board.
 */

import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { isMap, isSeq, parseDocument } from 'yaml';
import type { KeyFile } from '../../../firmware/config/index.ts';
import {
  ADMINISTRATOR_ID,
  completeHubPads,
  configError,
  deriveSettings,
  findMember,
  formatKeyFile,
  hostedKeyPath,
  IDENTICAL_ID,
  isWired,
  keyPath,
  measuredEntry,
  notifyPaths,
  type Path,
  padsHostedBy,
  robotCharging,
  type Source,
  type SwarmConfig,
  shownPath,
  valueAt,
} from '../../../firmware/config/index.ts';
import { commandFor } from '../../../firmware/index.ts';
import { loadKeyFile, memberMismatch } from '../../../firmware/member/index.ts';
import {
  brokerCredentials,
  MONITOR_USER,
  memberCredentials,
} from '../../../firmware/mqtt/index.ts';
import { TOKENS_FILE, tokensPath, usesHub } from '../../broker/hub-settings.ts';
import { memberFile, openAdministrator, stillRevoked } from '../../keys/administrator.ts';
import { masterPathBeside } from '../../keys/master.ts';
import type { EtcFile } from '../../shell/tar-stream.ts';
import type { SwarmFile } from '../../swarm-file/swarm-file.ts';
import {
  boardPathsIn,
  type Change,
  changedText,
  newText,
  withoutBatteries,
} from './board-paths.ts';

/** The board's file for a key that the administrator takes from the environment. */
const KEY_FILE = 'swarm.key';

export interface NamedFilesRequest extends SwarmFile {
  readonly id: string;
  /** The board also runs the monitor. */
  readonly monitor?: boolean | undefined;
  /** Pads with `guard: hub` get `guard: controller`. */
  readonly hasOldGuard?: boolean | undefined;
  readonly env?: NodeJS.ProcessEnv | undefined;
}

export interface NamedFiles {
  readonly files: readonly EtcFile[];
  /** The text of the swarm file for the board. */
  readonly text: string;
  /** How that text differs from the original. */
  readonly changes: readonly Change[];
  /** The zone as the original swarm file has it, but with only this robot's measured `battery`. */
  readonly value: Record<string, unknown>;
}

interface ZoneTarget {
  readonly zone: Source;
  readonly config: SwarmConfig;
  readonly keyText: string;
  /** The subfolder for the files, ending in a slash. Empty for the swarm file's own folder. */
  readonly into: string;
}

export function namedFiles(
  { id, monitor, hasOldGuard, env = process.env, ...file }: NamedFilesRequest,
  { zone, config, keyText, into }: ZoneTarget,
): NamedFiles {
  const replacedGuards = completeHubPads(zone.value, hasOldGuard ? 'controller' : undefined);
  const derived = deriveSettings(zone, file.set, config.hostedPads).filter(
    ({ path }) => path[0] !== 'bridge',
  );
  const value = withoutBatteries(zone.value);
  // A file with several zones is written from these values.
  for (const pad of Array.isArray(value.pads) ? value.pads : []) pad.waitUntilClear = true;
  const boardPathOf = boardPathsIn(dirname(config.file));
  const files: EtcFile[] = [];
  const changes: Change[] = [];
  /** The board's path of the file that the setting `path` names, or null if it is not set. */
  const relocate = (path: Path): string | null => {
    const written = valueAt(value, path);
    if (typeof written !== 'string') return null;
    const onBoard = into + boardPathOf(written);
    const stays = written.replace(/^\.\//, '') === onBoard;
    if (!stays) changes.push({ path, to: `./${onBoard}` });
    return onBoard;
  };
  const addPublic = (at: string, who: string, content: Buffer): void => {
    files.push({ path: at.replaceAll('%id', who), content, isSecret: false });
  };
  const addSecret = (at: string, who: string, content: string | Buffer): void => {
    files.push({ path: at.replaceAll('%id', who), content: Buffer.from(content), isSecret: true });
  };

  const keyAt = relocate(['key', 'file']);
  if (keyAt === null) changes.push({ path: ['key'], to: { file: `./${into}${KEY_FILE}` } });
  const keyFile = keyAt ?? into + KEY_FILE;
  addSecret(keyFile, id, keyText);
  const pads = padsHostedBy(config, id);
  for (const pad of pads)
    addSecret(hostedKeyPath(keyFile, pad), pad, boardKey(config, pad, env).text);

  const passwordAt = relocate(['broker', 'passwordFile']);
  const ownEnv = { ...env, ROOST_BROKER_USER: '', ROOST_BROKER_PASSWORD: '' };
  for (const member of [id, ...pads]) {
    const { password } = memberCredentials(config, member, ownEnv);
    if (passwordAt !== null && password !== null) addSecret(passwordAt, member, `${password}\n`);
  }
  if (passwordAt !== null && monitor && passwordAt.includes('%id')) {
    const { password } = brokerCredentials(config, MONITOR_USER, ownEnv);
    addSecret(passwordAt, MONITOR_USER, `${password}\n`);
  }
  const authorityAt = relocate(['broker', 'caFile']);
  if (authorityAt !== null) addPublic(authorityAt, id, contentOf(config.broker.caFile!));

  if (config.hub === id && monitor && usesHub(config))
    addSecret(TOKENS_FILE, id, contentOf(tokensPath(config)));
  if (config.bridge) changes.push({ path: ['bridge'], to: undefined });
  // The board's copy has only its zone, in which a hub from another zone would be unknown.
  const isHubElsewhere = config.hub !== undefined && !config.boards.has(config.hub);
  if (isHubElsewhere) changes.push({ path: ['hub'], to: undefined });

  // Only the monitor needs the notification targets, whose URLs are secrets.
  if (!monitor && 'notify' in value) changes.push({ path: ['notify'], to: undefined });
  const pings: Change[] = [];
  for (const [index, path] of (monitor ? notifyPaths(value) : []).entries()) {
    const target = config.notify![index]!;
    // This monitor does not know that there is a hub, so its pings would hide the hub's failure.
    if (isHubElsewhere && 'format' in target && target.format === 'ping')
      pings.push({ path, to: undefined });
    else if ('urlFile' in target)
      addSecret(relocate([...path, 'urlFile'])!, id, contentOf(target.urlFile));
  }
  // Removing a target renumbers the later ones.
  changes.push(...pings.reverse());

  for (const { path, who, board } of boardsIn(value, config)) {
    if (board === undefined || !isWired(board)) continue;
    const at = relocate([...path, 'file']);
    if (at !== null) addPublic(at, who, contentOf(board.file));
  }
  // With the old guard, the pads' lines need the settings that `guard: hub` implies.
  const text = withWaitingPads(
    zone.isWritten && !hasOldGuard && replacedGuards.length === 0
      ? changedText(file, [...derived, ...changes])
      : newText(value, changes),
  );
  const battery = ownBattery(config, id);
  if (!battery) return { files, text, changes, value };
  const document = parseDocument(text);
  document.set('battery', document.createNode(battery, { flow: true }));
  return { files, text: String(document), changes, value: { ...value, battery } };
}

/**
 * A downgrade keeps the board's swarm file, and without `waitUntilClear`, release 0.7.0 would admit the
 * next robot while a dead one is on the pad.
 */
function withWaitingPads(text: string): string {
  const document = parseDocument(text);
  const pads = document.get('pads');
  const lines = isSeq(pads) ? pads.items.filter(isMap) : [];
  const omitting = lines.filter((pad) => !pad.has('waitUntilClear'));
  for (const pad of omitting) pad.set('waitUntilClear', true);
  return omitting.length === 0 ? text : document.toString({ lineWidth: 0 });
}

/** A board gets only what its robot uses, so that no other change to `battery` restarts it. */
function ownBattery(config: SwarmConfig, id: string): object | undefined {
  const robot = config.anonymous && id === IDENTICAL_ID ? config.roster.robots[0]!.id : id;
  const { battery } = robotCharging(config, robot);
  return battery && measuredEntry(battery);
}

/** Each member's board, with its path in the swarm file. */
function boardsIn(value: unknown, { anonymous, boards, roster }: SwarmConfig) {
  const listed = (['robots', 'pads'] as const).flatMap((kind) => {
    const list = valueAt(value, [kind]);
    if (!Array.isArray(list)) return [];
    return list.map(({ id }: { readonly id: string }, index) => {
      return { path: [kind, index, 'board'] as Path, who: id, board: boards.get(id) };
    });
  });
  if (!anonymous) return listed;
  const board = boards.get(roster.robots[0]!.id);
  return [{ path: ['robots', 'board'] as Path, who: IDENTICAL_ID, board }, ...listed];
}

function contentOf(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw configError(
      shownPath(path),
      code === 'ENOENT' ? 'file not found' : `cannot read the file (${code})`,
      'correct the path in the swarm file',
    );
  }
}

interface BoardKey {
  /** The content of the board's key file, with a trailing newline. */
  readonly text: string;
  /** A warning for the user, or null. */
  readonly warning: string | null;
}

/**
 * The member's own key if it can be derived, and otherwise a copy of the key file. Throws ConfigError
 * if there is no key for this member, or the member was revoked.
 */
export function boardKey(
  config: SwarmConfig,
  id: string,
  env: NodeJS.ProcessEnv = process.env,
): BoardKey {
  // Identical robots share one key, because per-member keys need names.
  const own = config.anonymous && id === IDENTICAL_ID ? null : ownKey(config, id, env);
  const key = own ?? fittingKey(config, id, ADMINISTRATOR_ID, env);
  const warning =
    own !== null || key.member === id
      ? null
      : `${id} gets a copy of the shared swarm key, so it cannot take part in key rotation; to give it its own key, run ` +
        'roost keygen --master and flash again (see docs/reference/without-hub.md)';
  return { text: `${formatKeyFile(key)}\n`, warning };
}

/**
 * Derives the key from the master key, or reads the member's file written by `roost join`. Returns
 * null if neither exists.
 */
function ownKey(config: SwarmConfig, id: string, env: NodeJS.ProcessEnv): KeyFile | null {
  if ('env' in config.key) return null;
  const { file } = config.key;
  const swarms = keyPath(file, ADMINISTRATOR_ID);
  if (existsSync(swarms) && existsSync(masterPathBeside(swarms))) {
    const administrator = openAdministrator(config, null, env);
    const member = findMember(config, id);
    if (stillRevoked(administrator.file, config.roster).includes(member))
      throw configError(
        shownPath(swarms),
        `${id} was revoked`,
        `if the robot was replaced or recovered, run ${commandFor('join', id, '--readmit --out -')} and flash again; otherwise delete its line`,
      );
    return memberFile(administrator, member);
  }
  const members = keyPath(file, id);
  return members === swarms || !existsSync(members) ? null : fittingKey(config, id, id, env);
}

/** The key file of `owner`. Throws ConfigError if the member `id` cannot use it. */
function fittingKey(
  config: SwarmConfig,
  id: string,
  owner: string,
  env: NodeJS.ProcessEnv,
): KeyFile {
  const key = loadKeyFile(config, owner, env);
  const mismatch = memberMismatch(key, config, id);
  if (mismatch) throw mismatch;
  return key;
}
