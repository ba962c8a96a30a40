import { expect, test } from 'vitest';
import {
  CONTENTS,
  type Rule,
  search,
  shortText,
  WHOLE_TEXTS,
  WINDOW_BYTES,
} from '../../../../tools/flash/program/secret-search.ts';

const PASSWORD: Rule = { level: 'refused', what: 'a password', patterns: ['the-password-of-r2'] };
const found = (...parts: (string | Buffer)[]) =>
  search(Buffer.concat(parts.map((part) => Buffer.from(part))), [PASSWORD, ...CONTENTS])?.what;

test.each([
  ['the-password-of-r2', 'a password'],
  ['roost-key-1 swarm=farm', 'a swarm key'],
])('%s is found at every position across a window boundary', (secret, what) => {
  for (const encoded of [Buffer.from(secret), Buffer.from(secret, 'utf16le')])
    for (let before = 0; before <= encoded.length; before++)
      expect(found('.'.repeat(WINDOW_BYTES - before), encoded, '.'), `${before}`).toBe(what);
});

test('a literal secret is found across a boundary even if it is very long', () => {
  const secret = `<${'x'.repeat(20_000)}>`;
  const content = Buffer.from('.'.repeat(WINDOW_BYTES - 15_000) + secret);
  expect(search(content, [{ ...PASSWORD, patterns: [secret] }])).not.toBeNull();
});

test('the patterns of a rule may lie in different windows, but all must occur', () => {
  const rest = `${'.'.repeat(3 * WINDOW_BYTES)} mqtt://west:word@hub`;
  expect([found('swarm: farm', rest), found(rest)]).toEqual([
    "a swarm's broker password",
    undefined,
  ]);
});

test('the start of a window is not the start of a line', () => {
  const trace = '{"v":1,"t":1,"mono":2}'.padEnd(5000);
  expect(found('.'.repeat(WINDOW_BYTES - 4096), trace)).toBeUndefined();
  expect(found('.'.repeat(WINDOW_BYTES - 4097), '\n', trace)).toBe('a trace');
});

test('only a file within one window has a short text', () => {
  expect(shortText(Buffer.from('\uFEFF word\r\n', 'utf16le'))).toBe('word');
  expect(shortText(Buffer.alloc(2 * WINDOW_BYTES, 'x'))).toBeNull();
});

// A quadratic pattern needs minutes for these.
test.each([' ', '\n', 'a', '0', 'a:', 'ws://', 'http://', 'ROOST_', 'PRIVATE KEY----- ', 'swarm:'])(
  'a megabyte of %j is searched within the test timeout',
  (unit) => {
    const content = Buffer.alloc(8 * WINDOW_BYTES, unit);
    expect(found(content)).toBeUndefined();
    const url = `http://x/${content.toString()} x`;
    expect(WHOLE_TEXTS.filter(({ pattern }) => pattern.test(url))).toEqual([]);
  },
);
