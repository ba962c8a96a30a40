/**
 * File names and modes shared by the two steps of a build. The prebuilt folder (prebuilt.ts) has one
 * subfolder for all architectures and one named after each. build-release.ts merges two of them and
 * adds the pinned packages.
 */

export const ARCHITECTURES = ['arm64', 'amd64'] as const;

export type Architecture = (typeof ARCHITECTURES)[number];

export const COMMON_FOLDER = 'common';
/** The checksum list of the prebuilt folder. */
export const PREBUILT_SUMS = 'prebuilt.sha256';
export const LICENSES_FILE = 'LICENSES';
export const SBOM_FILE = 'sbom.cdx.json';

const RULE = '-'.repeat(80);

/** One component's section of the licenses file. */
export function licenseSection(title: string, text: string): string {
  return `\n${RULE}\n${title}\n${RULE}\n${text.trim()}\n`;
}

/** Whether a release file is executable. The guard applies the same rule on the board. */
export function isProgram(path: string): boolean {
  return path.startsWith('bin/') || path === 'guard/slots';
}
