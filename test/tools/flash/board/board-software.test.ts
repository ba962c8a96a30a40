import { expect, test } from 'vitest';
import { checkMosquitto, checkSoftware } from '../../../../tools/flash/board/board-software.ts';
import { shellSaying } from '../../../support/board-shell.ts';

const check = (stdout: string, mayRefuse = true) =>
  checkSoftware(shellSaying(stdout), { id: 'r1', command: ['python3'], mayRefuse });

test.each(['glibc 2.28\nPython 3.8.0', 'glibc 3.0\nPython 3.14.0rc1', ''])(
  'accepts a board that reports %j',
  async (stdout) => {
    expect(await check(stdout)).toEqual([]);
  },
);

test.each([
  ['glibc 2.27\nPython 3.11.2', /glibc 2\.28 .* has 2\.27/],
  ['glibc 2.36\nno-libatomic', /install -y libatomic1/],
  ['glibc 2.36\nno-python', /install -y python3/],
])('refuses a new board that reports %j, and otherwise warns', async (stdout, text) => {
  await expect(check(stdout)).rejects.toThrow(text);
  expect(await check(stdout, false)).toEqual([expect.stringMatching(text)]);
});

test('only warns about an old Python', async () => {
  expect(await check('glibc 2.28\nPython 3.7.3')).toEqual([expect.stringContaining('Python 3.8')]);
});

test('refuses only a Mosquitto that is known to be older than 2.0', () => {
  expect(() => checkMosquitto(shellSaying(''), '1.6.9-1')).toThrow('has 1.6');
  for (const version of ['2.0.11-1.2+deb12u1', '1:2.1.2', '(none)', undefined])
    expect(() => checkMosquitto(shellSaying(''), version)).not.toThrow();
});
