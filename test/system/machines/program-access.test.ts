/** The recipes of docs/reference/services.md for a user's program, under real systemd. */

import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { accessFiles } from '../../../tools/flash/etc/access.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { makeMachine } from './machine.ts';
import { poll } from './poll.ts';
import { realRelease } from './release.ts';

const MANUAL = readFileSync(
  join(import.meta.dirname, '../../../docs/reference/services.md'),
  'utf8',
);
const scratch = scratchFolder();
const board = makeMachine({ name: 'access', network: 'own' });
let release: string;

/** The code block of the manual that contains `text`. */
function recipe(text: string): string {
  const blocks = [...MANUAL.matchAll(/^```.*\n([^`]*)^```/gm)].map(([, block]) => block!);
  return blocks.find((block) => block.includes(text))!;
}

/** Logs what it may do to its data folder, then answers like a robot. */
const PROBE = `
import { appendFileSync, writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { createInterface } from 'node:readline';
const can = (name, act) => { try { act(); return name; } catch { return '-'; } };
const rights = [
  can('netlink', networkInterfaces),
  can('folder', () => writeFileSync('/srv/my maps/map', '')),
  can('key', () => appendFileSync('swarm.key', '')),
];
appendFileSync(process.env.ROOST_DATA + '/starts', rights.join(' ') + '\\n');
for await (const _ of createInterface(process.stdin)) console.log('{"place":"away","battery":80}');
`;

const CLIENT = `
import { connect } from 'node:net';
const socket = connect('./run/r1.sock');
socket.on('data', () => socket.write('{"place":"away","battery":80}\\n'));
`;

/** Deploys r1 with these settings and files, and returns the guard's exit code and output. */
async function deploy(settings: string, program: Record<string, string>, options = '') {
  const etc = join(scratch, 'etc');
  const write = (path: string, content: string | Buffer) => {
    mkdirSync(dirname(join(etc, path)), { recursive: true });
    writeFileSync(join(etc, path), content, { mode: path.endsWith('.key') ? 0o600 : 0o644 });
  };
  rmSync(etc, { recursive: true, force: true });
  write('swarm.key', Buffer.from(Array.from({ length: 32 }, (_, i) => i + 1)));
  write(
    'swarm.yaml',
    `swarm: access
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://127.0.0.1:1883" }
pads: [{ id: p1, board: virtual }]
robots:
  - id: r1
    ${settings.replaceAll('\n', '\n    ')}
`,
  );
  const config = loadSwarm(join(etc, 'swarm.yaml'), { env: {} });
  const variables = { ROOST_ROLE: 'robot', ROOST_ID: 'r1' };
  const lines = Object.entries(variables).map(([name, value]) => `${name}=${value}\n`);
  write('member.env', lines.join(''));
  for (const { path, content } of accessFiles(config, 'r1')) write(path, content);
  for (const [path, content] of Object.entries(program)) write(path, content);
  await board.run('rm -rf /root/etc');
  board.copyIn(etc, '/root/etc');
  const { code, stdout, stderr } = await board.exec(
    `slots=/opt/roost/guard/slots; number=$(tar -C /root/etc -c . | $slots deploy ${release} --etc) &&
    $slots try $number ${options}`,
  );
  return { code, output: stdout + stderr };
}

const starts = async () => (await board.run('cat /var/lib/roost-data/starts')).split('\n');
const show = (property: string) => board.run(`systemctl show --value -p ${property} roost-robot`);

/** What the program may do once `act` has started it again. */
async function rightsAfter(act: () => Promise<unknown>): Promise<string> {
  const before = (await starts()).length;
  await act();
  await poll('the program starts', async () => (await starts()).length > before);
  return (await starts()).at(-1)!;
}

beforeAll(async () => {
  const { tree, deb } = await realRelease();
  release = tree.id;
  await board.boot();
  board.copyIn(deb, '/root/roost.deb');
  await board.run('dpkg -i /root/roost.deb');
});

const PROGRAM = 'board: { program: [node, ./probe.mjs] }';
const GOOD = { code: 0, output: expect.any(String) };
const failure = (pattern: RegExp) => ({ code: 1, output: expect.stringMatching(pattern) });
const health = () => board.run('cat /run/roost/health');

test('a first deployment whose program crashes is stopped, and the error is reported', async () => {
  const files = { 'probe.mjs': 'motors.start();' };
  expect(await deploy(PROGRAM, files, '--need store=ok')).toEqual(
    failure(/ReferenceError: motors is not defined/),
  );
  expect((await board.exec('test -L /opt/roost/current')).code).toBe(1);
});

test('grants switch with their deployment, and the data directory is kept', async () => {
  const files = { 'probe.mjs': PROBE };
  expect(await deploy(PROGRAM, files, '--need store=ok')).toEqual(GOOD);
  expect(await starts()).toEqual(['- - -']);

  const pid = await show('MainPID');
  const granting = (groups: string) =>
    `board: { program: [node, ./probe.mjs], allow: { devices: [camera, can, gpiomem, /dev/full], groups: [${groups}], folders: [/srv/my maps] } }`;
  await board.run('groupadd maps; install -d -g maps -m 770 "/srv/my maps"');
  expect(await deploy(granting(''), files)).toEqual(failure(/\/srv\/my maps.*\bmaps\b.*\b770\b/));
  expect(await show('MainPID')).toBe(pid);

  expect(await deploy(granting('maps'), files)).toEqual(GOOD);
  expect(await starts()).toEqual(['- - -', 'netlink folder -']);
  expect((await show('DeviceAllow')).split('\n')).toEqual(
    expect.arrayContaining(['char-81 rw', 'char-*gpiomem* rw', '/dev/full rw', 'char-188 rw']),
  );
  expect(await rightsAfter(() => board.run('/opt/roost/guard/slots rollback'))).toBe('- - -');

  // The power fails right after a switch, before any guard has told systemd.
  const forward = 'ln -sfn "$(readlink /opt/roost/previous)" /opt/roost/current';
  const cutPower = () => board.run(forward).then(() => board.powerCut());
  expect(await rightsAfter(() => cutPower().then(() => board.boot()))).toBe('netlink folder -');
});

/** Its second line does what importing lgpio does (lgUtil.c and lgNotify.c). */
const ORDINARY = `set -e; score=$(cat /proc/self/oom_score_adj)
cd "\${LG_WD:-.}"; rm -f .lgd-nfy0; mkfifo .lgd-nfy0
renice -n 7 -p $$ >/dev/null; ionice -c 3 true; chrt --batch 0 true
taskset "$(taskset -p $$ | sed 's/.* //')" true
touch ~/.cache-probe /tmp/probe /dev/shm/probe
echo "$score $(cat maps/floor) $(nice -n -20 nice 2>/dev/null)" >>"$ROOST_DATA/starts"
while read -r _; do echo '{"place":"away","battery":80}'; done
`;

test('a program can use lgpio, relative paths and a lower priority, and is killed first', async () => {
  const files = {
    'drive.sh': `read -r _; nice >"$ROOST_DATA/nice"\n${ORDINARY}`,
    'maps/floor': 'barn',
  };
  expect(await deploy('board: { program: [sh, ./drive.sh] }', files, '--need store=ok')).toEqual(
    GOOD,
  );
  expect((await starts()).at(-1)).toBe('1000 barn 7');
  expect(await board.run('cat /var/lib/roost-data/nice')).toBe('1');
  const member = `/proc/${await show('MainPID')}`;
  expect(await board.run(`cut -d ' ' -f 19 ${member}/stat`)).toBe('-5');
  expect(Number(await board.run(`cat ${member}/oom_score_adj`))).toBeLessThan(1000);
  expect(await show('OOMPolicy')).toBe('continue');
});

test("socket: another user's service connects, and the body is lost without it", async () => {
  const settings = recipe('socket:');
  const files = { 'drive.mjs': CLIENT };
  await board.run(recipe('useradd'));
  // As on a new card, where the program's service is not installed yet.
  expect(await deploy(settings, files, '--need store=ok')).toEqual(GOOD);
  expect(await health()).toContain('body=lost');

  // This board has no Python.
  const unit = recipe('PartOf=').replace(
    /ExecStart=.*/,
    'ExecStart=/opt/roost/current/release/bin/node ./drive.mjs',
  );
  await board.run('cat >/etc/systemd/system/rover.service', { input: unit });
  await board.run(recipe('systemctl enable'));
  expect(await deploy(settings, files)).toEqual(GOOD);
  expect(await health()).toContain('body=ok');
  expect(await board.run('stat -Lc "%G %a" /etc/roost/run/r1.sock')).toBe('rover 660');
});

test('a library program gets the runtime and library of the release, also behind a wrapper', async () => {
  await board.run('systemctl disable --now rover');
  const files = {
    'start.sh': 'exec node ./rover.ts\n',
    'rover.ts':
      "import { joinSwarm } from 'roost';\n(await joinSwarm()).report({ battery: 80 });\n",
  };
  expect(await deploy('board: { own: true, run: [sh, ./start.sh] }', files)).toEqual(GOOD);
  expect(await health()).toContain('body=ok');
  expect(await health()).toContain(`release=${release}\n`);
  await board.run('systemctl stop roost-robot');
  expect(await show('Result')).toBe('success');
  expect(await board.run('ls /run/roost')).not.toContain('health');
});
