import { generateKeyPairSync } from 'node:crypto';
import { expect, test } from 'vitest';
import { NO_CREDENTIALS } from '../../../../firmware/mqtt/index.ts';
import { abortUpdate } from '../../../../tools/flash/ota/send-update.ts';
import { normalize, rejectionOf } from '../../../support/messages.ts';
import { QuirkyBroker } from '../../../support/quirky-broker.ts';

test('abortUpdate refuses a member that is online but has no update topics', async () => {
  const broker = await QuirkyBroker.start();
  const availability = 'roost/farm/robots/r1/availability';
  // Sent ahead of the SUBACK, so that the short wait cannot miss it.
  broker.onSubscribe = () => broker.publish(availability, 'online');
  const aborted = abortUpdate({
    url: [broker.url],
    credentials: NO_CREDENTIALS,
    owner: { swarm: 'farm', kind: 'robots', id: 'r1' },
    waitMs: 0,
    log() {},
    onBytes() {},
    key: generateKeyPairSync('ed25519').privateKey,
    signal: new AbortController().signal,
    timing: { connectMs: 50_000, presentMs: 1 },
  });
  expect(normalize(await rejectionOf(aborted))).toMatchInlineSnapshot(
    `"FlashError: r1 does not accept updates over MQTT; add update.publicKey to the swarm file, allow the update topics on the broker (see docs/reference/without-hub.md), and flash the board over SSH once"`,
  );
});
