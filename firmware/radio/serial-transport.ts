/** The transport `radio: { serial: ... }`: each member has a radio module at a serial port. */

import type { LinkConfigs } from '../config/swarm-config.ts';
import { dutyShareOf } from './serial/band.ts';
import type { Transport } from './transport.ts';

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
