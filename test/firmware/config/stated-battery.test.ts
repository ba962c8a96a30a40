/** What members take from `battery` (docs/reference/settings.md, "Battery"). */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { compileSwarm } from '../../../firmware/config/compile.ts';
import { compiledPath, readCompiled } from '../../../firmware/config/compiled.ts';
import { loadSwarm, robotCharging, type SwarmConfig } from '../../../firmware/config/index.ts';
import { GAUGES } from '../../../sim/world/battery-kinds.ts';
import { complaints, withLines } from './complaint.ts';

const file = join(complaints().folder, 'battery.yaml');
writeFileSync(
  file,
  withLines({
    robots: 'robots: [{ id: r1, board: { program: [./drive] } }, { id: r2, board: virtual }]',
  }),
);

const MEASURED = '{ gauge: voltage, charge: 90m, measured: true }';
const [GAUGE, TIME] = [{ gauge: 'voltage' }, { chargeMs: 5_400_000 }];
const BOTH = { ...GAUGE, ...TIME };

const load = (shared: string, own = '') =>
  loadSwarm(file, { set: [`battery=${shared}`, `robots.r1.battery=${own}`], env: {} });
const stated = (config: SwarmConfig, id = 'r1') => robotCharging(config, id).battery;

test.each([
  [MEASURED, '', BOTH],
  ['', 'gauge=voltage, charge=1,5h, measured=true', BOTH],
  ['rover,charge=90m,measured=true', '', TIME],
  ['missing.csv,gauge=voltage,measured=true', '', GAUGE],
  ['gauge=voltage,charge=90m', '', undefined],
  ['gauge=volts,charge=90', '[50]', undefined],
  [MEASURED, 'work=1h,LiPo', BOTH],
  [MEASURED, 'gauge=fuel,measured=true', { ...TIME, gauge: 'fuel' }],
  [MEASURED, 'charge=2h', GAUGE],
  [MEASURED, 'rover', undefined],
  [MEASURED, '{ log: r1.csv }', undefined],
  [MEASURED, 'measured=false', undefined],
  ['gauge=voltage', 'charge=90m,measured=true', TIME],
])("the swarm's battery %j and a robot's %j state %j", (shared, own, expected) => {
  const config = load(shared, own);
  expect(stated(config)).toStrictEqual(expected);
  expect(config.warnings).toBeUndefined();
});

test.each(GAUGES.filter((name) => name !== 'voltage'))('gauge %s means fuel', (name) => {
  expect(stated(load(`gauge=${name},measured=true`))).toEqual({ gauge: 'fuel' });
});

test.each([
  ['charge=90', GAUGE, 'a time with a unit'],
  ['charge=0m', GAUGE, 'a time with a unit'],
  ['charge=90d', GAUGE, 'at most 7 days'],
  ['charge=90M', GAUGE, 'minutes or months'],
  ['charge=90ms', { ...GAUGE, chargeMs: 90 }, 'too short'],
  ['gauge=volts', TIME, 'use voltage or fuel'],
  ['measured=yes', undefined, 'use true or false'],
])('the mistake %s leaves %j, with a warning', (mistake, expected, fix) => {
  const config = load(`gauge=voltage,charge=90m,measured=true,${mistake}`);
  expect(stated(config)).toEqual(expected);
  expect(config.warnings).toEqual([expect.stringMatching(`^--set battery=.*${fix}`)]);
});

test('a measured preset states nothing, and gets a warning', () => {
  const config = load('rover,measured=true');
  expect(stated(config)).toBeUndefined();
  expect(config.warnings).toHaveLength(1);
});

test('a virtual robot ignores a measured battery', () => {
  expect(stated(load(MEASURED), 'r2')).toBeUndefined();
});

test('a compiled configuration keeps the stated battery', () => {
  const scope = { set: [`battery=${MEASURED}`], release: 'test' };
  writeFileSync(compiledPath(file), compileSwarm({ path: file, at: file, ...scope }));
  expect(stated(readCompiled(file, scope, {}) as SwarmConfig)).toEqual(BOTH);
});
