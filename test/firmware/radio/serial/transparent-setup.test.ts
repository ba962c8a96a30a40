/** HC-12, E22, E32 and SiK radios are set up as their manuals say. */

import { describe, expect, test } from 'vitest';
import { type E22Settings, e22Registers } from '../../../../firmware/radio/serial/e22.ts';
import { type E32Settings, e32Parameters } from '../../../../firmware/radio/serial/e32.ts';
import type { ModuleName, SerialConfig } from '../../../../firmware/radio/serial/modules.ts';
import type { SerialFile } from '../../../../firmware/radio/serial/schema.ts';
import { FakeClock } from '../../../support/clock.ts';
import { FakeEbyte, FakeHc12, type FakeModule, FakeSik } from '../../../support/radio-modules.ts';
import { configOf, rigOn } from './rig.ts';

const RTS = { lines: { set: 'rts' } } as const;
const DTR = { lines: { set: 'dtr' } } as const;

/** A rig after `forMs` of setting up a module. */
async function setUp(config: SerialConfig, module: FakeModule, forMs: number) {
  const rig = rigOn(config, module);
  await rig.time.pass(forMs);
  return rig;
}

const settingsOf = <Settings>(name: ModuleName): Settings => configOf(name).module as Settings;

describe('an HC-12', () => {
  test('gets the settings that differ, and the link comes up in normal mode', async () => {
    const module = new FakeHc12();
    const rig = await setUp(
      configOf('hc12', { ...RTS, channel: 21, powerDbm: 14, mode: 'FU3' }),
      module,
      2000,
    );
    expect(rig.links).toEqual(['up']);
    // FU3 and 9600 baud it had.
    expect(module.commands).toEqual(['AT', 'AT+RX', 'AT+C021', 'AT+P6']);
    expect(module.settings).toEqual({ mode: 'FU3', baud: 9600, channel: '021', power: 6 });
    rig.radio.send(Uint8Array.of(1, 2));
    expect(rig.plug.written.at(-1)).toEqual(Uint8Array.of(0, 3, 1, 2, 0));
    expect(module.commands).toHaveLength(4);
  });

  test('that is as it should be is not written', async () => {
    const module = new FakeHc12();
    module.settings = { mode: 'FU3', baud: 9600, channel: '007', power: 1 };
    const rig = await setUp(configOf('hc12', { ...RTS, channel: 7, powerDbm: -1 }), module, 2000);
    expect(module.commands).toEqual(['AT', 'AT+RX']);
    expect(rig.links).toEqual(['up']);
  });

  test('is found at its factory baud rate, and is set to the baud rate of the port', async () => {
    const module = new FakeHc12('dtr');
    const rig = await setUp(configOf('hc12', { ...DTR, baud: 19_200 }), module, 4000);
    expect(rig.links).toEqual(['up']);
    expect([module.settings.baud, module.baud]).toEqual([19_200, 19_200]);
    rig.radio.send(Uint8Array.of(1));
    module.toHost(Uint8Array.of(0, 2, 9, 0));
    expect(rig.heard).toEqual(['09']);
  });

  test('that reports the correct channel with the prefix RC is not written to', async () => {
    const module = new FakeHc12();
    module.settings = { mode: 'FU3', baud: 9600, channel: '007', power: 1 };
    module.saysRc = true;
    const rig = await setUp(configOf('hc12', { ...RTS, channel: 7 }), module, 2000);
    expect(module.commands).toEqual(['AT', 'AT+RX']);
    expect(rig.links).toEqual(['up']);
  });

  test.each([4800, 1200])('is found after its mode has lowered it to %i baud', async (baud) => {
    const module = new FakeHc12();
    module.settings = { ...module.settings, baud };
    module.baud = baud;
    const rig = await setUp(configOf('hc12', RTS), module, 6000);
    expect(rig.links).toEqual(['up']);
    expect(module.baud).toBe(9600);
  });

  test('that rejects a command is reported with the command and reply, then retried', async () => {
    const module = new FakeHc12();
    module.refuses = /C099/;
    const rig = await setUp(configOf('hc12', { ...RTS, channel: 99 }), module, 2000);
    expect(rig.links).toMatchInlineSnapshot(`
      [
        "the HC-12 rejected AT+C099 (reply: ERROR); use a value that the module supports",
      ]
    `);
    module.refuses = null;
    await rig.time.pass(8000);
    expect(rig.links.slice(1)).toEqual(['up']);
    expect(module.settings.channel).toBe('099');
  });

  test('that does not respond is reported with a troubleshooting hint', async () => {
    const module = new FakeHc12();
    module.isMute = true;
    const rig = await setUp(configOf('hc12', RTS), module, 20_000);
    expect(rig.plug.opened).toBeGreaterThan(2);
    expect(rig.links).toMatchInlineSnapshot(`
      [
        "the HC-12 is not responding to AT; check that SET is wired to the line in lines.set, and TX to RX",
      ]
    `);
  });

  test('on a port without control lines is reported', async () => {
    const rig = rigOn(configOf('hc12', RTS), new FakeHc12());
    rig.plug.hasLines = false;
    await rig.time.pass(1000);
    expect(rig.links).toMatchInlineSnapshot(`
      [
        "cannot configure the module: the serial port has no RTS line; use an adapter that has this line, or remove the lines setting and configure the module manually",
      ]
    `);
  });

  test('without a line for SET is left as it is', async () => {
    const module = new FakeHc12();
    const rig = await setUp(configOf('hc12'), module, 10);
    expect([rig.links, module.commands, rig.plug.written]).toEqual([['up'], [], []]);
  });
});

describe('an E22', () => {
  const E22 = settingsOf<E22Settings>('e22');

  test('gets its registers in one write, and returns to its operating baud rate', async () => {
    const module = new FakeEbyte('e22');
    module.registers = [0, 0, 0, 0x62, 0x80, 0x17, 0xc0];
    const settings = { ...RTS, channel: 65, network: 7, address: 0x1234, airRate: 4800 };
    const rig = await setUp(
      configOf('e22', { ...settings, powerDbm: 13, listen: true, baud: 38_400 }),
      module,
      3000,
    );
    expect(rig.links).toEqual(['up']);
    expect(module.writes).toBe(1);
    // 38400 baud 8N1 and 4.8k; packets of 240 bytes and 13 dBm; channel 65; transparent, listens.
    expect(module.registers).toEqual([0x12, 0x34, 7, 0b101_00_011, 0x02, 65, 0x10]);
    expect(module.baud).toBe(38_400);
    module.toHost(Uint8Array.of(0, 2, 5, 0));
    expect(rig.heard).toEqual(['05']);
  });

  test('that is as it should be is not written', async () => {
    const module = new FakeEbyte('e22');
    const rig = await setUp(configOf('e22', { ...RTS, channel: 0x17 }), module, 3000);
    expect([rig.links, module.writes]).toEqual([['up'], 0]);
  });

  test('that rejects its registers is reported with the expected and actual values', async () => {
    const module = new FakeEbyte('e22');
    module.isReadOnly = true;
    const rig = await setUp(configOf('e22', { ...RTS, channel: 5 }), module, 2000);
    expect(rig.links).toMatchInlineSnapshot(`
      [
        "the E22 rejected its settings (sent C0 00 07 00 00 00 62 00 05 00, received C1 00 07 00 00 00 62 00 17 00); check that this model supports them",
      ]
    `);
  });

  test('that does not respond is reported with a wiring hint', async () => {
    const module = new FakeEbyte('e22');
    module.isMute = true;
    const rig = await setUp(configOf('e22', { ...RTS, channel: 5 }), module, 2000);
    expect(rig.links[0]).toMatchInlineSnapshot(
      `"the E22 is not responding to a register read; check that M1 is wired to the line in lines.set, M0 to ground, and TX to RX"`,
    );
  });

  test('uses the same two power bits in its 22 dBm and 30 dBm models', () => {
    const power = (powerDbm: number) =>
      e22Registers([0, 0, 0, 0, 3, 0, 0], { ...E22, powerDbm }, 9600)[4];
    expect([22, 17, 13, 10].map(power)).toEqual([0, 1, 2, 3]);
    expect([30, 27, 24, 21].map(power)).toEqual([0, 1, 2, 3]);
  });

  test('keeps unspecified settings, except those that the driver requires', () => {
    const present = [1, 2, 3, 0b011_01_010, 0b11_1_000_01, 9, 0b1110_1011];
    const wanted = [1, 2, 3, 0b011_00_010, 0b00_1_000_01, 9, 0b0000_1011];
    expect(e22Registers(present, E22, 9600)).toEqual(wanted);
  });
});

describe('an E32', () => {
  test('gets its parameters, which are then read back', async () => {
    const module = new FakeEbyte('e32', 'dtr');
    const settings = { ...DTR, channel: 6, address: 0xffff, airRate: 9600, powerDbm: 10 };
    const rig = await setUp(configOf('e32', { ...settings, baud: 19_200 }), module, 3000);
    expect(rig.links).toEqual(['up']);
    expect(module.registers).toEqual([0xff, 0xff, 0b00_100_100, 6, 0x47]);
    expect([module.writes, module.baud]).toEqual([1, 19_200]);
  });

  test('that is as it should be is not written', async () => {
    const module = new FakeEbyte('e32', 'dtr');
    const rig = await setUp(configOf('e32', DTR), module, 3000);
    expect([rig.links, module.writes]).toEqual([['up'], 0]);
  });

  test('that rejects its parameters is reported with its actual values', async () => {
    const module = new FakeEbyte('e32', 'dtr');
    module.isReadOnly = true;
    const rig = await setUp(configOf('e32', { ...DTR, channel: 5 }), module, 3000);
    expect(rig.links[0]).toMatchInlineSnapshot(
      `"the E32 rejected its settings (sent C0 00 00 1A 05 44, read back 00 00 1A 17 44); check that this model supports them"`,
    );
  });

  test('fixed transmission is switched off', () => {
    expect(e32Parameters([0, 0, 0x1a, 0x17, 0xc4], settingsOf<E32Settings>('e32'), 9600)).toEqual([
      0, 0, 0x1a, 0x17, 0x44,
    ]);
  });
});

describe('a SiK radio', () => {
  async function sikOn(
    settings: Partial<SerialFile>,
    forMs: number,
    change?: (module: FakeSik) => unknown,
  ) {
    const time = FakeClock.withoutIo();
    const after = (ms: number, act: () => void) => time.after(ms, act);
    const module = new FakeSik(() => time.nowMs(), after);
    change?.(module);
    const rig = rigOn(configOf('sik', settings), module, { time });
    await time.pass(forMs);
    return { module, ...rig };
  }

  test('gets the settings that differ, saves them and restarts', async () => {
    const { module, links } = await sikOn({ network: 7, powerDbm: 20, airRate: 64_000 }, 6000);
    expect(links).toEqual(['up']);
    const set = module.commands.filter((command) => !command.endsWith('?'));
    expect(set).toEqual(['ATS3=7', 'ATS6=0', 'AT&W', 'ATZ']);
    expect([module.restarts, module.isCommanded]).toEqual([1, false]);
  });

  test('that is already configured only leaves command mode', async () => {
    const { module, links } = await sikOn({ network: 25 }, 6000, ({ parameters }) =>
      parameters.set(6, '0'),
    );
    expect(links).toEqual(['up']);
    expect(module.commands.at(-1)).toBe('ATO');
    expect([module.restarts, module.isCommanded]).toEqual([0, false]);
  });

  test('without settings is up immediately, and is not sent +++', async () => {
    const { module, links, plug } = await sikOn({}, 10);
    expect([links, module.commands, plug.written]).toEqual([['up'], [], []]);
  });

  test('that an earlier process left in command mode is recovered', async () => {
    const { module, links } = await sikOn({ network: 25 }, 8000, (radio) => {
      radio.isCommanded = true;
    });
    expect([links, module.isCommanded]).toEqual([['up'], false]);
  });

  test('that rejects a command is reported with the command and reply', async () => {
    const { links } = await sikOn({ powerDbm: 30 }, 6000);
    expect(links[0]).toMatchInlineSnapshot(
      `"the radio rejected ATS4=30 (reply: ERROR); use a value that the radio supports"`,
    );
  });

  test('with another baud rate is reported as sending garbage or not responding', async () => {
    const { links } = await sikOn({ network: 1 }, 6000, (radio) => {
      radio.baud = 115_200;
    });
    expect(links[0]).toMatchInlineSnapshot(
      `"the radio is not responding to +++; check that it is a SiK radio, that the baud rate is correct, and that TX is wired to RX"`,
    );
  });
});
