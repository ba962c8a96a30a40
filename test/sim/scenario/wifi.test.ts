// Stalls, timing and the docked lease: from options and files to a scenario, and the errors.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { expect, test } from 'vitest';
import { LAN_TIMING, WIFI_TIMING } from '../../../src/radio/timing.ts';
import { exitCodeOf } from '../../../tools/cli/errors.ts';
import { planOf, repeatCommand } from '../../../tools/sim/plan.ts';
import { addScenarioOptions } from '../../../tools/sim/scenario-options.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

function flagsOf(line: string) {
  const command = addScenarioOptions(new Command('sim'))
    .exitOverride()
    .configureOutput({ writeErr: () => {} });
  return command.parse(line === '' ? [] : line.split(' '), { from: 'user' }).opts();
}

function scenarioOf(line: string, text: string) {
  const path = text === '' ? null : join(folder, 'yard.yaml');
  if (path !== null) writeFileSync(path, text);
  return planOf(path, flagsOf(line)).scenario;
}

const stalls = (everyMs: number, minMs: number, maxMs: number) => ({
  stalls: { everyMs, minMs, maxMs },
});
const WRITTEN = 'radio: wifi\nstalls: { every: 1m, for: 2s..3s }';

test.each([
  ['--radio wifi', '', { timing: 'wifi', ...stalls(240_000, 1000, 8000) }],
  ['--radio wifi --timing lan', '', { timing: 'lan', ...stalls(240_000, 1000, 8000) }],
  ['--timing wifi', '', { radio: 'lan', timing: 'wifi', stalls: null }],
  ['--radio wifi --stall-every 2min', '', stalls(120_000, 1000, 8000)],
  ['--radio wifi --stall-for 5s', '', stalls(240_000, 5000, 5000)],
  ['--radio wifi --stall-for 0.5s..1.5s', '', stalls(240_000, 500, 1500)],
  ['--radio wifi --no-stalls', '', { stalls: null }],
  ['', WRITTEN, stalls(60_000, 2000, 3000)],
  ['--stall-every 30s', WRITTEN, stalls(30_000, 2000, 3000)],
  ['--radio lan --no-stalls', WRITTEN, { radio: 'lan', stalls: null }],
  ['--stall-for 2s', 'radio: wifi\nstalls: none', stalls(240_000, 2000, 2000)],
  ['--radio wifi --docked-lease 1m', '', { timing: { ...WIFI_TIMING, dockedLeaseMs: 60_000 } }],
  [
    '--docked-lease 2s',
    'radio: wifi\ntiming: lan',
    { timing: { ...LAN_TIMING, dockedLeaseMs: 2000 } },
  ],
  [
    '--docked-lease 9s',
    'timing: { leaseMs: 3000 }',
    { timing: { leaseMs: 3000, dockedLeaseMs: 9000 } },
  ],
  ['--timing wifi', 'timing: { leaseMs: 3000 }', { timing: 'wifi' }],
])('options %j over the file %j', (line, text, expected) => {
  expect(scenarioOf(line, text)).toMatchObject(expected);
});

test.each([
  '--radio wifi --timing lan --stall-every 90s --stall-for 2s..20s --docked-lease 45s',
  '--radio wifi --no-stalls',
])('the command that repeats a run keeps %s', (line) => {
  expect(repeatCommand(null, flagsOf(`--seeds 1..9 ${line}`), 4)).toBe(
    `roost sim --seed 4 ${line}`,
  );
});

test.each([
  ['--stall-every 1m', ''],
  ['--radio hc12', WRITTEN],
  ['--radio wifi --stall-for 8s..1s', ''],
  ['--radio wifi --stall-every 8s', ''],
  ['--stall-for 1m', WRITTEN],
  ['--stall-for 1..8s', ''],
  ['--stall-for 1s..2s..3s', ''],
  ['--no-stalls --stall-for 1s', ''],
  ['--radio wifi --docked-lease 29s', ''],
  ['', 'stalls: { every: 1m }'],
  ['', 'radio: wifi\nstalls: { every: 0s }'],
  ['', 'radio: wifi\nstalls: { for: 1s-8s }'],
  ['', 'radio: wifi\nstalls: { for: 5m }'],
  ['', 'timing: { dockedLeaseMs: 1999 }'],
  ['--stall-for 1s', 'radio: wifi\nstalls: [1m]'],
])('options %j over the file %j are refused', (line, text) => {
  let refusal = 'nothing';
  try {
    scenarioOf(line, text);
  } catch (error) {
    refusal = `${exitCodeOf(error)} ${(error as Error).message.replaceAll(`${folder}/`, '')}`;
  }
  // The exit code tells whether the options or the file are at fault.
  expect(refusal).toMatch(line === '' ? /^3 yard\.yaml:/ : /^[23] /);
  expect(refusal).toMatchSnapshot();
});
