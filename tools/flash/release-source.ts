/**
 * Provides the release to flash: from the given package, or built on demand for the board's
 * architecture.
 */

import type { Manifest } from '../../firmware/update/index.ts';
import { readRelease } from '../release/read-release.ts';
import type { ReleaseTree } from '../release/tree.ts';
import { FlashError } from '../shell/flash-error.ts';
import type { FlashOptions, FlashReporter } from './context.ts';

export interface ReleaseSource extends AsyncDisposable {
  /** Reads the given package, so that a broken one is reported before any board is contacted. */
  check(): Promise<void>;
  /** If the release has the ID `installed`, its files may be unverified, and must not be sent. */
  readonly of: (arch: Manifest['arch'], installed?: string) => Promise<ReleaseTree>;
}

/** Disposal removes unpacked files. The methods reject with a ConfigError. */
export function openReleaseSource(
  { image }: Pick<FlashOptions, 'image'>,
  { log }: Pick<FlashReporter, 'log'>,
): ReleaseSource {
  const ready = new Map<string, Promise<ReleaseTree>>();
  const opened = new AsyncDisposableStack();
  const read = (path: string): Promise<ReleaseTree> =>
    ready.getOrInsertComputed('image', async () => opened.use(await readRelease(path)));
  const build = (key: string, arch: Manifest['arch'], installed?: string): Promise<ReleaseTree> =>
    ready.getOrInsertComputed(key, async () => {
      const { buildRelease } = await import('../release/build/build-release.ts');
      return buildRelease({ arch, installed, log });
    });
  return {
    async check() {
      if (image !== undefined) await read(image);
    },
    async of(arch, installed) {
      if (image !== undefined) return read(image);
      if (installed === undefined || ready.has(arch)) return build(arch, arch);
      const building = build(`${arch} ${installed}`, arch, installed);
      return (await building).id === installed ? building : ready.getOrInsert(arch, building);
    },
    [Symbol.asyncDispose]: () => opened.disposeAsync(),
  };
}

/** The oldest release that can share a swarm with this one is 0.7.0. `releases` are the versions or IDs that the board runs and would get. */
export function requireSupported(
  id: string,
  releases: readonly (string | null | undefined)[],
): void {
  const old = releases.find((release) => /^0\.[1-6]\./.test(release ?? ''));
  if (old)
    throw new FlashError(
      'refused',
      `${id} cannot be updated from or to release ${old}; flash it with Roost 0.7.0 first (docs/reference/upgrading.md). No board was changed`,
    );
}
