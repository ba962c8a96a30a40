/** How a duty cycle changes a swarm's timing, and what `check` and `plan` say about it. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { radioCapacity, radioWarnings } from '../../../firmware/radio/index.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { complaints } from './complaint.ts';

const { load, folder, file } = complaints();

const serial = (module: string, settings: string) =>
  `{ serial: { driver: transparent, module: ${module}, path: p, ${settings} } }`;
const AT_ONE_PERCENT = `radio: ${serial('e22', 'dutyPercent: 1')}`;

test.each([
  ['e22', 'dutyPercent: 100', 7620],
  ['e22', 'dutyPercent: 10', 7620],
  ['e22', 'dutyPercent: 1', 76_200],
  ['e22', 'lines: { set: rts }, channel: 18', 76_200],
  ['hc12', 'dutyPercent: 5', 2500],
  ['hc12', 'dutyPercent: 1', 10_000],
])('the %s with %s has a heartbeat every %i ms', (module, settings, beatMs) => {
  expect(load({ radio: `radio: ${serial(module, settings)}` }).timing.beatMs).toBe(beatMs);
});

test("the profile's name and a drift keep the slower timing, without a warning", () => {
  const config = load({ radio: AT_ONE_PERCENT, x: 'timing: { profile: lora-sf9, drift: 0.002 }' });
  expect(config.timing).toMatchObject({ beatMs: 76_200, leaseMs: 457_200, slotMs: 762 });
  expect(radioWarnings(config)).toEqual([]);
});

test.each([
  ['a stated duration', { radio: AT_ONE_PERCENT, x: 'timing: { leaseMs: 30000 }' }],
  ['a network', { radio: `radio: [{ mqtt: "mqtt://h" }, ${serial('e22', 'dutyPercent: 1')}]` }],
])('%s keeps the usual timing, with a warning', (_, lines) => {
  const config = load(lines);
  expect(config.timing.beatMs).toBe(7620);
  expect(radioWarnings(config)).toEqual([expect.stringContaining('does not allow a heartbeat')]);
});

test.each([
  ['hc12', 'channel: 3, powerDbm: 20', '434.2 MHz is 10 dBm'],
  ['hc12', 'channel: 3, dutyPercent: 10', 'powerDbm is not set'],
  ['hc12', 'baud: 9600', 'set powerDbm'],
  ['e22', 'channel: 18, powerDbm: 17', '868.125 MHz is 14 dBm'],
  ['hc12', 'channel: 3, powerDbm: 8', null],
  ['hc12', 'dutyPercent: 10', null],
  ['e22', 'channel: 18, powerDbm: 13', null],
  ['e22', 'channel: 65, powerDbm: 22', null],
])('the power of an %s with %s is judged by its band', (module, settings, expected) => {
  const config = load({ radio: `radio: ${serial(module, `lines: { set: rts }, ${settings}`)}` });
  expect(radioWarnings(config).filter((warning) => warning.includes('dBm'))).toEqual(
    expected === null ? [] : [expect.stringContaining(expected)],
  );
});

test('no robot fits if the duty cycle cannot pay for one turn', () => {
  const config = load({ radio: `radio: ${serial('e22', 'dutyPercent: 0.1')}` });
  expect(radioCapacity(config)!.robots).toBe(0);
  expect(radioWarnings(config)).toEqual([expect.stringContaining('can wait an hour')]);
});

test('robots that guard more pads than their radios can answer for get a warning', () => {
  const list = (letter: string, rest: string) =>
    [1, 2, 3, 4].map((number) => `{ id: ${letter}${number}, ${rest} }`).join();
  const robots = `robots: [${list('r', 'board: virtual')}]`;
  const config = load({
    radio: AT_ONE_PERCENT,
    robots,
    pads: `pads: [${list('p', 'board: virtual, guard: robots')}]`,
  });
  expect(radioWarnings(config)).toEqual([expect.stringContaining('4 occupied pads')]);
});

test('the size warning begins with the first robot that does not fit', () => {
  const robots = (count: number) =>
    `robots: [${Array.from({ length: count }, (_, at) => `{ id: r${at + 1}, board: virtual }`).join()}]`;
  const { robots: most } = radioCapacity(load({ radio: AT_ONE_PERCENT }))!;
  const warnings = (count: number) =>
    radioWarnings(load({ radio: AT_ONE_PERCENT, robots: robots(count) }));
  expect([most > 8, warnings(most), warnings(most + 1).length]).toEqual([true, [], 1]);
});

test.each(['check', 'plan'])(
  '%s says how many robots fit, and how long a hand-over takes',
  async (command) => {
    load({ radio: AT_ONE_PERCENT });
    writeFileSync(
      join(folder, 'swarm.key'),
      Buffer.from(Array.from({ length: 32 }, (_, at) => at)),
      { mode: 0o600 },
    );
    const { stdout } = await roostHere([command, '-c', file], { cwd: folder });
    expect(stdout).toMatch(
      /up to \d+ robots on the channel; a hand-over takes about 2.3 s, and 19 s more/,
    );
    const json = JSON.parse(
      (await roostHere([command, '-c', file, '--json'], { cwd: folder })).stdout,
    );
    expect((json.zones?.[0] ?? json).radioCapacity).toMatchObject({ retryMs: 19_050 });
  },
);
