import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const SCRIPT = join(import.meta.dirname, '../../scripts/prepare.js');
const URL = 'git+file:///srv/roost#main';
const prepare = (env: Record<string, string>) =>
  spawnSync(process.execPath, [SCRIPT], { env, encoding: 'utf8' });

test('a global install from Git fails with the command that works', () => {
  expect(prepare({ _PACOTE_NO_PREPARE_: URL, npm_config_global: 'true' })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`npm pack --silent ${URL}`),
  });
});

test.each([{}, { _PACOTE_NO_PREPARE_: URL }, { npm_config_global: 'true' }])(
  'an install with %o continues',
  (env) => expect(prepare(env).status).toBe(0),
);
