/** Test files share their worker, so the setup must keep them from affecting each other. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../scripts/affected.ts';
import { run } from '../bin/run-roost.ts';
import { scratchFolder } from './scratch.ts';

const folder = scratchFolder();

const CONFIG = `export default {
  test: {
    globals: true,
    isolate: false,
    maxWorkers: 1,
    setupFiles: [${JSON.stringify(join(import.meta.dirname, 'setup.ts'))}],
    sequence: {
      sequencer: class {
        sort = (files) => files.toSorted((a, b) => a.moduleId.localeCompare(b.moduleId));
      },
    },
  },
};`;

const expecting = (value: string): string =>
  `import { seen } from './importer.js'; test('${value}', () => expect(seen).toBe('${value}'));`;

test('a module mock applies to its own file, and to no later one', async () => {
  const files = {
    'vitest.config.mjs': CONFIG,
    'source.js': "export const value = 'real';",
    'importer.js': "import { value } from './source.js'; export const seen = value;",
    '1.test.js': expecting('real'),
    '2.test.js': `vi.mock('./source.js', () => ({ value: 'mock' })); ${expecting('mock')}`,
    '3.test.js': expecting('real'),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const vitest = join(ROOT, 'node_modules/vitest/vitest.mjs');
  const { code, stdout, stderr } = await run(process.execPath, [vitest, 'run'], { cwd: folder });
  expect(code, stdout + stderr).toBe(0);
});
