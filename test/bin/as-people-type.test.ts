// Folders, options and results as people name, paste and give them.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { loadSwarm } from '../../firmware/config/load.ts';
import { emptySummary } from '../../sim/campaign/summary.ts';
import { brokerUrl, commaSeparated, rejectTypographicDashes } from '../../tools/cli/arguments.ts';
import { run as init } from '../../tools/init/action.ts';
import { mergeFiles } from '../../tools/sim/merge.ts';
import { scratchFolder } from '../support/scratch.ts';

const folder = scratchFolder();

beforeEach(() => {
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockReturnValue(true);
});
afterEach(() => vi.restoreAllMocks());

test.each([
  ['2024', '2024'],
  ['1e3', '1e3'],
  ['null', 'null'],
  ['Ö', 'orchard'],
  ['Obstgärten (süd)', 'Obstg-rten-s-d-'],
  ['Сад', 'orchard'],
  ['果园', 'orchard'],
  ['--', 'orchard'],
])('the swarm of a folder %s is called %s', (name, swarm) => {
  const path = join(folder, name);
  init({ folder: path, robots: 2, pads: 1, guard: 'controller', radio: 'mqtt', board: 'virtual' });
  expect(loadSwarm(join(path, 'swarm.yaml'), { env: {} })).toMatchObject({ swarm });
});

test('runs that are given twice are not counted twice', () => {
  const write = (name: string, cpuSeconds: number) => {
    const path = join(folder, name);
    writeFileSync(
      path,
      `\uFEFF${JSON.stringify({ ...emptySummary(null), seeds: 2, cpuSeconds })}\r\n`,
    );
    return path;
  };
  const [one, other, copy] = [write('1.json', 1), write('2.json', 2), write('3.json', 1)];
  expect(mergeFiles([one, other])).toMatchObject({ seeds: 4, cpuSeconds: 3 });
  const refusal = (files: string[]) => {
    try {
      return mergeFiles(files);
    } catch (error) {
      return (error as Error).message.replaceAll(`${folder}/`, '');
    }
  };
  expect(refusal([one, one])).toMatchInlineSnapshot(
    `"1.json: specified twice; specify each shard only once"`,
  );
  expect(refusal([one, copy])).toMatchInlineSnapshot(
    `"3.json: contains the same runs as 1.json; specify each shard only once"`,
  );
});

test('a list of ids may have spaces in it, and a comma at its end', () => {
  expect(commaSeparated('r1, r2,', ['r0'])).toEqual(['r0', 'r1', 'r2']);
});

test('typographic dashes are reported', () => {
  const output =
    (...args: string[]) =>
    () =>
      rejectTypographicDashes(args);
  expect(output('check', '–c', 'x')).toThrowErrorMatchingInlineSnapshot(
    `[ExitError: '–c' starts with a typographic dash; use -c]`,
  );
  expect(output('sim', '—seed', '3')).toThrow('--seed');
  expect(output('robot', '-c', 'Sommer – Herbst.yaml')).not.toThrow();
});

test('an error repeats an invalid URL only if it has no password', () => {
  expect(() => brokerUrl('mqtt://me:s3cret%x@hub')).toThrow(
    expect.objectContaining({ name: 'ExitError', message: expect.not.stringContaining('s3cret') }),
  );
  expect(() => brokerUrl('http://hub')).toThrow('http:');
});
