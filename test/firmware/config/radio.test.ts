// Swarms with serial radios: what comes out of the file, and what is said when it contradicts itself.

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { radioWarnings, sharedProfile } from '../../../firmware/radio/radio-fit.ts';
import type { SwarmConfig } from '../../../firmware/settings/swarm-config.ts';
import { timingOf, withDockedLease } from '../../../src/radio/timing.ts';
import { complaints, type Lines } from './complaint.ts';

const SERIAL = 'radio: { serial: { driver: transparent, path: ./ports/%id } }';

const { errorOf, load, folder } = complaints({ radio: SERIAL });

/** duty-cycle.test.ts checks the warnings about the power. */
const otherWarnings = (config: SwarmConfig) =>
  radioWarnings(config).filter((warning) => !warning.includes('dBm'));

const robots = (count: number) =>
  `robots: [${Array.from({ length: count }, (_, i) => `{ id: r${i + 1}, board: virtual }`).join()}]`;

describe('a serial radio', () => {
  test('has a path relative to the swarm file, with %id unexpanded', () => {
    expect(load({}).links[0]!.serial).toMatchObject({
      driver: 'transparent',
      baud: 9600,
      path: join(folder, 'ports/%id'),
      module: { kind: 'plain' },
    });
  });

  test.each([
    ['driver: transparent, path: p', 'hc12'],
    ['driver: transparent, path: p, module: sik', 'sik'],
    ['driver: transparent, path: p, module: e22', 'lora-sf9'],
    ['driver: reyax, path: p', 'lora-sf9'],
    ['driver: reyax, path: p, spreadingFactor: 7', 'lora-sf7'],
    ['driver: xbee, path: p', 'xbee'],
  ] as const)('%s defaults to the timing profile %s', (serial, profile) => {
    const { timing, timingProfile, roster } = load({ radio: `radio: { serial: { ${serial} } }` });
    expect(timingProfile).toBe(profile);
    const sharers = { robots: roster.robots.length, passive: false, relayed: false };
    expect(timing).toEqual(withDockedLease(timingOf(profile, sharers)));
  });

  test('has longer slots if a pad repeats every frame', () => {
    const plain = load({});
    const relayed = load({ pads: 'pads: [{ id: p1, board: virtual, relay: true }]' });
    expect(relayed.relays).toEqual(['p1']);
    expect(relayed.timing.slotMs).toBeGreaterThan(2 * plain.timing.slotMs);
  });

  test('uses the first pad with a controller as its gateway, unless one is specified', () => {
    const telemetry = 'telemetry: { mqtt: mqtt://h }';
    const pads = 'pads: [{ id: p1, board: virtual, guard: robots }, { id: p2, board: virtual }]';
    expect(load({ x: telemetry, pads }).telemetry?.gateway).toBe('p2');
    const named = 'telemetry: { mqtt: mqtt://h, gateway: r1 }';
    expect(load({ x: named, pads }).telemetry?.gateway).toBe('r1');
  });
});

describe('the duty cycle', () => {
  const serial = (more: string) => ({
    radio: `radio: { serial: { driver: reyax, path: p, frequencyMhz: 868.1${more} } }`,
  });

  test('is the band limit unless dutyPercent is set, where 100 means unlimited', () => {
    expect(sharedProfile(load(serial('')))?.dutyCycle?.share).toBe(0.01);
    expect(sharedProfile(load(serial(', dutyPercent: 2')))?.dutyCycle?.share).toBe(0.02);
    expect(sharedProfile(load(serial(', dutyPercent: 100')))?.dutyCycle).toBeNull();
    expect(sharedProfile(load({ x: 'timing: xbee' }))?.dutyCycle).toBeNull();
  });

  test.each([
    ['module: hc12, channel: 2', 0.1],
    ['module: e22, channel: 18', 0.01],
    ['module: e22, channel: 13', 0.001],
    ['module: e22, channel: 23', 0.1],
    ['module: e32, channel: 6', 0.01],
    ['module: e32, channel: 23', 0.1],
    ['module: e32, channel: 53', 0.1],
    // Less what it sends by itself.
    ['module: sik', 0.08],
  ])('follows from the channel: %s', (module, share) => {
    const lines = module.includes('channel') ? ', lines: { set: rts }' : '';
    const radio = `radio: { serial: { driver: transparent, path: p, ${module}${lines} } }`;
    expect(sharedProfile(load({ radio }))?.dutyCycle?.share).toBe(share);
  });

  test('listen-before-talk is off on an E22 unless listen is set', () => {
    const e22 = (more: string) =>
      `radio: { serial: { driver: transparent, path: p, module: e22, lines: { set: rts }${more} } }`;
    expect(sharedProfile(load({ radio: e22('') }))?.listenBeforeTalk).toBeNull();
    expect(sharedProfile(load({ radio: e22(', listen: true') }))?.listenBeforeTalk).not.toBeNull();
  });

  test('gets no warning if dutyPercent matches the band', () => {
    expect(otherWarnings(load(serial('')))).toHaveLength(1);
    expect(otherWarnings(load(serial(', dutyPercent: 1')))).toEqual([]);
  });

  test('rejects a dutyPercent that is out of range', () => {
    expect(errorOf(serial(', dutyPercent: 0'))).toContain('radio.serial.dutyPercent');
    expect(errorOf(serial(', dutyPercent: 101'))).toContain('radio.serial.dutyPercent');
  });
});

describe('contradictions', () => {
  const pad = (settings: string) => `pads: [{ id: p1, board: virtual, ${settings} }]`;
  const gateway = (id: string) => `telemetry: { mqtt: mqtt://h, gateway: ${id} }`;

  test('a radio of both kinds, or of none', () => {
    for (const radio of [
      'radio: { mqtt: mqtt://h, serial: { driver: transparent, path: p } }',
      'radio: {}',
    ])
      expect(errorOf({ radio })).toMatchSnapshot();
  });

  test.each<[string, Lines]>([
    ['the timing of a network', { x: 'timing: lan' }],
    ['the timing mars with a short lease', { x: 'timing: { profile: mars, leaseMs: 3000 }' }],
    [
      'telemetry without a gateway',
      { x: 'telemetry: { mqtt: mqtt://h }', pads: pad('guard: robots') },
    ],
    ['a gateway without a controller', { x: gateway('p1'), pads: pad('guard: robots') }],
    ['an unknown gateway', { x: gateway('r9') }],
    ['a repeater without a controller', { pads: pad('guard: robots, relay: true') }],
    [
      'a repeater without a serial radio',
      { radio: 'radio: { mqtt: mqtt://h }', pads: pad('relay: true') },
    ],
  ])('%s is refused', (_, lines) => {
    expect(errorOf(lines)).toMatchSnapshot();
  });
});

describe('a swarm that is too large for its radio', () => {
  test('gets a warning if it overloads the channel', () => {
    expect(radioWarnings(load({ robots: robots(30) }))).toEqual([]);
    expect(radioWarnings(load({ robots: robots(50) }))).toMatchInlineSnapshot(`
      [
        "51 members are too many for one hc12 channel: if they all start together, the swarm may never form, and each leader election takes 6 s; split the swarm into zones on separate channels, or use a faster radio",
      ]
    `);
  });

  test('gets a warning if its token can exceed the frame size', () => {
    const radio = 'radio: { serial: { driver: xbee, path: p } }';
    expect(radioWarnings(load({ radio, robots: robots(8) }))).toEqual([]);
    expect(radioWarnings(load({ radio, robots: robots(20) }))).toMatchInlineSnapshot(`
      [
        "a token can grow to 135 bytes when all robots are waiting, but this radio's frames are limited to 100 bytes, so the token could not be passed on; put fewer robots in the zone, or use another radio",
      ]
    `);
  });

  test('gets a warning with more than two SiK radios', () => {
    const radio = 'radio: { serial: { driver: transparent, path: p, module: sik } }';
    expect(otherWarnings(load({ radio }))).toMatchInlineSnapshot(`
      [
        "SiK radios work in pairs, but the swarm has 3 members; use the SiK multipoint firmware, or radios that share a channel, such as the HC-12 or E22",
      ]
    `);
    expect(otherWarnings(load({ radio, robots: robots(1) }))).toEqual([]);
  });

  test('gets no warning over MQTT', () => {
    expect(radioWarnings(load({ radio: 'radio: { mqtt: mqtt://h }', robots: robots(64) }))).toEqual(
      [],
    );
  });
});

describe('a module that is set otherwise than its timing reckons with', () => {
  const warnings = (serial: string, timing?: string) =>
    otherWarnings(
      load({
        radio: `radio: { serial: { path: p, ${serial} } }`,
        // Two members, so that nothing else is told of a SiK.
        robots: robots(1),
        ...(timing ? { x: `timing: ${timing}` } : {}),
      }),
    );
  const pins = 'lines: { set: rts }';
  const reyax = 'driver: reyax';
  const hc12 = `driver: transparent, module: hc12, ${pins}`;

  test('gets a warning for slow LoRa settings', () => {
    expect(warnings(`${reyax}, spreadingFactor: 12`)).toMatchInlineSnapshot(`
      [
        "with these module settings, a frame takes 8.2 times as long as the lora-sf9 timing profile assumes, so replies arrive late; configure a faster air rate, or set timing to a profile that matches the module",
      ]
    `);
    expect(warnings(`${reyax}, bandwidthKhz: 125`, 'lora-sf7')[0]).toContain('2.');
  });

  test('is told for slow modes, rates and ports', () => {
    for (const serial of [
      `${hc12}, baud: 2400`,
      'driver: transparent, module: sik, airRate: 16000',
      `driver: transparent, module: e22, ${pins}, airRate: 300, dutyPercent: 10`,
      `driver: transparent, module: e32, ${pins}, airRate: 300, dutyPercent: 10`,
      'driver: xbee, baud: 9600',
    ])
      expect(warnings(serial)).toMatchSnapshot(serial);
  });

  test('gets a warning for a frequency with a lower duty cycle limit', () => {
    expect(warnings(`${reyax}, frequencyMhz: 868.5`)).toMatchInlineSnapshot(`
      [
        "the European duty cycle limit at 868.5 MHz is 1 %, which slows the swarm down; use frequencyMhz: 869.525, where the limit is 10 %, or set dutyPercent if your country has a higher limit",
      ]
    `);
    expect(warnings(`${reyax}, frequencyMhz: 868.5, dutyPercent: 5`)[0]).toMatchInlineSnapshot(
      `"the European duty cycle limit at 868.5 MHz is 1 %, but dutyPercent allows 5 %; use frequencyMhz: 869.525, where the limit is 10 %, or lower dutyPercent unless your country permits this"`,
    );
    expect(warnings('driver: transparent, module: e22')[0]).toMatchInlineSnapshot(
      `"channel is not set, so members assume a duty cycle limit of 10 %, but 868 and 900 MHz modules are limited to 1 % in Europe on their factory channel; set dutyPercent: 1, or dutyPercent: 10 for a 433 MHz module"`,
    );
    // Its signal would reach beyond.
    expect(warnings(`${reyax}, frequencyMhz: 869.42`)[0]).toContain('is 0.1 %');
  });

  test('gets no warning if its settings match the profile', () => {
    for (const serial of [
      reyax,
      `${reyax}, spreadingFactor: 9`,
      `${reyax}, spreadingFactor: 7, frequencyMhz: 869.525`,
      `${reyax}, spreadingFactor: 7, bandwidthKhz: 500, frequencyMhz: 433.92`,
      hc12,
      `${hc12}, mode: FU3, baud: 9600`,
      `${hc12}, baud: 115200`,
      'driver: transparent, module: sik, airRate: 64000',
      'driver: transparent, module: e22, dutyPercent: 1',
      `driver: transparent, module: e22, ${pins}, airRate: 1200, channel: 23`,
      `driver: transparent, module: e32, ${pins}, airRate: 19200, channel: 23`,
      'driver: xbee',
    ])
      expect([serial, warnings(serial)]).toEqual([serial, []]);
    expect(
      warnings(`driver: transparent, module: e22, ${pins}, airRate: 4800, channel: 23`, 'lora-sf7'),
    ).toEqual([]);
  });
});
