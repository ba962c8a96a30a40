// Addresses, what ssh says when it does not come through, and how a user becomes root.

import { describe, expect, test } from 'vitest';
import type { CommandResult } from '../../../tools/shell/board-shell.ts';
import { boardAddress, namesMembers } from '../../../tools/shell/ssh/known-address.ts';
import { sshError } from '../../../tools/shell/ssh/ssh-error.ts';
import { rootAccess, type SudoPrefix, sudoPrefix } from '../../../tools/shell/ssh/ssh-shell.ts';

describe('an address', () => {
  test.each([
    ['pi@%id.local', 'pi@r3.local'],
    ['r3', 'r3'],
    ['pi@10.0.0.7', 'pi@10.0.0.7'],
    ['pi@fe80::1%eth0', 'pi@fe80::1%eth0'],
    ['ssh://pi@%id.local:2222', 'ssh://pi@r3.local:2222'],
    ['ssh://r3', 'ssh://r3'],
    ['pi@%id.local:2222', 'ssh://pi@r3.local:2222'],
    ['[fd00::1]:2222', 'ssh://[fd00::1]:2222'],
    ['pi@fd00::22', 'pi@fd00::22'],
  ])('%s', (typed, address) => {
    expect(boardAddress(typed, 'r3')).toBe(address);
  });

  test.each([
    '-oProxyCommand=sh',
    'pi@-oProxyCommand=sh',
    'a b',
    '',
    'pi@',
    'http://r3',
    'pi@r3;reboot',
    '$(reboot)',
  ])('%j is rejected', (typed) => {
    expect(() => boardAddress(typed, 'r3')).toThrowErrorMatchingSnapshot();
  });

  test('names members with %id', () => {
    expect([namesMembers('pi@%id'), namesMembers('pi@r3')]).toEqual([true, false]);
  });
});

test.each([
  [
    'a changed host key',
    '@@@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @@@\nHost key verification failed.',
  ],
  [
    'an unknown host key',
    'No ED25519 host key is known for r3.local\nHost key verification failed.',
  ],
  ['a rejected login', 'pi@r3.local: Permission denied (publickey,password).'],
  ['an unknown host', 'ssh: Could not resolve hostname r3.local: Name or service not known'],
  ['a refused connection', 'ssh: connect to host r3.local port 22: Connection refused'],
  ['a timeout', 'ssh: connect to host r3.local port 22: Connection timed out'],
  ['an unknown error', 'something new'],
  ['no output', ''],
])('ssh fails with %s', (_what, stderr) => {
  const { kind, message } = sshError('pi@r3.local', stderr);
  expect(kind).toBe('unreachable');
  expect(message).toMatchSnapshot();
});

test('a host with a port is forgotten with its port', () => {
  const { message } = sshError('ssh://pi@r3:2222', 'REMOTE HOST IDENTIFICATION HAS CHANGED');
  expect(message).toContain("ssh-keygen -R '[r3]:2222'");
});

describe('root access', () => {
  const asked: string[] = [];
  const become = (
    seen: string,
    {
      isInteractive = true,
      ran = {},
    }: { isInteractive?: boolean; ran?: Partial<CommandResult> } = {},
  ) =>
    rootAccess(
      seen,
      { address: 'pi@r3', isInteractive, askSecret: async () => 'word' },
      async (argv, first) => {
        asked.push(`${argv.join(' ')} < ${first.trim()}`);
        return { code: 0, stdout: '', stderr: '', isCut: false, ...ran };
      },
    );

  test('is direct or through sudo, with a password if required', async () => {
    expect(sudoPrefix(await become('0\nnone\n')).argv).toEqual([]);
    expect(sudoPrefix(await become('1000\nfree\n'))).toEqual({
      argv: ['sudo', '-n'],
      first: '',
    } satisfies SudoPrefix);
    const access = await become('1000\nasks\n');
    expect(sudoPrefix(access)).toEqual({
      argv: ['sudo', '-k', '-S', '-p', ''],
      first: 'word\n',
    } satisfies SudoPrefix);
    expect(asked).toEqual(['sudo -k -S -p  true < word']);
  });

  test.each<[string, Parameters<typeof become>]>([
    ['no sudo', ['1000\nnone\n']],
    ['nobody to type', ['1000\nasks\n', { isInteractive: false }]],
    ['a wrong password', ['1000\nasks\n', { ran: { code: 1, stderr: 'Sorry, try again.' } }]],
    [
      'no right to it',
      ['1000\nasks\n', { ran: { code: 1, stderr: 'pi is not in the sudoers file.' } }],
    ],
  ])('is unavailable: %s', async (_what, args) => {
    await expect(become(...args)).rejects.toThrowErrorMatchingSnapshot();
  });
});

test.each([
  ['aaa', [0]],
  ['abab', [0, 1]],
  ['abcd', [0, 1, 2, 3]],
])('boards with the sudo passwords %s cause prompts at %j, and no lockout', async (words, at) => {
  const sudoPasswords: string[] = [];
  const prompts: number[] = [];
  for (const [index, password] of [...words].entries()) {
    let attempts = 0;
    const askSecret = async () => {
      prompts.push(index);
      return password;
    };
    const options = { address: 'pi@r3', isInteractive: true, askSecret, sudoPasswords };
    const access = await rootAccess('1000\nasks\n', options, async (_, first) => {
      attempts += 1;
      const code = attempts <= 3 && first === `${password}\n` ? 0 : 1;
      return { code, stdout: '', stderr: '', isCut: false };
    });
    expect(access).toEqual({ by: 'password', password });
  }
  expect(prompts).toEqual(at);
});
