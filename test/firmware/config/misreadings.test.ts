/** Warnings about a `#` or a decimal comma that YAML reads differently than its author. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { loadSwarm, parseSource } from '../../../firmware/config/index.ts';
import { readScenario } from '../../../sim/file/index.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';

const path = join(scratchFolder(), 'file.yaml');
const found = (text: string) => parseSource(text, 'file.yaml').misreadings;

function load(name: string, ...set: string[]) {
  const lines = [
    'swarm: orchard',
    'zone: main',
    'key: { env: KEY }',
    'radio: { mqtt: "mqtt://127.0.0.1" }',
    'pads: [{ id: p1, board: virtual }]',
    'robots:',
    '  - id: r1',
    '    board: virtual',
    `    name: ${name}`,
  ];
  writeFileSync(path, lines.join('\r\n'));
  return loadSwarm(path, { set, env: {} });
}

test.each([
  'name: Robot #1',
  'name: Robot  #1 in the hall',
  'name: Robot # 1',
  'name: Pad #A # left',
  'name: #1',
  'passwordFile: ./pass #x9!',
  'mqtt: mqtt://bob:a #b@hub',
  'command: post #robots is down',
  'program:\n  - echo #x',
  'p1: [1,5, 2]',
  'p1: [2, -0,5]',
  'program: [drive, --speed=0,5]',
])('%j gets a warning', (text) => {
  expect(found(text)).toHaveLength(1);
});

test.each([
  'name: Rosie # red',
  'name: Rosie   #red',
  'name: Rosie #the red one',
  'name: Rosie # 2 wheels',
  'name: Rosie #TODO',
  'name: Robot#1',
  'name: "Robot #1" #2',
  'name: Rosie\n#1',
  'name: |\n  a #1',
  'rank: 1 #2',
  'board: virtual #fake',
  'state: ./state #/var/old',
  'notify: #phone\n  url: x',
  'p1: [1,5,2]',
  'p1: [1.5,2, 3]',
  'pads: [p1,2, p3]',
  'program: [a, "1,5"]',
])('%j gets no warning', (text) => {
  expect(found(text)).toEqual([]);
});

test('a swarm file keeps its meaning, and the warning points at the #', () => {
  expect(load('Robot #1')).toMatchObject({
    names: [['r1', 'Robot']],
    warnings: [expect.stringMatching(/file.yaml:9:17: name ends before the #.*in quotes/)],
  });
  expect(load('A', 'robots.r1.name=Robot # one').warnings).toEqual([
    expect.stringMatching(/^--set .*ends before the #/),
  ]);
});

test('an error that a # causes names it', () => {
  expect(() => load('#1')).toThrow('name ends before the #');
  for (const rest of ['', '\n  - { id: r2 }\n', '\n\npads: []'])
    expect(() => found(`robots:\n  - { name: Robot #1, id: r1 }${rest}`)).toThrow(
      /2:19: .*hides the closing bracket/,
    );
});

test('a scenario warns about a split number', () => {
  writeFileSync(path, 'pads: 3\npadRates: [1,1, 1]');
  const warnings: string[] = [];
  readScenario(path, [], (text) => warnings.push(text));
  expect(warnings.join('\n')).toMatch(/the comma in 1,1/);
});

test('a warning never repeats the text, and quoting always removes the warning', async () => {
  const property = fc.property(fc.stringMatching(/^[a-z]{3}\d{4}$/), (secret) => {
    const value = `${secret} #${secret}`;
    expect(found(`user: ${value}`).map((one) => JSON.stringify(one).includes(secret))).toEqual([
      false,
    ]);
    expect(found(`user: "${value}"`)).toEqual([]);
  });
  await fc.assert(property, { seed: SEED });
});
