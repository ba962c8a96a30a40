import { once } from 'node:events';
import { symlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import {
  leakWarning,
  type ProgramNotes,
  reportNotes,
} from '../../../../tools/flash/program/notes.ts';
import { useFarm } from './farm.ts';

const { at, put, program, paths } = useFarm();
const TOKENS = 'alice correct-horse-battery-staple\n';

function report(programs: readonly ProgramNotes[], isDryRun = false): string[] {
  const lines: string[] = [];
  reportNotes(programs, isDryRun, {
    detail: (line) => lines.push(line),
    warn: (line) => lines.push(`warning: ${line}`),
  });
  return lines;
}

const numbered = (count: number, ending: string) =>
  Object.fromEntries(Array.from({ length: count }, (_, n) => [`data/${n + 10}${ending}`, '']));

test('each path that is left out is named once with its reason, for any number of members', async () => {
  put({ 'maps/floor.img': '', 'maps/grid.npy.gz': '', 'maps/a\nb': '', 'drive.py~': '' });
  put({ '.hidden': '', '.config/used': '', '.config/unused': '', '__pycache__/a.pyc': '' });
  put({ '.venv/pyvenv.cfg': '', 'card/cmdline.txt': '', 'node_modules/a/b': '', 'swarm.yaml': '' });
  put({ 'memory/r1.state': '', '.git/config': '', 'wifi.txt': 'apples and pears' });
  put({ tokens: TOKENS, 'notes.md': '', 'client.p12': '' }, 0o600);
  symlinkSync('gone', at('broken'));
  symlinkSync('..', at('maps/up'));
  const server = createServer().listen(at('s'));
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const one = program('socket: s, files: [., .config/used, client.p12]');
  expect(report([one, one]).join('\n')).toMatchInlineSnapshot(`
    "the program leaves out .hidden, the rest of .config/: each is hidden; to deploy it, add its path to files
    the program leaves out .git/: it is version control data
    the program leaves out .venv/: it is a virtual environment; list its packages in requirements
    the program leaves out __pycache__/, drive.py~: each is generated or temporary; to deploy it, add its path to files
    the program leaves out card/: it looks like an SD card; to deploy it, add its path to files
    the program leaves out logins/r1, logins/r2: each is a password file
    the program leaves out maps/floor.img, maps/grid.npy.gz: each is an archive or an image, which may hold keys; to deploy it, add its path to files
    the program leaves out memory/: it is the swarm's state directory
    the program leaves out node_modules/: it holds npm packages, of which only the imported ones are deployed; to deploy it, add its path to files
    the program leaves out s: it is a socket
    the program leaves out swarm.key: it is a swarm key
    the program leaves out swarm.master: it is the master key
    the program leaves out swarm.yaml: it has a name that is reserved on the board
    warning: the program leaves out broken: it is a broken link
    warning: the program leaves out maps/a?b: it has a backslash or a control character in its name
    warning: the program leaves out maps/up/: it is a link to one of its parent directories
    warning: the program leaves out tokens: it contains a monitor's access tokens; if it is other data, give it mode 0644 and a name without "token"
    warning: every user on the board can read client.p12: it is a credential store; keep secrets in the data directory on the board instead
    warning: every user on the board can read notes.md: it is private on this machine; move it out of the program, or run chmod o+r on it if it is not secret
    warning: every user on the board can read wifi.txt: it contains a password; keep secrets in the data directory on the board instead"
  `);
});

test('adding a path to files deploys it, as the note says', () => {
  put({ 'data/floor.img': '', 'data/.hidden/a': '', 'data/card/cmdline.txt': '' });
  const named = program('socket: s, files: [data]').leftOut.map(({ path }) => path);
  for (const files of [`data, ${named}`, `${named}, data`]) {
    expect(paths(`socket: s, files: [${files}]`)).toHaveLength(3);
    expect(program(`socket: s, files: [${files}]`).leftOut).toEqual([]);
  }
});

test('a long list is shortened, except in a dry run', () => {
  put(numbered(22, '.img'));
  const programs = [program('socket: s, files: [data]')];
  expect(report(programs)[0]).toContain('data/29.img and 2 more (see --dry-run):');
  expect(report(programs, true)[0]).toContain('data/31.img:');
});

test('files that are private only by their mode are deployed, with one short warning', () => {
  put(numbered(30, ''), 0o600);
  const one = program('socket: s, files: [data]');
  expect(one.files).toHaveLength(30);
  expect(report([one], true)).toEqual([expect.stringContaining('data/14 and 25 more:')]);
});

test('a board that already has a secret causes a warning, and one with other omitted files does not', () => {
  put({ 'data/tokens': TOKENS, 'data/floor.img': '' });
  const one = program('socket: s, files: [data]');
  expect(leakWarning('r1', one, new Map([['data/floor.img', '']]))).toBeNull();
  expect(leakWarning('r1', one, new Map([['data/tokens', '']]))).toMatchInlineSnapshot(
    `"r1 received data/tokens with an earlier deployment, which every user on the board can read and which is kept for a rollback; replace these secrets"`,
  );
});
