/** Lines that a person types, and what virtual boards tell: the words of `roost board`. */
import { describe, expect, test } from 'vitest';
import { HELP, type Names, parseCommand } from '../../../../sim/emulators/board/commands.ts';
import {
  type BoardEmulatorEvent,
  jsonLine,
  type Statistics,
  textLine,
} from '../../../../sim/emulators/board/events.ts';

const NAMES: Names = {
  robots: ['r1', 'r2'],
  pads: ['p1', 'p2'],
  everybody: ['r1', 'r2', 'p1', 'p2'],
  boards: ['r1', 'p1'],
  switches: ['p2'],
};

describe('a command', () => {
  test.each<[line: string, command: object]>([
    ['relay p1 welded', { do: 'relay', id: 'p1', fault: 'welded' }],
    ['relay p1 dead', { do: 'relay', id: 'p1', fault: 'dead' }],
    ['relay p1 ok', { do: 'relay', id: 'p1', fault: null }],
    ['feedback p1 open', { do: 'feedback', id: 'p1', fault: 'open' }],
    ['contact r1 flapping', { do: 'contact', id: 'r1', fault: 'flapping' }],
    ['contact p1 closed', { do: 'contact', id: 'p1', fault: 'closed' }],
    ['contact p1 ok', { do: 'contact', id: 'p1', fault: null }],
    ['amps p1 4.5', { do: 'amps', id: 'p1', amps: 4.5 }],
    ['amps p1 0', { do: 'amps', id: 'p1', amps: 0 }],
    ['amps p1 ok', { do: 'amps', id: 'p1', amps: null }],
    ['ina219 r1 absent', { do: 'ina219', id: 'r1', isThere: false }],
    ['ina219 r1 ok', { do: 'ina219', id: 'r1', isThere: true }],
    ['battery r1 stuck', { do: 'battery', id: 'r1', fault: 'stuck' }],
    ['battery r1 jumping', { do: 'battery', id: 'r1', fault: 'jumping' }],
    ['battery r1 off', { do: 'battery', id: 'r1', fault: 'off' }],
    ['battery r1 ok', { do: 'battery', id: 'r1', fault: null }],
    ['charge r2 40', { do: 'charge', id: 'r2', percent: 40 }],
    ['miss r1', { do: 'miss', id: 'r1', times: 1 }],
    ['miss r1 3', { do: 'miss', id: 'r1', times: 3 }],
    ['aim r1 p2', { do: 'aim', id: 'r1', pad: 'p2' }],
    ['aim r1 any', { do: 'aim', id: 'r1', pad: null }],
    ['put r1 p1', { do: 'put', id: 'r1', pad: 'p1' }],
    ['take r1', { do: 'take', id: 'r1' }],
    ['power p2 off', { do: 'power', id: 'p2', on: false }],
    ['power p2 on', { do: 'power', id: 'p2', on: true }],
    ['unplug r1', { do: 'unplug', id: 'r1' }],
    ['plug p1', { do: 'plug', id: 'p1' }],
    ['cut p1', { do: 'cut', id: 'p1' }],
    ['garbage r1', { do: 'garbage', id: 'r1', bytes: 100 }],
    ['  garbage   r1  7 ', { do: 'garbage', id: 'r1', bytes: 7 }],
    ['reset r1', { do: 'reset', id: 'r1' }],
    ['hang r1', { do: 'hang', id: 'r1' }],
    ['resume r1', { do: 'resume', id: 'r1' }],
    ['firmware p1 standard', { do: 'firmware', id: 'p1', name: 'standard' }],
    ['firmware p1 ./my.hex', { do: 'firmware', id: 'p1', name: './my.hex' }],
    ['stats', { do: 'stats' }],
    ['help', { do: 'help' }],
    ['quit', { do: 'quit' }],
  ])('%s', (line, command) => {
    expect(parseCommand(line, NAMES)).toEqual(command);
  });

  test.each<[line: string]>([
    ['dance'],
    ['relay'],
    ['relay p1'],
    ['relay p1 melted'],
    ['relay p1 welded now'],
    ['relay r1 welded'],
    ['contact x open'],
    ['battery p1 stuck'],
    ['charge r1 101'],
    ['charge r1 -1'],
    ['charge r1 much'],
    ['amps p1 1e9'],
    ['miss r1 1.5'],
    ['aim r1 p9'],
    ['aim r1'],
    ['put r1 r2'],
    ['take r1 away'],
    ['power p1 on'],
    ['unplug r2'],
    ['unplug r1 now'],
    ['garbage r1 0'],
    ['garbage r1 99999'],
    ['firmware r1'],
    ['stats now'],
  ])('%s is rejected with a reason', (line) => {
    const parsed = parseCommand(line, NAMES);
    expect(parsed.do).toBe('none');
    expect((parsed as { wrong: string }).wrong).toMatchSnapshot();
  });

  test('is rejected if it has no possible target', () => {
    const names = { ...NAMES, switches: [] };
    expect(parseCommand('power p2 on', names)).toMatchInlineSnapshot(`
      {
        "do": "none",
        "wrong": "'p2' is not a pad without a board; there are none",
      }
    `);
  });

  test('is always listed in the help', () => {
    for (const verb of [
      ...['relay', 'feedback', 'contact', 'amps', 'ina219', 'battery', 'charge', 'miss', 'aim'],
      ...['put', 'take', 'power', 'unplug', 'cut', 'plug', 'garbage', 'reset', 'hang', 'resume'],
      ...['firmware', 'stats', 'help', 'quit'],
    ]) {
      expect(HELP).toMatch(new RegExp(`\\b${verb}\\b`));
    }
  });
});

const STATISTICS: Statistics = {
  elapsedMs: 61_000,
  missedMs: 12.3,
  bumps: 1,
  boards: [
    { id: 'r1', opened: 1, resets: 2, bytesFromHost: 10, bytesToHost: 20, overruns: 3 },
    { id: 'p1', opened: 0, resets: 1, bytesFromHost: 0, bytesToHost: 0, overruns: 0 },
  ],
  robots: [{ id: 'r1', percent: 61.5, chargedAh: 0.25, drainedAh: 0.1 }],
  pads: [{ id: 'p1', closures: 2, closedMs: 1234.5 }],
};

describe('the output', () => {
  test.each<[happening: BoardEmulatorEvent]>([
    [{ event: 'relay', board: 'p1', closed: true }],
    [{ event: 'relay', board: 'p1', closed: false }],
    [{ event: 'coil', board: 'p1', on: true }],
    [{ event: 'coil', board: 'p1', on: false }],
    [{ event: 'contact', board: 'r1', closed: true }],
    [{ event: 'contact', board: 'r1', closed: false }],
    [{ event: 'motors', board: 'r1', left: 60, right: -60 }],
    [{ event: 'motors', board: 'r1', left: 0, right: 0 }],
    [{ event: 'charging', board: 'r1', pad: 'p1', on: true, percent: 34.5 }],
    [{ event: 'charging', board: 'r1', pad: null, on: false, percent: 90 }],
    [{ event: 'stand', board: 'r1', at: 'pad', pad: 'p1' }],
    [{ event: 'stand', board: 'r1', at: 'beside', pad: 'p1' }],
    [{ event: 'stand', board: 'r1', at: 'outside', pad: null }],
    [{ event: 'bump', board: 'r2', into: 'r1' }],
    [{ event: 'empty', board: 'r2' }],
    [{ event: 'led', board: 'r2', lit: true }],
    [{ event: 'led', board: 'r2', lit: false }],
    [{ event: 'open', board: 'r2' }],
    [{ event: 'closed', board: 'r2' }],
    [{ event: 'start', board: 'r2' }],
    [{ event: 'trouble', board: 'r2', reason: 'no pty' }],
  ])('%j', (event) => {
    expect(textLine(event, 4812.4)).toMatchSnapshot();
    expect(JSON.parse(jsonLine(event, 1234.56789))).toEqual({
      schemaVersion: 1,
      mono: 1234.568,
      ...event,
    });
  });

  test('reports the time that the emulation skipped', () => {
    expect(textLine({ event: 'missed', ms: 120 }, 4812.4)).toMatchInlineSnapshot(
      `"    4.812  this machine is overloaded: the emulation skipped 120 ms"`,
    );
  });

  test('lists the ready boards and their ports', () => {
    const boards = [
      { id: 'r1', role: 'robot', path: '/tmp/r1' },
      { id: 'p1', role: 'pad', path: '/tmp/p1' },
    ] as const;
    expect(textLine({ event: 'ready', boards }, 0)).toBe('r1  /tmp/r1\np1  /tmp/p1');
  });

  test('prints answers unchanged, and statistics at the end', () => {
    expect(textLine({ event: 'answer', command: 'x', ok: false, text: 'no' }, 0)).toBe('no');
    expect(textLine({ event: 'end', statistics: STATISTICS }, 0)).toMatchInlineSnapshot(`
      "61.0 s, 1 robot collision
      the emulation skipped 12 ms because this machine was overloaded
      r1 battery at 61.5 %, 0.250 Ah charged, 0.100 Ah used
      p1 relay closed 2 times, for 1.2 s in total
      r1 serial port opened once, board restarted 2 times, 10 bytes received, 20 sent, 3 lost to UART overruns
      p1 serial port opened 0 times, board restarted once, 0 bytes received, 0 sent"
    `);
    const calm = { ...STATISTICS, missedMs: 0, bumps: 0 };
    expect(textLine({ event: 'end', statistics: calm }, 0)).toMatchInlineSnapshot(`
      "61.0 s, 0 robot collisions
      r1 battery at 61.5 %, 0.250 Ah charged, 0.100 Ah used
      p1 relay closed 2 times, for 1.2 s in total
      r1 serial port opened once, board restarted 2 times, 10 bytes received, 20 sent, 3 lost to UART overruns
      p1 serial port opened 0 times, board restarted once, 0 bytes received, 0 sent"
    `);
  });
});
