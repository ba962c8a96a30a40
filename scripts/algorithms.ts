/**
 * `node scripts/algorithms.ts` regenerates the figures and pictures of docs/algorithms/tour.md.
 * Tests fail if the page differs from the output of the commands that it shows.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withOutputs } from './shown-commands.ts';

const root = join(import.meta.dirname, '..');

function roost(args: readonly string[]): string {
  console.log(`roost ${args.join(' ')}`);
  return execFileSync(join(root, 'bin/roost'), args, { cwd: root, encoding: 'utf8' });
}

roost(['compare', '--pictures', 'docs/pictures/algorithms']);

const path = join(root, 'docs/algorithms/tour.md');
const page = withOutputs(readFileSync(path, 'utf8'), (line) => roost(line.split(' ')));
writeFileSync(path, page);
