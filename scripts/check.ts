/**
 * The quick checks before a commit: types, lint, format and import rules. Every step runs even
 * after a failure, so one run shows everything that needs a fix.
 */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..');
const bin = join(root, 'node_modules/.bin');

const steps: readonly { readonly name: string; readonly command: readonly string[] }[] = [
  { name: 'types: src, without platform APIs', command: [join(bin, 'tsc'), '-p', 'src'] },
  { name: 'types: whole project', command: [join(bin, 'tsc'), '-p', '.'] },
  {
    name: 'types: browser code',
    command: [join(bin, 'tsc'), '-p', 'monitor/page'],
  },
  {
    name: 'lint and format',
    command: [join(bin, 'biome'), 'check', '--error-on-warnings', '.'],
  },
  {
    name: 'import rules',
    command: [join(bin, 'vitest'), 'run', '--reporter=dot', 'test/architecture.test.ts'],
  },
];

const failed: string[] = [];
for (const { name, command } of steps) {
  const startedAt = process.hrtime.bigint();
  const [program, ...args] = command;
  const { status, error } = spawnSync(program!, args, { cwd: root, stdio: 'inherit' });
  if (error !== undefined) console.error(`${program}: ${error.message}; run npm ci first`);
  const seconds = (Number(process.hrtime.bigint() - startedAt) / 1e9).toFixed(1);
  console.log(`${status === 0 ? 'ok    ' : 'FAILED'} ${name} (${seconds} s)`);
  if (status !== 0) failed.push(name);
}

if (failed.length > 0) {
  console.error(`check failed: ${failed.join('; ')}`);
  process.exitCode = 1;
}
