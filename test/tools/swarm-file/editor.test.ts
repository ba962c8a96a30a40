/** Appending an entry to a YAML list without changing any existing character. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { Editor } from '../../../tools/swarm-file/editor.ts';
import { flowText } from '../../../tools/swarm-file/yaml-text.ts';
import { SEED } from '../../support/seed.ts';

const ENTRY = { id: 'r4', board: 'virtual' };
const NEW = '{ id: r4, board: virtual }';

/** Each text marks the insertions with « and ». */
const LAYOUTS: Record<string, string> = {
  'flow entries': `robots:\n  - { id: r1 }   # first«\n  - ${NEW}»\n  # - { id: r2 }\npads: []\n`,
  'block entries': `robots:\n- id: r1\n  board:\n    program:\n      - go # now«\n- id: r4\n  board: virtual»\n\n# pads\npads: []\n`,
  'a block scalar at the end': `robots:\n  - id: r1\n    note: |\n      text«\n  - id: r4\n    board: virtual»\npads: []\n`,
  'a range': `robots:\n    - { ids: r1..3 }«\n    - ${NEW}»`,
  'an entry over several lines': `robots:\n  - { id: r1,\n      board: virtual }«\n  - ${NEW}»\n`,
  'an alias as the last entry': `one: &one { id: r1 }\nrobots:\n  - *one«\n  - ${NEW}»\n`,
  'a flow list': `robots: [{ id: r1 }«, ${NEW}»] # all\n`,
  'a flow list over several lines': `robots: [\n  { id: r1 }«,» # first«\n  ${NEW}»\n]\n`,
  'a flow list with a trailing comma': `robots: [\n  { id: r1 }, # first«\n  ${NEW},»\n]\n`,
  JSON: `{ "robots": [{"id":"r1"}«, ${NEW}»] }`,
};

test.each(Object.entries(LAYOUTS))('appends to %s, with any line ending', (_, layout) => {
  for (const newline of ['\n', '\r\n', '\r']) {
    const marked = layout.replaceAll('\n', newline);
    const [before, after] = [marked.replace(/«[^»]*»/g, ''), marked.replace(/[«»]/g, '')];
    const editor = new Editor('swarm.yaml', before);
    expect(editor.append(['robots'], ENTRY)).toBe(true);
    expect(editor.text).toBe(after);
    expect(parse(after.replace(/\r\n?/g, '\n')).robots.at(-1)).toEqual(ENTRY);
  }
});

test.each([
  ['comes from an alias', 'all: &all [{ id: r1 }]\nrobots: *all\n'],
  ['an alias repeats', 'robots: &all [{ id: r1 }]\nall: *all\n'],
])('a list that %s is not edited', (_, text) => {
  const editor = new Editor('swarm.yaml', text);
  expect(editor.append(['robots'], ENTRY)).toBe(false);
  expect(editor.text).toBe(text);
});

test('any value is read back as it was written, from one line', async () => {
  const tricky = fc.constantFrom(
    'true',
    'null',
    '~',
    '007',
    '1e3',
    '.inf',
    '-',
    '%id',
    'a: b',
    '#',
  );
  const text = fc.oneof(tricky, fc.string({ unit: 'grapheme' }), fc.string());
  const value = fc.oneof(text, fc.integer(), fc.boolean(), fc.array(text));
  await fc.assert(
    fc.property(fc.record({ one: value, other: value }, { noNullPrototype: true }), (board) => {
      expect(flowText(board)).not.toMatch(/[\r\n]/);
      expect(parse(flowText(board))).toEqual(board);
    }),
    { seed: SEED, numRuns: 500 },
  );
});
