/** The transport `radio: { serial: ... }`: each member has a radio module at a serial port. */

import type { LinkConfigs } from '../settings/swarm-config.ts';
import { dutyShareOf } from './serial/band.ts';
import type { SerialConfig } from './serial/modules.ts';
import type { Transport } from './transport.ts';

declare module '../settings/swarm-config.ts' {
  interface LinkConfigs {
    serial: {
      readonly serial: SerialConfig;
      /** The duty cycle, from 0 to 1. Null means that of the timing profile. */
      readonly dutyShare: number | null;
    };
  }
}

export const serialTransport: Transport<LinkConfigs['serial']> = {
  name: 'serial',
  title: 'a serial radio',
  example: '{ serial: { driver: transparent, path: /dev/ttyUSB0 } }',
  isSharedChannel: true,
  dutyShare: dutyShareOf,
  settings: ({ serialSettings }) => serialSettings,
  describe({ serial }) {
    const module = serial.driver === 'transparent' ? ` ${serial.module.kind}` : '';
    return `${serial.driver}${module} at ${serial.path}, ${serial.baud} baud`;
  },
  describeBriefly: ({ serial }) => `${serial.driver} at ${serial.path}`,
  toJson: ({ serial }) => ({ serial }),
  device: ({ serial }) => ({
    path: serial.path,
    setting: ['radio', 'serial', 'path'],
    standIn: 'ether',
  }),
  async load({ serial }) {
    const { openSerialTransport } = await import('./serial-radio.ts');
    return (options) => openSerialTransport(serial, options);
  },
};
