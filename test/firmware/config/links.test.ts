/** `radio` as a list of links. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { schemaJson } from '../../../firmware/config/file-schema.ts';
import { loadZones } from '../../../firmware/config/load.ts';
import { complaints, type Lines, withLines } from './complaint.ts';

const { errorOf, load, folder, file } = complaints();

const A = '{ mqtt: "mqtt://a.invalid" }';
const B = '{ mqtt: "mqtt://b.invalid" }';
const UDP = '{ udp: "%id.invalid:7440" }';
const SERIAL = '{ serial: { driver: reyax, path: ./ports/%id } }';
const PLUG = 'pads: [{ id: p1, board: { plug: tasmota, topic: one } }]';

const list = (...links: string[]): Lines => ({
  radio: ['radio:', ...links.map((link) => `  - ${link}`)].join('\n'),
});

describe('a list of links', () => {
  test.each([A, UDP, SERIAL])('with only %s means the same as the plain form', (link) => {
    const telemetry = `telemetry: ${A}`;
    expect(load({ ...list(link), telemetry })).toEqual(
      load({ radio: `radio: ${link}`, telemetry }),
    );
  });

  test('keeps its order, and resolves relative paths', () => {
    expect(load(list(A, SERIAL, UDP, B)).links).toMatchObject([
      { mqtt: 'mqtt://a.invalid' },
      { serial: { path: join(folder, 'ports/%id') } },
      { udp: '%id.invalid:7440' },
      { mqtt: 'mqtt://b.invalid' },
    ]);
  });

  test('has the timing of its serial link, wherever that is listed', () => {
    const { timing } = load(list(SERIAL));
    expect(load(list(A, SERIAL)).timing).toEqual(timing);
    expect(load(list(SERIAL, UDP)).timing).toEqual(timing);
    expect(load(list(A, UDP)).timing).toEqual(load({}).timing);
  });

  test('has a gateway only if it has a serial link and names one', () => {
    const gateway = (links: Lines, more = '') =>
      load({ ...links, telemetry: `telemetry: { mqtt: "mqtt://t.invalid"${more} }` }).telemetry!
        .gateway;
    expect(gateway(list(A, SERIAL))).toBeNull();
    expect(gateway(list(A, SERIAL), ', gateway: r2')).toBe('r2');
    expect(gateway(list(A, B), ', gateway: r2')).toBeNull();
  });

  test('of a zone replaces the shared list, and %zone applies in it', () => {
    const zones = `zones: { east: {}, west: { radio: [${B}, { mqtt: "mqtt://%zone.invalid" }] } }`;
    const members = {
      robots: 'robots: [{ id: "%zone-r", board: virtual }]',
      pads: 'pads: [{ id: "%zone-p", board: virtual }]',
    };
    writeFileSync(file, withLines({ ...list(A, B), ...members, zone: zones }));
    expect(loadZones(file, { env: {} }).map(({ links }) => links.map(({ mqtt }) => mqtt))).toEqual([
      ['mqtt://a.invalid', 'mqtt://b.invalid'],
      ['mqtt://b.invalid', 'mqtt://west.invalid'],
    ]);
  });

  test('may give each broker its own user', () => {
    const links = list('{ mqtt: "mqtt://one:x@a.invalid" }', '{ mqtt: "mqtts://two:y@b.invalid" }');
    expect(errorOf({ ...links, broker: 'broker: { caFile: ./ca.crt }' })).toBe('nothing');
  });

  test('gives a smart plug its broker, even if that is not the first link', () => {
    expect(errorOf({ ...list(UDP, A), pads: PLUG })).toBe('nothing');
  });

  test('is in the JSON Schema', () => {
    const { radio } = JSON.parse(schemaJson()).properties;
    const link = { type: 'object', minProperties: 1, maxProperties: 1 };
    expect(radio.anyOf).toMatchObject([link, { type: 'array', maxItems: 4, items: link }]);
  });
});

describe('--set', () => {
  test('selects a link by its transport or by its index', () => {
    const url = 'mqtt://c.invalid';
    const { links } = load(list(SERIAL, A), [`radio.mqtt=${url}`, 'radio.serial.path=/dev/x']);
    expect(links).toMatchObject([{ serial: { path: '/dev/x' } }, { mqtt: url }]);
    expect(load(list(A, B), [`radio.1.mqtt=${url}`]).links[1]).toEqual({ mqtt: url });
  });

  test('takes an IPv6 address without quotes', () => {
    const udp = { r1: '[::1]:7441', r2: '[::1]:7442', p1: '[::1]:7443' };
    const { links } = load(list(A, JSON.stringify({ udp })), ['radio.udp.r1=[::1]:9000']);
    expect(links[1]).toEqual({ udp: { ...udp, r1: '[::1]:9000' } });
  });

  test('takes a value that begins with %id without quotes', () => {
    const udp = '%id.invalid:9000';
    expect(load(list(A, UDP), [`radio.udp=${udp}`]).links[1]).toEqual({ udp });
  });

  test('replaces a list with one link, and one link with a list', () => {
    expect(load(list(A, B), [`radio=${UDP}`]).links).toHaveLength(1);
    expect(load({}, [`radio=[${A}, ${UDP}]`]).links).toHaveLength(2);
  });
});

test.each<[string, Lines, ...string[]]>([
  ['an empty list', { radio: 'radio: []' }],
  ['five links', list(A, B, UDP, SERIAL, '{ mqtt: "mqtt://c.invalid" }')],
  ['a bare URL', { radio: 'radio: mqtt://user:secret@a.invalid' }],
  ['a bare URL as a link', list(A, 'mqtt://user:secret@b.invalid')],
  ['an empty link', list(A, '')],
  ['a link without a transport', list(A, '{}')],
  ['a list of URLs below mqtt', { radio: 'radio: { mqtt: [mqtt://a.invalid, mqtt://b.invalid] }' }],
  ['a misspelled transport', list(A, '{ upd: "%id.invalid:7440" }')],
  [
    'two transports in one link',
    list('{ mqtt: "mqtt://u:secret@a.invalid", udp: "%id.invalid:7440" }'),
  ],
  ['an invalid URL', list(A, '{ mqtt: "http://b.invalid" }')],
  ['an invalid serial setting', list(A, '{ serial: { driver: reyax, path: p, baud: fast } }')],
  ['the same broker twice', list(A, '{ mqtt: "mqtt://user:secret@A.invalid:1883" }')],
  ['two serial links', list(SERIAL, '{ serial: { driver: xbee, path: p } }')],
  ['two UDP links', list(UDP, '{ udp: "%id.invalid:7441" }')],
  ['the timing of a network with a serial link', { ...list(A, SERIAL), timing: 'timing: wifi' }],
  [
    'a repeater without a serial link',
    { ...list(A, UDP), pads: 'pads: [{ id: p1, board: virtual, relay: true }]' },
  ],
  [
    'an unknown gateway',
    { ...list(A, SERIAL), telemetry: 'telemetry: { mqtt: "mqtt://t.invalid", gateway: r9 }' },
  ],
  ['a plug without a broker', { ...list(UDP, SERIAL), pads: PLUG }],
  [
    'a user in the second URL and in broker',
    { ...list(A, '{ mqtt: "mqtt://u:secret@b.invalid" }'), broker: 'broker: { user: "%id" }' },
  ],
  ['--set with two brokers', list(A, B), 'radio.mqtt=mqtt://c.invalid'],
  ['--set for a missing link', list(A, B), 'radio.udp=%id.invalid:7440'],
  ['--set with an invalid value', list(UDP, A), 'radio.mqtt=http://c.invalid'],
  ['--set beyond the list', list(A, B), 'radio.2.mqtt=mqtt://c.invalid'],
])('%s is refused', (_what, lines, ...set) => {
  const message = errorOf(lines, set);
  expect(message).not.toMatch(/^nothing$|secret/);
  expect(message).toMatchSnapshot();
});

test('warnings point at their link', () => {
  const links = list(
    A,
    '{ mqtt: "mqtt://b.invalid:1883?x@y" }',
    '{ serial: { driver: xbee, path: ~/port } }',
  );
  expect(load(links).warnings).toEqual([
    expect.stringMatching(/:6:\d+: the URL contains an @/),
    expect.stringMatching(/:7:\d+: .* radio\.2\.serial\.path/),
  ]);
});
