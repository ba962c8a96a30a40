/**
 * Packs the current sources and installs the package, without a network and without touching the
 * checkout's dist/. It lacks only the type declarations, which are slow to build.
 */

import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import manifest from '../../package.json' with { type: 'json' };

const CHECKOUT = join(import.meta.dirname, '../..');
const run = promisify(execFile);

/**
 * Makes `project` an npm project that has Roost installed, and returns the path of its `roost`
 * command. The checkout's pinned runtime is linked where npm would install it.
 */
export async function installPackage(
  project: string,
  { checkout = CHECKOUT, buildEnv = process.env } = {},
): Promise<string> {
  const staging = mkdtempSync(join(tmpdir(), 'roost-pack-'));
  try {
    for (const path of ['package.json', 'README.md', 'LICENSE', ...manifest.files]) {
      if (path !== 'dist/') cpSync(join(checkout, path), join(staging, path), { recursive: true });
    }
    const builder = JSON.stringify(join(checkout, 'scripts/package/write-program.ts'));
    await run(
      process.execPath,
      [
        '-e',
        `import(${builder}).then((module) => module.writeDist(process.argv[1]))`,
        join(staging, 'dist'),
      ],
      { env: buildEnv },
    );
    const options = ['--ignore-scripts', '--offline', `--cache=${join(staging, 'npm-cache')}`];
    const { stdout } = await run('npm', ['pack', '--silent', ...options], { cwd: staging });
    mkdirSync(project, { recursive: true });
    writeFileSync(join(project, 'package.json'), '{ "private": true, "type": "module" }\n');
    const archive = join(staging, stdout.trim());
    await run('npm', ['install', '--omit=optional', '--no-audit', ...options, archive], {
      cwd: project,
    });
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
  const runtime = `node_modules/node-linux-${process.arch}`;
  symlinkSync(join(checkout, runtime), join(project, runtime));
  return join(project, 'node_modules/.bin/roost');
}
