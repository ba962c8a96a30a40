/**
 * Packs the current sources and installs the package, without a network and without touching the
 * checkout's dist/. It lacks only the type declarations, which are slow to build.
 */

import { execFile } from 'node:child_process';
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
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
    const archive = await packPackage(staging, { checkout, buildEnv });
    mkdirSync(project, { recursive: true });
    writeFileSync(join(project, 'package.json'), '{ "private": true, "type": "module" }\n');
    await run('npm', ['install', '--omit=optional', '--no-audit', ...offline(staging), archive], {
      cwd: project,
    });
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
  linkRuntime(project, checkout);
  return join(project, 'node_modules/.bin/roost');
}

/** Builds the package in the empty directory `staging`, and returns the path of its archive. */
export async function packPackage(
  staging: string,
  { checkout = CHECKOUT, buildEnv = process.env } = {},
): Promise<string> {
  const listed = globSync(manifest.files, { cwd: checkout });
  for (const path of ['package.json', 'README.md', 'LICENSE', ...listed]) {
    if (path !== 'dist') cpSync(join(checkout, path), join(staging, path), { recursive: true });
  }
  // The script `prepack` does the same, but no script runs here.
  await run('npm', ['pkg', 'delete', 'scripts.prepare'], { cwd: staging });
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
  const { stdout } = await run('npm', ['pack', '--silent', ...offline(staging)], { cwd: staging });
  return join(staging, stdout.trim());
}

/** Supplies the optional dependency that npm cannot download offline. */
export function linkRuntime(project: string, checkout = CHECKOUT): void {
  const runtime = `node_modules/node-linux-${process.arch}`;
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  symlinkSync(join(checkout, runtime), join(project, runtime));
}

function offline(staging: string): string[] {
  return ['--ignore-scripts', '--offline', `--cache=${join(staging, 'npm-cache')}`];
}
