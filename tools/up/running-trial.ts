/**
 * Lets other commands find the trial of a swarm file. The trial listens on a socket that is named
 * after the file's real path. The kernel closes it however the process exits, so it is never stale.
 */

import { once } from 'node:events';
import { existsSync, realpathSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { lockAddress } from '../../firmware/store/index.ts';

const addressOf = (file: string): Promise<string> => lockAddress(`trial\0${realpathSync(file)}`);

/** Hands out the trial's overrides until this process exits. False if the file has another trial. */
export async function announceTrial(file: string, set: readonly string[]): Promise<boolean> {
  const server = createServer((socket) => socket.on('error', () => {}).end(JSON.stringify(set)));
  try {
    await once(server.unref().listen(await addressOf(file)), 'listening');
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return false;
    throw error;
  }
}

/** The stream of the overrides as JSON, or null without a trial. A suspended trial also connects. */
export async function connectToTrial(file: string): Promise<Socket | null> {
  if (!existsSync(file)) return null;
  const socket = connect(await addressOf(file));
  try {
    await once(socket, 'connect');
    return socket;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ECONNREFUSED' || code === 'ENOENT') return null;
    throw error;
  }
}

/** These variables would override the trial's settings, also in the members' processes. */
export function forgetRealSwarm(): void {
  delete process.env.ROOST_KEY;
  delete process.env.ROOST_STATE;
}
