/** The release for a board: from the package that was named, or built for this kind of board when it is known. */

import type { Manifest } from '../../firmware/update/release.ts';
import type { LocalRelease } from './flash-board.ts';
import { readRelease } from './release/read-release.ts';

export interface Packages extends AsyncDisposable {
  /** Reads what was named, so that a package that is broken is told before a board is reached. */
  check(): Promise<void>;
  readonly of: (arch: Manifest['arch']) => Promise<LocalRelease>;
}

export interface PackageChoice {
  /** A package of `roost build`; without it, one is built. */
  readonly image?: string | undefined;
}

/** Disposed, it removes what it has unpacked. Its promises reject with a ConfigError. */
export function openPackages(
  { image }: PackageChoice,
  { tell }: { readonly tell: (line: string) => void },
): Packages {
  const ready = new Map<string, Promise<LocalRelease>>();
  const opened: AsyncDisposable[] = [];
  const read = async (path: string): Promise<LocalRelease> => {
    const release = await readRelease(path);
    opened.push(release);
    return release;
  };
  const build = async (arch: Manifest['arch']): Promise<LocalRelease> => {
    const { buildRelease } = await import('./build/build-release.ts');
    return buildRelease({ arch, tell });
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
