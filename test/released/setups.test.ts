/** A setup that a release accepted has the same meaning now: paths, key bytes, credentials, timing. */

import { mkdirSync, mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ConfigError } from '../../firmware/settings/config-error.ts';
import { scratchFolder } from '../support/scratch.ts';
import { RELEASES } from './releases.ts';
import { resolveSetup, SETUPS, writeSetup } from './setups.ts';

const CHECKOUT = join(import.meta.dirname, '../..');
const folder = realpathSync(scratchFolder());

/** The changelog has the step for each of these. */
const REFUSED = [
  'a carriage return in a comment',
  'a critical level below 1 percent',
  'all levels below 1 percent',
  'an HC-12 in FU4 at 9600 baud',
];

const records = RELEASES.map(({ name, text }) => {
  const lines = text('setups.ndjson').trimEnd().split('\n');
  return { name, recorded: lines.map((line) => JSON.parse(line) as [string, { state: string }]) };
});

test('every setup is recorded for every release, and worked with at least one', () => {
  for (const { recorded } of records)
    expect(recorded.map(([name]) => name)).toEqual(Object.keys(SETUPS));
  const worked = records.flatMap(({ recorded }) => recorded.filter(([, resolved]) => resolved));
  expect(new Set(worked.map(([name]) => name))).toEqual(new Set(Object.keys(SETUPS)));
});

describe.each(records)('a setup that ran with $name', ({ recorded }) => {
  test.each(recorded.filter(([, resolved]) => resolved))('%s', async (name, resolved) => {
    const base = mkdtempSync(join(folder, 'setup-'));
    const root = join(base, 'site');
    writeSetup(root, SETUPS[name]!);
    // The release has left its state where it looked for it.
    const state = resolved.state.replace('@BASE', base);
    mkdirSync(state, { recursive: true });
    writeFileSync(join(state, 'r1.state'), '');

    const now = resolveSetup(CHECKOUT, root, SETUPS[name]!);
    if (REFUSED.includes(name)) await expect(now).rejects.toThrow(ConfigError);
    else expect(await now).toMatchObject(resolved);
  });
});
