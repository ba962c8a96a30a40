/**
 * A release's bill of materials in CycloneDX: the version, license and source hash of each
 * third-party component. It is reproducible, with no timestamp or random serial number.
 */

import { version } from '../../../firmware/index.ts';
import type { Manifest } from '../../../firmware/update/index.ts';
import type { Part } from './parts.ts';

type CycloneDx = typeof import('@cyclonedx/cyclonedx-library');

const EXPRESSION = /^\(?[\w.+-]+(?: (?:AND|OR|WITH) \(?[\w.+-]+\)?)+\)?$/;

/** Returns indented JSON. */
export async function sbomText(arch: Manifest['arch'], parts: readonly Part[]): Promise<string> {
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
  const { name, version, license, description, sha512, role, purl } = part;
  const { ComponentType, HashAlgorithm } = cdx.Enums;
  const types = {
    library: ComponentType.Library,
    runtime: ComponentType.Platform,
    firmware: ComponentType.Firmware,
  };
  const [scope, bare] = name.startsWith('@') ? name.split('/', 2) : [undefined, name];
  const licenses = new cdx.Contrib.License.Factories.LicenseFactory((text) => {
    if (!EXPRESSION.test(text)) throw new Error(`${text} is not a valid SPDX license expression`);
  });
  return new cdx.Models.Component(types[role], bare!, {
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
