// What is typed after `roost sim`: options over a file or over the defaults, and what is said of wrong ones.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command, CommanderError } from 'commander';
import { describe, expect, test } from 'vitest';
import { ALL_FAULTS } from '../../../sim/faults/faults.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { timingOf } from '../../../src/radio/timing.ts';
import { exitCodeOf } from '../../../tools/cli/errors.ts';
import { type Plan, planOf, repeatCommand } from '../../../tools/sim/plan.ts';
import { addScenarioOptions } from '../../../tools/sim/scenario-options.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const file = join(folder, 'storm.yaml');
writeFileSync(
  file,
  `seed: 3
robots: 4
timing: lan
faults: all
script:
  - { at: 12s, crash: r4, for: 3s }
  - { at: 5m, freeze: p1 }
`,
);

/** The plan, and the command that repeats its first run, of options as they are typed. */
function typed(line: string, path: string | null = null): Plan & { readonly repeat: string } {
  const command = addScenarioOptions(new Command('sim'))
    .option('--trace <file>')
    .exitOverride()
    .configureOutput({ writeErr: () => {} });
  command.parse(line === '' ? [] : line.split(' '), { from: 'user' });
  const plan = planOf(path, command.opts());
  return { ...plan, repeat: repeatCommand(path, command.opts(), plan.scenario.seed) };
}

/** Exit code and text of what is said of wrong options. */
function refused(line: string, path: string | null = null): string {
  try {
    typed(line, path);
  } catch (error) {
    const text = (error as Error).message.replace('error: ', '').replaceAll(`${folder}/`, '');
    return `${exitCodeOf(error)}: ${text}`;
  }
  return 'nothing';
}

test('no options give the default scenario', () => {
  expect(typed('')).toEqual({
    scenario: scenarioWith(),
    seeds: { from: 1, to: 1 },
    repeat: 'roost sim --seed 1',
  });
});

test('options make a scenario', () => {
  const line =
    '--seed 7 --robots 9 --pads 2 --guard robots --radio hc12 --zones 3 --speed 1.5 --for 90s --faults all';
  expect(typed(line)).toEqual({
    scenario: scenarioWith({
      seed: 7,
      robots: 9,
      pads: 2,
      guard: 'robots',
      radio: 'hc12',
      timing: 'hc12',
      zones: 3,
      speed: 1.5,
      forMs: 90_000,
      faults: ALL_FAULTS,
    }),
    seeds: { from: 7, to: 7 },
    repeat: `roost sim ${line}`,
  });
});

describe('with a scenario file', () => {
  test('no options leave the file unchanged', () => {
    const { scenario, seeds } = typed('', file);
    expect(scenario).toMatchObject({ seed: 3, robots: 4, faults: ALL_FAULTS });
    expect(scenario.script).toHaveLength(2);
    expect(seeds).toEqual({ from: 3, to: 3 });
  });
  test('options override only their own settings', () => {
    const before = typed('', file).scenario;
    const line = '--robots 6 --radio sik --faults none';
    expect(typed(line, file).scenario).toEqual({
      ...before,
      robots: 6,
      radio: 'sik',
      timing: 'lan',
      faults: [],
    });
    expect(typed('--seeds 10..20', file)).toEqual({
      scenario: { ...before, seed: 10 },
      seeds: { from: 10, to: 20 },
      repeat: `roost sim ${file} --seed 10`,
    });
  });
  test('timing values override the profile of the radio option', () => {
    const path = join(folder, 'numbers.yaml');
    writeFileSync(path, 'timing: { drift: 0.01 }\n');
    const { timing, drift } = typed('--radio sik', path).scenario;
    expect(timing).toEqual({
      ...timingOf('sik', { robots: 5, passive: false, relayed: false }),
      drift: 0.01,
    });
    expect(drift).toBe(0.01);
  });
  test('the repeat command contains its shell-quoted path', () => {
    expect(repeatCommand("it's.yaml", { robots: 3 }, 9)).toBe(
      "roost sim 'it'\\''s.yaml' --seed 9 --robots 3",
    );
  });
  test('unrelated options are ignored', () => {
    expect(typed('--trace t.ndjson', file)).toEqual(typed('', file));
  });
});

describe('faults', () => {
  test.each<[string, readonly string[]]>([
    ['none', []],
    ['all', ALL_FAULTS],
    ['loss,crash,loss', ['crash', 'loss']],
    ['majority-down,all', [...ALL_FAULTS, 'majority-down']],
    ['drift-beyond', ['drift-beyond']],
  ])('%s', (text, faults) => {
    expect(typed(`--faults ${text}`).scenario.faults).toEqual(faults);
  });
  test('give the same run in any order', () => {
    expect(typed('--faults burst,crash')).toEqual(typed('--faults crash,burst'));
  });
});

describe('usage', () => {
  test.each(['5', '5..', '..5', '5..4', '-1..4', 'a..b', '1...4', '0..4294967296'])(
    '--seeds %s',
    (text) => {
      expect(refused(`--seeds=${text}`)).toMatch(`2: option '--seeds <range>' argument '${text}'`);
    },
  );
  test.each([
    ['--seeds 5'],
    ['--seed x'],
    ['--robots 65'],
    ['--pads 13'],
    ['--zones 0'],
    ['--speed 0'],
    ['--speed 1000000'],
    ['--for 10'],
    ['--faults crash,crsh'],
    ['--radio wlan'],
    ['--seed 1 --seeds 1..3'],
  ])('%s', (line) => {
    const refusal = refused(line);
    expect(refusal).toMatch(/^2: /);
    expect(refusal).toMatchSnapshot();
  });

  test('an empty fault name is rejected', () => {
    expect(
      refused('--faults crash,').replace(/(none, all, crash), .*/, '$1, ...'),
    ).toMatchInlineSnapshot(
      `"2: option '--faults <list>' argument 'crash,' is invalid. A fault name is empty; use one of: none, all, crash, ..."`,
    );
  });
  test('invalid values are usage errors of the parser', () => {
    expect(() => typed('--seed x')).toThrow(CommanderError);
  });
});

describe('options that contradict each other or the file', () => {
  test('the error names the option and what it contradicts', () => {
    expect(refused('--robots 3 --guard robots --for 1m', file)).toMatchInlineSnapshot(`
      "2: the command line has 3 problems
        --for 1m: script.1 would never happen, because the run ends at 1m; use an earlier time, or make the run longer with the for setting
        --robots 3: script.0.crash refers to robot r4, which does not exist; use one of r1 to r3, or set robots: 4
        --guard robots: script.1.freeze refers to p1, which is guarded by the robots and has no controller; use a robot ID, or set guard: controller"
    `);
    expect(refused('--zones 2', file)).toMatchInlineSnapshot(
      `"2: --zones 2: a script requires a single zone, but there are 2 zones; set zones: 1, or remove the script"`,
    );
    expect(refused('--speed 0.01')).toMatchInlineSnapshot(
      `"2: --speed 0.01: leaseMs (2000) is too short for a robot that takes 50000 ms to leave the pad; set leaseMs to more than 100000"`,
    );
  });
  test('a contradiction within the file is attributed to the file', () => {
    const path = join(folder, 'bad.yaml');
    writeFileSync(path, 'robots: 99\nscript: [{ at: 20m, crash: r2 }]\n');
    expect(refused('--for 15m', path)).toMatchInlineSnapshot(`
      "3: bad.yaml has 2 problems
        bad.yaml:1:9: robots must be at most 64, but is 99; use a lower value
        --for 15m: script.0 would never happen, because the run ends at 15m; use an earlier time, or make the run longer with the for setting"
    `);
    expect(refused('', join(folder, 'none.yaml'))).toMatchInlineSnapshot(
      `"3: none.yaml: file not found; check the path of the scenario file"`,
    );
  });
  test('an option can fix a contradiction in the file', () => {
    const path = join(folder, 'many.yaml');
    writeFileSync(path, 'robots: 99\n');
    expect(typed('--robots 9', path).scenario.robots).toBe(9);
  });
});
