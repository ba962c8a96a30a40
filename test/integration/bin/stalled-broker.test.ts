import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { generate, parser } from 'mqtt-packet';
import { expect, onTestFinished, test } from 'vitest';
import { EXIT } from '../../../tools/cli/errors.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { linkSwarm } from '../../tools/link-swarm.ts';

const scratch = scratchFolder();

test('a command gives up on a broker that stalls after each first subscription', async () => {
  const server = createServer((socket) => {
    const packets = parser();
    packets.on('packet', (packet) => {
      if (packet.cmd === 'connect')
        socket.write(generate({ cmd: 'connack', returnCode: 0, sessionPresent: false }));
      if (packet.cmd !== 'subscribe') return;
      const granted = packet.subscriptions.map(() => 0);
      socket.write(generate({ cmd: 'suback', messageId: packet.messageId!, granted }));
      packets.removeAllListeners('packet');
    });
    socket.on('data', (bytes: Buffer) => packets.parse(bytes)).on('error', () => {});
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const mqtt = `mqtt://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { roost } = linkSwarm(scratch, { mqtt }, { telemetry: { mqtt } });
  expect((await roost('hold', 'r1')).code).toBe(EXIT.unreachable);
}, 90_000);
