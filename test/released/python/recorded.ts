/** What each style got from the releases that have the Python module. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { RELEASES } from '../releases.ts';
import { measureAll } from './measure.ts';
import type { Outcome } from './outcome.ts';

const FILE = 'python.json';

export const RECORDED: Readonly<Record<string, Record<string, Outcome | null>>> =
  Object.fromEntries(
    RELEASES.filter((each) => each.has(FILE)).map((each) => [
      each.name,
      JSON.parse(each.text(FILE)),
    ]),
  );

export function recordedFor(style: string): (Outcome | null)[] {
  return Object.entries(RECORDED).map(([version, outcomes]) => {
    const outcome = outcomes[style];
    if (outcome !== undefined) return outcome;
    throw new Error(
      `${style} is not recorded; run: node test/released/make.ts CHECKOUT ${version} python`,
    );
  });
}

export async function recordPython(checkout: string, out: string): Promise<void> {
  const lines = Object.entries(await measureAll(checkout)).map(
    ([name, outcome]) => `  "${name}": ${JSON.stringify(outcome)}`,
  );
  writeFileSync(join(out, FILE), `{\n${lines.join(',\n')}\n}\n`);
}
