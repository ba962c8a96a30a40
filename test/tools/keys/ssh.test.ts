import { chmodSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { exitCodeOf } from '../../../tools/cli/errors.ts';
import { parseSshTarget, writeBySsh } from '../../../tools/keys/ssh.ts';
import { normalize } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const LINE = 'roost-key-1 a secret\n';

/** A program in place of ssh: notes its arguments and runs the command here, as a shell there would. */
function fakeSsh(name: string, body: string): string {
  const path = join(folder, name);
  writeFileSync(path, `#!/bin/sh\nprintf '%s\\n' "$@" > ${path}.arguments\n${body}\n`);
  chmodSync(path, 0o755);
  return path;
}

const LOCAL = 'cd "$(dirname "$0")" && for last; do :; done; echo a greeting; exec sh -c "$last"';
const write = (path: string, program: string, force = false): Promise<string> =>
  writeBySsh({ host: 'pi@robot', path }, LINE, { force, program }).then(
    () => 'written',
    (error: Error) => `exit ${exitCodeOf(error)}: ${error.message}`,
  );

describe('an address', () => {
  test.each([
    ['pi@robot', { host: 'pi@robot', path: 'swarm.key' }],
    ['robot', { host: 'robot', path: 'swarm.key' }],
    ['pi@10.0.0.7:/etc/roost/swarm.key', { host: 'pi@10.0.0.7', path: '/etc/roost/swarm.key' }],
    ['robot:~/orchard/swarm.key', { host: 'robot', path: 'orchard/swarm.key' }],
    ['robot:-rf.key', { host: 'robot', path: './-rf.key' }],
    ['robot:~/-rf.key', { host: 'robot', path: './-rf.key' }],
    ['robot:~/', null],
    ['robot:a b', { host: 'robot', path: 'a b' }],
    ['-oProxyCommand=sh', null],
    ['', null],
    ['pi@robot:', null],
    ['a b', null],
  ])('%s', (text, target) => {
    expect(parseSshTarget(text)).toEqual(target);
  });
});

describe('a key over ssh', () => {
  test('is readable only by its owner, and appears on no command line', async () => {
    const ssh = fakeSsh('ssh', LOCAL);
    // Of an earlier try that was broken off, and open to all.
    writeFileSync(join(folder, 'swarm.key.part'), 'half', { mode: 0o644 });
    expect(await write('swarm.key', ssh)).toBe('written');
    expect(readFileSync(join(folder, 'swarm.key'), 'utf8')).toBe(LINE);
    expect(statSync(join(folder, 'swarm.key')).mode & 0o777).toBe(0o600);
    expect(existsSync(join(folder, 'swarm.key.part'))).toBe(false);
    const argv = readFileSync(`${ssh}.arguments`, 'utf8');
    expect(argv).toMatch(/^--\npi@robot\n/m);
    expect(argv).not.toContain('secret');
  });

  test('is written to a path with special characters', async () => {
    const path = "it's $HOME; rm -rf `x` *.key";
    expect(await write(path, fakeSsh('odd', LOCAL))).toBe('written');
    expect(readFileSync(join(folder, path), 'utf8')).toBe(LINE);
  });

  test('replaces another key only on request', async () => {
    const ssh = fakeSsh('again', LOCAL);
    writeFileSync(join(folder, 'old.key'), 'old', { mode: 0o644 });
    expect(await write('old.key', ssh)).toMatchInlineSnapshot(
      `"exit 2: pi@robot:old.key already exists; specify another path, or use --force to overwrite it"`,
    );
    expect(readFileSync(join(folder, 'old.key'), 'utf8')).toBe('old');
    expect(await write('old.key', ssh, true)).toBe('written');
    expect(readFileSync(join(folder, 'old.key'), 'utf8')).toBe(LINE);
    expect(statSync(join(folder, 'old.key')).mode & 0o777).toBe(0o600);
  });

  test.each<[string, string]>([
    ['unreachable', 'exit 255'],
    ['read-only', 'cat > /dev/null; exit 1'],
    ['shortened', `cat > /dev/null; echo -rw-------; echo ${'0'.repeat(64)}`],
    ['open', 'echo -rw-r--r--; sha256sum | cut -c1-64'],
    ['silent', 'exit 0'],
  ])('is not written if the other end is %s', async (name, body) => {
    expect(await write('k', fakeSsh(name, body))).toMatchSnapshot();
  });

  test('needs ssh', async () => {
    expect(normalize(await write('k', join(folder, 'none')))).toMatchInlineSnapshot(
      `"exit 3: pi@robot:k: cannot run <scratch>/none: spawn <scratch>/none ENOENT; check that it is installed; log in over SSH to investigate"`,
    );
  });
});
