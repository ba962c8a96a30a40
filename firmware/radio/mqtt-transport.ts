/** The transport `radio: { mqtt: URL }`: one topic of a broker carries the frames of a zone. */

import { shownUrl } from '../settings/broker-url.ts';
import type { LinkConfigs } from '../settings/swarm-config.ts';
import type { Transport } from './transport.ts';

export const mqttTransport: Transport<LinkConfigs['mqtt']> = {
  name: 'mqtt',
  title: 'MQTT',
  example: '{ mqtt: "mqtt://localhost:1883" }',
  isSharedChannel: false,
  isRepeatable: true,
  settings: ({ brokerUrl }) => ({
    schema: brokerUrl('The URL of the MQTT broker that carries the messages between members.'),
    resolve: (url: string) => ({ mqtt: url }),
  }),
  describe: ({ mqtt }) => shownUrl(mqtt),
  toJson: ({ mqtt }) => ({ mqtt: shownUrl(mqtt) }),
  brokerUrl: ({ mqtt }) => mqtt,
  async load({ mqtt }) {
    const { openMqttRadio } = await import('./mqtt-radio.ts');
    return ({ config, id, credentials, listener, platform }) => ({
      radio: openMqttRadio({
        url: mqtt,
        credentials,
        topic: `roost/${config.swarm}/radio/${config.zone}`,
        connect: { clientName: `roost-${id}` },
        listener,
        openLink: platform?.openLink,
      }),
      serial: null,
    });
  },
};
