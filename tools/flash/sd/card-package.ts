/** The Debian package for an SD card: the given .deb, or one made from a given or built release. */

import { readFileSync } from 'node:fs';
import { configError, shownPath } from '../../../firmware/config/index.ts';
import { sha256 } from '../../../firmware/update/index.ts';
import { openReleaseSource, type PackageChoice } from '../release-source.ts';
import type { CardPackage } from './card-request.ts';

/** Only 64-bit Raspberry Pi OS is supported. card.ts refuses other cards. */
export const CARD_ARCH = 'arm64' as const;

/** Throws ConfigError if the package is damaged or for another architecture. */
export async function cardPackage(
  choice: PackageChoice,
  reporter: { readonly log: (line: string) => void },
): Promise<CardPackage> {
  const { image } = choice;
  await using packages = openReleaseSource(choice, reporter);
  const release = await packages.of(CARD_ARCH);
  const { arch } = release.manifest;
  if (arch !== CARD_ARCH)
    throw configError(
      shownPath(image ?? release.folder),
      `this package is built for ${arch}, but a Raspberry Pi needs ${CARD_ARCH}`,
      `build one with roost build --arch ${CARD_ARCH}, or omit --image`,
    );
  const { packageBytes } = await import('../../release/build/packages.ts');
  const content = image?.endsWith('.deb')
    ? readFileSync(image)
    : await packageBytes(release, 'deb');
  return { content, sha256: sha256(content), release: release.id };
}
