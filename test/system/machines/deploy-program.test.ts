// A user installs the package, and deploys a Python robot to bare boards with real systemd and sshd.

import { execFileSync } from 'node:child_process';
import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { FlashReport } from '../../../tools/flash/board/board-plan.ts';
import { type Outcome, roost } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { installPackage } from '../../support/installed-package.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { writeWheel } from '../../support/wheel.ts';
import { fakeCard, SSH_KEY } from '../../tools/flash/sd/fake-card.ts';
import { type Machine, makeMachine } from './machine.ts';
import { poll } from './poll.ts';
import { PYTHON_BOARD } from './root.ts';

const scratch = scratchFolder();
const project = join(scratch, 'my robots');
const farm = join(project, 'farm');
const client = join(scratch, 'ssh');
const relays: Server[] = [];
let command: string;
let mosquitto: Mosquitto;
let brokerPort: number;
let robot: Machine;
/** Everything that ssh has sent to each board, including its own protocol. */
const bytesTo = { r1: 0, p1: 0 };

beforeAll(async () => {
  const key = join(scratch, 'id');
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
  robot = makeMachine({ root: PYTHON_BOARD, name: 'r1', network: 'own', sshPort: 22 });
  const pad = makeMachine({ name: 'p1', network: 'own', sshPort: 22 });
  const hosts = [await prepare('r1', robot, key), await prepare('p1', pad, key)];
  writeFileSync(join(scratch, 'ssh-config'), hosts.join(''));
  writeFileSync(
    client,
    `#!/bin/sh\nexec ssh -F '${scratch}/ssh-config' -i '${key}' -o IdentitiesOnly=yes ` +
      `-o UserKnownHostsFile='${scratch}/known' -o StrictHostKeyChecking=accept-new "$@"\n`,
    { mode: 0o755 },
  );
  brokerPort = await freePort();
  mosquitto = await startMosquitto({ lines: [`listener ${brokerPort} 0.0.0.0`] });
  command = await installPackage(project);
  const options = [
    '--board',
    'program',
    '--robots',
    '1',
    '--broker',
    `mqtt://${robot.host}:${brokerPort}`,
  ];
  const made = await roost(['init', 'farm', ...options], { command, cwd: project });
  expect(made.code, made.stderr).toBe(0);
}, 600_000);

afterAll(async () => {
  for (const relay of relays) relay.close();
  await mosquitto?.dispose();
});

/** Boots a board with a user, and returns its ssh configuration, which leads through a counter. */
async function prepare(id: keyof typeof bytesTo, board: Machine, key: string): Promise<string> {
  await board.boot();
  await board.run(
    `useradd -m pi && echo 'pi ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/pi && 
     ip route add 172.31.0.0/16 via ${board.host} &&
     printf '127.0.1.1 ${id}\\n' >>/etc/hosts &&
     mkdir /home/pi/.ssh && cat >/home/pi/.ssh/authorized_keys`,
    { input: readFileSync(`${key}.pub`, 'utf8') },
  );
  const relay = createServer({ noDelay: true }, (near) => {
    const far = connect({ host: board.address, port: 22, noDelay: true });
    near.on('data', (chunk) => {
      bytesTo[id] += chunk.length;
    });
    near.on('error', () => far.destroy()).pipe(far);
    far.on('error', () => near.destroy()).pipe(near);
  });
  relays.push(relay);
  await new Promise<void>((resolve) => relay.listen(0, '127.0.0.1', resolve));
  return `Host ${id}\nHostName 127.0.0.1\nPort ${(relay.address() as AddressInfo).port}\n`;
}

function type(...argv: string[]): Promise<Outcome> {
  return roost(argv, { command, cwd: farm, env: { ROOST_SSH: client } });
}

const flashAll = (...argv: string[]) =>
  type('flash', '--all', '--ssh', 'pi@%id', '--json', ...argv);
const membersOf = ({ stdout }: Outcome) =>
  JSON.parse(stdout).members.toSorted((a: FlashReport, b: FlashReport) => a.id.localeCompare(b.id));

function edit(path: string, from: string, to: string): void {
  const text = readFileSync(join(farm, path), 'utf8');
  expect(text).toContain(from);
  writeFileSync(join(farm, path), text.replace(from, to));
}

/** Waits for a line in the log of the robot's current process. */
async function robotLogs(pattern: RegExp): Promise<void> {
  const log = 'journalctl -o cat "_PID=$(systemctl show -P MainPID roost-robot)"';
  await poll(`r1 logs ${pattern}`, async () => pattern.test(await robot.run(log)));
}

async function robotCharges(): Promise<void> {
  const observer = await connectAsync(`mqtt://127.0.0.1:${brokerPort}`);
  let hasCharged = false;
  observer.on('message', (_topic, state) => {
    hasCharged ||= state.includes('"phase":"charging"');
  });
  try {
    await observer.subscribeAsync('roost/farm/robots/r1/state');
    await poll('r1 charges', () => hasCharged);
  } finally {
    await observer.endAsync();
  }
}

test('a Python robot is deployed, edited, given dependencies, and rolled back when it breaks', async () => {
  const first = await flashAll('--verbose');
  expect(first.code, first.stderr).toBe(0);
  expect(first.stderr).toMatch(/drive\.py.*motors\.py/);
  await robotCharges();

  edit('drive.py', 'import motors\n', 'import motors; print("version 2", file=sys.stderr)\n');
  const before = bytesTo.r1;
  const second = await flashAll();
  const sent = bytesTo.r1 - before;
  expect(second.code, second.stderr).toBe(0);
  console.log(`deploy-program: a one-line change sent ${sent} bytes to the board`);
  expect(sent).toBeLessThan(100_000);
  expect(membersOf(second)).toMatchObject([
    { id: 'p1', verdict: 'unchanged' },
    // drive.py and the list of the program's files.
    { id: 'r1', verdict: 'good', filesSent: 2 },
  ]);
  await robotLogs(/version 2/);

  writeWheel(join(farm, 'wheels'), 'gears', '1.0');
  writeFileSync(join(farm, 'requirements.txt'), '--no-index\n--find-links wheels\ngears==1.0\n');
  edit('swarm.yaml', './drive.py]', './drive.py], requirements: ./requirements.txt');
  edit('drive.py', 'print("version 2"', 'import gears; print("gears", gears.VERSION');
  const third = await flashAll();
  expect(third.code, third.stderr).toBe(0);
  await robotLogs(/gears 1\.0/);
  expect(await robot.run('find /etc/roost/*.py /opt/roost/venvs ! -user root')).toBe('');

  writeWheel(join(farm, 'wheels'), 'gears', '2.0');
  edit('requirements.txt', '1.0', '2.0');
  appendFileSync(join(farm, 'motors.py'), 'left_wheel.calibrate()\n');
  const broken = await flashAll('--wait', '15s');
  expect(broken.code, broken.stderr).toBe(5);
  expect(broken.stderr).toMatch(/NameError: name 'left_wheel' is not defined/);
  expect(broken.stderr).toMatch(/File ".*motors\.py", line \d+/);
  expect(broken.stderr).not.toContain('gears 1.0');
  await robotLogs(/gears 1\.0/);
  const status = await type('flash', 'r1', '--ssh', 'pi@r1', '--status');
  expect(status.stdout).toMatch(/^program +[0-9a-f]{12}\b.*\b6\b.*\b[0-9a-f]{12}\b/m);
}, 900_000);

test("a card holds the program, and no other member's secrets", async () => {
  const swarm = join(project, 'orchard');
  const inSwarm = async (...argv: string[]): Promise<void> => {
    const { code, stderr } = await roost(argv, { command, cwd: swarm });
    expect(code, stderr).toBe(0);
  };
  const options = ['--board', 'program', '--mosquitto', 'orchard/broker'];
  const made = await roost(['init', 'orchard', ...options], { command, cwd: project });
  expect(made.code, made.stderr).toBe(0);
  await inSwarm('keygen', '--master');
  await inSwarm('keygen', '--release');
  const card = fakeCard(join(scratch, 'card'), 'trixie');
  writeFileSync(join(scratch, 'anna.pub'), SSH_KEY);
  const everything = ['--set', 'robots.0.board.files=[.]'];
  await inSwarm('flash', 'r1', '--sd', card, '--ssh-key', join(scratch, 'anna.pub'), ...everything);

  const files = readdirSync(card, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  const tar = files.find((path) => path.endsWith('/etc.tar'))!;
  const listed = execFileSync('tar', ['-tf', tar], { encoding: 'utf8' }).trim().split('\n');
  expect(listed.sort()).toEqual([
    'broker/ca.crt',
    'broker/passwords/r1.password',
    'drive.py',
    'hardware.py',
    'hardware_floor.py',
    'member.env',
    'members.lock',
    'motors.py',
    'program.list',
    'roost-access.list',
    'swarm.key',
    'swarm.yaml',
  ]);
  const text = (path: string) => readFileSync(join(swarm, path), 'utf8');
  const contents = files.map((path) => readFileSync(path));
  const isOnCard = (part: string) => contents.some((content) => content.includes(part));
  expect(isOnCard(text('drive.py'))).toBe(true);
  expect(isOnCard(text('broker/passwords/r1.password').trim())).toBe(true);
  const secrets = [
    text('swarm.master').split(' ')[1]!,
    text('release.key').split('\n')[1]!,
    ...['r2', 'r3', 'p1'].map((id) => text(`broker/passwords/${id}.password`).trim()),
  ];
  expect(secrets.filter(isOnCard)).toEqual([]);
}, 600_000);
