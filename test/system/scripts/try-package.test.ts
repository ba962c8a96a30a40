import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '../../..');

it('the package and a checkout install and start in each of four ways', {
  timeout: 600_000,
}, () => {
  // As typed in a shell: npm and vitest have put settings and programs of their own into this environment.
  const PATH = process.env.PATH!.split(':').filter((folder) => !folder.includes('node_modules'));
  const shell = Object.entries(process.env).filter(
    ([name]) => !/^(npm_|VITEST|ROOST_|NODE_ENV$|NODE_COMPILE_CACHE$)/.test(name),
  );
  const { status, stdout, stderr } = spawnSync(join(ROOT, 'scripts/try-package'), {
    env: { ...Object.fromEntries(shell), PATH: PATH.join(':') },
    encoding: 'utf8',
  });
  expect(stderr + stdout).toMatch(/4 of 4 installations passed\n$/);
  expect(status).toBe(0);
});
