/** Whatever a port gives, at whatever moment, a radio neither throws nor falls silent for good. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { SerialConfig } from '../../../../firmware/radio/serial/modules.ts';
import type { FakeModule } from '../../../support/radio-modules.ts';
import {
  ascii,
  FakeEbyte,
  FakeHc12,
  FakePlain,
  FakeReyax,
  FakeXbee,
} from '../../../support/radio-modules.ts';
import { configOf, rigOn } from './rig.ts';

const SET = { set: 'rts' } as const;
const E22 = { channel: 3, network: 1, address: 2, airRate: 4800, powerDbm: 10, listen: true };
const REYAX = { baud: 9600, address: 4, network: 3, frequencyMhz: 868, powerDbm: 5 };
const XBEE = { baud: 9600, channel: 12, network: 5, address: 1, powerLevel: 2 };

const families: [name: string, config: SerialConfig, make: () => FakeModule][] = [
  ['a plain module', configOf('plain'), () => new FakePlain()],
  [
    'an HC-12',
    configOf('hc12', { lines: SET, channel: 4, powerDbm: 5, mode: 'FU3' }),
    () => new FakeHc12(),
  ],
  [
    'an E22',
    configOf('e22', { ...E22, lines: { ...SET, aux: 'cts' } }),
    () => new FakeEbyte('e22'),
  ],
  ['a RYLR module', configOf('reyax', REYAX), () => new FakeReyax()],
  ['an XBee', configOf('xbee', XBEE), () => new FakeXbee()],
];

/** Bytes at random, and bits of what the modules say. */
const noise = fc.oneof(
  fc.uint8Array({ maxLength: 300 }),
  fc
    .array(
      fc.constantFrom(
        '+RCV=',
        '0,240,',
        '+OK\r\n',
        '+ERR=',
        '\r\n',
        '+READY',
        'OK',
        'ERROR\r\n',
        'OK+RX',
        '~\x00\x05\x88',
        '~\x00\x03\x89\x01\x00',
        '~\xff\xff',
        '}',
        '\x00',
        '\xc1\x00\x07',
        '\xff',
      ),
      { maxLength: 30 },
    )
    .map((parts) => ascii(parts.join(''))),
);

describe.each(families)('%s', (_name, config, make) => {
  test('that sends garbage comes up once it responds normally again', async () => {
    const moments = fc.array(fc.tuple(noise, fc.integer({ min: 0, max: 400 })), { maxLength: 12 });
    await fc.assert(
      fc.property(moments, async (all) => {
        const module = make();
        module.baud = config.baud;
        const { time, plug, links, radio } = rigOn(config, module);
        for (const [bytes, forMs] of all) {
          await time.pass(forMs);
          plug.give(bytes);
          radio.send(Uint8Array.of(1, 2, 3));
        }
        for (let i = 0; i < 60 && links.at(-1) !== 'up'; i++) await time.pass(1000);
        expect(links.at(-1)).toBe('up');
        await time.resolve(radio.close());
      }),
      { numRuns: 25 },
    );
  });
});
