/**
 * Provides the release to flash: from the given package, or built on demand for the board's
 * architecture.
 */

import type { Manifest, ReleaseFile } from '../../firmware/update/index.ts';
import { readRelease } from '../release/read-release.ts';
import { FlashError } from '../shell/flash-error.ts';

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
  /** If the release has the ID `installed`, its files may be unverified, and must not be sent. */
  readonly of: (arch: Manifest['arch'], installed?: string) => Promise<LocalRelease>;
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
  const build = async (arch: Manifest['arch'], installed?: string): Promise<LocalRelease> => {
    const { buildRelease } = await import('../release/build/build-release.ts');
    return buildRelease({ arch, installed, log });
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
    async of(arch, installed) {
      if (image !== undefined) return once('image', () => read(image));
      if (installed === undefined || ready.has(arch)) return once(arch, () => build(arch));
      const release = await once(`${arch} ${installed}`, () => build(arch, installed));
      return release.id === installed ? release : once(arch, async () => release);
    },
    async [Symbol.asyncDispose]() {
      for (const release of opened.splice(0)) await release[Symbol.asyncDispose]();
    },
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
