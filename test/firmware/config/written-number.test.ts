/** Numbers and times that YAML reads differently than their authors meant. */

import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../../sim/file/read.ts';
import { complaints } from './complaint.ts';

const { about, aboutSet, load, folder } = complaints();

type Write = (section: string, key: string, value: string) => [line: string, set: string[]];

describe.each<[string, Write]>([
  ['a block', (section, key, value) => [`${section}:\n  ${key}: ${value}`, []]],
  ['braces', (section, key, value) => [`${section}: { ${key}: ${value} }`, []]],
  ['--set', (section, key, value) => ['zone: east', [`${section}.${key}=${value}`]]],
  ['braces in --set', (section, key, value) => ['zone: east', [`${section}={${key}: ${value}}`]]],
])('in %s', (_, write) => {
  test.each([
    ['charging', 'approachMs', '120,000', 120_000],
    ['charging', 'approachMs', '1,200,000', 1_200_000],
    ['charging', 'approachMs', '1,000,000', 1_000_000],
    ['charging', 'approachMs', '1.200.000', 1_200_000],
    ['charging', 'approachMs', '120 000', 120_000],
    ['charging', 'approachMs', '120_000', 120_000],
    ['charging', 'approachMs', "120'000", 120_000],
    ['charging', 'approachMs', '1,20,000', 120_000],
    ['charging', 'settleMs', '1,500', 1500],
    ['charging', 'settleMs', '1.500,5', 1500.5],
    ['charging', 'requestBelow', '32,5', 32.5],
    ['charging', 'requestBelow', '32,500', 32.5],
    ['charging', 'requestBelow', '32,5 %', 32.5],
    ['timing', 'drift', '0,001', 0.001],
    ['timing', 'leaseMs', '10.000', 10_000],
    ['timing', 'dockedLeaseMs', '180.000', 180_000],
  ])('the hint for %s.%s: %s gives %d', (section, key, typed, meant) => {
    const hint = new RegExp(`use ${key}: (\\S+)$`).exec(about(...write(section, key, typed)));
    expect(Number(hint?.[1])).toBe(meant);
  });

  test('120.000 milliseconds remain 120, with one warning', () => {
    const [line, set] = write('charging', 'settleMs', '120.000');
    const { charging, warnings } = load({ x: set.length > 0 ? '' : line }, set);
    expect(charging.settleMs).toBe(120);
    expect(warnings).toEqual([expect.stringMatching(/settleMs: 120000$/)]);
  });
});

test('the warning about a thousands dot replaces the one about seconds', () => {
  const { warnings = [] } = load({ x: 'charging: { approachMs: 120.000 }' });
  expect(warnings.map((text) => text.replace(`${folder}/`, ''))).toMatchSnapshot();
});

test('a decimal point gets no warning where fractions are usual', () => {
  expect(
    load({ x: 'charging: { requestBelow: 32.500, settleMs: 250.5 }' }).warnings,
  ).toBeUndefined();
});

test.each([
  ['robots: 1,000'],
  ['pads: [{ id: p1, board: { virtual: { speed: 1,500 } } }]'],
  ['charging: { schedule: [{ from: 18.30, to: "20:00", chargeTo: 100 }] }'],
])('the error about %s names the possible meanings', (line) => {
  expect(about(line)).toMatchSnapshot();
});

test.each([
  ['18.30', '18:30'],
  ['18,30', '18:30'],
  ['6.00', '06:00'],
  ['1830', '18:30'],
  ['0600', '06:00'],
  ['0030', '00:30'],
  ['7', '07:00'],
])('the hint for the time %s is %s', (typed, meant) => {
  const schedule = `[{ from: ${typed}, to: "01:00", chargeTo: 100 }]`;
  const hint = `: "${meant}"`;
  expect(about(`charging: { schedule: ${schedule} }`)).toContain(hint);
  expect(aboutSet(`charging.schedule=${schedule}`)).toContain(hint);
});

test('the hint for the start time of a scenario keeps a trailing zero', () => {
  expect(() => parseScenario('starts: 18.30', 's.yaml')).toThrow('"18:30"');
});

test('a duration with a decimal comma needs no quotes in braces', () => {
  expect(parseScenario('{ for: 1,5h, robots: 2 }', 's.yaml').forMs).toBe(5_400_000);
});

test('the hint to add quotes names only the value, if --set gave a whole list', () => {
  expect(aboutSet('robots=[{ id: 007, board: virtual }]')).toMatch(/: id: "007"$/);
});
