import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ReyaxLines, type ReyaxOutput } from '../../../../firmware/radio/serial/reyax-lines.ts';
import type { ReyaxConfig, ReyaxSettings } from '../../../../firmware/radio/serial/reyax-setup.ts';
import { RADIO_PROFILES } from '../../../../src/radio/profiles.ts';
import { ascii, FakeEther, FakeReyax } from '../../../support/radio-modules.ts';
import { hex, rigOn } from './rig.ts';

const SILENT: ReyaxSettings = {
  address: null,
  network: null,
  frequencyMhz: null,
  lora: null,
  powerDbm: null,
};

const at = (settings: Partial<ReyaxSettings> = {}): ReyaxConfig => ({
  driver: 'reyax',
  path: '/dev/ttyFAKE',
  baud: 115_200,
  module: { ...SILENT, ...settings },
});

function reyax(settings: Partial<ReyaxSettings> = {}) {
  const ether = new FakeEther();
  const module = new FakeReyax(ether);
  const said: string[] = [];
  ether.join((data) => said.push(String.fromCharCode(...data)));
  return { module, said, ...rigOn(at(settings), module) };
}

const sends = (module: FakeReyax) => module.commands.filter((line) => line.startsWith('AT+SEND'));

/** A rig whose link is up. */
async function started(settings?: Parameters<typeof reyax>[0]) {
  const rig = reyax(settings);
  await rig.time.pass(1000);
  return rig;
}

describe('setting up', () => {
  test('writes only the settings that differ', async () => {
    const lora = { spreadingFactor: 7, bandwidthKhz: 125, codingRate: 1, preambleSymbols: 12 };
    const { module, links, time } = reyax({
      address: 3,
      network: 18,
      frequencyMhz: 868.5,
      lora,
      powerDbm: 14,
    });
    await time.pass(2000);
    expect(links).toEqual(['up']);
    expect(module.commands).toEqual([
      '',
      'AT',
      'AT+ADDRESS?',
      'AT+ADDRESS=3',
      'AT+NETWORKID?',
      'AT+BAND?',
      'AT+BAND=868500000',
      'AT+PARAMETER?',
      'AT+PARAMETER=7,7,1,12',
      'AT+CRFOP?',
      'AT+CRFOP=14',
    ]);
  });

  test('keeps the preamble, which differs between models', async () => {
    const lora = { spreadingFactor: 9, bandwidthKhz: 125, codingRate: 1, preambleSymbols: null };
    const { module, time } = reyax({ lora });
    module.settings.set('PARAMETER', '12,7,1,4');
    await time.pass(2000);
    expect(module.commands.at(-1)).toBe('AT+PARAMETER=9,7,1,4');
  });

  test('reports a module that is slower than its timing profile', async () => {
    const module = new FakeReyax();
    const { notices, time } = rigOn(at(), module, { profile: RADIO_PROFILES['lora-sf9'] });
    module.settings.set('PARAMETER', '12,7,1,4');
    await time.pass(2000);
    expect(notices).toMatchInlineSnapshot(`
      [
        "the radio module uses spreading factor 12, but the timing profile assumes 9, so replies arrive late and air time is undercounted; set spreadingFactor: 9 in the swarm file",
      ]
    `);
  });

  test.each([
    [
      'a rejected setting, with the meaning of the code',
      { network: 2 },
      /NETWORKID=2/,
      '+ERR=4',
      1000,
    ],
    ['a module that does not respond', {}, /.*/, null, 10_000],
  ])('reports %s', async (_, settings, to, answer, forMs) => {
    const { module, links, time } = reyax(settings);
    module.refusal = { to, answer };
    await time.pass(forMs);
    expect(links).toMatchSnapshot();
  });

  test('reports a module with a different baud rate', async () => {
    const { module, links, time, plug } = reyax();
    module.baud = 9600;
    module.hear = () => module.toHost(ascii('+ERR=2\r\n'));
    await time.pass(3000);
    expect(plug.opened).toBeGreaterThan(0);
    expect(links).toMatchInlineSnapshot(`
      [
        "the radio module is sending unreadable data; check the baud rate",
      ]
    `);
  });

  test('is not disturbed by incoming frames', async () => {
    const { module, links, heard, time } = reyax({ address: 9 });
    const answer = module.hear.bind(module);
    module.hear = (bytes) => {
      // Data of a stranger that looks like an answer.
      module.toHost(ascii('+RCV=7,5,\n+OK\n,-40,10\r\n'));
      answer(bytes);
    };
    await time.pass(2000);
    expect([links, module.settings.get('ADDRESS')]).toEqual([['up'], '9']);
    expect(heard).toEqual([]);
  });
});

describe('in operation', () => {
  test('a frame is sent as text, and is received unchanged', async () => {
    const { module, said, radio, heard, time } = await started();
    radio.send(Uint8Array.of(0xff, 0x00, 0x0d, 0x0a));
    expect(sends(module)).toEqual(['AT+SEND=0,6,_wANCg']);
    await time.pass(1);
    expect(said).toEqual(['_wANCg']);
    module.toHost(ascii('+RCV=50,6,_wANCg,-99,40\r\n'));
    expect(heard).toEqual(['ff000d0a']);
  });

  test('frames up to 180 bytes fit into the 240 characters of a command', async () => {
    const { module, radio } = await started();
    expect(radio.mtuBytes).toBe(180);
    radio.send(new Uint8Array(180).fill(0xff));
    expect(sends(module)[0]).toMatch(/^AT\+SEND=0,240,_{240}$/);
  });

  /** The answer to this frame waits only for the module. */
  const QUESTION = ascii('+RCV=1,2,AQ,-40,10\r\n');

  test('one command at a time: the next frame waits for +OK', async () => {
    const { module, radio, time } = await started();
    module.refusal = { to: /SEND/, answer: null };
    radio.send(Uint8Array.of(1));
    module.toHost(QUESTION);
    await time.pass(1);
    radio.send(Uint8Array.of(2));
    await time.pass(20);
    expect(sends(module)).toHaveLength(1);
    module.toHost(ascii('+OK\r\n'));
    await time.pass(30);
    expect(sends(module)).toHaveLength(2);
  });

  test('an immediate +OK does not release the next frame before the air time is over', async () => {
    const { module, radio, time } = await started();
    radio.send(Uint8Array.of(1));
    module.toHost(QUESTION);
    await time.pass(1);
    radio.send(Uint8Array.of(2));
    await time.pass(10);
    expect(sends(module)).toHaveLength(1);
    await time.pass(30);
    expect(sends(module)).toHaveLength(2);
  });

  test('+ERR ends a transmission, and a repeated error is reported once', async () => {
    const { module, radio, notices, time } = await started();
    module.refusal = { to: /SEND/, answer: '+ERR=17' };
    for (let i = 0; i < 4; i++) {
      radio.send(Uint8Array.of(i));
      await time.pass(200);
    }
    expect(sends(module)).toHaveLength(4);
    expect(notices).toMatchInlineSnapshot(`
      [
        "cannot send a frame: the radio module replied +ERR=17 (previous transmission not finished)",
      ]
    `);
    module.refusal = null;
    radio.send(Uint8Array.of(9));
    await time.pass(200);
    module.refusal = { to: /SEND/, answer: '+ERR=17' };
    radio.send(Uint8Array.of(9));
    expect(notices).toHaveLength(2);
  });

  test('a module that restarts is reconfigured', async () => {
    const { module, links, time } = await started({ address: 5 });
    module.settings.set('ADDRESS', '0');
    module.toHost(ascii('+READY\r\n'));
    expect(links.at(-1)).toMatchInlineSnapshot(
      `"the radio module restarted unexpectedly; check its power supply"`,
    );
    await time.pass(1000);
    expect([links.at(-1), module.settings.get('ADDRESS')]).toEqual(['up', '5']);
  });

  test('a module that stops responding is detected', async () => {
    const { module, radio, links, time } = await started();
    module.refusal = { to: /.*/, answer: null };
    for (let i = 0; i < 6; i++) {
      radio.send(Uint8Array.of(i));
      await time.pass(2000);
    }
    expect(links.slice(1, 2)).toMatchInlineSnapshot(`
      [
        "the radio module stopped responding; check its power and wiring",
      ]
    `);
  });

  test.each([
    ['text of somebody else', '+RCV=1,5,Hello,-40,10'],
    ['text with other characters', '+RCV=1,3,a+b,-40,10'],
    ['bits that no encoder leaves', '+RCV=1,2,AB,-40,10'],
    ['a length that no frame has', '+RCV=1,1,A,-40,10'],
    ['nothing', '+RCV=1,0,,-40,10'],
  ])('%s is dropped', async (_name, line) => {
    const { module, heard, drops } = await started();
    module.toHost(ascii(`${line}\r\n+RCV=1,2,AQ,-40,10\r\n`));
    expect([heard, drops]).toEqual([['01'], ['malformed']]);
  });
});

describe('the parser', () => {
  function said(...chunks: Uint8Array[]): ReyaxOutput[] {
    const lines = new ReyaxLines();
    const all: ReyaxOutput[] = [];
    for (const chunk of chunks) lines.push(chunk, (one) => all.push(one));
    return all;
  }
  const received = (data: string) => `+RCV=12,${data.length},${data},-45,11\r\n`;

  /** Characters that could be mistaken for structure. */
  const data = fc.array(fc.constantFrom(...'+RCV=0,5\r\n-OK,'.split(''), 'a', '\x00', '\xff'), {
    maxLength: 240,
  });

  test('reads a payload by its length, regardless of content and chunk boundaries', async () => {
    await fc.assert(
      fc.property(
        fc.array(
          data.map((characters) => characters.join('')),
          { minLength: 1, maxLength: 4 },
        ),
        fc.array(fc.integer({ min: 1, max: 300 }), { minLength: 1, maxLength: 9 }),
        (all, sizes) => {
          const stream = ascii(all.map((text) => `${received(text)}+OK\r\n`).join(''));
          const chunks: Uint8Array[] = [];
          for (let from = 0, i = 0; from < stream.length; i++) {
            const size = sizes[i % sizes.length]!;
            chunks.push(stream.subarray(from, from + size));
            from += size;
          }
          expect(said(...chunks)).toEqual(
            all.flatMap((text) => [
              { said: 'received', data: text },
              { said: 'line', line: '+OK' },
            ]),
          );
        },
      ),
    );
  });

  test.each([
    ['truncated data', '+RCV=1,40,abcdef\r\n'],
    ['a head without its end', '+RCV=1\r\n'],
    ['a length above what the module can give', '+RCV=1,241,abc,-1,1\r\n'],
    ['an absurd length', '+RCV=1,99999999999999999999,abc,-1,1\r\n'],
    ['a negative length', '+RCV=1,-5,abc,-1,1\r\n'],
    ['no length', '+RCV=1,,abc,-1,1\r\n'],
    ['no strength', '+RCV=1,3,abc\r\n'],
    ['an endless line', `${'x'.repeat(5000)}\r\n`],
    ['a line that is no text', '\xff\x80\x00\r\n'],
  ])('%s loses only that line', (_name, noise) => {
    const wanted = 'abcd'.repeat(50);
    const all = said(ascii(noise), ascii(received(wanted)), ascii(received(wanted)));
    expect(all.filter((one) => one.said !== 'noise')).toEqual([
      { said: 'received', data: wanted },
      { said: 'received', data: wanted },
    ]);
    expect(all[0]!.said).toBe('noise');
  });

  test('rejects an impossible length immediately', () => {
    expect(said(ascii('+RCV=1,241,abc,-1,1\r\n'))).toEqual([{ said: 'noise', bytes: 21 }]);
    expect(said(ascii('+RCV=1,240,abc,-1,1\r\n'))).toEqual([]);
  });

  test('counts noise without buffering it', () => {
    const lines = new ReyaxLines();
    const all: ReyaxOutput[] = [];
    const push = (chunk: Uint8Array) => lines.push(chunk, (one) => all.push(one));
    for (let i = 0; i < 500; i++) {
      push(new Uint8Array(10_000).fill(0x2b));
      const { held } = lines as unknown as { held: string };
      expect(held.length).toBeLessThan(600);
    }
    push(ascii(`\n${received('abcd')}`));
    expect(all).toEqual([
      { said: 'noise', bytes: 5_000_001 },
      { said: 'received', data: 'abcd' },
    ]);
  });

  test('never throws on arbitrary bytes, and parses a line that follows them', async () => {
    await fc.assert(
      fc.property(fc.array(fc.uint8Array({ maxLength: 400 }), { maxLength: 5 }), (chunks) => {
        const end = ascii(`${'\n'.repeat(300)}+OK\r\n`);
        expect(said(...chunks, end).at(-1)).toEqual({ said: 'line', line: '+OK' });
      }),
    );
  });
});

test('a frame from one member reaches the other member unchanged', async () => {
  const ether = new FakeEther();
  const [a, b] = [rigOn(at(), new FakeReyax(ether)), rigOn(at(), new FakeReyax(ether))];
  await a.time.pass(1000);
  await b.time.pass(1000);
  const frame = Uint8Array.from({ length: 180 }, (_, i) => (i * 37) % 256);
  a.radio.send(frame);
  await a.time.pass(1);
  expect([a.heard, b.heard]).toEqual([[], [hex(frame)]]);
});
