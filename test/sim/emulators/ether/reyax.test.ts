/** The RYLR998, against the transcripts of its AT command guide (56312E33). */
import * as fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { ReyaxModule } from '../../../../sim/emulators/ether/modules/reyax.ts';
import { bytesOf, textOf } from '../../../../sim/emulators/ether/modules/text.ts';
import { RADIO_PROFILES } from '../../../../src/radio/profiles.ts';
import { EtherStage, ModuleHarness } from './stage.ts';

let harness: ModuleHarness<ReyaxModule>;
const ask = (command: string) => harness.askText(`${command}\r\n`);

beforeEach(() => {
  harness = new ModuleHarness((ports) => new ReyaxModule(ports));
});

describe('settings', () => {
  test.each([
    ['AT', '+OK'],
    ['AT+ADDRESS?', '+ADDRESS=0'],
    ['AT+NETWORKID?', '+NETWORKID=18'],
    ['AT+BAND?', '+BAND=915000000'],
    ['AT+PARAMETER?', '+PARAMETER=9,7,1,12'],
    ['AT+CRFOP?', '+CRFOP=22'],
    ['AT+IPR?', '+IPR=115200'],
    ['AT+MODE?', '+MODE=0'],
    ['AT+VER?', '+VER=RYLR998_REYAX_V1.2.2'],
  ])('with factory settings, %s returns %s', (command, answer) => {
    expect(ask(command)).toBe(`${answer}\r\n`);
  });

  test.each([
    ['ADDRESS', '120'],
    ['ADDRESS', '65535'],
    ['NETWORKID', '6'],
    ['BAND', '868500000'],
    ['PARAMETER', '8,7,4,12'],
    ['CRFOP', '10'],
  ])('AT+%s=%s is accepted, reported and kept through a power cut', (name, value) => {
    expect(ask(`AT+${name}=${value}`)).toBe('+OK\r\n');
    expect(textOf(harness.hear((module) => module.powerOn()))).toBe('+READY\r\n');
    expect(ask(`AT+${name}?`)).toBe(`+${name}=${value}\r\n`);
  });

  test.each([
    ['ADDRESS=65536', 4],
    ['ADDRESS=-1', 4],
    ['ADDRESS=', 4],
    ['NETWORKID=2', 4],
    ['NETWORKID=16', 4],
    ['BAND=1', 4],
    ['PARAMETER=12,7,1,12', 4],
    ['PARAMETER=9,7,1', 4],
    ['PARAMETER=9,7,1,30', 18],
    ['CRFOP=23', 4],
    ['IPR=9601', 4],
    ['FOO=1', 4],
    ['FOO?', 4],
    ['', 4],
  ])('AT+%s is refused with +ERR=%d, and changes nothing', (command, error) => {
    const name = command.split(/[=?]/)[0];
    const before = ask(`AT+${name}?`);
    expect(ask(`AT+${command}`)).toBe(`+ERR=${error}\r\n`);
    expect(ask(`AT+${name}?`)).toBe(before);
  });

  test('a preamble other than 12 needs network 18', () => {
    expect(ask('AT+PARAMETER=9,7,1,8')).toBe('+OK\r\n');
    ask('AT+NETWORKID=6');
    expect(ask('AT+PARAMETER=9,7,1,8')).toBe('+ERR=18\r\n');
  });

  test('a new baud rate applies after its confirmation', () => {
    expect(ask('AT+IPR=9600')).toBe('+IPR=9600\r\n');
    expect(harness.module.baud).toBe(9600);
  });

  test('reset and factory settings', () => {
    ask('AT+ADDRESS=7');
    expect(ask('AT+RESET')).toBe('+RESET\r\n+READY\r\n');
    expect(ask('AT+ADDRESS?')).toBe('+ADDRESS=7\r\n');
    expect(ask('AT+FACTORY')).toBe('+FACTORY\r\n');
    expect(ask('AT+ADDRESS?')).toBe('+ADDRESS=0\r\n');
  });

  test('an unknown command is refused with +ERR=2', () => {
    expect(ask('HELLO')).toBe('+ERR=2\r\n');
  });
});

describe('AT+SEND', () => {
  test('transmits the data unchanged, and then answers +OK', () => {
    expect(ask('AT+SEND=50,5,HELLO')).toBe('');
    expect(harness.sent).toEqual([
      { bytes: bytesOf('HELLO'), network: 18, source: 0, destination: 50 },
    ]);
    expect(textOf(harness.hear((module) => module.onOver(harness.sent[0]!)))).toBe('+OK\r\n');
  });

  test('is refused with +ERR=17 during a transmission, unlike other commands', () => {
    ask('AT+SEND=0,5,HELLO');
    expect(ask('AT+SEND=0,5,AGAIN')).toBe('+ERR=17\r\n');
    expect(ask('AT+ADDRESS?')).toBe('+ADDRESS=0\r\n');
    expect(harness.sent).toHaveLength(1);
    harness.module.onOver(harness.sent[0]!);
    ask('AT+SEND=0,5,AGAIN');
    expect(harness.sent).toHaveLength(2);
  });

  test('reports a failed transmission with +ERR=10', () => {
    ask('AT+SEND=0,5,HELLO');
    const answer = harness.hear((module) => module.onUnsent(harness.sent[0]!, 'channel-busy'));
    expect(textOf(answer)).toBe('+ERR=10\r\n');
    ask('AT+SEND=0,5,AGAIN');
    expect(harness.sent).toHaveLength(2);
  });

  test.each([
    ['0,5,HELL', 5],
    ['0,5,HELLOO', 5],
    ['0,0,', 5],
    [`0,241,${'x'.repeat(241)}`, 13],
    ['65536,1,x', 4],
    ['0,x,x', 4],
    ['', 4],
  ])('AT+SEND=%s is refused with +ERR=%d', (text, error) => {
    expect(ask(`AT+SEND=${text}`)).toBe(`+ERR=${error}\r\n`);
    expect(harness.sent).toEqual([]);
  });

  test('accepts up to 240 bytes, including commas', () => {
    const data = ','.repeat(240);
    ask(`AT+SEND=0,240,${data}`);
    expect(textOf(harness.sent[0]!.bytes)).toBe(data);
  });

  test('drops an overlong line, and reads the next', () => {
    expect(ask('x'.repeat(100_000))).toBe('+ERR=13\r\n');
    expect(ask('AT')).toBe('+OK\r\n');
  });
});

describe('+RCV', () => {
  const packet = { bytes: bytesOf('HELLO'), network: 18, source: 50, destination: 0 };
  const heard = (change: Partial<typeof packet> = {}) =>
    textOf(harness.hear((module) => module.onHear(packet.bytes, { ...packet, ...change }, -99)));

  test('contains the address, length, data, RSSI and SNR', () => {
    expect(heard()).toBe('+RCV=50,5,HELLO,-99,11\r\n');
  });

  test('reports only broadcasts and packets for this address, within its network', () => {
    ask('AT+ADDRESS=7');
    expect(heard({ destination: 7 })).not.toBe('');
    expect(heard({ destination: 8 })).toBe('');
    expect(heard({ network: 6 })).toBe('');
  });

  test('passes on damaged data with its actual length', () => {
    const damaged = bytesOf('HE');
    expect(textOf(harness.hear((module) => module.onHear(damaged, packet, -60)))).toBe(
      '+RCV=50,2,HE,-60,11\r\n',
    );
  });

  test('is not emitted for noise', () => {
    expect(harness.hear((module) => module.onNoise())).toHaveLength(0);
  });
});

test('over the ether: +RCV at the others, then +OK at the sender', () => {
  const stage = new EtherStage({ family: 'reyax', profile: RADIO_PROFILES['lora-sf7'] });
  stage.write(0, 'AT+SEND=0,5,HELLO\r\n');
  stage.run(1000);
  expect(stage.readText(0)).toBe('+OK\r\n');
  expect(stage.readText(1)).toBe('+RCV=0,5,HELLO,-60,11\r\n');
  expect(stage.readText(2)).toBe('+RCV=0,5,HELLO,-60,11\r\n');
});

test('modules with different bands, spreading factors or networks do not hear each other', () => {
  for (const setting of ['BAND=868500000', 'PARAMETER=8,7,1,12', 'NETWORKID=6']) {
    const stage = new EtherStage({ family: 'reyax', profile: RADIO_PROFILES['lora-sf7'] });
    stage.write(1, `AT+${setting}\r\n`);
    stage.run(100);
    stage.write(0, 'AT+SEND=0,5,HELLO\r\n');
    stage.run(1000);
    expect(stage.readText(1)).toBe('+OK\r\n');
    expect(stage.readText(2)).toContain('HELLO');
  }
});

test('the module still answers commands after arbitrary input', async () => {
  await fc.assert(
    fc.property(fc.array(fc.uint8Array({ maxLength: 400 }), { maxLength: 20 }), (chunks) => {
      const module = new ModuleHarness((ports) => new ReyaxModule(ports));
      for (const chunk of chunks) module.ask(chunk);
      module.ask('\r\n');
      expect(module.askText('AT\r\n')).toBe('+OK\r\n');
    }),
  );
});
