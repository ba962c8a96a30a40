/**
 * Builds the part of a release that needs the sources: the bundle, monitor page, serial port addon,
 * systemd units, guard and bill of materials. It needs no network.
 *
 * The npm package contains the result and replaces this module with one that points to it
 * (scripts/package/prebuilt.ts), so a checkout and its package assemble the same release.
 */

import { readdirSync } from 'node:fs';
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { version } from '../../../firmware/index.ts';
import { MANIFEST_FILE, type Manifest } from '../../../firmware/update/index.ts';
import { WIRE_VERSION } from '../../../src/wire/frame.ts';
import { hashFiles, sumsText } from '../sums.ts';
import { assetCopies, type Copy, PAGE_FOLDER } from './assets.ts';
import { bundle } from './bundle.ts';
import { cachedBuild } from './cache.ts';
import { CHECKOUT, fingerprint } from './checkout.ts';
import { BOARD } from './kinds.ts';
import { COMMON_FOLDER, LICENSES_FILE, PREBUILT_SUMS, SBOM_FILE } from './layout.ts';
import { licensesText } from './licenses.ts';
import { serialAddon } from './native.ts';
import { buildPage } from './page.ts';
import { type Part, partsOf, pinnedPart } from './parts.ts';
import { pinsFor, RUNTIMES } from './pins.ts';

/** The folders of firmware/system that a release contains. */
const SYSTEM_FOLDERS = ['bin', 'systemd', 'guard'];

/** Returns a folder with the layout of layout.ts, cached by a fingerprint of the sources. */
export async function prebuiltFolder(log: (line: string) => void): Promise<string> {
  return cachedBuild(`prebuilt-${(await fingerprint()).slice(0, 16)}`, {
    isValid: (folder) => isIntact(folder).catch(() => false),
    write: (folder) => {
      log('building the release from source');
      return writePrebuilt(folder);
    },
  });
}

async function isIntact(folder: string): Promise<boolean> {
  const listed = await readFile(join(folder, PREBUILT_SUMS), 'utf8');
  const files = await hashFiles(folder);
  return listed === sumsText(files.filter(({ path }) => path !== PREBUILT_SUMS));
}

async function writePrebuilt(folder: string): Promise<void> {
  const common = join(folder, COMMON_FOLDER);
  const [{ files, metafile }, pagePackages] = await Promise.all([
    bundle(BOARD),
    buildPage(join(common, PAGE_FOLDER)),
  ]);
  const parts = partsOf({ metafile, pagePackages });
  await writeFiles(common, [...assetCopies(BOARD.assets), ...systemCopies()], {
    ...Object.fromEntries(files),
    [LICENSES_FILE]: licensesText(parts),
  });
  for (const arch of Object.keys(RUNTIMES) as Manifest['arch'][]) {
    await writeFiles(join(folder, arch), [serialAddon(arch)], {
      [MANIFEST_FILE]: `${JSON.stringify(manifestOf(arch))}\n`,
      [SBOM_FILE]: await sbomText(arch, [...parts, ...pinsFor(arch).map(pinnedPart)]),
    });
  }
  await writeFile(join(folder, PREBUILT_SUMS), sumsText(await hashFiles(folder)));
}

function manifestOf(arch: Manifest['arch']): Manifest {
  return {
    schemaVersion: 1,
    name: 'roost',
    version,
    arch,
    node: RUNTIMES[arch].version,
    wire: WIRE_VERSION,
  };
}

function systemCopies(): Copy[] {
  return SYSTEM_FOLDERS.flatMap((name) => {
    const from = join(CHECKOUT, 'firmware/system', name);
    return readdirSync(from).map((file) => ({ path: `${name}/${file}`, from: join(from, file) }));
  });
}

/** Copies and writes files by their paths relative to `folder`, creating folders as needed. */
export async function writeFiles(
  folder: string,
  copies: readonly Copy[],
  contents: Readonly<Record<string, string | Uint8Array>>,
): Promise<void> {
  for (const path of [...copies.map((copy) => copy.path), ...Object.keys(contents)])
    await mkdir(dirname(join(folder, path)), { recursive: true });
  for (const { path, from } of copies) await copyFile(from, join(folder, path));
  for (const [path, content] of Object.entries(contents))
    await writeFile(join(folder, path), content);
}

type CycloneDx = typeof import('@cyclonedx/cyclonedx-library');

const EXPRESSION = /^\(?[\w.+-]+(?: (?:AND|OR|WITH) \(?[\w.+-]+\)?)+\)?$/;

/**
 * A release's bill of materials in CycloneDX: the version, license and source hash of each
 * third-party component. It is reproducible, with no timestamp or random serial number.
 * Returns indented JSON.
 */
async function sbomText(arch: Manifest['arch'], parts: readonly Part[]): Promise<string> {
  const cdx = await import('@cyclonedx/cyclonedx-library');
  const bom = new cdx.Models.Bom();
  const product = new cdx.Models.Component(cdx.Enums.ComponentType.Firmware, 'roost', {
    version,
    bomRef: `roost@${version}`,
    purl: `pkg:generic/roost@${version}?arch=${arch}`,
    licenses: new cdx.Models.LicenseRepository([new cdx.Models.SpdxLicense('MIT')]),
  });
  bom.metadata.component = product;
  for (const part of parts) {
    const component = componentOf(cdx, part);
    bom.components.add(component);
    product.dependencies.add(component.bomRef);
  }
  const serializer = new cdx.Serialize.JsonSerializer(
    new cdx.Serialize.JSON.Normalize.Factory(cdx.Spec.Spec1dot6),
  );
  return `${serializer.serialize(bom, { sortLists: true, space: 2 })}\n`;
}

function componentOf(cdx: CycloneDx, part: Part): InstanceType<CycloneDx['Models']['Component']> {
  const { name, version, license, description, sha512, type, purl } = part;
  const { ComponentType, HashAlgorithm } = cdx.Enums;
  const [scope, bare] = name.startsWith('@') ? name.split('/', 2) : [undefined, name];
  const licenses = new cdx.Contrib.License.Factories.LicenseFactory((text) => {
    if (!EXPRESSION.test(text)) throw new Error(`${text} is not a valid SPDX license expression`);
  });
  return new cdx.Models.Component(ComponentType[type], bare!, {
    ...(scope === undefined ? {} : { group: scope }),
    ...(description === null ? {} : { description }),
    version,
    purl,
    bomRef: purl,
    licenses: new cdx.Models.LicenseRepository(
      license === null ? [] : [licenses.makeFromString(license)],
    ),
    hashes: new cdx.Models.HashDictionary(
      sha512 === null ? [] : [[HashAlgorithm['SHA-512'], sha512]],
    ),
  });
}
