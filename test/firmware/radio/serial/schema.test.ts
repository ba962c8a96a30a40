import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { checkAgainst } from '../../../../firmware/config/shape.ts';
import { serialConfigOf, serialSchema } from '../../../../firmware/radio/serial/schema.ts';

/** The configuration, or what the user is told. */
function read(yaml: string) {
  const checked = checkAgainst(serialSchema, { radio: { serial: parse(yaml) } }, [
    'radio',
    'serial',
  ]);
  if (!Array.isArray(checked)) return serialConfigOf(checked);
  return checked.map(({ what, fix }) => `${what}: ${fix}`);
}

const at = 'path: /dev/ttyUSB0';

describe('a minimal file gets the manufacturer’s default speeds', () => {
  test.each([
    ['driver: transparent', { driver: 'transparent', baud: 9600, module: { kind: 'plain' } }],
    ['driver: transparent, module: sik', { driver: 'transparent', baud: 57_600 }],
    ['driver: reyax', { driver: 'reyax', baud: 115_200 }],
    ['driver: xbee', { driver: 'xbee', baud: 115_200 }],
    ['driver: xbee, baud: 9600', { baud: 9600 }],
  ])('%s', (yaml, wanted) => {
    expect(read(`{ ${yaml}, ${at} }`)).toMatchObject({ path: '/dev/ttyUSB0', ...wanted });
  });
});

describe('all settings are loaded', () => {
  test.each([
    [
      'driver: transparent, module: hc12, channel: 21, powerDbm: -1, mode: FU3, lines: { set: rts }',
      { module: { kind: 'hc12', setLine: 'rts', channel: 21, powerDbm: -1, mode: 'FU3' } },
    ],
    [
      'driver: transparent, module: e22, channel: 65, network: 7, address: 65535, airRate: 4800, ' +
        'powerDbm: 22, listen: false, lines: { set: dtr, aux: cts }',
      {
        auxLine: 'cts',
        module: {
          kind: 'e22',
          setLine: 'dtr',
          channel: 65,
          network: 7,
          address: 65_535,
          airRate: 4800,
          powerDbm: 22,
          listen: false,
        },
      },
    ],
    [
      'driver: transparent, module: e32, channel: 6, address: 0, airRate: 300, powerDbm: 30, lines: { set: rts }',
      {
        auxLine: null,
        module: { kind: 'e32', setLine: 'rts', channel: 6, address: 0, airRate: 300, powerDbm: 30 },
      },
    ],
    [
      'driver: transparent, module: sik, network: 25, airRate: 64000, powerDbm: 20',
      { module: { kind: 'sik', network: 25, airRate: 64_000, powerDbm: 20 } },
    ],
    [
      'driver: reyax, address: 1, network: 18, frequencyMhz: 868.5, spreadingFactor: 7, powerDbm: 22',
      {
        module: {
          address: 1,
          network: 18,
          frequencyMhz: 868.5,
          powerDbm: 22,
          lora: { spreadingFactor: 7, bandwidthKhz: 125, codingRate: 1, preambleSymbols: null },
        },
      },
    ],
    ['driver: reyax', { module: { lora: null, address: null } }],
    [
      'driver: reyax, bandwidthKhz: 500, codingRate: 4, preambleSymbols: 8',
      {
        module: {
          lora: { spreadingFactor: 9, bandwidthKhz: 500, codingRate: 4, preambleSymbols: 8 },
        },
      },
    ],
    [
      'driver: xbee, channel: 26, network: 0x3332, address: 2, powerLevel: 0',
      { module: { channel: 26, network: 0x3332, address: 2, powerLevel: 0 } },
    ],
  ])('%s', (yaml, wanted) => {
    expect(read(`{ ${yaml}, ${at} }`)).toMatchObject(wanted);
  });
});

describe('an invalid setting is reported with a fix', () => {
  test.each<[yaml: string]>([
    [`{ driver: transparent, ${at}, chanel: 3 }`],
    ['{ driver: transparent }'],
    [`{ driver: serial, ${at} }`],
    [`{ driver: xbee, ${at}, channel: 3 }`],
    [`{ driver: transparent, module: hc12, ${at}, powerDbm: 15, lines: { set: rts } }`],
    [`{ driver: transparent, module: hc12, ${at}, baud: 10000 }`],
    [`{ driver: transparent, module: hc12, ${at}, network: 3, lines: { set: rts } }`],
    [`{ driver: transparent, ${at}, channel: 3 }`],
    [`{ driver: transparent, module: e32, ${at}, airRate: 2400 }`],
    [`{ driver: reyax, ${at}, module: hc12 }`],
    [`{ driver: xbee, ${at}, lines: { set: rts } }`],
    [`{ driver: transparent, module: hc12, ${at}, lines: { aux: cts } }`],
    [`{ driver: transparent, module: e22, ${at}, lines: { set: cts } }`],
  ])('%s', (yaml) => {
    expect(read(yaml)).toMatchSnapshot();
  });
});
