/** What each style got from a release. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LATEST_RELEASE, type Release } from '../releases.ts';
import { measureAll } from './measure.ts';
import type { Outcome } from './outcome.ts';

const FILE = 'python.json';

/** Null if the release refused the program. */
export function recordedFor(style: string, release: Release = LATEST_RELEASE): Outcome | null {
  const outcome = JSON.parse(release.text(FILE))[style];
  if (outcome !== undefined) return outcome;
  throw new Error(
    `${style} is not recorded; run: node test/released/make.ts CHECKOUT ${release.name} python`,
  );
}

export async function recordPython(checkout: string, out: string): Promise<void> {
  const lines = Object.entries(await measureAll(checkout)).map(
    ([name, outcome]) => `  "${name}": ${JSON.stringify(outcome)}`,
  );
  writeFileSync(join(out, FILE), `{\n${lines.join(',\n')}\n}\n`);
}
