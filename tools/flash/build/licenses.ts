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
    const license = part.license ?? 'its package names no license';
    return licenseSection(`${part.name} ${part.version}: ${license}`, text);
  });
  return [
    `Roost is under the following license. It holds parts of others, each under its own.\n\n${own.trim()}\n`,
    ...others,
  ].join('');
}
