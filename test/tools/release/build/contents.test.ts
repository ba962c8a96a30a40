import { expect, test } from 'vitest';
import { contentGroups } from '../../../../tools/build/action.ts';

test('each file of a release counts in the first group that matches it', () => {
  const paths = [
    'bin/node',
    'lib/a.node',
    'lib/a.mjs',
    'share/monitor/a',
    'share/a',
    'guard/a',
    'A',
  ];
  const groups = contentGroups(paths.map((path, bytes) => ({ path, bytes, sha256: '' })));
  expect(groups.map(({ name, bytes }) => `${bytes} ${name}`)).toMatchInlineSnapshot(`
    [
      "0 runtime",
      "1 native parts",
      "2 program",
      "3 page of the monitor",
      "4 boards and firmwares",
      "5 units and guard",
      "6 licenses and bill of materials",
    ]
  `);
});
