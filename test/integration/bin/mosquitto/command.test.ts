// `roost init --mosquitto` with openssl and git.

import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { roost } from '../../../bin/run-roost.ts';
import { stage } from '../../../tools/broker/mosquitto/stage.ts';

const { path, read } = stage();

test('git ignores keys and state, and existing lines of .gitignore stay', async () => {
  const git = (...args: string[]) => spawnSync('git', args, { cwd: path(), encoding: 'utf8' });
  git('init', '-q');
  writeFileSync(path('.gitignore'), '*.key\nnotes');
  const args = ['init', '--swarm', 'orchard', '--mosquitto', 'broker'];
  const { code, stderr } = await roost(args, { cwd: path() });
  expect(code).toBe(0);
  expect(stderr).toContain('broker/ca.crt, broker/ca.key, broker/server.crt, broker/server.key');
  mkdirSync(path('state'));
  writeFileSync(path('state/r1.state'), '');
  expect(read('.gitignore')).toMatch(/^\*\.key\nnotes\n\n# .*\n\*\.master\n/);
  expect(git('ls-files', '-o', '--exclude-standard').stdout.trim().split('\n')).toEqual([
    ...['.gitignore', 'broker/README.txt', 'broker/ca.crt', 'broker/mosquitto.conf'],
    ...['broker/roost.acl', 'broker/server.crt', 'swarm.schema.json', 'swarm.yaml'],
  ]);
});
