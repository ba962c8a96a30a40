/** `openRadio` returns before the transport's implementation is loaded. */

import { expect, test, vi } from 'vitest';
import type { BrokerLinkOptions } from '../../../firmware/mqtt/broker-link.ts';
import { systemRandom } from '../../../firmware/platform/random.ts';
import { openRadio } from '../../../firmware/radio/open-radio.ts';
import { NO_CREDENTIALS } from '../../../firmware/settings/broker-url.ts';
import type { SwarmConfig } from '../../../firmware/settings/swarm-config.ts';

function open() {
  const link = { publish: vi.fn(() => true), assure: () => true, close: vi.fn(async () => {}) };
  const openLink = vi.fn((_options: BrokerLinkOptions) => link);
  const { radio } = openRadio({
    config: {
      swarm: 's',
      zone: 'z',
      links: [{ mqtt: 'mqtt://broker.invalid' }],
    } as unknown as SwarmConfig,
    id: 'r1',
    credentials: NO_CREDENTIALS,
    listener: { onFrame() {}, onDrop() {}, onLink() {} },
    timeline: { nowMs: 0, at() {} },
    platform: { random: systemRandom(), openLink, openPort: vi.fn() },
    onNotice() {},
    onUnsent() {},
  });
  return { radio, link, openLink };
}

test('frames are dropped until the transport is loaded, and sent afterwards', async () => {
  const { radio, link, openLink } = open();
  radio.send(Uint8Array.of(1));
  await vi.waitFor(() => expect(openLink).toHaveBeenCalledOnce(), { timeout: 30_000 });
  radio.send(Uint8Array.of(2));
  await radio.close();
  const topic = new TextEncoder().encode('roost/s/radio/z');
  expect(link.publish.mock.calls).toEqual([[topic, Uint8Array.of(2), false]]);
  expect(link.close).toHaveBeenCalledOnce();
});

test('a radio that is closed before its transport is loaded never opens', async () => {
  const { radio, openLink } = open();
  await radio.close();
  expect(openLink).not.toHaveBeenCalled();
});
