/** Collects the licenses of a release's components in one file. Most require redistribution. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKOUT } from './checkout.ts';
import { licenseSection } from './layout.ts';
import { licenseText, type Part } from './parts.ts';

export function licensesText(parts: readonly Part[]): string {
  const own = readFileSync(join(CHECKOUT, 'LICENSE'), 'utf8');
  const others = parts.map((part) => {
    const text = licenseText(part) ?? part.description ?? '';
    const license = part.license ?? 'no license declared';
    return licenseSection(`${part.name} ${part.version}: ${license}`, text);
  });
  return [
    `Roost is distributed under the following license. It includes third-party components, each under its own license.\n\n${own.trim()}\n`,
    ...others,
  ].join('');
}
