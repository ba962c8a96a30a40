// Updates over a real broker, to a real member whose board is a folder with the real guard: what comes arrives through
// all breaks, and what is not meant for the board, not new, not whole or not well does not stay on it.

import { spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type BrokerLink, openBrokerLink } from '../../../firmware/mqtt/broker-link.ts';
import { version as ownVersion } from '../../../firmware/platform/manifest.ts';
import { NOT_NEWER } from '../../../firmware/update/order-policy.ts';
import { FINAL_PHASES, type Progress, readProgress } from '../../../firmware/update/progress.ts';
import { readReleaseKey } from '../../../firmware/update/signature.ts';
import { etcFilesOf } from '../../../tools/flash/etc/etc-files.ts';
import {
  describePhase,
  otherCommandText,
  skippedProgramText,
  smallerChunksText,
  withheldProgramText,
} from '../../../tools/flash/ota/send-update.ts';
import { localProgram, orderOf, Sender } from '../../../tools/flash/ota/sender.ts';
import { offlineText } from '../../../tools/flash/ota/update-connection.ts';
import { outcomeText, outdatedText } from '../../../tools/flash/ota.ts';
import { programList } from '../../../tools/flash/program/program-files.ts';
import { readRelease } from '../../../tools/release/read-release.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { ARCH } from '../../support/fake-release.ts';
import {
  etcTar,
  type FakeRelease,
  GuardBoard,
  makeFakeRelease,
} from '../../support/guard-board.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { judge, readTraces } from './judge.ts';
import { killAll, type RunningProcess, run } from './run.ts';
import { finalError, messagePattern } from './stable-text.ts';
import { monoMs } from './swarm.ts';

const scratch = scratchFolder();
const root = join(scratch, 'board');
const laptop = join(scratch, 'laptop');
const brokerSettings = join(scratch, 'broker');
const update = join(root, 'var/lib/roost/update');
const BASE = 'roost/orchard/robots/r1/update';
const TIMEOUT_MS = 60_000;
/** A major version above that of this checkout, which the board reports whichever release it runs. */
const NEWER = Number.parseInt(ownVersion, 10) + 1;

/** What a board runs: this checkout, started by a release that is known by its list. */
const PROGRAM = `#!/bin/sh
folder=$(readlink -f "$(dirname "$(readlink -f "$0")")/..")
export ROOST_RELEASE="\${folder##*/}"
case $1 in
  check) exit 0 ;;
  update-verify) exec ${ROOST} "$@" ;;
esac
[ "$(cat "$folder/lib/behaviour")" != exits ] || exit 7
mkdir -p "$ROOST_ROOT/run/roost"
export "$(grep ^ROOST_CONFIGURATION= "$ROOST_ROOT/opt/roost/current/etc/member.env")"
ROOST_STATE=$ROOST_ROOT/var/lib/roost ROOST_HEALTH=$ROOST_ROOT/run/roost/health \\
  exec ${ROOST} robot r1 -c "$ROOST_ROOT/opt/roost/current/etc/swarm.yaml" --trace "$ROOST_ROOT/r1.ndjson" 2>>"$ROOST_ROOT/member.log"
`;

let mosquitto: Mosquitto;
let board: GuardBoard;
let first: FakeRelease;
let link: BrokerLink;
let up = false;
/** Lets a test act as the sender. */
let onWant = (_payload: Uint8Array): unknown => undefined;
const others: RunningProcess[] = [];
const senders: RunningProcess[] = [];
/** What the broker carried, by the last word of its topic. */
const seen: { topic: string; payload: Buffer; retained: boolean }[] = [];
const seenOf = (topic: string) => seen.filter((one) => one.topic === topic);
const lastProgress = (): Progress | null => {
  const payload = seenOf('progress').at(-1)?.payload;
  return payload ? readProgress(payload) : null;
};

function release(version: string, behaviour: 'well' | 'exits', files: Record<string, string> = {}) {
  const parent = join(scratch, 'releases');
  mkdirSync(parent, { recursive: true });
  const manifest = JSON.stringify({
    ...{ schemaVersion: 1, name: 'roost', version, arch: ARCH, node: '24.21.0', wire: 1 },
  });
  const all = { 'bin/roost': PROGRAM, 'manifest.json': manifest, ...files };
  return makeFakeRelease(parent, { version, behaviour, files: all });
}

/** The configuration that `roost flash --ssh` would give r1, without its program. */
function flashedEtc(more: Record<string, string> = {}): Buffer {
  const { files } = etcFilesOf({ config: join(laptop, 'swarm.yaml'), set: [], id: 'r1' });
  const texts = files.map(({ path, content }) => [path, content.toString()]);
  return etcTar({ more: { ...Object.fromEntries(texts), ...more } });
}

function member(role: 'robot' | 'pad', id: string): RunningProcess {
  const trace = join(scratch, `${id}.ndjson`);
  return run(id, [ROOST, role, id, '-c', join(laptop, 'swarm.yaml'), '--trace', trace]);
}

/** All that the members have traced so far. */
const traced = () =>
  readTraces([join(root, 'r1.ndjson'), ...['r2', 'p1'].map((id) => join(scratch, `${id}.ndjson`))]);

/** What roost-update.path does. */
let guard: Promise<string> | null = null;
let isGuardAwake = true;
function guardLooks(): void {
  if (guard !== null || !isGuardAwake || !existsSync(join(update, 'ready'))) return;
  guard = takeUpdate().finally(() => {
    guard = null;
  });
}
function takeUpdate(): Promise<string> {
  const env = { ...process.env, ...board.environment(), ...board.env };
  const child = spawn(board.guard, ['take-update'], { env, stdio: ['ignore', 'pipe', 'pipe'] });
  let text = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (piece) => {
      text += piece;
    });
  }
  return new Promise((resolve) => child.once('close', () => resolve(text)));
}

let looking: NodeJS.Timeout;

beforeAll(async () => {
  mkdirSync(brokerSettings);
  mosquitto = await startMosquitto({ lines: [`include_dir ${brokerSettings}`] });
  mkdirSync(laptop);
  const keygen = run('keygen', [ROOST, 'keygen', '--release', join(laptop, 'release.key')], {
    keepOutput: true,
  });
  await keygen.ended;
  const swarm = `swarm: orchard
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "${mosquitto.url}" }
telemetry: { mqtt: "${mosquitto.url}" }
timing: { profile: lan, leaseMs: 6000 } # a busy machine may keep a member waiting for longer than the usual one
${keygen.output()[0]}
# These boards must have no program. Their rates follow this span, so a waiting robot lasts for minutes.
charging: { requestBelow: 85, chargeTo: 90 }
robots:
  - { id: r1, rank: 1, board: { virtual: { speed: 2400, battery: 86 } } }
  - { id: r2, rank: 2, board: { virtual: { speed: 2400, battery: 88 } } }
pads:
  - { id: p1, board: virtual }
`;
  const key = `${randomBytes(32).toString('hex')}\n`;
  writeFileSync(join(laptop, 'swarm.yaml'), swarm);
  writeFileSync(join(laptop, 'swarm.key'), key, { mode: 0o600 });
  for (const [role, id] of [
    ['robot', 'r2'],
    ['pad', 'p1'],
  ] as const) {
    others.push(member(role, id));
  }
  board = new GuardBoard(root);
  board.env = { ROOST_STAY_S: '1', ROOST_RETRY_S: '0' };
  first = release('1.1.0', 'well');
  expect(board.flash(first, { etc: flashedEtc(), wait: '40' })).toBe('good 1');
  link = openBrokerLink({
    url: mosquitto.url,
    clientName: 'test',
    topics: [`${BASE}/+`],
    backlogBytes: 1e6,
    timing: { firstRetryMs: 50, longestRetryMs: 200 },
    onUp: () => {
      up = true;
    },
    onDown: () => {
      up = false;
    },
    onMessage(topic, payload, retained) {
      seen.push({ topic: topic.split('/').at(-1)!, payload: Buffer.from(payload), retained });
      if (topic === `${BASE}/want`) onWant(payload);
    },
  });
  await until('the test listens', () => up);
  looking = setInterval(guardLooks, 100);
}, 120_000);

afterEach(async () => {
  await killAll(senders.splice(0));
  isGuardAwake = true;
});

afterAll(async () => {
  clearInterval(looking);
  await guard;
  board?.powerCut();
  await killAll(others);
  await link?.close();
  await mosquitto?.dispose();
});

function flash({ folder }: FakeRelease, ...args: string[]): RunningProcess {
  const argv = ['flash', 'r1', '--ota', '-c', join(laptop, 'swarm.yaml'), '--image', folder];
  const child = run('flash', [ROOST, ...argv, '--json', '--verbose', ...args], {
    keepOutput: true,
  });
  senders.push(child);
  return child;
}

async function ended(child: RunningProcess) {
  const { code } = await child.ended;
  return { code, said: child.log(), document: JSON.parse(child.output()[0] ?? 'null') };
}

const publish = (topic: string, payload: Uint8Array) =>
  link.publish(Buffer.from(`${BASE}/${topic}`), payload, false);

/** So that the next order waits for a member that is there, and knows what it runs. */
async function settled(): Promise<void> {
  await guard;
  await until('the guard is done', () => !existsSync(join(root, 'opt/roost/trial')), TIMEOUT_MS);
  await until('the member is there', () => existsSync(join(root, 'run/roost/health')), TIMEOUT_MS);
  await until('its folder is clear', () => !existsSync(join(update, 'order')), TIMEOUT_MS);
}

test('an update is installed and passes its health check, and repeating it changes nothing', async () => {
  const second = release(`${NEWER}.2.0`, 'well', { 'lib/new.js': 'new' });
  const { code, said, document } = await ended(flash(second));
  expect(said).toContain(describePhase('trial', {}));
  expect(said).toContain(outcomeText('r1', 'good', second.id));
  expect({ code, document }).toMatchObject({
    code: 0,
    document: { id: 'r1', verdict: 'good', release: second.id },
  });
  // The runtime, which both have, did not travel.
  expect(document.bytes).toBeGreaterThan(0);
  expect(document.bytes).toBeLessThan(10_000);
  expect(board.current()).toBe(second.id);
  await settled();
  const again = await ended(flash(second));
  expect(again).toMatchObject({ code: 0, document: { verdict: 'unchanged' } });
});

test('robots charge during an update, which resumes after a crash of the sender, the member and the broker', async () => {
  await settled();
  const large = randomBytes(1_500_000).toString('hex');
  const next = release(`${NEWER}.3.0`, 'well', { 'lib/large.txt': large });
  const arrived = () => {
    const files = join(update, 'files');
    const parts = existsSync(files)
      ? readdirSync(files).filter((name) => name.endsWith('.part'))
      : [];
    return parts.reduce(
      (sum, name) => sum + (statSync(join(files, name), { throwIfNoEntry: false })?.size ?? 0),
      0,
    );
  };
  const killed = flash(next);
  await until('a part is there', () => arrived() > 500_000, TIMEOUT_MS);
  killed.signal('SIGKILL');
  await killed.ended;
  const sinceMs = monoMs();
  const entered = () => traced().filter(({ event, mono }) => event === 'enter' && mono > sinceMs);
  await until(
    'both robots charge',
    () => new Set(entered().map(({ from }) => from)).size === 2,
    TIMEOUT_MS,
  );
  const before = arrived();
  const chunks = seenOf('chunk').length;
  const sending = flash(next);
  await until('more is there', () => arrived() > Math.max(before, 1_000_000), TIMEOUT_MS);
  const memberPid = /^pid=(\d+)/.exec(readFileSync(join(root, 'run/roost/health'), 'utf8'))![1];
  process.kill(Number(memberPid), 'SIGKILL');
  await until('more is there', () => arrived() > 1_600_000, TIMEOUT_MS);
  await mosquitto.restart();
  const { code, said, document } = await ended(sending);
  expect(code, said).toBe(0);
  expect(document.verdict).toBe('good');
  expect(board.current()).toBe(next.id);
  const later = seenOf('chunk')
    .slice(chunks)
    .reduce((sum, { payload }) => sum + payload.length, 0);
  // Not all of it once more: what was there when the first sender ended, less what was on its way.
  expect(later).toBeLessThan(large.length - before + 1_500_000);
  expect(judge(traced(), { robots: ['r1', 'r2'] })).toEqual([]);
});

test('an update passes a broker with a packet size limit in smaller chunks', async () => {
  await settled();
  const restartWith = async (settings: string) => {
    writeFileSync(join(brokerSettings, 'limit.conf'), settings);
    const boards = seenOf('board').length;
    await mosquitto.restart();
    await until('the member is back', () => up && seenOf('board').length > boards, TIMEOUT_MS);
  };
  await restartWith('max_packet_size 4000\n');
  onTestFinished(() => restartWith(''));
  const next = release(`${NEWER}.3.0`, 'well', {
    'lib/a.txt': randomBytes(50_000).toString('hex'),
  });
  const { code, said } = await ended(flash(next));
  expect(code, said).toBe(0);
  expect(said).toContain(smallerChunksText(Number(/\b3\d{3}\b/.exec(said))));
  expect(board.current()).toBe(next.id);
});

describe('an update fails', () => {
  test('with an older version, unless --downgrade is given', async () => {
    await settled();
    const running = board.current();
    const old = release('0.0.9', 'well', { 'lib/old.js': 'old' });
    const { code, said } = await ended(flash(old));
    expect({ code, said }).toMatchObject({
      code: 3,
      said: expect.stringMatching(/0\.0\.9.*--downgrade/s),
    });
    expect(board.current()).toBe(running);
    expect(await ended(flash(old, '--downgrade'))).toMatchObject({
      code: 0,
      document: { verdict: 'good' },
    });
    expect(board.current()).toBe(old.id);
  });

  test('its health check, and the board rolls back and reports why', async () => {
    await settled();
    const running = board.current();
    const bad = release(`${NEWER}.4.0`, 'exits');
    const { code, said, document } = await ended(flash(bad, '--wait', '10s'));
    expect({ code, document }).toMatchObject({ code: 5, document: { verdict: 'rolled-back' } });
    expect(finalError(said)).toContain('exit code 7');
    await settled();
    expect(board.current()).toBe(running);
    expect(lastProgress()).toMatchObject({ phase: 'rolled-back' });
  });

  test('if the member has modified a file or replays an earlier request', async () => {
    await settled();
    const running = board.current();
    isGuardAwake = false;
    const next = release(`${NEWER}.5.0`, 'well', { 'lib/five.js': 'five' });
    const changed = flash(next);
    await until('all is there', () => existsSync(join(update, 'ready')), TIMEOUT_MS);
    const kept = join(scratch, 'kept');
    cpSync(update, kept, { recursive: true });
    const files = readdirSync(join(update, 'files')).map((name) => join(update, 'files', name));
    const small = files.find((path) => readFileSync(path, 'utf8') === 'five')!;
    writeFileSync(small, 'evil');
    isGuardAwake = true;
    const { code, said } = await ended(changed);
    expect(code, said).toBe(3);
    expect(finalError(said)).toContain(
      createHash('sha256').update('five').digest('hex').slice(0, 12),
    );
    expect(board.current()).toBe(running);
    await settled();
    expect(await ended(flash(next))).toMatchObject({ code: 0 });
    await settled();
    expect(board.current()).toBe(next.id);
    // Signed rightly, and older than what was taken: put there by a member that somebody broke into.
    isGuardAwake = false;
    const other = release(`${NEWER}.6.0`, 'well');
    expect(await ended(flash(other, '--dry-run'))).toMatchObject({
      document: { verdict: 'planned' },
    });
    rmSync(update, { recursive: true });
    cpSync(kept, update, { recursive: true });
    expect(await takeUpdate()).toContain(NOT_NEWER);
    expect(board.current()).toBe(next.id);
    rmSync(join(update, 'order'));
    rmSync(join(update, 'ready'), { force: true });
  });

  test('if its request is published again', async () => {
    await settled();
    const { payload } = seenOf('order').at(-1)!;
    const before = seenOf('progress').length;
    publish('order', payload);
    await until('it answers', () => seenOf('progress').length > before, TIMEOUT_MS);
    expect(lastProgress()!.phase).not.toBe('receiving');
    expect(existsSync(join(update, 'order'))).toBe(false);
  });

  test('with another release key', async () => {
    const other = join(laptop, 'other.key');
    await run('keygen', [ROOST, 'keygen', '--release', other]).ended;
    const { code, said } = await ended(flash(first, '--release-key', other));
    expect(code, said).toBe(3);
    expect(finalError(said)).toMatch(/other\.key.*update\.publicKey.*--release-key/);
  });

  test('if the member is offline', async () => {
    const args = [
      'flash',
      'r2',
      '--ota',
      '-c',
      join(laptop, 'swarm.yaml'),
      '--image',
      first.folder,
    ];
    others[0]!.signal('SIGKILL');
    await others[0]!.ended;
    const child = run('flash', [ROOST, ...args]);
    expect(await child.ended).toMatchObject({ code: 4 });
    others[0] = member('robot', 'r2');
    expect(finalError(child.log())).toContain(offlineText('r2'));
  });
});

test('--abort cancels an update during the download', async () => {
  await settled();
  const running = board.current();
  const large = randomBytes(3_000_000).toString('hex');
  const sending = flash(release(`${NEWER}.7.0`, 'well', { 'lib/large.txt': large }));
  await until(
    'it is under way',
    () => (lastProgress()?.bytes ?? 0) > 100_000 && lastProgress()!.phase === 'receiving',
    TIMEOUT_MS,
  );
  const args = ['flash', 'r1', '--ota', '--abort', '-c', join(laptop, 'swarm.yaml')];
  expect(await run('abort', [ROOST, ...args]).ended).toMatchObject({ code: 0 });
  const { code, said, document } = await ended(sending);
  expect([code, document.verdict], said).toEqual([3, 'refused']);
  await until('the abort is published', () => lastProgress()?.phase === 'aborted', TIMEOUT_MS);
  await settled();
  expect(readdirSync(join(update, 'files'))).toEqual([]);
  expect(board.current()).toBe(running);
  expect(await run('abort', [ROOST, ...args]).ended).toMatchObject({ code: 3 });
});

describe('a program', () => {
  const file = join(laptop, 'swarm.yaml');
  const etc = join(root, 'opt/roost/current/etc');
  const onBoard = (path: string): string => readFileSync(join(etc, path), 'utf8');
  const edit = (path: string, change: (text: string) => string): void =>
    writeFileSync(path, change(readFileSync(path, 'utf8')));
  const DRIVE = `#!/bin/sh
echo VERSION-1 >"${root}/version"
while read -r order; do echo '{"place":"away","battery":90}'; done
`;
  const running = (): string => readFileSync(join(root, 'version'), 'utf8').trim();
  let next: FakeRelease;

  test('that cannot be sent does not stop the release of a board without one', async () => {
    await settled();
    const sent = release(`${NEWER}.7.9`, 'well');
    const starting = ['--set', 'robots.0.board={ program: [sh, ./other.sh], leaveMs: 1000 }'];
    const missing = await ended(flash(sent, ...starting));
    expect(missing).toMatchObject({ code: 0, document: { verdict: 'good', release: sent.id } });
    expect(missing.said).toMatch(
      messagePattern((any) => skippedProgramText('r1', `${any}other.sh`)),
    );
    writeFileSync(join(laptop, 'other.sh'), DRIVE);
    const different = await ended(flash(sent, ...starting));
    expect(different).toMatchObject({ code: 0, document: { verdict: 'unchanged' } });
    expect(different.document).not.toHaveProperty('program');
    expect(different.said).toContain(skippedProgramText('r1', otherCommandText('r1')));
  });

  test('is sent with a release, in one order', async () => {
    await settled();
    edit(file, (text) =>
      text.replace(
        /\{ virtual: \{ speed: 2400, battery: 86 \} \}/,
        '{ program: [sh, ./drive.sh], leaveMs: 1000 }',
      ),
    );
    writeFileSync(join(laptop, 'drive.sh'), DRIVE.replace('VERSION-1', 'VERSION-2'));
    const drive = {
      path: 'drive.sh',
      content: Buffer.from(DRIVE),
      isExecutable: false,
      isSecret: false,
    };
    const etc = flashedEtc({ 'drive.sh': DRIVE, 'program.list': `${programList([drive])}` });
    expect(board.flash(release(`${NEWER}.7.10`, 'well'), { etc, wait: '40' })).toMatch(/^good/);
    expect(running()).toBe('VERSION-1');
    next = release(`${NEWER}.8.0`, 'well');
    const before = seenOf('order').length;
    // This folder has no record of the program that the test has put on the board.
    const { code, said, document } = await ended(flash(next, '--yes'));
    expect(code, said).toBe(0);
    expect(document).toMatchObject({ verdict: 'good', release: next.id });
    expect(document).not.toHaveProperty('outdated');
    const orders = new Set(
      seenOf('order')
        .slice(before)
        .map(({ payload }) => payload.toString()),
    );
    expect([...orders].map((text) => text.includes('"program"'))).toEqual([true]);
    expect([board.current(), running()]).toEqual([next.id, 'VERSION-2']);
  });

  test('is unchanged the second time, and a one-line change sends one file and no secret', async () => {
    await settled();
    expect(await ended(flash(next))).toMatchObject({ code: 0, document: { verdict: 'unchanged' } });
    edit(join(laptop, 'drive.sh'), (text) => text.replace('VERSION-2', 'VERSION-3'));
    chmodSync(join(laptop, 'drive.sh'), 0o755);
    expect((await ended(flash(next, '--dry-run'))).document.verdict).toBe('planned');
    const before = seen.length;
    const { code, said } = await ended(flash(next));
    expect(code, said).toBe(0);
    expect(running()).toBe('VERSION-3');
    expect(statSync(join(etc, 'drive.sh')).mode & 0o777).toBe(0o755);
    const sent = seen.slice(before);
    const chunks = sent.flatMap(({ topic, payload }) =>
      topic === 'chunk' ? payload.toString('utf8', 108) : [],
    );
    expect(new Set(chunks)).toEqual(new Set([onBoard('program.list'), onBoard('drive.sh')]));
    expect(Buffer.concat(sent.map(({ payload }) => payload)).length).toBeLessThan(100_000);
  });

  test('is also sent with --all', async () => {
    await settled();
    edit(join(laptop, 'drive.sh'), (text) => text.replace('VERSION-3', 'VERSION-4'));
    const argv = ['flash', '--all', '--without', 'r2,p1', '--ota', '-c', file, '--json'];
    const child = run('flash', [ROOST, ...argv, '--image', next.folder], { keepOutput: true });
    senders.push(child);
    const { code, said, document } = await ended(child);
    expect(code, said).toBe(0);
    expect(document).toMatchObject({ members: [{ id: 'r1', verdict: 'good' }] });
    expect(running()).toBe('VERSION-4');
  });

  test('that lists a secret is refused before anything is published', async () => {
    await settled();
    const before = seenOf('order').length;
    const { code, said } = await ended(flash(next, '--set', 'robots.0.board.files=[release.key]'));
    expect(code, said).toBe(3);
    expect(said).toMatch(/release\.key/);
    expect(seenOf('order')).toHaveLength(before);
  });

  test('is withheld from a board that starts another command, and other differences are reported', async () => {
    const other = await ended(
      flash(next, '--set', 'robots.0.board.program=[sh, ./drive.sh, fast]'),
    );
    expect(other).toMatchObject({ code: 3, document: { verdict: 'refused' } });
    expect(finalError(other.said)).toContain(withheldProgramText(otherCommandText('r1')));
    const stale = await ended(flash(next, '--set', 'queue.maxOvertakes=3'));
    expect(stale).toMatchObject({ code: 0, document: { verdict: 'unchanged', outdated: true } });
    expect(stale.said).toMatch(messagePattern((update) => outdatedText('r1', 'unchanged', update)));
    expect(stale.said).not.toMatch(
      messagePattern((update) => outcomeText('r1', 'unchanged', update)),
    );
    expect(stale.said).toContain('r2 is simulated');
  });

  test('keeps running while a level and a name change', async () => {
    const health = () => readFileSync(join(root, 'run/roost/health'), 'utf8');
    const [pid] = health().split('\n');
    const set = ['--set', 'charging.chargeTo=91', '--set', 'robots.r1.name=Rover'];
    for (const [argv, verdict] of [
      [[...set, '--dry-run'], 'planned'],
      [set, 'good'],
      [set, 'unchanged'],
      [[], 'good'],
    ] as const) {
      const { code, said, document } = await ended(flash(next, ...argv));
      expect({ code, document }, said).toMatchObject({ code: 0, document: { verdict } });
      expect(document).not.toHaveProperty('outdated');
      expect(said).not.toContain('old copy');
    }
    expect(health().split('\n')).toEqual(expect.arrayContaining([pid, 'settings=mqtt']));
  });

  test('stops a folder whose record lacks the last update, unless that is confirmed', async () => {
    const record = join(laptop, 'swarm.deployed');
    const older = readFileSync(record);
    expect((await ended(flash(next, '--set', 'charging.chargeTo=92'))).code).toBe(0);
    writeFileSync(record, older);
    const { code, said } = await ended(flash(next));
    expect([code, said]).toEqual([3, expect.stringMatching(/old copy.*levels/s)]);
    expect((await ended(flash(next, '--yes'))).code).toBe(0);
  });

  test('cannot replace the configuration, even with a valid signature', async () => {
    const key = readReleaseKey(join(laptop, 'release.key'));
    await using local = await readRelease(next.folder);
    for (const path of ['swarm.yaml', 'member.env', 'swarm.key', 'roost-access.list']) {
      await settled();
      const kept = realpathSync(etc);
      const program = localProgram([
        { path, content: Buffer.from('replaced'), isExecutable: false },
      ]);
      const what = { swarm: 'orchard', member: 'r1', downgrade: false, nowMs: Date.now(), program };
      const order = await orderOf(local, what, key);
      const sender = new Sender({
        release: local,
        program,
        order,
        key,
        publish: (chunk) => publish('chunk', chunk),
      });
      onWant = (payload) => sender.handleWant(payload);
      publish('order', Buffer.from(order.text));
      const hasEnded = () =>
        lastProgress()?.order === order.id && FINAL_PHASES.includes(lastProgress()!.phase);
      await until('the verdict', hasEnded, TIMEOUT_MS);
      expect(lastProgress()).toMatchObject({
        phase: 'refused',
        message: expect.stringContaining(path),
      });
      expect(realpathSync(etc)).toBe(kept);
    }
  });
});
