/** Lets the members of a group connect to a program's socket. */

import { execFileSync } from 'node:child_process';
import { chmodSync, chownSync } from 'node:fs';
import { SocketPathError } from './socket-path.ts';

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
