/**
 * Ensures one process per member. Two processes with one id would break every guarantee, because
 * each would grant votes and leases that the other does not know about.
 *
 * The lock is a socket in Linux's abstract namespace, named by a hash of folder and id. Listening
 * on it is atomic. It stays held while its process is frozen, and the kernel frees it however the
 * process exits. A lock file cannot do both. The lock is limited to one network namespace: two
 * containers that share a state folder do not see each other's locks.
 *
 * macOS has no abstract sockets, so there the socket is a file, which is taken over if it refuses
 * connections. Two processes that do so simultaneously may both succeed, so macOS is only for
 * trying Roost out.
 */

import { createHash } from 'node:crypto';
import { readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { attempt } from '../platform/errors.ts';
import { prepareFolder } from './disk.ts';
import { StoreError } from './store-error.ts';

/** Another process already runs as this member. The message is for the user. */
export class IdentityTaken extends Error {
  override readonly name = 'IdentityTaken';
  readonly id: string;
  readonly folder: string;
  /** The id of the other process, if it was recorded. */
  readonly pid: number | null;

  constructor(id: string, folder: string, pid: number | null) {
    const who = pid === null ? 'another process' : `process ${pid}`;
    const hint =
      pid === null ? 'stop it' : `stop it (kill ${pid}, or kill -9 ${pid} if it is frozen)`;
    super(
      `${id} is already running: ${who} is using the state in ${folder}; ` +
        `${hint}, or use a different ID or state directory`,
    );
    this.id = id;
    this.folder = folder;
    this.pid = pid;
  }
}

export interface Identity {
  /** Releases the lock. The identity is free when this resolves. */
  release(): Promise<void>;
}

/**
 * Rejects immediately with IdentityTaken if another process is this member, and with a StoreError on
 * a platform that has no identity lock.
 */
export async function acquireIdentity(
  stateFolder: string,
  id: string,
  platform: NodeJS.Platform = process.platform,
): Promise<Identity> {
  if (platform === 'win32')
    throw new StoreError(
      'robots and pads cannot run on Windows; use WSL (https://learn.microsoft.com/windows/wsl/install)',
    );
  prepareFolder(stateFolder);
  // Uses the real path, so that a link to the folder cannot bypass the lock.
  const folder = realpathSync(stateFolder);
  const pidPath = join(folder, `${id}.pid`);
  const address = await lockAddress(`${folder}\0${id}`, platform);

  const server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const taken = error.code === 'EADDRINUSE';
      reject(taken ? new IdentityTaken(id, folder, pidIn(pidPath)) : error);
    });
    server.listen(address, resolve);
  });
  server.on('error', () => {}); // For example too many open files: the lock still holds.
  server.unref();
  // The pid file only tells the user which process to stop. The store reports a full disk.
  attempt(() => writeFileSync(pidPath, `${process.pid}\n`));

  return {
    async release() {
      if (!server.listening) return;
      // A stale pid file is ignored, because its process no longer exists.
      attempt(() => rmSync(pidPath, { force: true }));
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

/** The socket address for a key. It is free unless a live process listens there. */
export async function lockAddress(key: string, platform = process.platform): Promise<string> {
  const name = createHash('sha256').update(key).digest('hex').slice(0, 32);
  if (platform === 'linux') return `\0roost-${name}`;
  // Socket paths are limited to about 100 characters.
  const path = join(tmpdir(), `roost-${name}`);
  const isHeld = await new Promise<boolean>((resolve) => {
    const socket = connect(path, () => resolve(true));
    socket.on('connect', () => socket.destroy());
    socket.on('error', () => resolve(false));
  });
  if (!isHeld) rmSync(path, { force: true });
  return path;
}

function pidIn(pidPath: string): number | null {
  const pid = Number(attempt(() => readFileSync(pidPath, 'utf8').trim()));
  return Number.isSafeInteger(pid) && pid > 0 && isAlive(pid) ? pid : null;
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'; // Owned by another user.
  }
}
