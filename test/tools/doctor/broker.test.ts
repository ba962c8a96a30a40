import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NO_CREDENTIALS } from '../../../firmware/mqtt/index.ts';
import { brokerRow } from '../../../tools/doctor/broker.ts';
import type { Row } from '../../../tools/doctor/row.ts';
import { normalize } from '../../support/messages.ts';
import { QuirkyBroker } from '../../support/quirky-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { linkSwarm } from '../link-swarm.ts';

const scratch = scratchFolder();

test('the broker row fails after 3 s if the server never responds', async () => {
  const silent = createServer((socket) => socket.on('error', () => {}));
  await once(silent.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void silent.close());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const url = `mqtt://127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const row = brokerRow('radio', url, { swarm: 'farm', id: null, credentials: NO_CREDENTIALS }, 25);
  await once(silent, 'connection');
  await vi.advanceTimersByTimeAsync(3000);
  const { status, detail } = await row;
  expect(status).toBe('fail');
  expect(normalize(detail)).toMatchInlineSnapshot(
    `"mqtt://127.0.0.1:<port> did not respond within 3 s"`,
  );
});

test('doctor reports a valid key, and lists the broker features that passed', async () => {
  const { url: mqtt } = await QuirkyBroker.start();
  const { roost } = linkSwarm(scratch, { mqtt }, { telemetry: { mqtt, vda5050: '2.1' } });
  const rows: Row[] = JSON.parse((await roost('doctor', '--json')).stdout).rows;
  const detailOf = (name: string) => rows.find(({ check }) => check.includes(name))!.detail;
  expect(detailOf('key')).toMatchInlineSnapshot(`"swarm.key is valid"`);
  expect(detailOf('telemetry').split('; ').at(-1)).toMatchInlineSnapshot(
    `"passed: retained messages, last wills, VDA 5050 topics, messages of 5000 bytes"`,
  );
});
