/** The real release of this checkout, for tests that put it on a machine. */

import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildRelease, packageFile } from '../../../tools/flash/build/build-release.ts';
import type { ReleaseTree } from '../../../tools/flash/release/tree.ts';
import { LAUNCHER } from '../../bin/run-roost.ts';
import { ARCH } from '../../support/fake-release.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { execute } from './execute.ts';

const LONG_MS = 500_000;
const out = scratchFolder();

interface RealRelease {
  /** In the user's cache: not to be changed. */
  readonly tree: ReleaseTree;
  /** Path of its Debian package. */
  readonly deb: string;
}

/** Files of tests run side by side: one builds it, and the others wait. */
export async function realRelease(arch: 'amd64' | 'arm64' = ARCH): Promise<RealRelease> {
  const lock = join(tmpdir(), `roost-release-${arch}.lock`);
  const build = [LAUNCHER, 'build', '--arch', arch, '--out', out];
  const { code, stderr } = await execute('flock', [lock, ...build], { withinMs: LONG_MS });
  if (code !== 0) throw new Error(`roost build ended with ${code}: ${stderr}`);
  const tree = await buildRelease({ arch, log: () => {} });
  return { tree, deb: await packageFile(tree, 'deb') };
}
