import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  encodeXbee,
  XBEE_DATA_BYTES,
  XbeeReader,
} from '../../../../firmware/radio/serial/xbee-frames.ts';
import type { XbeeConfig, XbeeSettings } from '../../../../firmware/radio/serial/xbee-setup.ts';
import { RADIO_PROFILES } from '../../../../src/radio/profiles.ts';
import { FakeEther, FakeXbee } from '../../../support/radio-modules.ts';
import { hex, rigOn, unhex } from './rig.ts';

const SILENT: XbeeSettings = { channel: null, network: null, address: null, powerLevel: null };

const at = (settings: Partial<XbeeSettings> = {}, baud = 9600): XbeeConfig => ({
  driver: 'xbee',
  path: '/dev/ttyFAKE',
  baud,
  module: { ...SILENT, ...settings },
});

function xbee(settings: Partial<XbeeSettings> = {}, { baud = 9600, apiMode = 2 } = {}) {
  const ether = new FakeEther();
  const module = new FakeXbee(ether, apiMode);
  const air: string[] = [];
  ether.join((packet) => air.push(hex(packet)));
  return { module, air, ...rigOn(at(settings, baud), module, { profile: RADIO_PROFILES.xbee }) };
}

/** A rig whose link is up. */
async function started(settings?: Parameters<typeof xbee>[0]) {
  const rig = xbee(settings);
  await rig.time.pass(1000);
  return rig;
}

describe('setting up', () => {
  test('changes only the settings that differ, and writes nothing to flash', async () => {
    const { module, links } = await started({
      channel: 15,
      network: 0x1234,
      address: 2,
      powerLevel: 4,
    });
    expect(links).toEqual(['up']);
    expect(module.changed).toEqual(['CH', 'ID', 'MY']);
    expect(module.settings.get('ID')).toBe(0x1234);
  });

  test('sets the channel access parameters RN and CA to the standard values', async () => {
    const { module, links, time } = xbee();
    // As an S2C comes.
    module.settings.set('RN', 0);
    module.settings.set('CA', 44);
    await time.pass(1000);
    expect([links, module.changed]).toEqual([['up'], ['RN', 'CA']]);
    expect(['RN', 'CA'].map((name) => module.settings.get(name))).toEqual([3, 75]);
  });

  test('a module in API mode 1 is put in mode 2', async () => {
    const { module, links, time } = xbee({}, { apiMode: 1 });
    await time.pass(1000);
    expect([links, module.changed, module.apiMode]).toEqual([['up'], ['AP'], 2]);
  });

  test('a new module that accepts only AT commands is put in API mode 2', async () => {
    const { module, links, time } = xbee({ channel: 15 }, { apiMode: 0 });
    await time.pass(8000);
    expect([links, module.changed]).toEqual([['up'], ['AP', 'CH']]);
  });

  test('a new module is set to the baud rate of the port', async () => {
    const { module, links, time, radio, air } = xbee({}, { baud: 115_200 });
    await time.pass(8000);
    expect([links, module.changed, module.baud]).toEqual([['up'], ['BD'], 115_200]);
    radio.send(Uint8Array.of(5));
    await time.pass(1);
    expect(air).toEqual(['05']);
  });

  test('reports a setting that the module rejects', async () => {
    const { module, links, time } = xbee({ channel: 26 });
    module.refuses = 'CH';
    await time.pass(200);
    expect(links).toMatchInlineSnapshot(`
      [
        "the radio module rejected CH 0x1A (reply: invalid parameter); use a value that the module supports",
      ]
    `);
  });

  test.each([
    ['nothing', null, 60_000],
    ['unreadable data', Uint8Array.from({ length: 50 }, (_, i) => 0x7a + (i % 10)), 20_000],
    ['unreadable data without a start delimiter', Uint8Array.of(0x55, 0x81, 0xf0), 20_000],
  ])('reports a module that sends %s', async (_, answer, forMs) => {
    const { module, links, time } = xbee();
    module.hear = () => void (answer && module.toHost(answer));
    await time.pass(forMs);
    expect(links).toMatchSnapshot();
  });
});

describe('in operation', () => {
  test('a frame is broadcast as in the example in the user guide', async () => {
    const { plug, radio } = await started();
    const before = plug.written.length;
    radio.send(Uint8Array.from(Buffer.from('Broadcast')));
    // The guide's frame has id 0 and the checksum 6D; ours has an id, to get the status.
    const [sent] = plug.written.slice(before);
    expect(hex(sent!)).toMatch(/^7e000e01..ffff0042726f616463617374..$/);
    const id = sent![4]!;
    expect((sent!.at(-1)! + id) % 256).toBe(0x6d);
  });

  test.each([0x80, 0x81, 0x90] as const)('frames received as 0x%s are heard', async (type) => {
    const ether = new FakeEther();
    const [a, b] = [new FakeXbee(ether), new FakeXbee(ether)];
    b.receives = type;
    const profile = RADIO_PROFILES.xbee;
    const [sender, receiver] = [rigOn(at(), a, { profile }), rigOn(at(), b, { profile })];
    await sender.time.pass(1000);
    await receiver.time.pass(1000);
    const frame = Uint8Array.from({ length: 100 }, (_, i) => (i % 2 === 0 ? 0x7e : 0x11 + i));
    sender.radio.send(frame);
    await sender.time.pass(1);
    expect(receiver.heard).toEqual([hex(frame)]);
  });

  test('the radio has an MTU of 100 bytes', async () => {
    const { radio, unsent } = await started();
    expect(radio.mtuBytes).toBe(100);
    radio.send(new Uint8Array(101));
    expect(unsent).toEqual(['too-long']);
  });

  test('the next frame waits for the status of the one before it', async () => {
    const { module, radio, air, plug, time } = await started();
    module.status = null;
    radio.send(Uint8Array.of(1));
    // An answer waits only for the module.
    module.sendFrame([0x81, 0, 1, 40, 0, 7]);
    await time.pass(1);
    radio.send(Uint8Array.of(2));
    await time.pass(14);
    expect(air).toEqual(['01']);
    // Of an earlier frame: not meant.
    module.sendFrame([0x89, 1, 0]);
    await time.pass(5);
    expect(air).toEqual(['01']);
    const id = plug.written.at(-1)![4]!;
    module.sendFrame([0x89, id, 0]);
    await time.pass(20);
    expect(air).toEqual(['01', '02']);
  });

  test('a repeated send failure with the same reason is reported once', async () => {
    const { module, radio, notices, time } = await started();
    module.status = 2;
    for (let i = 0; i < 3; i++) {
      radio.send(Uint8Array.of(i));
      await time.pass(200);
    }
    expect(notices).toMatchInlineSnapshot(`
      [
        "cannot send a frame: the channel is busy",
      ]
    `);
    module.status = 0x21;
    radio.send(Uint8Array.of(9));
    expect(notices.at(-1)).toMatchInlineSnapshot(
      `"cannot send a frame: the radio module reported transmit status 33"`,
    );
  });

  test('a module that restarts is reconfigured', async () => {
    const { module, links, time } = await started({ channel: 20 });
    module.settings.set('CH', 12);
    module.sendFrame([0x8a, 0x00]);
    expect(links.at(-1)).toMatchInlineSnapshot(
      `"the radio module restarted unexpectedly; check its power supply"`,
    );
    await time.pass(1000);
    expect([links.at(-1), module.settings.get('CH')]).toEqual(['up', 20]);
  });

  test('any other modem status is ignored', async () => {
    const { module, links } = await started();
    for (const status of [0x02, 0x03, 0x06]) module.sendFrame([0x8a, status]);
    module.sendFrame([0x8a]);
    expect(links).toEqual(['up']);
  });

  test('a module that stops responding is detected', async () => {
    const { module, radio, links, time } = await started();
    module.hear = () => {};
    for (let i = 0; i < 6; i++) {
      radio.send(Uint8Array.of(i));
      await time.pass(3000);
    }
    expect(links[1]).toMatchInlineSnapshot(
      `"the radio module stopped responding; check its power and wiring"`,
    );
  });

  test('frames that are too short, or of other kinds, do no harm', async () => {
    const { module, heard, drops, links } = await started();
    for (const data of [
      [0x81],
      [0x81, 0, 0, 0, 0],
      [0x89],
      [0x89, 1],
      [0x8b, 1],
      [0x88],
      [0x97, 1],
    ])
      module.sendFrame(data);
    expect([heard, drops, links]).toEqual([[], ['malformed', 'malformed'], ['up']]);
  });
});

describe('API frames', () => {
  function read(...chunks: Uint8Array[]) {
    const reader = new XbeeReader();
    const frames: string[] = [];
    let noise = 0;
    for (const chunk of chunks) {
      reader.push(
        chunk,
        (data) => frames.push(hex(data)),
        (bytes) => {
          noise += bytes;
        },
      );
    }
    return { frames, noise };
  }

  test.each([
    [
      'a broadcast (guide, TX request)',
      '0100ffff0042726f616463617374',
      '7E000E0100FFFF0042726F6164636173746D',
    ],
    ['a status (guide, TX status)', '890100', '7E000389010075'],
    ['an escaped byte (guide, escaped characters)', '2311', '7E000223 7D31 CB'],
  ])('%s', (_name, data, frame) => {
    expect(hex(encodeXbee(unhex(data)))).toBe(unhex(frame) && hex(unhex(frame)));
    expect(read(unhex(frame))).toEqual({ frames: [data], noise: 0 });
  });

  const data = fc.oneof(
    fc.uint8Array({ minLength: 1, maxLength: 110 }),
    fc
      .array(fc.constantFrom(0x7e, 0x7d, 0x11, 0x13, 0x5e), { minLength: 1, maxLength: 110 })
      .map((values) => Uint8Array.from(values)),
  );

  test('any data round-trips, however the stream is split', async () => {
    await fc.assert(
      fc.property(
        fc.array(data, { maxLength: 5 }),
        fc.integer({ min: 1, max: 40 }),
        (all, size) => {
          const stream = Uint8Array.from(all.flatMap((one) => [...encodeXbee(one)]));
          const chunks = Array.from({ length: Math.ceil(stream.length / size) }, (_, i) =>
            stream.subarray(i * size, (i + 1) * size),
          );
          expect(read(...chunks)).toEqual({ frames: all.map(hex), noise: 0 });
        },
      ),
    );
  });

  test('the start delimiter appears only at the start', async () => {
    await fc.assert(
      fc.property(data, (one) => {
        expect(encodeXbee(one).lastIndexOf(0x7e)).toBe(0);
        expect([...encodeXbee(one)].some((byte) => byte === 0x11 || byte === 0x13)).toBe(false);
      }),
    );
  });

  test('noise and corruption lose only the affected frame, and the next one is parsed', async () => {
    const good = encodeXbee(unhex('8100012802aabbcc'));
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), data, fc.nat(), (noise, other, at) => {
        const damaged = encodeXbee(other);
        damaged[at % damaged.length]! ^= 0x10;
        const { frames } = read(noise, damaged, good);
        expect(frames.at(-1)).toBe('8100012802aabbcc');
      }),
    );
  });

  test.each([
    ['a wrong checksum', '7E000389010076'],
    ['a length of nothing', '7E0000FF'],
    ['an absurd length', '7EFFFF0102030405'],
    ['a length beyond the cap', '7E010189'],
    ['an end too soon', '7E00038901'],
    ['an escape at the end', '7E0003897D'],
  ])('%s is noise, and counted', (_name, bad) => {
    const good = '7E000389010075';
    expect(read(unhex(bad + good))).toEqual({ frames: ['890100'], noise: expect.any(Number) });
    expect(read(unhex(bad + good)).noise).toBeGreaterThanOrEqual(3);
  });

  test('endless noise uses bounded memory', () => {
    const reader = new XbeeReader();
    const frames: string[] = [];
    let noise = 0;
    const push = (chunk: Uint8Array) =>
      reader.push(
        chunk,
        (one) => frames.push(hex(one)),
        (bytes) => {
          noise += bytes;
        },
      );
    for (let i = 0; i < 200; i++) push(new Uint8Array(10_000).fill(0x55));
    push(unhex('7E000389010075'));
    expect([frames, noise]).toEqual([['890100'], 2_000_000]);
    const { held } = reader as unknown as { held: Uint8Array };
    expect(held.length).toBe(XBEE_DATA_BYTES + 3);
  });
});
