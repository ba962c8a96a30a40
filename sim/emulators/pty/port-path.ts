/**
 * The path of a virtual port: a symlink to a pty, at the location that the swarm file specifies. An
 * existing entry is replaced only if it is such a link, left by a process that has exited.
 */

import { createHash } from 'node:crypto';
import { lstatSync, readlinkSync, renameSync, statSync, symlinkSync, unlinkSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { dirname, resolve } from 'node:path';
import { errorMessage } from '../../../src/common/format.ts';

/** A port cannot be created. The message names the path, the problem and the fix. */
export class PortError extends Error {
  override readonly name = 'PortError';
}

const PTYS = '/dev/pts/';

/** A path that is locked against other ethers and boards until it is released. */
export class PortPath {
  readonly path: string;
  private readonly lock: Server;
  /** The link's target, while the link exists. */
  private device: string | null = null;

  private constructor(path: string, lock: Server) {
    this.path = path;
    this.lock = lock;
  }

  /** Rejects with PortError if the path is in use. `setting` names its source in the message. */
  static async take(path: string, setting: string): Promise<PortPath> {
    const full = resolve(path);
    checkPath(full, setting);
    return new PortPath(full, await lockFor(full));
  }

  /** Atomically points the link at this device. */
  pointAt(device: string): void {
    const next = `${this.path}.${process.pid}`;
    try {
      symlinkSync(device, next);
      renameSync(next, this.path);
    } catch (error) {
      throw new PortError(`cannot create ${this.path}: ${errorMessage(error)}; use another path`);
    }
    this.device = device;
  }

  /** Removes the link. */
  drop(): void {
    const { device, path } = this;
    this.device = null;
    if (device === null) return;
    try {
      if (readlinkSync(path) === device) unlinkSync(path);
    } catch {
      // The link was already removed.
    }
  }

  /** Removes the link and releases the lock. */
  release(): void {
    this.drop();
    this.lock.close();
  }
}

function checkPath(path: string, setting: string): void {
  const folder = dirname(path);
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
    throw new PortError(
      `cannot create ${path}: directory ${folder} not found; run mkdir -p ${folder}`,
    );
  }
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found === undefined) return;
  const fix = `use another path in ${setting}`;
  if (!found.isSymbolicLink()) {
    const what = found.isCharacterDevice()
      ? 'a device'
      : found.isDirectory()
        ? 'a directory'
        : 'a file';
    throw new PortError(`${path} already exists and is ${what}; ${fix}`);
  }
  const target = readlinkSync(path);
  if (!target.startsWith(PTYS)) {
    throw new PortError(`${path} already exists and is a symbolic link to ${target}; ${fix}`);
  }
}

/** The lock is an abstract socket, which the kernel frees however this process exits. */
function lockFor(path: string): Promise<Server> {
  const name = createHash('sha256').update(path).digest('hex').slice(0, 32);
  const server = createServer((socket) => socket.destroy());
  return new Promise((taken, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const isTaken = error.code === 'EADDRINUSE';
      const what = isTaken
        ? 'it is in use by another roost ether or roost board process'
        : errorMessage(error);
      reject(
        new PortError(
          `cannot create ${path}: ${what}; stop the other process, or use another path`,
        ),
      );
    });
    server.listen(`\0roost-port-${name}`, () => {
      server.on('error', () => {}); // too many open files: the lock still holds
      server.unref();
      taken(server);
    });
  });
}
