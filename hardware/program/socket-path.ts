/**
 * The path of a program's Unix socket. The user chooses it, so anything may be there already:
 * Roost removes a socket that no process listens on, and nothing else.
 */

import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import {
  chmodSync,
  chownSync,
  lstatSync,
  mkdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
} from 'node:fs';
import { connect, type Server } from 'node:net';
import { dirname, join, resolve } from 'node:path';

/** The configured path cannot be used. The message says why, and how to fix it. */
export class SocketPathError extends Error {
  override readonly name = 'SocketPathError';
}

/** The longest path that fits into a Unix socket address. */
const MAX_PATH_BYTES = 107;
const FIX = 'set socket in the swarm file to an unused path, such as ./run/%id.sock';

/**
 * Why no socket can be created at this absolute path, with the fix; null if one can. Changes
 * nothing. An existing socket passes, since it may belong to the running member.
 */
export function socketPathProblem(path: string): string | null {
  try {
    const found = statSync(path, { throwIfNoEntry: false });
    if (found !== undefined && !found.isSocket()) return notASocket(path, found);
    const parent = fileAmongParents(path);
    if (parent !== null)
      return `cannot create the socket ${path}: ${parent} is not a directory; ${FIX}`;
    const long = [path, followLinks(path)].find((one) => Buffer.byteLength(one) > MAX_PATH_BYTES);
    if (long === undefined) return null;
    const what = `the socket path ${long} is longer than ${MAX_PATH_BYTES} bytes`;
    return `${what}; use a shorter path, such as /run/user/1000/r1.sock`;
  } catch (error) {
    return cannotOpen(path, error);
  }
}

/**
 * Makes `server` listen at the path, creating its folder. Returns the function that closes the
 * server. Rejects with SocketPathError.
 */
export async function listenAt(server: Server, path: string): Promise<() => Promise<void>> {
  const problem = socketPathProblem(path);
  if (problem !== null) throw new SocketPathError(problem);
  try {
    const target = followLinks(path);
    mkdirSync(dirname(target), { recursive: true });
    await removeIfStale(target);
    await once(server.listen(target), 'listening');
    const own = lstatSync(target);
    return () => close(server, target, own);
  } catch (error) {
    if (error instanceof SocketPathError) throw error;
    throw new SocketPathError(cannotOpen(path, error), { cause: error });
  }
}

function notASocket(path: string, found: Stats): string {
  const link = lstatSync(path).isSymbolicLink() ? 'a link to ' : '';
  const hint = found.isFile() ? ', or use program instead of socket to run this file' : '';
  return `${path} is ${link}${kindOf(found)}, not a socket, and was left unchanged; ${FIX}${hint}`;
}

function kindOf(found: Stats): string {
  if (found.isFile()) return 'a file';
  if (found.isDirectory()) return 'a directory';
  return found.isFIFO() ? 'a named pipe' : 'a device';
}

function cannotOpen(path: string, error: unknown): string {
  return `cannot open the socket ${path} (${(error as Error).message}); ${FIX}`;
}

function fileAmongParents(path: string): string | null {
  const parent = dirname(path);
  const found = statSync(parent, { throwIfNoEntry: false });
  if (found === undefined) return fileAmongParents(parent);
  return found.isDirectory() ? null : parent;
}

/** A link stays in place, and the socket is created where it points, which may not exist yet. */
function followLinks(path: string): string {
  if (!lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) return path;
  return followLinks(resolve(realpathSync(dirname(path)), readlinkSync(path)));
}

/** A killed process leaves its socket behind. Only a refused connection proves that it is stale. */
async function removeIfStale(path: string): Promise<void> {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (!found?.isSocket()) return;
  const error = await new Promise<NodeJS.ErrnoException | null>((done) => {
    const socket = connect(path, () => {
      socket.destroy();
      done(null);
    });
    socket.on('error', done);
  });
  if (error === null)
    throw new SocketPathError(
      `another process is listening on the socket ${path}; stop it, or ${FIX}`,
    );
  if (error.code !== 'ECONNREFUSED' && error.code !== 'ENOENT') throw error;
  if (!isReplaced(path, found)) rmSync(path, { force: true });
}

/** Closing a server unlinks its path unchecked, so a replacement is moved aside for that call. */
function close(server: Server, path: string, own: Stats): Promise<void> {
  const temporaryPath = join(dirname(path), `.roost-${randomUUID()}`);
  let isMoved = false;
  try {
    if (isReplaced(path, own)) {
      renameSync(path, temporaryPath);
      isMoved = true;
    }
  } catch {
    // Without the right to rename it, the server cannot unlink it either.
  }
  const closed = new Promise<void>((done) => server.close(() => done()));
  if (isMoved) renameSync(temporaryPath, path);
  return closed;
}

function isReplaced(path: string, socket: Stats): boolean {
  const now = lstatSync(path, { throwIfNoEntry: false });
  return now !== undefined && !(now.isSocket() && now.ino === socket.ino && now.dev === socket.dev);
}

/** Throws a SocketPathError if the group does not exist, or this user is not in it. */
export function shareSocket(path: string, group: string): void {
  const gid = groupId(group);
  try {
    chownSync(path, -1, gid);
    chmodSync(path, 0o660);
  } catch (error) {
    throw new SocketPathError(
      `cannot assign the socket ${path} to group ${group} (${(error as Error).message}); ` +
        `run sudo usermod -aG ${group} $USER and log in again, or remove group from the swarm file`,
      { cause: error },
    );
  }
}

function groupId(group: string): number {
  try {
    return Number(execFileSync('getent', ['group', group], { encoding: 'utf8' }).split(':')[2]);
  } catch (error) {
    throw new SocketPathError(
      `group ${group} does not exist on this computer; run sudo groupadd --system ${group}, or correct group in the swarm file`,
      { cause: error },
    );
  }
}
