/** Opens the links that the configuration names, and loads no other transport. */

import type { Radio } from '../../src/runtime/ports.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import type { OpenRadioOptions, RadioOpener } from './transport.ts';
import { transportOf } from './transports.ts';

export async function loadRadio({ links }: Pick<SwarmConfig, 'links'>): Promise<RadioOpener> {
  const openers = await Promise.all(links.map((link) => transportOf(link).load(link)));
  if (openers.length === 1) return openers[0]!;
  const { openRedundantRadio } = await import('./redundant-radio.ts');
  return (options) => openRedundantRadio(openers, options);
}

/**
 * Returns immediately, and opens the radio once its implementation is loaded. Until then the radio
 * behaves like one without a link: it drops what is sent.
 */
export function openRadio(options: OpenRadioOptions): { readonly radio: Radio } {
  let opened: Radio | null = null;
  let isClosed = false;
  const opening = loadRadio(options.config).then((open) => {
    if (!isClosed) opened = open(options).radio;
  });
  return {
    radio: {
      get mtuBytes() {
        return opened?.mtuBytes ?? 0;
      },
      send: (frame) => opened?.send(frame),
      async close() {
        isClosed = true;
        await (opened?.close() ?? opening);
      },
    },
  };
}
