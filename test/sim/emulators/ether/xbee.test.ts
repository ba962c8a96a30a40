/** The XBee S2C, against the examples of its user guide ("Frame descriptions", escaped for mode 2 where need be). */
import * as fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { bytesOf } from '../../../../sim/emulators/ether/modules/text.ts';
import { XbeeModule } from '../../../../sim/emulators/ether/modules/xbee.ts';
import { ApiFrameReader, apiFrame } from '../../../../sim/emulators/ether/modules/xbee-frame.ts';
import { RADIO_PROFILES } from '../../../../src/radio/profiles.ts';
import { EtherStage, hex, ModuleHarness, unhex } from './stage.ts';

/** The data of each frame in the bytes. */
function framesIn(bytes: Uint8Array): Uint8Array[] {
  const found: Uint8Array[] = [];
  new ApiFrameReader().push(bytes, (data) => found.push(data));
  return found;
}

describe('frames', () => {
  test('a modem status matches the example in the user guide', () => {
    expect(hex(apiFrame(unhex('8A 00')))).toBe('7E 00 02 8A 00 75');
  });

  test('start, escape, XON and XOFF are escaped everywhere after the first byte', () => {
    // "Escaped characters in API frames": 7E 00 02 23 11 CB becomes 7E 00 02 23 7D 31 CB.
    expect(hex(apiFrame(unhex('23 11')))).toBe('7E 00 02 23 7D 31 CB');
    expect(framesIn(unhex('7E 00 02 23 7D 31 CB')).map(hex)).toEqual(['23 11']);
  });

  test('any payload is decoded, however its bytes are split', async () => {
    const data = fc.uint8Array({ minLength: 1, maxLength: 300 });
    await fc.assert(
      fc.property(fc.array(data, { maxLength: 5 }), fc.integer({ min: 1, max: 50 }), (all, cut) => {
        const reader = new ApiFrameReader();
        const found: string[] = [];
        const stream = all.flatMap((one) => [...apiFrame(one)]);
        for (let at = 0; at < stream.length; at += cut) {
          const piece = Uint8Array.from(stream.slice(at, at + cut));
          reader.push(piece, (one) => found.push(hex(one)));
        }
        expect(found).toEqual(all.map(hex));
      }),
    );
  });

  test.each([
    ['a wrong checksum', '7E 00 02 8A 00 76'],
    ['a length of nothing', '7E 00 00 FF'],
    ['an absurd length', '7E FF FF 8A 00 75'],
    ['no start', '00 02 8A 00 75'],
  ])('%s is skipped, and the next frame is read', (_, text) => {
    expect(framesIn(unhex(`${text} 7E 00 02 8A 01 74`)).map(hex)).toEqual(['8A 01']);
  });

  test('a start byte inside a frame begins a new frame', () => {
    expect(framesIn(unhex('7E 00 05 8A 7E 00 02 8A 01 74')).map(hex)).toEqual(['8A 01']);
  });
});

let harness: ModuleHarness<XbeeModule>;
/** The module's answer to one frame, as the data of its frames. */
const ask = (data: string) => framesIn(harness.ask(apiFrame(unhex(data)))).map(hex);

beforeEach(() => {
  harness = new ModuleHarness((ports) => new XbeeModule(ports, 0x40520001, 115_200));
});

test('the module reports its power-up', () => {
  expect(hex(harness.hear((module) => module.powerOn()))).toBe('7E 00 02 8A 00 75');
});

describe('AT commands', () => {
  const query = (name: string) => ask(`08 52 ${hex(bytesOf(name))}`);
  const set = (name: string, value: string) => ask(`08 01 ${hex(bytesOf(name))} ${value}`);

  test.each([
    ['CH', '0C'],
    ['ID', '33 32'],
    ['MY', '00 00'],
    ['PL', '04'],
    ['BD', '00 00 00 07'],
    ['AP', '02'],
    ['SH', '00 13 A2 00'],
    ['SL', '40 52 00 01'],
    ['NP', '00 6E'],
  ])('%s is %s', (name, value) => {
    expect(query(name)).toEqual([`88 52 ${hex(bytesOf(name))} 00 ${value}`]);
  });

  test.each([
    ['CH', '1A'],
    ['ID', '7E 13'],
    ['MY', '12 34'],
    ['PL', '00'],
    ['BD', '00 00 00 03'],
  ])('%s applies %s immediately', (name, value) => {
    expect(set(name, value)).toEqual([`88 01 ${hex(bytesOf(name))} 00`]);
    expect(query(name)).toEqual([`88 52 ${hex(bytesOf(name))} 00 ${value}`]);
    expect(harness.retunes).toBe(1);
  });

  test.each([
    ['CH', '0A', 3],
    ['CH', '1B', 3],
    ['ID', '01 00 00', 3],
    ['PL', '05', 3],
    ['SL', '00 00 00 01', 3],
    ['BD', '00 00 00 0A', 3],
    ['MY', '01 02 03 04 05', 3],
    ['ZZ', '00', 2],
  ])('%s = %s is refused with status %d', (name, value, status) => {
    expect(set(name, value)).toEqual([`88 01 ${hex(bytesOf(name))} 0${status}`]);
    expect(harness.retunes).toBe(0);
  });

  test('a new baud rate applies after its confirmation', () => {
    set('BD', '00 00 00 03');
    expect(harness.module.baud).toBe(9600);
  });

  test('a power cut loses the settings that WR has not saved', () => {
    set('CH', '10');
    expect(ask('08 01 57 52')).toEqual(['88 01 57 52 00']);
    set('CH', '11');
    harness.module.powerOn();
    expect(query('CH')).toEqual(['88 52 43 48 00 10']);
  });

  test('FR restarts the module, and RE restores factory settings', () => {
    set('CH', '10');
    expect(ask('08 01 46 52')).toEqual(['88 01 46 52 00', '8A 01']);
    expect(query('CH')).toEqual(['88 52 43 48 00 0C']);
    set('CH', '10');
    expect(ask('08 01 52 45')).toEqual(['88 01 52 45 00']);
    expect(query('CH')).toEqual(['88 52 43 48 00 0C']);
  });

  test('frame id 0 suppresses the response', () => {
    expect(ask('08 00 43 48 10')).toEqual([]);
    expect(query('CH')).toEqual(['88 52 43 48 00 10']);
  });
});

describe('transmit', () => {
  const over = () => framesIn(harness.hear((module) => module.onOver(harness.sent[0]!))).map(hex);

  test('a 16-bit broadcast ends with a 0x89 status', () => {
    expect(ask('01 52 FF FF 00 54 78')).toEqual([]);
    expect(harness.sent).toEqual([
      { bytes: bytesOf('Tx'), network: 0x3332, source: 0, destination: 0xffff },
    ]);
    expect(over()).toEqual(['89 52 00']);
  });

  test('a 64-bit broadcast ends with a 0x89 status', () => {
    ask('00 52 00 00 00 00 00 00 FF FF 00 54 78');
    expect(harness.sent[0]).toMatchObject({ bytes: bytesOf('Tx'), destination: 0xffff });
    expect(over()).toEqual(['89 52 00']);
  });

  test('a 0x10 request ends with a 0x8B status', () => {
    ask('10 52 00 00 00 00 00 00 FF FF FF FE 00 00 54 78');
    expect(harness.sent[0]).toMatchObject({ bytes: bytesOf('Tx'), destination: 0xffff });
    expect(over()).toEqual(['8B 52 FF FE 00 00 00']);
  });

  test('frame id 0 suppresses the status', () => {
    ask('01 00 FF FF 00 54 78');
    expect(over()).toEqual([]);
  });

  test.each([
    ['channel-busy', '02'],
    ['queue-full', '32'],
    ['duty-cycle', '04'],
  ] as const)('%s is status %s', (reason, status) => {
    ask('01 52 FF FF 00 54 78');
    const answer = harness.hear((module) => module.onUnsent(harness.sent[0]!, reason));
    expect(framesIn(answer).map(hex)).toEqual([`89 52 ${status}`]);
  });

  test('the payload is limited to 110 bytes', () => {
    expect(ask(`01 52 FF FF 00 ${'55'.repeat(111)}`)).toEqual(['89 52 74']);
    expect(ask(`01 52 FF FF 00 ${'55'.repeat(110)}`)).toEqual([]);
    expect(harness.sent).toHaveLength(1);
  });

  test('a flood of requests exhausts the buffers', () => {
    for (let sent = 0; sent < 32; sent += 1) expect(ask('01 52 FF FF 00 54')).toEqual([]);
    expect(ask('01 53 FF FF 00 54')).toEqual(['89 53 32']);
    expect(harness.sent).toHaveLength(32);
  });
});

describe('receive', () => {
  const packet = { bytes: bytesOf('TxData'), network: 0x3332, source: 0x1234, destination: 0xffff };
  const heard = (change: Partial<typeof packet> = {}) => {
    const said = harness.hear((module) =>
      module.onHear(packet.bytes, { ...packet, ...change }, -94),
    );
    return framesIn(said).map(hex);
  };

  test('a broadcast gives the 0x81 frame of the user guide', () => {
    expect(heard()).toEqual(['81 12 34 5E 02 54 78 44 61 74 61']);
  });

  test('AO = 0 selects 0x90 frames', () => {
    ask('08 00 41 4F 00');
    expect(heard()).toEqual(['90 FF FF FF FF FF FF FF FF 12 34 02 54 78 44 61 74 61']);
  });

  test('a sender without a short address is identified by its long one', () => {
    const source = 2 ** 32 + 0x40520002;
    expect(heard({ source })).toEqual(['80 00 13 A2 00 40 52 00 02 5E 02 54 78 44 61 74 61']);
    ask('08 00 41 4F 00');
    expect(heard({ source })).toEqual(['90 00 13 A2 00 40 52 00 02 FF FE 02 54 78 44 61 74 61']);
  });

  test('accepts only broadcasts and packets for this address, within its network', () => {
    ask('08 00 4D 59 00 07');
    expect(heard({ destination: 7 })).toEqual(['81 12 34 5E 00 54 78 44 61 74 61']);
    expect(heard({ destination: 8 })).toEqual([]);
    expect(heard({ destination: 2 ** 32 + 0x40520001 })).toHaveLength(1);
    expect(heard({ network: 1 })).toEqual([]);
  });
});

describe('over the ether', () => {
  const profile = RADIO_PROFILES.xbee;
  const reported = (stage: EtherStage, station: number) => framesIn(stage.read(station)).map(hex);

  test('a broadcast reaches all modules, and the sender gets a status', () => {
    const stage = new EtherStage({ family: 'xbee', profile });
    stage.write(0, apiFrame(unhex('01 01 FF FF 00 7E 7D 11 13')));
    stage.run(100);
    expect(reported(stage, 0)).toEqual(['89 01 00']);
    expect(reported(stage, 1)).toEqual(['81 00 00 3C 02 7E 7D 11 13']);
    expect(reported(stage, 2)).toEqual(['81 00 00 3C 02 7E 7D 11 13']);
  });

  test('the module works with any radio profile', () => {
    const stage = new EtherStage({ family: 'xbee', profile: RADIO_PROFILES.hc12 });
    stage.write(0, apiFrame(unhex('01 01 FF FF 00 55')));
    stage.run(500);
    expect(reported(stage, 1)).toEqual(['81 00 00 3C 02 55']);
  });

  test('continuous noise causes a CCA failure', () => {
    const stage = new EtherStage({ family: 'xbee', profile });
    stage.ether.jam(1000);
    stage.run(10);
    stage.write(0, apiFrame(unhex('01 01 FF FF 00 55')));
    stage.run(100);
    expect(reported(stage, 0)).toEqual(['89 01 02']);
  });

  test.each([
    ['channel', '08 01 43 48 10', '88 01 43 48 00'],
    ['network', '08 01 49 44 00 01', '88 01 49 44 00'],
  ])('a module with another %s receives nothing', (_, command, answer) => {
    const stage = new EtherStage({ family: 'xbee', profile });
    stage.write(1, apiFrame(unhex(command)));
    stage.run(100);
    stage.write(0, apiFrame(unhex('01 01 FF FF 00 55')));
    stage.run(100);
    expect(reported(stage, 1)).toEqual([answer]);
    expect(reported(stage, 2)).toHaveLength(1);
  });
});

test('the module still answers commands after arbitrary input', async () => {
  const noise = fc.array(fc.uint8Array({ maxLength: 400 }), { maxLength: 20 });
  const frame = fc.array(fc.uint8Array({ minLength: 1, maxLength: 40 }).map(apiFrame));
  await fc.assert(
    fc.property(fc.oneof(noise, frame), (chunks) => {
      const module = new ModuleHarness((ports) => new XbeeModule(ports, 1));
      for (const chunk of chunks) module.ask(chunk);
      const said = framesIn(module.ask(apiFrame(unhex('08 52 53 48'))));
      expect(said.map(hex)).toEqual(['88 52 53 48 00 00 13 A2 00']);
    }),
  );
});
