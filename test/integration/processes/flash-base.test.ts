/** Several folders flash the same boards. The command and the guard are real, and ssh is a script. */

import { execFile } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { liveSettingsOf } from '../../../firmware/update/index.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { boardSite } from '../../support/board-site.ts';
import { makeRelease } from '../../support/fake-release.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const scratch = scratchFolder();
const QUESTION = '[y/N]';
/** Confirms each configuration, as a member that can change its settings does. */
const MEMBER = `#!/bin/sh
[ "$1" != check ] || exit 0
mkdir -p "$ROOST_ROOT/run/roost"
cd "$ROOST_ROOT/run/roost"
while :; do
  . "$ROOST_ROOT/opt/roost/current/etc/member.env"
  [ ! -f "$ROOST_ROOT/var/lib/roost/$ROOST_ID.settings" ] || ROOST_CONFIGURATION=mqtt
  printf '%s\\n' pid=$$ radio=joined store=ok body=ok "settings=$ROOST_CONFIGURATION" >health.new
  mv health.new health
  sleep 0.2
done
`;
const SWARM = `swarm: farm
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://hub.invalid" }
charging: { requestBelow: 30 }
pads: [{ id: p1, board: virtual, guard: robots }]
robots:
  - { id: r1, board: { program: [sh, drive.sh], files: [.] } }
  - { id: r2, board: { program: [sh, drive.sh], files: [.] } }
`;

let site: ReturnType<typeof boardSite>;
const at = (path: string): string => site.path(path);
const read = (path: string): string => readFileSync(at(path), 'utf8');
const etc = (id: string, path: string): string => `${id}/opt/roost/current/etc/${path}`;
const copy = (from: string, to: string): void => cpSync(at(from), at(to), { recursive: true });

function edit(path: string, from: string | RegExp, to: string): void {
  expect(read(path)).toMatch(from);
  writeFileSync(at(path), read(path).replace(from, to));
}

beforeEach(() => {
  site = boardSite(scratch, { master: false });
  renameSync(site.folder, at('anna'));
  makeRelease(at('image'), { program: MEMBER });
  writeFileSync(at('anna/swarm.yaml'), SWARM);
  writeFileSync(at('anna/drive.sh'), 'SPEED=1\n');
});

const commandOf = (options: string) => `flash --ssh %id@127.0.0.1 --image ../image ${options}`;

/** Runs on a terminal, on which `answers` are typed. */
function flash(folder: string, options: string, answers = 'n\n') {
  const [cwd, env] = [at(folder), { ...process.env, ROOST_SSH: site.client }];
  const script = ['-qec', `'${ROOST}' ${commandOf(options)}`, '/dev/null'];
  return new Promise<{ code: number | null; screen: string }>((resolve) => {
    const child = execFile('script', script, { cwd, env }, (_, screen) =>
      resolve({ code: child.exitCode, screen }),
    );
    child.stdin!.write(answers);
  });
}

async function flashQuietly(folder: string, options: string): Promise<string> {
  const { code, screen } = await flash(folder, options);
  expect(screen).not.toContain('old copy');
  expect(code, screen).toBe(0);
  return screen;
}

function snapshot(folder: string): string[] {
  const entries = readdirSync(at(folder), { recursive: true, withFileTypes: true });
  return entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => `${name} ${readFileSync(join(parentPath, name), 'latin1')}`);
}

/** Returns the screen. */
async function decline(folder: string, options: string, answers?: string): Promise<string> {
  const places = [folder, 'r1/opt', 'r2/opt'].filter((one) => existsSync(at(one)));
  const before = places.map(snapshot);
  const { code, screen } = await flash(folder, options, answers);
  expect([code, screen]).toEqual([3, expect.stringContaining(QUESTION)]);
  expect(places.map(snapshot)).toEqual(before);
  return screen;
}

test('an old copy shows the difference, and changes nothing unless the owner agrees', async () => {
  copy('anna', 'early');
  await flashQuietly('anna', '--all');
  copy('anna', 'ben');
  edit('anna/drive.sh', '1', '2');
  await flashQuietly('anna', 'r2');
  expect(existsSync(at(etc('r2', 'swarm.deployed')))).toBe(false);

  const difference = /r2 \(-\).*drive\.sh.*- 1: SPEED=2.*\+ 1: SPEED=1.*r2@127/s;
  expect(await decline('early', 'r2')).toMatch(difference);
  edit('ben/swarm.yaml', '30', '35');
  expect(await decline('ben', '--all')).toMatch(difference);

  const before = snapshot('ben');
  const { code, screen } = await flash('ben', '--all --dry-run');
  expect([code, screen.includes(QUESTION)]).toEqual([0, false]);
  expect(screen).toMatch(difference);
  expect(snapshot('ben')).toEqual(before);

  expect((await flash('ben', '--all', 'y\n')).code).toBe(0);
  expect(read(etc('r2', 'drive.sh'))).toBe('SPEED=1\n');
  // The program is one that Anna has replaced, and the level is new to her.
  expect(await decline('anna', 'r2')).toMatch(/requestBelow: 35.*- 1: SPEED=1/s);
});

test('without a terminal, an old copy undoes changes only with --yes', async () => {
  await flashQuietly('anna', 'r1');
  copy('anna', 'ben');
  edit('anna/swarm.yaml', '30', '35');
  expect(await flashQuietly('anna', 'r1')).toContain('without a restart');
  const { code, stdout, stderr } = await site.roost(commandOf('r1 --json'), at('ben'));
  expect([code, JSON.parse(stdout).verdict]).toEqual([3, 'refused']);
  expect(stderr).toMatch(/warning: .*old copy.*requestBelow: 35.*--yes/s);
  expect(read(etc('r1', 'swarm.yaml'))).toContain('35');

  const { screen } = await flash('ben', 'r1 --yes');
  expect([screen.includes('old copy'), screen.includes(QUESTION)]).toEqual([true, false]);
  expect(read(etc('r1', 'swarm.yaml'))).not.toContain('35');
});

test('a declined removal records nothing, even after the first question was confirmed', async () => {
  await flashQuietly('anna', 'r1');
  copy('anna', 'ben');
  edit('anna/drive.sh', '1', '2');
  await flashQuietly('anna', 'r1');
  edit('ben/swarm.yaml', /.*id: r2.*\n/, '');
  expect(await decline('ben', 'r1', 'y\nn\n')).toMatch(/SPEED=2.*no longer lists r2/s);
});

test('the folder that flashed last is not asked about skipped boards, rollbacks or reverts', async () => {
  await flashQuietly('anna', '--all');
  edit('anna/drive.sh', '1', '2');
  await flashQuietly('anna', '--all --without r2');
  edit('anna/swarm.yaml', '30', '35');
  await flashQuietly('anna', 'r1');
  await flashQuietly('anna', 'r1 --rollback');
  edit('anna/drive.sh', '2', '3');
  await flashQuietly('anna', '--all');
  edit('anna/drive.sh', '3', '1');
  await flashQuietly('anna', 'r1');
  expect(read(etc('r1', 'drive.sh'))).toBe('SPEED=1\n');
});

test('a folder without a usable record is not asked if it has the same content', async () => {
  await flashQuietly('anna', 'r1');
  copy('anna', 'clone');
  writeFileSync(at('clone/swarm.deployed'), '\0<<<<<<<');
  edit('clone/swarm.yaml', /\n/g, '\r\n');
  await flashQuietly('clone', 'r1');
  edit('clone/drive.sh', '1', '2');
  await flashQuietly('clone', 'r1');

  rmSync(at('clone/swarm.deployed'));
  mkdirSync(at('clone/swarm.deployed'));
  expect((await flashQuietly('clone', 'r1')).match(/cannot write swarm\.deployed/g)).toHaveLength(
    1,
  );
});

test('a board without a record gets an edit without a question, and is protected from then on', async () => {
  await flashQuietly('anna', 'r1');
  edit(etc('r1', 'member.env'), 'ROOST_TRACKED=yes\n', '');
  rmSync(at('anna/swarm.deployed'));
  copy('anna', 'ben');
  edit('anna/drive.sh', '1', '2');
  await flashQuietly('anna', 'r1');
  expect(await decline('ben', 'r1')).toContain('SPEED=2');
});

test('settings from MQTT cause a question only if the folder lacks them', async () => {
  await flashQuietly('anna', 'r1');
  copy('anna', 'ben');
  rmSync(at('ben/swarm.deployed'));
  edit('ben/swarm.yaml', '30', '35');
  const settings = liveSettingsOf(loadSwarm(at('ben/swarm.yaml')), 'r1');
  writeFileSync(at('r1/var/lib/roost/r1.settings'), JSON.stringify({ settings }));
  await until('r1 uses them', () => read('r1/run/roost/health').includes('=mqtt'));
  expect(await decline('anna', 'r1')).toMatch(/- .*"requestBelow": 35/);
  await flashQuietly('ben', 'r1 --dry-run');
});
