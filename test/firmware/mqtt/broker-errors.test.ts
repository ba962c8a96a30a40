/** The messages for a broker that cannot be used. */

import { once } from 'node:events';
import { truncateSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readAuthority } from '../../../firmware/mqtt/broker-access.ts';
import { parseBrokerUrl } from '../../../firmware/settings/broker-url.ts';
import {
  brokerError,
  CONNECTION_REFUSED,
  HTTP_NOT_FOUND,
  NOT_AUTHORIZED,
  NOT_TRUSTED,
} from '../../support/broker-error.ts';
import { normalize } from '../../support/messages.ts';
import { QuirkyBroker } from '../../support/quirky-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { linkTo } from './link.ts';

const folder = scratchFolder();

test.each<[what: string, url: string, error: object, caFile?: string]>([
  ['a refused WebSocket connection', 'ws://robot:secret@hub/mqtt', CONNECTION_REFUSED],
  ['an unknown host name', 'mqtt://hub', { code: 'ENOTFOUND' }],
  ['a temporary lookup failure', 'mqtt://hub', { code: 'EAI_AGAIN' }],
  ['a refused login', 'mqtt://robot:secret@hub', NOT_AUTHORIZED],
  ['a web server without MQTT', 'ws://hub/mqtt', HTTP_NOT_FOUND],
  ['an untrusted certificate', 'mqtts://hub', NOT_TRUSTED],
  ['a certificate of another CA', 'mqtts://hub', NOT_TRUSTED, 'ca.crt'],
])('the message for %s names the broker and the fix', (_what, url, error, caFile) => {
  expect(brokerError(url, error, caFile)).toMatchSnapshot();
});

test.each(['nonsense', 'mqtt://robot:secret@', 'mqtt://host/path'])(
  'the URL %s is refused',
  (url) => {
    expect(parseBrokerUrl(url)).toMatchSnapshot();
  },
);

test('a missing or invalid CA file is named with the fix', () => {
  const file = join(folder, 'ca.crt');
  expect(normalize(readAuthority(file))).toMatchSnapshot();
  writeFileSync(file, 'no certificate\n');
  expect(normalize(readAuthority(file))).toMatchSnapshot();
  truncateSync(file, 2 ** 31);
  expect(readAuthority(file)).toContain('size limit of 4 MB');
});

test('a link reports a broker that no longer answers its pings', async () => {
  const broker = await QuirkyBroker.start({ stalls: true });
  const [up, down] = [Promise.withResolvers<void>(), Promise.withResolvers<string>()];
  linkTo(broker.url, { timing: { keepaliveSeconds: 1 }, onUp: up.resolve, onDown: down.resolve });
  await up.promise;
  expect(normalize(await down.promise)).toMatchSnapshot();
});

test.each([
  ['closes the connection', 'busy', []],
  ['is unavailable', 'busy', [0x20, 2, 0, 3]],
  ['refuses the password', undefined, [0x20, 2, 0, 4]],
])('a link reports a broker that %s with the code %s', async (_what, code, reply) => {
  const server = createServer((socket) =>
    socket.on('error', () => {}).once('data', () => socket.end(Buffer.from(reply))),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const down = Promise.withResolvers<string | undefined>();
  linkTo(`mqtt://127.0.0.1:${(server.address() as AddressInfo).port}`, {
    onDown: (_reason, reported) => down.resolve(reported),
  });
  expect(await down.promise).toBe(code);
});
