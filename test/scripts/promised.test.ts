/** The list of public names loses no name of the latest release without a word in the changelog. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { describeDifferences, isDeclared, readList } from '../../scripts/promised/list.ts';
import { namesSince, unannounced } from '../../scripts/promised/retired.ts';
import { LATEST_RELEASE } from '../released/releases.ts';

const RELEASED = LATEST_RELEASE.unpacked('promised.txt.br').toString().trimEnd().split('\n');

test('each name of the latest release is in the list, or in the changelog', () => {
  const changelog = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8');
  const announced = namesSince(changelog, LATEST_RELEASE.reportedVersion);
  expect(unannounced(RELEASED, readList(), announced)).toEqual([]);
});

test.each([
  ['a command with its options', /^roost clean\b/, 'clean'],
  ['an option', /^roost up --for\b/, '--for'],
  ['a setting', /^swarm.yaml: pads\[\].guard /, 'guard'],
  ['a value', /^swarm.yaml: pads\[\].guard may be hub$/, 'hub'],
  ['a JSON key', /^roost check --json: robots\[\].board$/, 'board'],
])('%s may go only under its own name', (_, removed, name) => {
  const current = RELEASED.filter((line) => !removed.test(line));
  const others = new Set(['roost', 'up', 'check', 'pads', 'robots']);
  const refused = unannounced(RELEASED, current, others);
  expect(refused).toHaveLength(RELEASED.length - current.length);
  expect(refused[0]).toContain(`name \`${name}\``);
  expect(unannounced(RELEASED, current, new Set([name]))).toEqual([]);
});

test('only backticks in a later section announce a name', () => {
  const changelog = `# Changelog \`a\`
## 1.1.0 (unreleased)
- Delete \`pads[].b\`, and c.
## 1.0.0 (2030-01-01)
- Delete \`d\`.`;
  expect([...namesSince(changelog, '1.0.0')]).toEqual(['pads[].b', 'pads', 'b']);
});

// Programs may already use any other name for their own data (docs/inside/code.md).
test('a new report key starts with the reserved prefix', () => {
  const keysOf = (lines: readonly string[]) =>
    lines.flatMap((line) => /^report of a \w+ program: \w+/.exec(line) ?? []);
  const before = keysOf(RELEASED);
  expect(before).toContain('report of a robot program: paused');
  const added = keysOf(readList()).filter((key) => !before.includes(key));
  expect(added.filter((key) => !/: roost[A-Z]/.test(key))).toEqual([]);
});

test('a difference names the lines and the fix', () => {
  const differences = { removed: ['roost up --for VALUE'], unlisted: ['roost down'] };
  expect(describeDifferences(differences)).toMatchInlineSnapshot(`
    "These names are in scripts/promised/list.txt, but no longer in the code:
      roost up --for VALUE
    Restore them, or name them in the changelog and run: npm run promised -- --write
    These public names are missing from scripts/promised/list.txt:
      roost down
    To add them, run: npm run promised -- --write
    "
  `);
});

test('a member is still declared after its type has been exported', () => {
  const declared = new Set(['library: run(1) is Options', 'library: Options.id']);
  expect(isDeclared('library: run(1).id', declared)).toBe(true);
  expect(isDeclared('library: run(1).name', declared)).toBe(false);
  expect(isDeclared('library: join(1).id', declared)).toBe(false);
});
