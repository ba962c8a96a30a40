/**
 * The secrets on the administrator's machine: the swarm's key file and the master key. Every key
 * that a member gets is derived from them, either as a file (`roost join`) or over the air (`roost
 * rotate`, `roost revoke`).
 */

import { randomBytes } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import {
  ADMINISTRATOR_ID,
  configError,
  formatKeyFile,
  type KeyFile,
  keyPath,
  parseKeyFile,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import { StoreError } from '../../firmware/index.ts';
import { type KeyScope, loadKeyFile } from '../../firmware/member/index.ts';
import {
  acquireIdentity,
  describeFileError,
  IdentityTaken,
  replaceFile,
} from '../../firmware/store/index.ts';
import { isRobot, type MemberIndex, memberId, type Roster } from '../../src/protocol/index.ts';
import {
  KEY_BYTES,
  type KeyRing,
  LAST_KEY_ID,
  newestKey,
  type RingKey,
  withKey,
  withoutOlder,
} from '../../src/wire/keyring.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { kekOf, loadMaster, masterPathBeside } from './master.ts';

export interface Administrator {
  /** Path of the swarm's key file. */
  readonly path: string;
  readonly masterPath: string;
  readonly roster: Roster;
  /** The key file's current content. */
  readonly file: KeyFile;
  /** A member's current key-encryption key. */
  kekOf(member: MemberIndex): Uint8Array;
  /** Reads the key file again. Throws ConfigError. */
  reload(): void;
  /** Replaces the key file, durably. Rejects with a StoreError. */
  save(file: KeyFile): Promise<void>;
}

/** Throws ConfigError if this is not the administrator's machine. */
export function openAdministrator(
  config: KeyScope & { readonly roster: Roster },
  givenMaster: string | null,
  env: NodeJS.ProcessEnv = process.env,
): Administrator {
  const { key, roster, swarm, zone } = config;
  if ('env' in key)
    throw configError(
      `environment variable ${key.env}`,
      "the administrator's key must be stored in a file, so that a key rotation can update it",
      'set key: { file: ./swarm.key } in the swarm file, and unset the variable',
    );
  const path = keyPath(key.file, ADMINISTRATOR_ID);
  const load = (): KeyFile => {
    const loaded = loadKeyFile(config, ADMINISTRATOR_ID, env);
    if (loaded.member === null) return loaded;
    throw configError(
      shownPath(path),
      `this is the key file of the member ${loaded.member}, not the administrator's`,
      'run this command on the machine that has the administrator\'s key file; if that is lost, see "Replace lost keys" in docs/run/fleet.md',
    );
  };
  let file = load();
  const masterPath = givenMaster ?? masterPathBeside(path);
  const master = loadMaster(masterPath);
  return {
    path,
    masterPath,
    roster,
    get file() {
      return file;
    },
    kekOf(member) {
      const id = memberId(roster, member);
      return kekOf(master, { swarm, zone, id }, file.readmitted.get(id)?.times ?? 0);
    },
    reload() {
      file = load();
    },
    async save(next) {
      const text = formatKeyFile(next);
      // The new text replaces the only copy of the keys, so check that it parses.
      if (typeof parseKeyFile(text) === 'string')
        throw new StoreError(
          `${path} was not changed, because the new contents would not be a valid key file`,
        );
      try {
        // Resolve symlinks: replacing the link would leave a stale copy at its target.
        const real = realpathSync(path);
        await replaceFile(dirname(real), basename(real), Buffer.from(`${text}\n`));
      } catch (error) {
        throw new StoreError(describeFileError('save', path, error), { cause: error });
      }
      file = next;
    },
  };
}

/** A member's key file: the swarm's keys and the member's key-encryption key. */
export function memberFile(administrator: Administrator, member: MemberIndex): KeyFile {
  const { file, roster } = administrator;
  return {
    ...file,
    ring: withoutOlder(file.ring),
    member: memberId(roster, member),
    kek: administrator.kekOf(member),
    readmitted: new Map(),
  };
}

/** Readmits a revoked member with a new key-encryption key, effective from the next swarm key. */
export function withReadmitted(file: KeyFile, id: string): KeyFile {
  const times = (file.readmitted.get(id)?.times ?? 0) + 1;
  const afterKey = newestKey(file.ring).id;
  return { ...file, readmitted: new Map([...file.readmitted, [id, { times, afterKey }]]) };
}

/** The members that the next key revokes: those revoked now and not readmitted since. */
export function stillRevoked(file: KeyFile, roster: Roster): MemberIndex[] {
  const { id, revoked } = newestKey(file.ring);
  return revoked.filter((member) => {
    const readmitted = file.readmitted.get(memberId(roster, member));
    return readmitted === undefined || readmitted.afterKey < id;
  });
}

/** Whether a key rotation was started but not completed. */
export function isUnfinished({ keys }: KeyRing): boolean {
  return keys.length > 1;
}

/**
 * Returns the file with the next key. Reuses the key of an unfinished rotation if it revokes
 * exactly these members and none of them has it; otherwise generates one. Throws ConfigError when
 * key ids are exhausted.
 */
export function withNextKey(
  file: KeyFile,
  revoked: readonly MemberIndex[],
  overlapMs: number,
): KeyFile {
  const newest = newestKey(file.ring);
  // A member readmitted since then got this key in its file, although the key revokes it.
  const isOut = [...file.readmitted.values()].some(({ afterKey }) => afterKey === newest.id);
  const isSame = newest.revoked.join() === revoked.join();
  if (isUnfinished(file.ring) && isSame && !isOut) return file;
  if (newest.id >= LAST_KEY_ID)
    throw configError(
      "the administrator's key file",
      `cannot rotate the key, because the highest key number (${LAST_KEY_ID}) has been reached`,
      'create a new swarm, with a new key and an empty state directory for every member',
    );
  const key = Uint8Array.from(randomBytes(KEY_BYTES));
  const next: RingKey = { id: newest.id + 1, key, revoked, overlapMs };
  return { ...file, ring: withKey(file.ring, next) };
}

/** Lets each change build on the previous one. Throws an ExitError if another process holds the lock. */
export async function withKeyFileLock<T>(
  administrator: Administrator,
  act: () => Promise<T>,
): Promise<T> {
  const lock = await acquireIdentity(dirname(administrator.path), 'change-of-key').catch(
    (error: unknown) => {
      if (!(error instanceof IdentityTaken)) throw error;
      const who = error.pid === null ? '' : ` (process ${error.pid})`;
      throw new ExitError(
        `another key change is in progress${who}; wait for it to finish`,
        EXIT.config,
      );
    },
  );
  try {
    // The file was read before locking. Another process may have distributed a key since then.
    administrator.reload();
    return await act();
  } finally {
    await lock.release();
  }
}

/** Throws ConfigError for identical robots, whose one key file was copied before they had names. */
export function requirePerMemberKeys(
  { anonymous, roster, file }: SwarmConfig,
  members: readonly MemberIndex[],
): void {
  if (!anonymous || !members.some((member) => isRobot(roster, member))) return;
  throw configError(
    shownPath(file),
    'identical robots share one key file, so they cannot get individual keys or a new key while running',
    'to change the key, generate a new one and reflash all members with empty state directories (docs/reference/large-sites.md)',
  );
}
