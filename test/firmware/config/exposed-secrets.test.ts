import { execSync } from 'node:child_process';
import { chmodSync, globSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();

test('one advised command restores the modes of all secrets in a backup', async () => {
  await roostHere(['init', 'my lab', '--hub', 'p1', '--board', 'program'], { cwd });
  const files = globSync(join(cwd, '**')).filter((path) => statSync(path).isFile());
  const privateFiles = () => files.filter((path) => (statSync(path).mode & 0o077) === 0);
  const before = privateFiles();
  for (const path of before) chmodSync(path, 0o644);
  const { stderr } = await roostHere(['check', '-c', 'my lab/swarm.yaml'], { cwd });
  execSync(/chmod .*/.exec(stderr)![0], { cwd });
  expect(privateFiles()).toEqual(before);
});
