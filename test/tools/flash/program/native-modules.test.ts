/** The binaries are those of serialport 13, which has one for each platform and uses Node-API. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nativeModuleProblems } from '../../../../tools/flash/program/native-modules.ts';
import { serialAddon } from '../../../../tools/release/build/native.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const folder = scratchFolder();
const OWN = process.arch === 'arm64' ? 'arm64' : 'amd64';
const OTHER = OWN === 'arm64' ? 'amd64' : 'arm64';
const PACKAGE = 'node_modules/@serialport/bindings';
const LIBRARY = "import { runRobot } from 'roost';";

const binary = (arch: 'amd64' | 'arm64') => readFileSync(serialAddon(arch).from);

function problems(
  files: Record<string, Buffer>,
  arch: 'amd64' | 'arm64',
  source = LIBRARY,
  changed?: string[],
) {
  const all = Object.entries({ ...files, 'rover.ts': Buffer.from(source) });
  const program = {
    command: ['node', './rover.ts'],
    files: all.map(([path, content]) => ({ path, content, isExecutable: false })),
  };
  return nativeModuleProblems(program, { arch, folder, ...(changed && { changed }) });
}

test('a package without a binary for the board is named, with its fix, when it is new', () => {
  const files = { [`${PACKAGE}/a.node`]: binary(OWN), [`${PACKAGE}/b.node`]: Buffer.from('MZ') };
  expect(problems(files, OTHER)).toEqual([
    expect.stringMatching(/@serialport\/bindings .*no binary for Linux.*openBoard/),
  ]);
  expect(problems(files, OTHER, LIBRARY, ['rover.ts'])).toEqual([]);
});

test("a missing binary is also named if the program runs on the board's own Node.js", () => {
  const files = { [`${PACKAGE}/a.node`]: binary(OWN) };
  expect(problems(files, OTHER, 'process.stdin')).toEqual([
    expect.stringContaining('no binary for Linux'),
  ]);
});

test('one fitting binary suffices', () => {
  const files = { [`${PACKAGE}/a.node`]: binary(OWN), [`${PACKAGE}/b.node`]: binary(OTHER) };
  expect([...problems(files, OWN), ...problems(files, OTHER)]).toEqual([]);
});

test("a binary that needs another V8 is named only if the program runs on Roost's Node.js", () => {
  // The linker cannot resolve the renamed symbol, as with one of an earlier V8.
  const text = binary(OWN)
    .toString('latin1')
    .replaceAll('napi_create_function', '_ZN2v88Function3NewE');
  const files = { 'old.node': Buffer.from(text, 'latin1') };
  writeFileSync(join(folder, 'old.node'), files['old.node']);
  expect(problems(files, OWN)).toEqual([expect.stringContaining('another Node.js')]);
  expect(problems(files, OWN, 'process.stdin')).toEqual([]);
});
