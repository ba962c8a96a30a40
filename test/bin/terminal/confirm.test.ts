import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { confirmation } from '../../../bin/terminal/confirm.ts';

function typing(keys: string, isTTY = true) {
  const stream = () => Object.assign(new PassThrough(), { isTTY });
  return { stdin: stream().end(keys), stderr: stream() };
}

test.each([
  ['y\n', 'yes'],
  [' YES \n', 'yes'],
  ['n\n', 'no'],
  ['yes, but not r2\n', 'no'],
  ['\n', 'no'],
  ['', 'no'],
])('the answer %j to a question means %s', async (keys, consent) => {
  expect(await confirmation(false, typing(keys))('r2 will be removed')).toBe(consent);
});

test('a question after the end of input is declined without waiting', async () => {
  const confirm = confirmation(false, typing('y'));
  expect([await confirm('first'), await confirm('second')]).toEqual(['yes', 'no']);
});

test('without a terminal, only --yes answers a question', async () => {
  expect(await confirmation(false, typing('y\n', false))('first')).toBe('unasked');
  expect(await confirmation(true, typing('', false))('first')).toBe('yes');
});
