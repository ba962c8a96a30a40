/** An owner's folder, with the files of `roost init` or with one of the examples. */

import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exampleFile } from '../../../tools/init/own-program.ts';
import { roost } from '../../bin/run-roost.ts';

/** What `roost init` gets, and the examples that then replace its files. */
const PROGRAMS = {
  typescript: { init: '--board typescript', files: {} },
  'johnny-five': { init: '--board johnny-five', files: {} },
  program: { init: '--board program', files: {} },
  rover: {
    init: '--board typescript',
    files: { 'rover.ts': 'floor/rover.ts', 'roost-floor.ts': 'floor/roost-floor.ts' },
  },
  'python rover': { init: '--board program', files: { 'motors.py': 'floor/rover.py' } },
  readme: {
    init: '--board johnny-five --robots 1',
    files: { 'rover.ts': 'minimal.ts', 'floor.yaml': 'minimal.floor.yaml' },
  },
} as const;

export type ProgramName = keyof typeof PROGRAMS;
export type Project = Awaited<ReturnType<typeof makeProject>>;

export async function makeProject(
  parent: string,
  name: ProgramName,
  options = '',
  command?: string,
) {
  const cwd = mkdtempSync(join(parent, 'swarm-'));
  const path = (file: string) => join(cwd, file);
  const run = (line: string) => roost(line.trim().split(' '), { cwd, ...(command && { command }) });
  // The name is part of a run, like the seed.
  const { code, stderr } = await run(`init --swarm barn ${PROGRAMS[name].init} ${options}`);
  if (code !== 0) throw new Error(stderr);
  for (const [file, example] of Object.entries(PROGRAMS[name].files))
    cpSync(exampleFile(example), path(file));
  return {
    cwd,
    run,
    config: path('swarm.yaml'),
    write: (file: string, text: string) => writeFileSync(path(file), text),
    /** Returns the number of the changed line. */
    edit(file: string, from: string | RegExp, to: string): number {
      const text = readFileSync(path(file), 'utf8');
      const at = typeof from === 'string' ? text.indexOf(from) : text.search(from);
      if (at < 0) throw new Error(`${file} no longer has ${from}`);
      writeFileSync(path(file), text.replace(from, to));
      return text.slice(0, at).split('\n').length;
    },
  };
}
