/**
 * Writes what a release leaves behind on disks, with the programs of its own checkout, for the tests of all later versions:
 *
 *     node test/released/make.ts CHECKOUT NAME [PART...]    # into test/released/NAME
 *
 * CHECKOUT is a folder with the released commit and its packages. `npm run release` records all parts, with the version as
 * NAME; name parts to add them to an older baseline. Members are run as users run them, through public commands.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectAsync, type MqttClient } from 'mqtt';
import { type RunningProcess, run } from '../integration/processes/run.ts';
import { GuardBoard, makeFakeRelease } from '../support/guard-board.ts';
import { startMosquitto } from '../support/mosquitto.ts';
import { until } from '../support/until.ts';
import { bundleMember } from './bundle-member.ts';
import { framesOf } from './frames.ts';
import { initFolders } from './init.ts';
import {
  recordDays,
  recordMotors,
  recordNames,
  recordSloppyPrograms,
  recordTypes,
  recordUpdateCheck,
  recordUserSwarms,
} from './make-parts.ts';
import { bundleCore, initFiles } from './mixed/core.ts';
import { packed } from './packed.ts';
import { recordPython } from './python/recorded.ts';

const TIMEOUT_MS = 60_000;
/** Of the one who asks for something through the monitor. */
const TOKEN = 'of-this-swarm-alone-0123456789';

const SWARM = (url: string) => `swarm: orchard
zone: main
key: { file: ./%id.key }
radio: { mqtt: "${url}" }
telemetry: { mqtt: "${url}" }
timing: lan
robots:
  - { id: r1, rank: 1, board: { virtual: { speed: 600, battery: 45 } } }
  - { id: r2, rank: 2, board: { virtual: { speed: 600, battery: 55 } } }
  - { id: r3, rank: 3, board: { virtual: { speed: 600, battery: 65 } } }
  - { id: r4, rank: 4, added: true, board: { virtual: { speed: 600 } } }
pads:
  - { id: p1, board: virtual, guard: controller }
  - { id: p2, board: virtual, guard: robots }
`;

const FLOCK = (url: string) => `swarm: flock
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "${url}" }
telemetry: { mqtt: "${url}" }
robots: { count: 4, board: { virtual: { speed: 300 } } }
pads: [{ id: p1, board: virtual }]
`;

const [checkout = '', name = '', ...chosen] = process.argv.slice(2);
if (!name) throw new Error('type: node test/released/make.ts CHECKOUT NAME [PART...]');
const release = resolve(checkout);
const out = join(import.meta.dirname, name);
const scratch = mkdtempSync(join(tmpdir(), 'roost-released-'));
const mosquitto = await startMosquitto();
const client = await connectAsync(mosquitto.url);
const children = new Map<string, RunningProcess>();

/** Runs a command of the release to its end. */
function tryRoost(cwd: string, ...argv: readonly (string | number)[]) {
  return spawnSync(join(release, 'bin/roost'), argv.map(String), { cwd, encoding: 'utf8' });
}

function roost(cwd: string, ...argv: readonly (string | number)[]): void {
  const { status, stderr, stdout } = tryRoost(cwd, ...argv);
  if (status !== 0) throw new Error(`roost ${argv.join(' ')}: ${stderr}${stdout}`);
}

function start(member: string, ...argv: readonly string[]): RunningProcess {
  const child = run(member, [join(release, 'bin/roost'), ...argv]);
  children.set(member, child);
  return child;
}

async function end(signal: NodeJS.Signals, ...members: readonly string[]): Promise<void> {
  for (const member of members) children.get(member)!.signal(signal);
  await Promise.all(members.map((member) => children.get(member)!.ended));
}

interface State {
  readonly leader: string | null;
  readonly standing: string;
  readonly pads: readonly { readonly pad: string; readonly service?: string }[];
}

/** The newest state of each member, by its topic. */
async function watch(heard: MqttClient): Promise<ReadonlyMap<string, State>> {
  const states = new Map<string, State>();
  heard.on('message', (topic, payload) => {
    if (topic.endsWith('/state') && payload.length > 0) states.set(topic, JSON.parse(`${payload}`));
  });
  await heard.subscribeAsync('roost/+/+/+/state');
  return states;
}

/** Members after a killed process, a lost disk and changes of the roster; keys after one was rolled; a monitor's history. */
async function orchard(states: ReadonlyMap<string, State>): Promise<void> {
  const home = join(scratch, 'orchard');
  mkdirSync(home);
  writeFileSync(join(home, 'swarm.yaml'), SWARM(mosquitto.url));
  roost(home, 'keygen', 'swarm.key');
  roost(home, 'keygen', '--master');
  const members = ['p1', 'r1', 'r2', 'r3', 'r4'];
  for (const member of members) roost(home, 'join', member, '--out', `${member}.key`);
  const file = join(home, 'swarm.yaml');
  const begin = (member: string, ...more: readonly string[]) =>
    start(member, member[0] === 'p' ? 'pad' : 'robot', member, '-c', file, ...more);
  const state = (member: string) => states.get(`roost/orchard/robots/${member}/state`);
  const tell = (topic: string, payload: object) =>
    client.publishAsync(`roost/orchard/${topic}`, JSON.stringify(payload));

  const history = join(home, 'history.sqlite');
  writeFileSync(join(home, 'tokens'), `alice ${TOKEN}\n`, { mode: 0o600 });
  const hub = ['--http', '0', '--tokens', join(home, 'tokens'), '--history', history];
  const monitor = start('monitor', 'monitor', '-c', file, ...hub);
  await until('the monitor', () => monitor.log().includes('http://'), TIMEOUT_MS);
  const trace = join(home, 'r2.ndjson');
  for (const member of ['p1', 'r1', 'r3']) begin(member);
  begin('r2', '--trace', trace, '--trace-frames');
  await until('a leader', () => Boolean(state('r1')?.leader), TIMEOUT_MS);
  for (const robot of ['r1', 'r2']) await tell(`robots/${robot}/cmd/charge`, {});
  await sleep(5000);
  await end('SIGTERM', 'r2');
  begin('r2');
  begin('r4');
  const isIn = () => tryRoost(home, 'member', 'add', 'r4').status === 0;
  await until('r4 belongs to it', isIn, TIMEOUT_MS);
  roost(home, 'member', 'rank', 'r1', 9);
  roost(home, 'rotate');
  // Only whoever leads can do it.
  const isHeld = async () => {
    const leader = state('r3')?.leader;
    if (leader)
      await tell(`robots/${leader}/cmd/hold`, { pad: 'p2', by: 'alice', reason: 'a cable' });
    await sleep(500);
    return (
      state('r3')?.pads.some(({ pad, service }) => pad === 'p2' && service === 'held') ?? false
    );
  };
  await until('p2 is out of service', isHeld, TIMEOUT_MS);
  await end('SIGKILL', 'r4');
  rmSync(join(home, 'state/r4.state'));
  begin('r4');
  await until('r4 is an outsider', () => state('r4')?.standing === 'outsider', TIMEOUT_MS);
  const url = /http:\/\/127\.0\.0\.1:\d+/.exec(monitor.log())![0];
  for (const member of ['r1', 'r3']) {
    const headers = { authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json' };
    const body = JSON.stringify({ verb: 'charge', member, reason: null });
    await fetch(`${url}/api/command`, { method: 'POST', headers, body });
  }
  await sleep(8000);
  const answers = await historyOf(url);
  await end('SIGKILL', ...members);
  await end('SIGTERM', 'monitor');

  for (const secret of ['swarm.key', 'swarm.master', 'r1.key'])
    cpSync(join(home, secret), join(out, secret));
  writeFileSync(join(out, 'swarm.yaml'), SWARM('mqtt://localhost:1883'));
  keepState(join(home, 'state'), 'killed');
  for (const member of members) begin(member);
  await sleep(6000);
  roost(home, 'shutdown');
  keepState(join(home, 'state'), 'at-rest');
  writeFileSync(join(out, 'history.sqlite.br'), packed(readFileSync(history)));
  writeFileSync(join(out, 'history.json.br'), packed(JSON.stringify(answers)));
  keepTrace('member', trace);
}

/** What the monitor answered about it. */
async function historyOf(url: string): Promise<Record<string, unknown>> {
  // Rows are written twice a second.
  const toMs = Date.now() - 2000;
  const span = `from=${toMs - 3_600_000}&to=${toMs}`;
  const answers: Record<string, unknown> = { fromMs: toMs - 3_600_000, toMs };
  for (const question of [
    'timeline',
    'commands',
    'series&name=battery',
    'series&name=radio-share',
  ]) {
    const [route, ...more] = question.split('&');
    const answer = await fetch(
      `${url}/api/history/${[route, [span, ...more].join('&')].join('?')}`,
    );
    answers[question] = await answer.json();
  }
  const lines = await (await fetch(`${url}/api/history/trace?${span}`)).text();
  answers.trace = lines.trimEnd().split('\n').length;
  return answers;
}

/** Robots that have drawn their places, and the trace of one that heard others draw theirs. */
async function flock(): Promise<void> {
  const home = join(scratch, 'flock');
  mkdirSync(home);
  const file = join(home, 'swarm.yaml');
  writeFileSync(file, FLOCK(mosquitto.url));
  roost(home, 'keygen', 'swarm.key');
  const state = (member: string) => join(home, `state-${member}`);
  const at = (member: string) => ['-c', file, '--set', `state=${state(member)}`];
  const trace = join(home, 'p1.ndjson');
  start('pad', 'pad', 'p1', ...at('pad'), '--trace', trace, '--trace-frames');
  const robots = ['a', 'b', 'c'];
  for (const robot of robots) start(robot, 'robot', ...at(robot));
  // A robot writes ID.state only after it has acquired that ID.
  const hasSlot = (robot: string) =>
    existsSync(state(robot)) && readdirSync(state(robot)).some((file) => file.endsWith('.state'));
  await until('every robot has a slot', () => robots.every(hasSlot), TIMEOUT_MS);
  await sleep(1000);
  await end('SIGTERM', 'pad', ...robots);
  mkdirSync(join(out, 'places'));
  cpSync(join(state('a'), 'robot.places'), join(out, 'places/robot.places'));
  cpSync(join(state('pad'), 'p1.places'), join(out, 'places/p1.places'));
  keepTrace('alike', trace);
}

function simulated(...faults: readonly string[]): void {
  for (const kind of faults) {
    const trace = join(scratch, `${kind}.ndjson`);
    const size = ['--seed', 7, '--robots', 2, '--for', '9s'];
    roost(scratch, 'sim', ...size, '--faults', kind, '--trace', trace);
    keepTrace(kind, trace);
  }
}

/** The folders of a board's guard after two updates. */
function board(): void {
  const guard = join(release, 'firmware/system/guard');
  const root = join(scratch, 'board');
  const releases = join(scratch, 'releases');
  mkdirSync(releases);
  const flashed = new GuardBoard(root, guard);
  for (const version of ['1.0.0', '1.1.0']) {
    const said = flashed.flash(makeFakeRelease(releases, { version, guard }));
    if (!said.startsWith('good ')) throw new Error(`the board: ${said}`);
  }
  flashed.powerCut();
  const tar = spawnSync('tar', ['-c', '-C', root, '.'], { maxBuffer: 1 << 28 });
  writeFileSync(join(out, 'board.tar.br'), packed(tar.stdout));
}

function keepState(folder: string, as: string): void {
  const isKept = (file: string) => !file.endsWith('.pid');
  for (const file of readdirSync(folder).filter(isKept))
    cpSync(join(folder, file), join(out, as, file));
}

function keepTrace(as: string, path: string): void {
  writeFileSync(join(out, `traces/${as}.ndjson.br`), packed(readFileSync(path)));
}

const recording = { checkout: release, out, scratch };
const PARTS: Readonly<Record<string, () => unknown>> = {
  names: () => recordNames(recording),
  member: async () => writeFileSync(join(out, 'roost.mjs.br'), packed(await bundleMember(release))),
  core: async () => {
    const core = await bundleCore(release, scratch, initFiles(release, scratch));
    writeFileSync(join(out, 'core.mjs.br'), packed(core));
  },
  frames: async () => writeFileSync(join(out, 'frames.txt'), await framesOf(release)),
  init: () =>
    writeFileSync(join(out, 'init.json.br'), packed(JSON.stringify(initFolders(release, scratch)))),
  board,
  'update-check': () => recordUpdateCheck(recording),
  simulated: () => simulated('change-members', 'travel'),
  'lasting-faults': () => simulated('lasting'),
  orchard: async () => orchard(await watch(client)),
  flock,
  types: () => recordTypes(recording),
  'user-swarms': () => recordUserSwarms(recording),
  'sloppy-programs': () => recordSloppyPrograms(recording),
  days: () => recordDays(recording),
  motors: () => recordMotors(recording),
  python: () => recordPython(release, out),
  setups: () =>
    execFileSync(process.execPath, [join(import.meta.dirname, 'setups-record.ts'), release, name]),
};

try {
  const unknown = chosen.find((part) => !Object.hasOwn(PARTS, part));
  if (unknown) throw new Error(`unknown part ${unknown}; use ${Object.keys(PARTS).join(', ')}`);
  if (chosen.length === 0) rmSync(out, { recursive: true, force: true });
  mkdirSync(join(out, 'traces'), { recursive: true });
  for (const part of chosen.length > 0 ? chosen : Object.keys(PARTS)) await PARTS[part]!();
} finally {
  for (const child of children.values()) child.signal('SIGKILL');
  await client.endAsync();
  await mosquitto.dispose();
  rmSync(scratch, { recursive: true, force: true });
}
