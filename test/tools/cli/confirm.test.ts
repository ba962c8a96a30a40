import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { confirmation } from '../../../tools/cli/confirm.ts';
import { unconfirmedText } from '../../../tools/cli/questions.ts';

function typing(keys: string, isTTY = true) {
  const stream = () => Object.assign(new PassThrough(), { isTTY });
  return { stdin: stream().end(keys), stderr: stream() };
}

const REMOVAL = { statement: 'r2 will be removed' };
const REPAIR = { statement: 'repair', facts: { switchedOff: ['r1', 'r2'], erased: ['r3'] } };

test.each([
  ['y\n', true],
  [' YES \n', true],
  ['n\n', false],
  ['yes, but not r2\n', false],
  ['\n', false],
  ['', false],
])('the answer %j confirms a question: %s', async (keys, isConfirmed) => {
  expect(await confirmation({}, typing(keys))(REMOVAL)).toBe(isConfirmed);
});

test('a question after the end of input is declined without waiting', async () => {
  const confirm = confirmation({}, typing('y'));
  expect([await confirm(REMOVAL), await confirm(REMOVAL)]).toEqual([true, false]);
});

test.each([
  [{}, false, false],
  [{ yes: true }, true, false],
  [{ yes: true, switchedOff: ['r1'], erased: ['r3'] }, true, false],
  [{ switchedOff: ['r1', 'r2', 'r3'] }, false, false],
  [{ switchedOff: ['r2', 'r1'], erased: ['r3'] }, false, true],
])('without a terminal, %j confirms a removal (%s) and a repair (%s)', async (answers, ...all) => {
  const confirm = confirmation(answers, typing('y\ny\n', false));
  expect([await confirm(REMOVAL), await confirm(REPAIR)]).toEqual(all);
});

test('a terminal asks about facts despite --yes, and only once about the same ones', async () => {
  const confirm = confirmation({ yes: true }, typing('y'));
  expect(await confirm(REPAIR)).toBe(true);
  expect(await confirm({ ...REPAIR, statement: 'another repair' })).toBe(true);
  expect(await confirm({ ...REPAIR, facts: { switchedOff: ['r4'] } })).toBe(false);
});

test('the error names the options that confirm', () => {
  expect([REMOVAL, REPAIR].map(unconfirmedText)).toEqual([
    'not confirmed: r2 will be removed. To confirm, add --yes',
    'not confirmed: repair. To confirm, add --switched-off r1,r2 --erased r3',
  ]);
});
