/**
 * Opens a zone's radio for the administrator, who is not a member but must reach the members:
 * through their broker, or through a matching module on this machine.
 */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { realTimeline } from '../../firmware/index.ts';
import { ADMINISTRATOR_USER, brokerCredentials } from '../../firmware/mqtt/index.ts';
import { openRadio } from '../../firmware/radio/index.ts';
import type { Radio, RadioListener } from '../../src/runtime/ports.ts';

/** Replaces `%id` in the path of the administrator's port. */
export const ADMINISTRATOR_PORT = 'administrator';

/** `onNotice` receives messages for the operator. */
export function openZoneRadio(
  config: SwarmConfig,
  listener: RadioListener,
  onNotice: (text: string) => void,
): Radio {
  const timeline = realTimeline();
  const { radio } = openRadio({
    config,
    id: ADMINISTRATOR_PORT,
    credentials: brokerCredentials(config, ADMINISTRATOR_USER),
    listener,
    timeline,
    onNotice,
    onUnsent: (reason) => onNotice(`cannot send a frame: ${reason}`),
  });
  return {
    get mtuBytes() {
      return radio.mtuBytes;
    },
    send: (frame) => radio.send(frame),
    async close() {
      await radio.close();
      timeline.close();
    },
  };
}
