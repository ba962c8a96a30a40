/** Swarm files with any links, for the tests of the commands. */

import { createSocket, type Socket } from 'node:dgram';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { loadSwarm } from '../../firmware/config/load.ts';
import { roostHere } from '../bin/roost-here.ts';
import { freePort } from '../support/free-port.ts';
import { writeSwarm } from '../support/owner-folder.ts';

/** A swarm of r1, r2 and p1 in a new folder below `scratch`. */
export function linkSwarm(scratch: string, radio: unknown, more: object = {}) {
  const folder = mkdtempSync(join(scratch, 'swarm-'));
  const settings = Object.entries({ radio, ...more }).map(([key, value]) => [
    key,
    JSON.stringify(value),
  ]);
  const file = writeSwarm(folder, Object.fromEntries(settings));
  return {
    folder,
    file,
    config: () => loadSwarm(file, { env: {} }),
    roost: (...args: string[]) => roostHere(args, { cwd: folder }),
  };
}

/** A UDP link with a free loopback port for each member. */
export async function loopbackUdp() {
  const ports = { r1: await freePort(), r2: await freePort(), p1: await freePort() };
  const addresses = Object.entries(ports).map(([id, port]) => [id, `127.0.0.1:${port}`]);
  return { ports, link: { udp: Object.fromEntries(addresses) } };
}

/** Holds a UDP port until the test ends. */
export async function holdUdpPort(port: number, host = '127.0.0.1'): Promise<Socket> {
  const socket = createSocket('udp4');
  await new Promise<void>((resolve) => socket.bind(port, host, resolve));
  onTestFinished(() => void socket.close());
  return socket;
}

/** The URL of a loopback port on which nothing listens. */
export async function absentBroker(scheme = 'mqtt'): Promise<string> {
  return `${scheme}://127.0.0.1:${await freePort()}`;
}
