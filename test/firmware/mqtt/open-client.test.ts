import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { generate } from 'mqtt-packet';
import { expect, onTestFinished, test } from 'vitest';
import { clientOpener } from '../../../firmware/mqtt/open-client.ts';
import { type BrokerAddress, parseBrokerUrl } from '../../../firmware/settings/broker-url.ts';

const CONNACK = generate({ cmd: 'connack', returnCode: 0, sessionPresent: false });

/** Connects to a server that accepts the client, and never closes its own side. */
async function connect() {
  const server = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const open = await clientOpener(parseBrokerUrl(`mqtt://127.0.0.1:${port}`) as BrokerAddress);
  const connection = open({ connectTimeout: 30_000 }, { user: null, password: null, ca: null });
  const [peer] = (await once(server, 'connection')) as [Socket];
  onTestFinished(() => {
    peer.destroy();
    server.close();
  });
  peer.on('error', () => {}).once('data', () => peer.write(CONNACK));
  await new Promise((resolve) => connection.client.once('connect', resolve));
  return { connection, socket: connection.client.stream as Socket, peer };
}

test('a reset aborts an open connection', async () => {
  const { connection, peer } = await connect();
  connection.reset();
  expect(await once(peer, 'error')).toMatchObject([{ code: 'ECONNRESET' }]);
});

test('a reset closes a socket that is just sending its FIN', async () => {
  const { connection, socket } = await connect();
  socket.end();
  await new Promise((resolve) => process.nextTick(resolve));
  connection.reset();
  expect(await once(socket, 'close')).toEqual([false]);
});
