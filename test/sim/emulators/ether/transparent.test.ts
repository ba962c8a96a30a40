/** The commands of transparent modems: SiK (its firmware, at.c). */
import * as fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { SikCommander } from '../../../../sim/emulators/ether/modules/sik.ts';
import { bytesOf, textOf } from '../../../../sim/emulators/ether/modules/text.ts';
import {
  plainCommander,
  TransparentModule,
} from '../../../../sim/emulators/ether/modules/transparent.ts';
import { ModuleHarness } from './stage.ts';

const PACKET_BYTES = 100;

let harness: ModuleHarness<TransparentModule>;
const ask = (text: string) => harness.askText(text);
const sent = () => harness.sent.map(({ bytes }) => textOf(bytes));

test('a plain modem has no command mode', () => {
  harness = new ModuleHarness((ports) => {
    const commander = plainCommander(9600);
    return new TransparentModule({ ports, packetBytes: PACKET_BYTES, commander });
  });
  for (const text of ['AT', '+++', 'AT+RX\r\n']) expect(harness.askText(text, 3000)).toBe('');
  expect(sent()).toEqual(['AT', '+++', 'AT+RX\r\n']);
  expect(harness.module.baud).toBe(9600);
});

describe('SiK', () => {
  beforeEach(() => {
    harness = new ModuleHarness((ports) => {
      const commander = new SikCommander(ports, 57_600);
      return new TransparentModule({ ports, packetBytes: PACKET_BYTES, commander });
    });
  });

  /** Into command mode, from silence. */
  const enter = () => {
    harness.ask('', 1000);
    expect(harness.askText('+++', 1100)).toBe('OK\r\n');
    harness.sent.length = 0;
  };

  test('+++ between two seconds of silence enters command mode', () => {
    enter();
    expect(ask('ati\r')).toBe('ATI\r\nSiK 2.2 on HM-TRP\r\n');
    expect(ask('AT\r\n')).toBe('AT\r\nOK\r\n');
    expect(sent()).toEqual([]);
  });

  test('+++ is ignored without a second of silence before it', () => {
    ask('data');
    expect(harness.askText('+++', 1100)).toBe('');
    expect(sent()).toEqual(['data', '+++']);
  });

  test('+++ is ignored without a second of silence after it', () => {
    harness.ask('', 1000);
    expect(harness.askText('+++', 500)).toBe('');
    expect(harness.askText('x', 2000)).toBe('');
  });

  test('packets received in command mode are dropped', () => {
    enter();
    expect(harness.hear((module) => module.onHear(bytesOf('data')))).toHaveLength(0);
    ask('ATO\r');
    expect(textOf(harness.hear((module) => module.onHear(bytesOf('data'))))).toBe('data');
  });

  test('+++ is also transmitted as data', () => {
    harness.ask('', 1000);
    harness.ask('+++', 1100);
    expect(sent()).toEqual(['+++']);
  });

  test('registers can be read and set, and invalid values are refused', () => {
    enter();
    expect(ask('ATS3?\r')).toBe('ATS3?\r\n25\r\n');
    expect(ask('ATS3=77\r')).toBe('ATS3=77\r\nOK\r\n');
    expect(ask('ATS3?\r')).toBe('ATS3?\r\n77\r\n');
    for (const command of ['ATS0=1', 'ATS16?', 'ATS1=58', 'ATS3', 'ATQ', 'AT+P=1']) {
      expect(ask(`${command}\r`)).toBe(`${command}\r\nERROR\r\n`);
    }
    expect(ask('ATI5\r')).toContain('S1: SERIAL_SPEED=57\r\nS2: AIR_SPEED=64\r\nS3: NETID=77\r\n');
  });

  test('AT&W saves the registers, and ATZ applies them', () => {
    enter();
    const before = harness.module.tuning;
    ask('ATS3=77\r');
    ask('ATS1=115\r');
    ask('AT&W\r');
    ask('ATS2=128\r');
    expect([harness.module.tuning, harness.module.baud]).toEqual([before, 57_600]);
    ask('ATZ\r');
    expect(harness.module.baud).toBe(115_200);
    expect(harness.module.tuning).not.toBe(before);
    enter();
    expect(ask('ATS2?\r')).toBe('ATS2?\r\n64\r\n');
    expect(ask('AT&F\r')).toBe('AT&F\r\nOK\r\n');
    expect(ask('ATS3?\r')).toBe('ATS3?\r\n25\r\n');
  });

  test('ATO or an overlong command returns to data mode', () => {
    enter();
    expect(ask('ATO\r')).toBe('ATO\r\n');
    ask('data');
    expect(sent()).toEqual(['data']);
    enter();
    ask('x'.repeat(17));
    ask('data');
    expect(sent()).toEqual(['data']);
  });

  test('a power cut returns to data mode', () => {
    enter();
    harness.module.powerOn();
    ask('data');
    expect(sent()).toEqual(['data']);
  });
});

test('output stays bounded for arbitrary input', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom('sik', 'none'),
      fc.array(fc.uint8Array({ maxLength: 400 }), { maxLength: 20 }),
      (commands, chunks) => {
        const module = new ModuleHarness((ports) => {
          const commander =
            commands === 'sik' ? new SikCommander(ports, 57_600) : plainCommander(9600);
          return new TransparentModule({ ports, packetBytes: PACKET_BYTES, commander });
        });
        for (const chunk of chunks) module.ask(chunk, 0);
        module.ask('', 100);
        const out = module.sent.flatMap(({ bytes }) => [...bytes]);
        expect(out).toEqual(chunks.flatMap((chunk) => [...chunk]));
        for (const { bytes } of module.sent) expect(bytes.length).toBeLessThanOrEqual(PACKET_BYTES);
      },
    ),
  );
});
