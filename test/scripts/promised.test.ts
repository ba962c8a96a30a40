/** The list of public names keeps every name that a release had. */

import { expect, test } from 'vitest';
import { describeDifferences, isDeclared, readList } from '../../scripts/promised/list.ts';
import { RELEASES } from '../released/releases.ts';

test.each(RELEASES.filter(({ has }) => has('promised.txt.br')))(
  'the list keeps every name of release $name',
  ({ unpacked }) => {
    const list = new Set(readList());
    const released = unpacked('promised.txt.br').toString().trimEnd().split('\n');
    expect(released.filter((line) => !list.has(line))).toEqual([]);
  },
);

// Programs may already use any other name for their own data (docs/inside/code.md).
test('a report key that 0.3.0 did not have starts with the reserved prefix', () => {
  const released = RELEASES.find(({ name }) => name === '0.3.0')!.unpacked('promised.txt.br');
  const keysOf = (lines: readonly string[]) =>
    lines.flatMap((line) => /^report of a \w+ program: \w+/.exec(line) ?? []);
  const before = keysOf(released.toString().split('\n'));
  expect(before).toContain('report of a robot program: paused');
  const added = keysOf(readList()).filter((key) => !before.includes(key));
  expect(added.filter((key) => !/: roost[A-Z]/.test(key))).toEqual([]);
});

test('a difference names the lines and the fix', () => {
  const differences = { removed: ['roost up --for VALUE'], unlisted: ['roost down'] };
  expect(describeDifferences(differences)).toMatchInlineSnapshot(`
    "These names are in scripts/promised/list.txt, but no longer in the code:
      roost up --for VALUE
    Restore them. Delete a line from the list only if no release had it.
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
