import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { Client } from '../../../firmware/mqtt/open-client.ts';

test('the MQTT client’s packet library has its number cache disabled', () => {
  expect(Client.name).toBe('MqttClient');
  // As the client itself finds them: a second copy of the package would go its own way.
  const require = createRequire(import.meta.resolve('mqtt'));
  expect(require('mqtt-packet').writeToStream.cacheNumbers).toBe(false);
});
