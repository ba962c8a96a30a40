// A lab's routine maintenance, from the packed package: each task is one edit and one command.
// The tests share the lab and run in order.

import { execFileSync } from 'node:child_process';
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync, type MqttClient } from 'mqtt';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { roost } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { installPackage } from '../../support/installed-package.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { type Machine, makeMachine } from './machine.ts';
import { must } from './must.ts';
import { poll, TIMEOUT_MS } from './poll.ts';

interface State {
  readonly phase: string;
  readonly standing: string;
  readonly leader: string | null;
  readonly member?: boolean;
  readonly name?: string;
  readonly roster?: { readonly robots: Record<string, number> };
}

interface MemberEvent {
  readonly from: string;
  readonly event: string;
  readonly pad?: string;
  /** The containers share this machine's clock. */
  readonly t: number;
}

const scratch = scratchFolder();
const lab = join(scratch, 'lab');
const sshKey = join(scratch, 'id');
const boards = new Map<string, Machine>();
const brokers: { url: string; server: Mosquitto; client: MqttClient }[] = [];
const states = new Map<string, State>();
const events: MemberEvent[] = [];
let command: string;

const robotLine = (id: string): string =>
  `  - { id: ${id}, board: { virtual: { speed: 1500, battery: 40 } } }\n`;
const padLine = (id: string): string => `  - { id: ${id}, board: virtual }\n`;

beforeAll(async () => {
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', sshKey]);
  writeFileSync(
    join(scratch, 'ssh'),
    `#!/bin/sh\nexec ssh -F '${scratch}/hosts' -i '${sshKey}' -o IdentitiesOnly=yes -o Compression=no ` +
      `-o UserKnownHostsFile='${scratch}/known' -o StrictHostKeyChecking=accept-new "$@"\n`,
    { mode: 0o755 },
  );
  const installing = installPackage(lab);
  await Promise.all(['r1', 'r2', 'r3', 'p1', 'p2'].map(insertBlankCard));
  command = await installing;
  const url = await startBroker();
  writeFileSync(
    join(lab, 'swarm.yaml'),
    `swarm: lab\nzone: main\nkey: { file: ./swarm.key }\nradio: { mqtt: "${url}" }\ntelemetry: { mqtt: "${url}" }\n` +
      `robots:\n${['r1', 'r2', 'r3'].map(robotLine).join('')}pads:\n${['p1', 'p2'].map(padLine).join('')}`,
  );
  await createKeys();
});

afterEach(async ({ task }) => {
  if (task.result?.state !== 'fail') return;
  for (const [id, board] of boards) {
    const { stdout } = await board.exec("journalctl -q -n 25 -u 'roost-*'");
    console.log(`${id}: ${JSON.stringify(states.get(id))}\n${stdout}`);
  }
});

afterAll(async () => {
  for (const { server, client } of brokers) {
    await client.endAsync(true);
    await server.dispose();
  }
});

/** Boots the board with a fresh operating system. */
async function insertBlankCard(id: string): Promise<void> {
  await boards.get(id)?.dispose();
  const board = makeMachine({ name: id, network: 'own', sshPort: 22 });
  boards.set(id, board);
  await board.boot();
  await board.run(
    `ip route add 172.31.0.0/16 via ${board.host} && mkdir -p /root/.ssh && cat >/root/.ssh/authorized_keys`,
    { input: readFileSync(`${sshKey}.pub`, 'utf8') },
  );
  appendFileSync(join(scratch, 'hosts'), `Host ${id}\nHostName ${board.address}\n`);
}

/** Listens at this machine's end of the link to p1, which stays up throughout. */
async function startBroker(): Promise<string> {
  const { host } = boards.get('p1')!;
  const port = await freePort();
  const server = await startMosquitto({ lines: [`listener ${port} ${host}`] });
  // Replacing a card blocks this process, and the broker would drop a client that misses its ping.
  const client = await connectAsync(server.url, { reconnectPeriod: 0, keepalive: 0 });
  client.on('message', (topic, payload) => {
    const [, , , id, kind] = topic.split('/');
    if (payload.length === 0) return;
    if (kind === 'state') states.set(id!, JSON.parse(String(payload)));
    else events.push(JSON.parse(String(payload)));
  });
  await client.subscribeAsync(['roost/lab/robots/+/state', 'roost/lab/robots/+/event']);
  const url = `mqtt://${host}:${port}`;
  brokers.push({ url, server, client });
  return url;
}

/** Returns the messages of a command that must succeed. */
async function run(...argv: string[]): Promise<string> {
  const env = { ROOST_SSH: join(scratch, 'ssh') };
  const { code, stderr } = await roost(argv, { command, cwd: lab, env });
  expect(code, stderr).toBe(0);
  expect(stderr).not.toContain('warning:');
  return stderr;
}

function flash(...argv: string[]): Promise<string> {
  return run('flash', '--all', '--ssh', 'root@%id', '--wait', `${TIMEOUT_MS}ms`, ...argv);
}

async function createKeys(): Promise<void> {
  await run('keygen');
  await run('keygen', '--master');
}

function edit(from: string, to: string): void {
  const text = readFileSync(join(lab, 'swarm.yaml'), 'utf8');
  expect(text).toContain(from);
  writeFileSync(join(lab, 'swarm.yaml'), text.replaceAll(from, to));
}

/** Waits until exactly these robots vote, and each has charged again. Returns the pads they used. */
async function chargeAndVote(...robots: string[]): Promise<Set<string | undefined>> {
  const sinceMs = Date.now();
  const entries = () => events.filter(({ event, t }) => event === 'enter' && t > sinceMs);
  const charged = new Set<string>();
  const status = (id: string) => {
    const { phase, standing, leader, member = true, roster } = states.get(id) ?? {};
    if (phase === 'charging' && entries().some(({ from }) => from === id)) charged.add(id);
    const voters = roster ? Object.keys(roster.robots).sort() : ['r1', 'r2', 'r3'];
    const hasLeader = robots.includes(leader ?? '');
    return { id, standing, member, hasLeader, voters, charged: charged.has(id) };
  };
  const well = { standing: 'member', member: true, hasLeader: true, voters: robots, charged: true };
  await expect
    .poll(() => robots.map(status), { timeout: TIMEOUT_MS })
    .toEqual(robots.map((id) => ({ id, ...well })));
  return new Set(entries().map(({ pad }) => pad));
}

/** The entries since a time at which another robot had yet to leave the same pad. */
function overlaps(sinceMs: number): MemberEvent[] {
  const occupants = new Map<string | undefined, string>();
  const recent = events.filter(({ t }) => t > sinceMs).sort((a, b) => a.t - b.t);
  return recent.filter(({ event, from, pad }) => {
    const occupant = occupants.get(pad) ?? from;
    if (event === 'enter') occupants.set(pad, from);
    if (event === 'exit' && occupant === from) occupants.delete(pad);
    return event === 'enter' && occupant !== from;
  });
}

function processIds(...ids: string[]): Promise<string[]> {
  return Promise.all(ids.map((id) => boards.get(id)!.run('grep ^pid= /run/roost/health')));
}

test('installs a new swarm', async () => {
  await flash();
  await chargeAndVote('r1', 'r2', 'r3');
});

test('retires a pad whose line was deleted', async () => {
  edit(padLine('p2'), '');
  expect(await flash('--yes')).toMatch(/remove.*p2/);
  expect(await chargeAndVote('r1', 'r2', 'r3')).toEqual(new Set(['p1']));
  await boards.get('p2')!.powerCut();
});

test('restores the votes after two of three robots got new SD cards', async () => {
  await Promise.all(['r1', 'r3'].map(insertBlankCard));
  await flash();
  await chargeAndVote('r1', 'r2', 'r3');
});

test('adds a robot whose line is first in the list', async () => {
  await insertBlankCard('r4');
  edit('robots:\n', `robots:\n${robotLine('r4')}`);
  expect(await flash()).toMatch(/add.*r4/);
  await chargeAndVote('r1', 'r2', 'r3', 'r4');
});

test('removes robots whose lines were deleted', async () => {
  await boards.get('r1')!.powerOff();
  edit(robotLine('r1') + robotLine('r2'), '');
  const before = await processIds('r3', 'r4', 'p1');
  expect(await flash('--dry-run')).toMatch(/remove.*r1/);
  expect(await processIds('r3', 'r4', 'p1')).toEqual(before);
  await flash('--yes');
  await chargeAndVote('r3', 'r4');
  await boards.get('r2')!.powerOff();
});

test('applies a name and a level without a restart', async () => {
  const before = await processIds('r3', 'r4', 'p1');
  edit('id: r3,', 'id: r3, name: Rover, charging: { chargeTo: 80 },');
  await flash();
  await poll('r3 publishes its name', () => states.get('r3')?.name === 'Rover');
  expect(await processIds('r3', 'r4', 'p1')).toEqual(before);
});

test('moves to another broker while the old one is running', async () => {
  const sinceMs = Date.now();
  edit(brokers[0]!.url, await startBroker());
  await flash();
  await brokers[0]!.server.stop();
  await chargeAndVote('r3', 'r4');
  expect(overlaps(sinceMs)).toEqual([]);
});

test("replaces a rotated key after the administrator's computer was lost", async () => {
  await run('rotate');
  const sinceMs = Date.now();
  for (const lost of ['swarm.key', 'swarm.master', 'members.lock', 'swarm.deployed'])
    rmSync(join(lab, lost));
  await createKeys();
  await flash();
  await chargeAndVote('r3', 'r4');
  expect(overlaps(sinceMs)).toEqual([]);
  // Only members that have the new keys can answer.
  await run('rotate');
});

test('starts a swarm that was shut down', async () => {
  await run('shutdown');
  await flash();
  await chargeAndVote('r3', 'r4');
});

test('a docked robot keeps its charge while --monitor restarts it', async () => {
  edit('speed: 1500, battery: 40', 'speed: 1, battery: 20');
  await flash();
  const charging = () => ['r3', 'r4'].find((id) => states.get(id)?.phase === 'charging');
  await poll('a robot charges', () => charging() !== undefined);
  const id = charging()!;
  events.length = 0;
  const said = await run('flash', id, '--ssh', 'root@%id', '--monitor');
  await poll('a robot is admitted', () => events.some(({ event }) => event === 'enter'));
  expect(events.find(({ event }) => event === 'enter')).toMatchObject({ from: id, resumed: true });

  const [, origin, token] = /(https:\S+)#token=(\S+)/.exec(said)!;
  expect(origin).toBe(`https://${boards.get(id)!.address}:8080/`);
  const request = ['-fsS', '--insecure', '--oauth2-bearer', token!, `${origin}api/state`];
  expect(JSON.parse(must('curl', ...request)).robots).toHaveProperty(id);
});
