/** The `links` setting of a scenario file: schema and validation. */

import * as z from 'zod';
import type { Finding } from '../../firmware/config/index.ts';
import { plural } from '../../src/common/format.ts';
import { MAX_LINKS } from '../../src/radio/duplicate-filter.ts';
import { TIMING_PROFILES } from '../../src/radio/timing.ts';
import type { ScenarioEvent } from '../faults/faults.ts';
import { isSharedRadio, type RadioName } from '../scenario/scenario.ts';

export const linksSchema = z
  .array(z.enum(TIMING_PROFILES))
  .max(MAX_LINKS - 1)
  .optional()
  .meta({
    description:
      'Additional links besides the radio, numbered from 2. Members send every frame on all links.',
    examples: [['lan'], ['hc12']],
  });

/** `radios` has the radio and the further links. Null in `script` is an unreadable event. */
export function validateFurtherLinks(
  radios: readonly RadioName[],
  script: readonly (ScenarioEvent | null)[],
): Finding[] {
  const findings: Finding[] = [];
  const shared = radios.filter(isSharedRadio);
  if (shared.length > 1) {
    const what = `${shared.join(' and ')} are serial radios, but a member can have only one serial radio`;
    findings.push({ path: ['links'], also: [['radio']], what, fix: 'use lan or wifi instead' });
  }
  for (const [index, event] of script.entries()) {
    if (event === null || !('link' in event) || (event.link ?? 1) <= radios.length) continue;
    const what = `link ${event.link} does not exist: the scenario has ${plural(radios.length, 'link')}`;
    const fix = 'correct the number, or add a link, for example links: [lan]';
    findings.push({ path: ['script', index], also: [['links']], what, fix });
  }
  return findings;
}
