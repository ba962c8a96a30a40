/** `roost sim` as a user sees it: what it prints and writes, and how it ends. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Summary } from '../../../sim/campaign/summary.ts';
import { SOMETIMES } from '../../../sim/checks/sometimes.ts';
import { roostHere } from '../../bin/roost-here.ts';
import type { Outcome } from '../../bin/run-roost.ts';
import { withDoubleMint } from '../../src/protocol/double-mint.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const at = (name: string): string => join(folder, name);
const read = (name: string): string => readFileSync(at(name), 'utf8');
/** Each worker thread would load the simulator again. */
const sim = (...args: string[]): Promise<Outcome> =>
  roostHere(['sim', '--threads', '1', ...args], { cwd: folder });
const broken = (...args: string[]): Promise<Outcome> => withDoubleMint(() => sim(...args));

const STORM = ['--faults', 'all', '--for', '10s'] as const;

describe('a run', () => {
  test('exits with 0 and prints its outcomes', async () => {
    const { code, stdout, stderr } = await sim('--seed', '7', '--for', '2m', '--speed', '600');
    expect([code, stderr]).toEqual([0, '']);
    // The figures follow the protocol, and the CPU time follows the machine.
    const layout = stdout
      .replace(/\b[0-9a-f]{16}\b/, 'HASH')
      .replaceAll(/\b\d[\d.]* (ms|s)\b/g, '0 s')
      .replaceAll(/ *\b\d[\d,.]*\b/g, ' N');
    expect(layout).toMatchInlineSnapshot(`
      "dockings N
      charges completed N
      charges interrupted N
      empty batteries N
      time at work N %

       N run of N min: all guarantees held

      robot  longest wait  lowest battery  at work
      r1 N s N % N %
      r2 N s N % N %
      r3 N s N % N %
      r4 N s N % N %
      r5 N s N % N %
      pad utilization: p1 N %
      the robots ran at N times real speed; multiply the waiting times by N for real robots

      radio: N turns granted (about N frames each), N frames received
      simulator: N s of CPU time, trace hash HASH
      "
    `);
    const figures = stdout.split('\n', 4).map((line) => Number(/\d+$/.exec(line)?.[0]));
    const [dockings, completed, interrupted, ranEmpty] = figures;
    expect(Math.min(dockings!, completed!)).toBeGreaterThan(9);
    expect([interrupted, ranEmpty]).toEqual([0, 0]);
    expect(stdout).toMatch(/\bp1 (9\d|100) %/);
  });

  test('keeps a given --timing in a campaign, even if it is that of the radio', async () => {
    const hashOf = async (...args: string[]): Promise<string> =>
      JSON.parse((await sim('--seeds', '3..3', '--for', '10s', '--json', ...args)).stdout)
        .traceHash;
    expect(await hashOf('--timing', 'lan')).toBe(await hashOf('--mix', 'large'));
    expect(await hashOf('--timing', 'lan', '--mix', 'owners')).not.toBe(await hashOf());
  });

  test('with --json prints one document', async () => {
    const args = ['--seed', '3', ...STORM, '--json'];
    const first = await sim(...args);
    expect([first.code, first.stderr]).toEqual([0, '']);
    const { cpuSeconds, ...summary } = JSON.parse(first.stdout);
    expect(cpuSeconds).toBeGreaterThan(0);
    expect(summary).toEqual({
      schemaVersion: 1,
      commit: expect.toBeOneOf([null, expect.any(String)]),
      seeds: 1,
      disk: { flushesPerDay: expect.any(Number), bytesPerDay: expect.any(Number) },
      outcomes: {
        dockings: expect.any(Number),
        chargesCompleted: expect.any(Number),
        chargesInterrupted: expect.any(Number),
        ranEmpty: expect.any(Number),
        avoidablyEmpty: 0,
        falseReady: 0,
        falseAlarms: 0,
        sentToOccupiedPad: 0,
        personNeeded: expect.any(Number),
        closedPadMs: expect.any(Number),
        longestClosedPadMs: expect.any(Number),
      },
      interruptions: expect.any(Object),
      runsWithOutcomes: 1,
      runsWithoutCharge: expect.toBeOneOf([0, 1]),
      workShare: expect.any(Number),
      failures: [],
      exceptions: expect.objectContaining({ 'placed-or-released': 0 }),
      situations: expect.objectContaining({ 'placed-or-released': 0 }),
      entries: expect.any(Number),
      frames: expect.objectContaining({ hello: expect.any(Number), beat: expect.any(Number) }),
      entryFrames: expect.any(Number),
      framesPerEntry: expect.toBeOneOf([null, expect.any(Number)]),
      deliveries: expect.any(Number),
      simulatedSeconds: 10,
      sometimes: Object.fromEntries(
        Object.keys(SOMETIMES).map((name) => [name, expect.any(Number)]),
      ),
      transitions: expect.any(Object),
      worstResumptionMs: expect.any(Number),
      worstOvertaking: expect.any(Number),
      traceHash: expect.stringMatching(/^[0-9a-f]{16}$/),
      robots: expect.arrayContaining([
        {
          zone: 'z1',
          id: 'r5',
          ofMs: 10_000,
          workedMs: expect.any(Number),
          longestWaitMs: expect.any(Number),
          lowestBattery: expect.any(Number),
          workShare: expect.any(Number),
        },
      ]),
      pads: [
        {
          zone: 'z1',
          id: 'p1',
          ofMs: 10_000,
          busyMs: expect.any(Number),
          busyShare: expect.any(Number),
        },
      ],
      notChecked: [{ promise: 'L1', why: expect.any(String), runs: 1 }],
    });
  });

  test('writes a trace that replays without differences, and a report', async () => {
    const files = ['--trace', 'run.ndjson', '--report', 'run.html'];
    const { code, stderr } = await sim('--seed', '3', '--faults', 'all', '--for', '20s', ...files);
    expect(code).toBe(0);
    expect(stderr).toMatchInlineSnapshot(`
      "roost: wrote the trace to run.ndjson
      roost: wrote the report to run.html; open it in a browser
      "
    `);
    const members = new Set(
      read('run.ndjson')
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line).from),
    );
    expect(members).toEqual(new Set(['r1', 'r2', 'r3', 'r4', 'r5', 'p1', 'world']));
    expect(read('run.html')).toMatch(/^<!doctype html>/i);
    const replayed = await roostHere(['replay', 'run.ndjson', '--json'], { cwd: folder });
    expect(replayed.code).toBe(0);
    const { differences, lives: incarnations } = JSON.parse(replayed.stdout);
    expect([differences, incarnations >= 6]).toEqual([[], true]);
  });
});

describe('a violated guarantee', () => {
  test('exits with 6, and prints the command that repeats it', async () => {
    const { code, stdout } = await broken('--seeds', '4..6', '--mix', 'large', ...STORM);
    expect(code).toBe(6);
    const output =
      /^seed (\d+): S2 at ([^:]+): .*\n {2}.*\n {2}\w+: roost (.*?)(?: \(commit .*\))?$/m.exec(
        stdout,
      );
    const [, seed, when, command] = output!;
    expect(command).toBe(`sim --seeds ${seed}..${seed} --mix large --for 10s --faults all`);
    const [, ...args] = command!.split(' ');
    const again = await broken(...args);
    expect(again.code).toBe(6);
    expect(again.stdout).toContain(`seed ${seed}: S2 at ${when}: `);
    const verdict = again.stdout.split('\n').filter((line) => /^(1 run|seed \d)/.test(line));
    expect(
      verdict
        .join('\n')
        .replaceAll(/;.*/g, '')
        .replaceAll(' ms', ' s')
        .replaceAll(/\b\d[\d.]*/g, 'N'),
    ).toMatchInlineSnapshot(`
      "seed N: S2 at N s: a safety guarantee was violated
      N run of N s: N failed (N safety violation)"
    `);
    // It is the code that was at fault.
    expect((await sim(...args)).code).toBe(0);
  });

  test('is traced, and shrunk to a scenario that also violates it', async () => {
    const files = ['--shrink', 'small.yaml', '--trace', 'failed.ndjson'];
    const { code, stderr } = await broken('--seeds', '4..6', '--mix', 'large', ...STORM, ...files);
    expect(code).toBe(6);
    expect(stderr.replaceAll(/\b\d+\b/g, 'N')).toMatchInlineSnapshot(`
      "roost: wrote the trace to failed.ndjson
      roost: reduced N fault events to N in N runs; wrote small.yaml; repeat: roost sim small.yaml
      "
    `);
    const last = JSON.parse(read('failed.ndjson').trimEnd().split('\n').at(-1)!);
    expect(last).toMatchObject({ from: 'world', event: 'broken', promise: 'S2' });
    const again = await broken('small.yaml', '--json');
    expect(again.code).toBe(6);
    const { failures, seeds } = JSON.parse(again.stdout) as Summary;
    expect(seeds).toBe(1);
    expect(failures).toEqual([
      {
        seed: expect.any(Number),
        promise: 'S2',
        at: expect.any(Number),
        what: expect.any(String),
        command: expect.stringMatching(/^roost sim small\.yaml --seed \d+$/),
      },
    ]);
    expect((await sim('small.yaml')).code).toBe(0);
  });

  test('is required by --shrink, and by --trace with several seeds', async () => {
    const { code, stderr } = await sim('--seeds', '1..2', '--for', '5s', '--trace', 'none.ndjson');
    expect(code).toBe(0);
    expect(stderr).toMatchInlineSnapshot(`
      "roost: no file was written, because no run failed; use --seed to record a specific run
      "
    `);
    expect(existsSync(at('none.ndjson'))).toBe(false);
    const shrunk = await sim('--seed', '1', '--for', '5s', '--shrink', 'none.yaml');
    expect(shrunk.code).toBe(0);
    expect(shrunk.stderr).toMatchInlineSnapshot(`
      "roost: none.yaml was not written: no guarantee was violated, so there is nothing to shrink
      "
    `);
  });
});

describe('a campaign', () => {
  test('merged from three shards equals the unsharded one', async () => {
    const all = ['--seeds', '1..4', '--faults', 'all', '--for', '3s', '--json'];
    const whole = await sim(...all);
    const names: string[] = [];
    for (const shard of ['1/3', '2/3', '3/3']) {
      const name = `shard-${shard[0]}.json`;
      writeFileSync(at(name), (await sim(...all, '--shard', shard)).stdout);
      names.push(name);
    }
    expect(names.map((name) => JSON.parse(read(name)).seeds)).toEqual([2, 1, 1]);
    const together = await sim('--json', '--merge', ...names);
    expect(together.code).toBe(0);
    const { cpuSeconds: _, ...summed } = JSON.parse(together.stdout);
    const { cpuSeconds: __, ...expected } = JSON.parse(whole.stdout);
    expect(summed).toEqual(expected);
    expect(summed).toMatchObject({ seeds: 4, traceHash: null });
  });

  test('starts no run after --within has elapsed', async () => {
    const args = ['--seeds', '1..500', ...STORM, '--within', '1ms', '--json'];
    const { code, stdout } = await sim(...args);
    expect([code, JSON.parse(stdout).seeds < 5]).toEqual([0, true]);
  });
});

describe('bad input', () => {
  test.each([
    [['--seed', 'seven'], /--seed <number>.*'seven'/],
    [['--mix', 'owners'], /--mix .*--seeds/],
    [['--seeds', '9..1'], /--seeds <range>.*'9\.\.1'/],
    [['--seeds', '1..4', '--seed', '1'], /--seeds <range>.*--seed <number>/],
    [['--seeds', '1..9', '--shard', '4/3'], /--shard .*'4\/3'/],
    [['--seeds', '1..2', '--shard', '3/3'], /1\.\.2.*shards/],
    [['--faults', 'all,crush'], /'crush'.*crash/],
    [['--for', '10'], /--for <time>.*'10'/],
    [['--threads', '0'], /--threads .*'0'.*1024/],
  ])('%j exits with 2', async (args, message) => {
    const { code, stdout, stderr } = await sim(...args);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/^roost: /);
    expect(stderr).toMatch(message);
  });

  test.each([
    [''],
    ['{"schemaVersion":1,"see'],
    ['null'],
    ['{"schemaVersion":2}'],
    ['{"schemaVersion":1,"seeds":"x"}'],
  ])('--merge of a file with %j exits with 3', async (text) => {
    writeFileSync(at('part.json'), text);
    const { code, stdout, stderr } = await sim('--merge', 'part.json');
    expect([code, stdout]).toEqual([3, '']);
    // The text in parentheses comes from Node.js.
    expect(stderr.replace(/\(.*\)/, '(...)')).toMatchSnapshot();
  });

  test('--merge refuses results from different commits', async () => {
    const { stdout } = await sim('--seed', '1', '--for', '5s', '--json');
    writeFileSync(at('one.json'), JSON.stringify({ ...JSON.parse(stdout), commit: 'aaaa' }));
    writeFileSync(at('two.json'), JSON.stringify({ ...JSON.parse(stdout), commit: 'bbbb' }));
    const { code, stderr } = await sim('--merge', 'one.json', 'two.json');
    expect(code).toBe(3);
    expect(stderr).toMatchInlineSnapshot(`
      "roost: two.json: produced by commit bbbb, but the previous files were produced by aaaa; merge only results from the same commit
      "
    `);
  });

  test.each([
    [['none.yaml'], /^roost: none\.yaml: .*/],
    [['--merge', 'none.json'], /^roost: none\.json: /],
    [['--seed', '1', '--for', '5s', '--trace', 'none/t'], /^roost: none\/t: .*ENOENT/],
  ])('%j exits with 3 because the path does not exist', async (args, message) => {
    const { code, stderr } = await sim(...args);
    expect([code, stderr]).toEqual([3, expect.stringMatching(message)]);
  });
});
