import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Document, isNode, parseDocument, stringify, visit } from 'yaml';
import { parseLarge } from '../../../firmware/config/large-yaml.ts';
import { sampled } from '../../support/campaign.ts';

const OPTIONS = { prettyErrors: false, strict: true, uniqueKeys: false, merge: true };

/** What the callers use: the first error, or else the value and where each node starts. */
function outcome(document: Document) {
  const [error] = [...document.errors, ...document.warnings];
  if (error !== undefined) return { isValid: false };
  const starts: unknown[] = [];
  visit(document, (_, node) => void (isNode(node) && starts.push(node.range?.[0])));
  try {
    return { starts, value: document.toJS({ maxAliasCount: -1 }) };
  } catch {
    return { starts };
  }
}

const word = fc.stringMatching(/^[a-z]{1,40}$/);
const { tree } = fc.letrec((tie) => ({
  tree: fc.dictionary(word, tie('value'), { minKeys: 2, maxKeys: 5, noNullPrototype: true }),
  value: fc.oneof({ maxDepth: 2 }, word, fc.array(tie('value'), { maxLength: 5 }), tie('tree')),
}));
// The repeated tree is written as an anchor and an alias.
const texts = fc
  .tuple(tree, tree, fc.constantFrom('any', 'block', 'flow' as const))
  .map(([a, b, collectionStyle]) =>
    stringify({ a, b, again: a, end: [b, 1] }, { collectionStyle }),
  );

sampled(test).each([30, 100])(
  'gives the same document as the library (%i runs)',
  async (numRuns) => {
    await fc.assert(
      fc.property(texts, (text) => {
        expect(outcome(parseLarge(text, OPTIONS))).toEqual(outcome(parseDocument(text, OPTIONS)));
      }),
      { numRuns },
    );
  },
);

sampled(test).each([30, 300])(
  'agrees with the library about a damaged text (%i runs)',
  async (numRuns) => {
    const damage = fc.constantFrom(
      '',
      ' ',
      '\n',
      ': ',
      '- ',
      '[',
      '}',
      ',',
      '#',
      '"',
      '\t',
      '\n---\n',
    );
    await fc.assert(
      fc.property(texts, fc.nat(), damage, (whole, number, added) => {
        const at = number % whole.length;
        const text = whole.slice(0, at) + added + whole.slice(at + 1);
        expect(outcome(parseLarge(text, OPTIONS))).toEqual(outcome(parseDocument(text, OPTIONS)));
      }),
      { numRuns },
    );
  },
);
