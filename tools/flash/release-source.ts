/**
 * Provides the release to flash: from the given package, or built on demand for the board's
 * architecture.
 */

import type { Manifest, ReleaseFile } from '../../firmware/update/index.ts';
import { readRelease } from './release/read-release.ts';

/** A local release, verified against its checksum list. */
export interface LocalRelease {
  readonly id: string;
  /** The release's root folder. */
  readonly folder: string;
  readonly manifest: Manifest;
  /** All files except SHA256SUMS. */
  readonly files: readonly ReleaseFile[];
}

export interface ReleaseSource extends AsyncDisposable {
  /** Reads the given package, so that a broken one is reported before any board is contacted. */
  check(): Promise<void>;
  readonly of: (arch: Manifest['arch']) => Promise<LocalRelease>;
}

export interface PackageChoice {
  /** A package from `roost build`. If absent, a release is built. */
  readonly image?: string | undefined;
}

/** Disposal removes unpacked files. The methods reject with a ConfigError. */
export function openReleaseSource(
  { image }: PackageChoice,
  { log }: { readonly log: (line: string) => void },
): ReleaseSource {
  const ready = new Map<string, Promise<LocalRelease>>();
  const opened: AsyncDisposable[] = [];
  const read = async (path: string): Promise<LocalRelease> => {
    const release = await readRelease(path);
    opened.push(release);
    return release;
  };
  const build = async (arch: Manifest['arch']): Promise<LocalRelease> => {
    const { buildRelease } = await import('./build/build-release.ts');
    return buildRelease({ arch, log });
  };
  const once = (key: string, make: () => Promise<LocalRelease>): Promise<LocalRelease> => {
    const known = ready.get(key) ?? make();
    ready.set(key, known);
    return known;
  };
  return {
    async check() {
      if (image !== undefined) await once('image', () => read(image));
    },
    of: (arch) =>
      image === undefined ? once(arch, () => build(arch)) : once('image', () => read(image)),
    async [Symbol.asyncDispose]() {
      for (const release of opened.splice(0)) await release[Symbol.asyncDispose]();
    },
  };
}
