/** One-shot commands with a list of nodes, of which some are dead, frozen or refuse the user. */

import { generateKeyPairSync } from 'node:crypto';
import { connectAsync } from 'mqtt';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { NO_CREDENTIALS } from '../../../firmware/mqtt/index.ts';
import { createTelemetry } from '../../../firmware/telemetry/telemetry.ts';
import { abortUpdate } from '../../../tools/flash/ota/send-update.ts';
import { roost } from '../../bin/run-roost.ts';
import {
  brokerError,
  CONNECTION_REFUSED,
  NO_CONNACK,
  NOT_AUTHORIZED,
} from '../../support/broker-error.ts';
import { freePort } from '../../support/free-port.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const folder = scratchFolder();
const R1 = { swarm: 'orchard', kind: 'robots', id: 'r1' } as const;
const brokers: Mosquitto[] = [];
let urls: Record<'dead' | 'frozen' | 'strict' | 'good', string>;

beforeAll(async () => {
  for (const options of [{}, { users: { other: 'password' } }, {}])
    brokers.push(await startMosquitto(options));
  const [frozen, strict, good] = brokers as [Mosquitto, Mosquitto, Mosquitto];
  process.kill(frozen.pid!, 'SIGSTOP');
  const dead = `mqtt://127.0.0.1:${await freePort()}`;
  urls = { dead, frozen: frozen.url, strict: strict.url, good: good.url };
  await roost(['init', '--swarm', 'orchard', '--broker', good.url], { cwd: folder });
});
afterAll(() => Promise.all(brokers.map((broker) => broker.dispose())));

const withSecret = (url: string) => url.replace('//', '//me:secret@');

function command(nodes: readonly string[], ...args: string[]) {
  const set = `telemetry.mqtt=[${nodes.map(withSecret)}]`;
  return roost([...args, '--set', set], { cwd: folder });
}

function abort(url: readonly string[]) {
  return abortUpdate({
    ...{ url, credentials: NO_CREDENTIALS, owner: R1, waitMs: 0, log() {}, onBytes() {} },
    key: generateKeyPairSync('ed25519').privateKey,
    signal: new AbortController().signal,
    timing: { connectMs: 1 },
  });
}

test.concurrent('members and commands use the last node if only that one works', async () => {
  const nodes = Object.values(urls);
  const obeyed: string[] = [];
  let isUp = false;
  const member = createTelemetry({
    ...{ url: nodes, ...R1 },
    log: { info: () => (isUp = true), warn() {} },
    onCommand({ verb }) {
      obeyed.push(verb);
      return verb === 'hold' ? { status: 'ok' } : { status: 'error', error: 'not today' };
    },
  });
  try {
    member.state({ v: 1, zone: 'main', leader: 'r1', epoch: 1 });
    const client = await connectAsync(urls.good);
    await client.publishAsync('roost/orchard/robots/r9/state', '{}', { retain: true, qos: 1 });
    await client.endAsync();
    await until('r1 has connected', () => isUp, 60_000);
    const [top, hold, remove, clean, update] = await Promise.all([
      command(nodes, 'top', '--json'),
      command(nodes, 'hold', 'r1'),
      command(nodes, 'member', 'remove', 'r2'),
      command(nodes, 'clean'),
      abort(nodes).catch((error: unknown) => error),
    ]);
    expect(JSON.parse(top.stdout).robots.r1).toMatchObject({ online: true, leader: 'r1' });
    expect(hold).toMatchObject({ code: 0, stderr: '' });
    // Only the state of r1 shows that the other robots are absent.
    expect(remove.stderr).toContain('--switched-off r2,r3');
    expect(clean.stdout).toContain(' roost/orchard/robots/r9/state');
    expect(update).toMatchObject({
      kind: 'refused',
      message: expect.stringContaining('update.publicKey'),
    });
    expect(obeyed.filter((verb) => verb !== 'member')).toEqual(['hold']);
  } finally {
    await member.close();
  }
});

test.concurrent('if no node works, the error names each one without secrets', async () => {
  const nodes = [urls.dead, urls.frozen, urls.strict];
  const [update, ...outcomes] = await Promise.all([
    abort(nodes.map(withSecret)).catch((error: Error) => error.message),
    ...['top --json', 'hold r1', 'shutdown', 'clean', 'member remove r2 --patience 1s'].map(
      (line) => command(nodes, ...line.split(' ')),
    ),
  ]);
  expect(outcomes.map(({ code }) => code)).toEqual([4, 4, 4, 4, 4]);
  for (const message of [update, ...outcomes.map(({ stderr }) => stderr)]) {
    const positions = [CONNECTION_REFUSED, NO_CONNACK, NOT_AUTHORIZED].map((error, index) =>
      message.indexOf(brokerError(nodes[index]!, error)),
    );
    expect(positions, message).not.toContain(-1);
    expect(positions).toEqual(positions.toSorted((a, b) => a - b));
    expect(message).not.toContain('secret');
  }
});
