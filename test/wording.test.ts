/** Only unit tests pin the product's sentences, so a rewording fails early and `-u` fixes it. */

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lineOf } from './support/source-text.ts';

const ROOT = join(import.meta.dirname, '..');
const PRODUCT = '{src,hardware,firmware,tools,monitor,sim,bin}/**/*.{ts,tsx,sh}';
const SLOW_TESTS = [
  'test/{integration,system,nightly}/**/*.{ts,snap}',
  'test/**/*.campaign.test.ts',
];
const WORDS = 4;
const COMMENT = /^\s*(?:\/\/|\/?\*|#|exports\[).*/gm;
/** The first string of these calls is a test title. */
const TITLE = /(?:\b(?:test|it|describe)(?:\.\w+)*|\))\(\s*(['"`])(?:\\.|(?!\1).)*\1/g;

/** Code has runs of four words only with these keywords. */
const KEYWORD = /\b(?:const|async|function|instanceof|typeof|keyof|readonly|extends)\b/g;

/** Each run of four words outside comments and titles, with its position. */
function phrasesOf(text: string): [phrase: string, position: number][] {
  const blank = (match: string): string => match.replace(/./g, '.');
  const prose = text.replace(COMMENT, blank).replace(TITLE, blank).replace(KEYWORD, blank);
  return [...prose.matchAll(/[A-Za-z][a-z']*(?: [A-Za-z][a-z']*){3,}/g)].flatMap((run) => {
    const words = run[0].toLowerCase().split(' ');
    return words
      .slice(WORDS - 1)
      .map((_, start): [string, number] => [
        words.slice(start, start + WORDS).join(' '),
        run.index,
      ]);
  });
}

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

test('no integration or system test repeats four words of a product message', () => {
  const product = new Set(
    globSync(PRODUCT, { cwd: ROOT }).flatMap((path) =>
      phrasesOf(read(path)).map(([phrase]) => phrase),
    ),
  );
  expect(product.size).toBeGreaterThan(1000);
  const pinned = globSync(SLOW_TESTS, { cwd: ROOT }).flatMap((path) => {
    const text = read(path);
    const shared = phrasesOf(text).filter(([phrase]) => product.has(phrase));
    return shared.map(([phrase, position]) => `${path}:${lineOf(text, position)}: ${phrase}`);
  });
  expect(pinned).toEqual([]);
});
