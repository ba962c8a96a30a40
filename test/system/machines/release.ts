/** The real release of this checkout, for tests that install it on a machine. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildRelease, packageFile } from '../../../tools/release/build/build-release.ts';
import type { ReleaseTree } from '../../../tools/release/tree.ts';
import { ARCH } from '../../support/fake-release.ts';

interface RealRelease {
  /** In the user's cache, so tests must not modify it. */
  readonly tree: ReleaseTree;
  /** Path of its Debian package. */
  readonly deb: string;
}

/** Test files run in parallel. A lock lets the first one build, and the others use the cache. */
export async function realRelease(arch: 'amd64' | 'arm64' = ARCH): Promise<RealRelease> {
  const holder = spawn('flock', [join(tmpdir(), 'roost-release.lock'), 'cat']);
  try {
    holder.stdin.write('\n');
    await once(holder.stdout, 'data');
    const tree = await buildRelease({ arch, log: () => {} });
    return { tree, deb: await packageFile(tree, 'deb') };
  } finally {
    holder.stdin.end();
  }
}
