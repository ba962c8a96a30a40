/**
 * Imports the MQTT client class directly. The package's entry point also loads HTTP, WebSockets and
 * SOCKS, which cost a member on a small board 5 MB and a third of its start-up time.
 */

import type { MqttClient } from 'mqtt';
import clientModule from 'mqtt/lib/client';
import { writeToStream } from 'mqtt-packet';

type ClientClass = new (...of: ConstructorParameters<typeof MqttClient>) => MqttClient;

// Otherwise the first packet allocates and keeps 65,536 Buffers: 7 MB.
writeToStream.cacheNumbers = false;

/** Node.js and bundlers resolve a CommonJS default export differently from the test runner. */
export const Client: ClientClass =
  typeof clientModule === 'function' ? clientModule : clientModule.default;
