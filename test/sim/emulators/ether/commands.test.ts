/** What is typed while the ether runs, and what it tells. */
import { describe, expect, test } from 'vitest';
import { HELP, parseCommand } from '../../../../sim/emulators/ether/commands.ts';
import {
  type EtherEmulatorEvent,
  jsonLine,
  statisticsText,
  textLine,
} from '../../../../sim/emulators/ether/events.ts';

const NAMES = ['r1', 'r2', 'p1'];

describe('commands', () => {
  test.each([
    ['unplug r2', { do: 'unplug', port: 'r2' }],
    ['  plug   r2 ', { do: 'plug', port: 'r2' }],
    ['jam 10s', { do: 'jam', forMs: 10_000 }],
    ['jam 5m', { do: 'jam', forMs: 300_000 }],
    ['loss 20', { do: 'loss', percent: 20 }],
    ['loss 12.5%', { do: 'loss', percent: 12.5 }],
    ['loss 0', { do: 'loss', percent: 0 }],
    ['cut r1 p1', { do: 'cut', one: 'r1', other: 'p1' }],
    ['heal', { do: 'heal' }],
    ['stats', { do: 'stats' }],
    ['help', { do: 'help' }],
    ['quit', { do: 'quit' }],
  ])('%s', (line, command) => {
    expect(parseCommand(line, NAMES)).toEqual(command);
  });

  test.each([
    ['unplug'],
    ['unplug r1 r2'],
    ['plug r9'],
    ['jam'],
    ['jam 10'],
    ['jam -1s'],
    ['jam 6m'],
    ['loss'],
    ['loss 101'],
    ['loss x'],
    ['cut r1'],
    ['cut r1 r1'],
    ['cut r1 r9'],
    ['heal now'],
    ['explode'],
  ])('%s is rejected with a reason', (line) => {
    const parsed = parseCommand(line, NAMES);
    expect(parsed.do).toBe('none');
    expect(parsed).toMatchSnapshot();
  });

  test('help shows each command in a form that parses', () => {
    for (const line of HELP.split('\n')) {
      const example = line.slice(0, 12).trim();
      expect(parseCommand(example, NAMES).do, example).toBe(example.split(' ')[0]);
    }
  });
});

const STATISTICS = {
  elapsedMs: 12_000,
  frames: 3,
  bytes: 120,
  collisions: 2,
  heard: 4,
  lost: { collision: 2, deaf: 1 },
  unsent: { 'duty-cycle': 1 },
  overrunBytes: 7,
  airMs: 1200,
  airShare: 0.1,
};

describe('the output', () => {
  const cases: readonly [EtherEmulatorEvent, json: object][] = [
    [
      { event: 'ready', ports: [{ id: 'r1', path: '/tmp/r1' }] },
      { event: 'ready', ports: [{ id: 'r1', path: '/tmp/r1' }] },
    ],
    [
      { event: 'open', port: 'r1' },
      { event: 'open', port: 'r1' },
    ],
    [
      { event: 'closed', port: 'r1' },
      { event: 'closed', port: 'r1' },
    ],
    [
      { event: 'trouble', port: 'r1', reason: 'no socat' },
      { event: 'trouble', port: 'r1', reason: 'no socat' },
    ],
    [
      {
        event: 'air',
        what: { event: 'frame', from: 1, bytes: 43, airMs: 31.46666, collision: true },
      },
      { event: 'frame', from: 'r2', bytes: 43, airMs: 31.467, collision: true },
    ],
    [
      { event: 'air', what: { event: 'lost', from: 1, to: 2, reason: 'deaf' } },
      { event: 'lost', from: 'r2', to: 'p1', reason: 'deaf' },
    ],
    [
      { event: 'air', what: { event: 'unsent', from: 0, reason: 'duty-cycle' } },
      { event: 'unsent', from: 'r1', reason: 'duty-cycle' },
    ],
    [
      { event: 'air', what: { event: 'jam', on: true } },
      { event: 'jam', on: true },
    ],
    [
      { event: 'air', what: { event: 'jam', on: false } },
      { event: 'jam', on: false },
    ],
    [
      { event: 'answer', command: 'heal', ok: true, text: 'all links restored' },
      { event: 'answer', command: 'heal', ok: true, text: 'all links restored' },
    ],
    [
      { event: 'end', statistics: STATISTICS },
      { event: 'end', statistics: STATISTICS },
    ],
  ];

  test.each(cases)('%j', (event, json) => {
    expect(textLine(event, 1500, NAMES)).toMatchSnapshot();
    const line = jsonLine(event, 1500.00042, NAMES);
    expect(line).not.toContain('\n');
    expect(JSON.parse(line)).toEqual({ schemaVersion: 1, atMs: 1500, ...json });
  });

  test('statistics omit counts of zero', () => {
    expect(statisticsText(STATISTICS)).toMatchInlineSnapshot(`
      "3 frames (120 bytes) sent in 12.0 s
      2 collisions
      4 frames received, counted per receiver; lost: 2 (collision), 1 (receiver transmitting or off)
      channel utilization 10.0 %
      not sent: 1 (duty cycle limit)
      7 bytes lost to UART overruns"
    `);
    const calm = { ...STATISTICS, lost: {}, unsent: {}, overrunBytes: 0 };
    expect(statisticsText(calm)).toMatchInlineSnapshot(`
      "3 frames (120 bytes) sent in 12.0 s
      2 collisions
      4 frames received, counted per receiver
      channel utilization 10.0 %"
    `);
  });
});
