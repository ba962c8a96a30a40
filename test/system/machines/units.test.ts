/**
 * The units on a machine: ready without a broker, started again when it hangs or dies, closed in, and a robot that
 * leaves the pad before it ends.
 */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { ROOST } from '../../bin/run-roost.ts';
import type { TraceLine } from '../../integration/processes/judge.ts';
import { type RunningProcess, run } from '../../integration/processes/run.ts';
import { Traces } from '../../integration/processes/traces.ts';
import { debuggerUrl, evaluateAt } from '../../support/inspector.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { makeMachine } from './machine.ts';
import { poll, TIMEOUT_MS } from './poll.ts';
import { realRelease } from './release.ts';

const scratch = scratchFolder();
const WATCHDOG_SEC = 10;
/** As in the description of the units: how exposed a service may be, of 10. */
const MAX_EXPOSURE = 2;

const KEY = Buffer.from(Array.from({ length: 32 }, (_, i) => i + 1));
const MEMBER = 'ROOST_ROLE=robot\nROOST_ID=r1\nROOST_MONITOR=yes\nROOST_MONITOR_OPTIONS=--http 0\n';

const board = makeMachine({ name: 'units' });
let broker: Mosquitto;
let others: RunningProcess[] = [];

const say = (text: string) => process.stdout.write(`units: ${text}\n`);
const show = (unit: string, property: string) =>
  board.run(`systemctl show --value -p ${property} ${unit}`);
const health = async () => (await board.exec('cat /run/roost/health')).stdout;
const hasHealth = (line: string) =>
  poll(`health says ${line}`, async () => (await health()).includes(`${line}\n`));
/** Its process id while it is ready; null otherwise. */
async function readyPid(unit: string): Promise<string | null> {
  const state = await show(unit, 'ActiveState');
  const pid = await show(unit, 'MainPID');
  return state === 'active' && pid !== '0' ? pid : null;
}

async function untilReady(unit: string, but: string | null = null): Promise<string> {
  let pid: string | null = null;
  const isReady = async () => {
    pid = await readyPid(unit);
    return pid !== null && pid !== but;
  };
  await poll(`${unit} is ready`, isReady).catch(async (error: Error) => {
    throw new Error(`${error.message}: ${(await board.exec(`systemctl status ${unit}`)).stdout}`);
  });
  return pid!;
}

/** From now on its event loop never comes round again. */
async function turnInCircle(pid: string): Promise<void> {
  await board.run(`kill -USR1 ${pid}`);
  const log = () => board.run(`journalctl -q -o cat _PID=${pid}`);
  await poll('it listens for a debugger', async () => debuggerUrl(await log()) !== null);
  await evaluateAt(debuggerUrl(await log())!, 'for (;;);', 200);
}

/** Lines of a drop-in, as an operator would write it with `systemctl edit`. */
async function set(unit: string, name: string, lines: string): Promise<void> {
  const folder = `/etc/systemd/system/${unit}.d`;
  await board.run(`mkdir -p ${folder}; cat >${folder}/${name}.conf; systemctl daemon-reload`, {
    input: lines,
  });
}

beforeAll(async () => {
  broker = await startMosquitto();
  await broker.stop();
  const etc = join(scratch, 'etc');
  mkdirSync(etc);
  writeFileSync(join(etc, 'swarm.yaml'), swarmText(broker.port));
  writeFileSync(join(etc, 'swarm.key'), KEY, { mode: 0o600 });
  writeFileSync(join(etc, 'member.env'), MEMBER);
  const { tree, deb } = await realRelease();
  await board.boot();
  board.copyIn(deb, '/root/roost.deb');
  board.copyIn(etc, '/root/etc');
  await board.run('dpkg -i /root/roost.deb');
  // The rest of this test waits for less time, may fail more often, and looks inside.
  for (const unit of ['roost-robot.service', 'roost-monitor.service']) {
    await set(
      unit,
      'test',
      `[Unit]\nStartLimitBurst=100\n[Service]\nWatchdogSec=${WATCHDOG_SEC}\nEnvironment=NODE_OPTIONS=--inspect-port=0\n`,
    );
  }
  // Twice, so that there is something to go back to.
  for (const deploy of [
    'tar -C /root/etc -c . | $slots deploy $id --etc',
    '$slots deploy $id --keep-etc',
  ]) {
    const attempt = `slots=/opt/roost/guard/slots; id=${tree.id}; number=$(${deploy}) && $slots try $number`;
    say(await board.run(`${attempt} --need store=ok,body=ok`));
  }
});

afterAll(async () => {
  for (const child of others) child.signal('SIGKILL');
  await broker?.dispose();
});

function swarmText(port: number): string {
  return `swarm: units
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://127.0.0.1:${port}" }
telemetry: { mqtt: "mqtt://127.0.0.1:${port}" }
robots:
  - { id: r1, rank: 1, board: { virtual: { speed: 100, battery: 20 } } }
  - { id: r2, rank: 2, board: virtual }
pads:
  - { id: p1, board: virtual, guard: controller }
`;
}

test('the member uses its compile cache and compiled configuration, which only root can change', async () => {
  const count = (which: string) =>
    board.run(`find /opt/roost/current/cache -type f ${which} | wc -l`).then(Number);
  expect(await count('')).toBeGreaterThan(10);
  expect(await count('! -user root')).toBe(0);
  expect(await count('-perm /022')).toBe(0);
  expect(await count('! -perm -004')).toBe(0);
  // Node.js keeps it by version and by user: the member's.
  const user = (await board.run('id -u roost')).trim();
  expect(await board.run('ls /opt/roost/current/cache')).toMatch(
    new RegExp(`^v[0-9.]+-.*-${user}$`, 'm'),
  );
  // A member that cannot use the compiled configuration logs a warning with its path.
  expect(await board.run('journalctl -q -o cat -u roost-robot')).not.toContain('compiled.json');
});

test('the robot and the monitor become ready after a boot without a broker', async () => {
  await board.reboot();
  const pid = await untilReady('roost-robot');
  await untilReady('roost-monitor');
  await hasHealth('store=ok');
  const text = await health();
  expect(text).toMatch(
    /^pid=\d+\nrelease=0\.[0-9.]+-[0-9a-f]{12}\nrole=robot\nid=r1\nsince=\d+\nradio=down\n/,
  );
  expect(text).toContain(`pid=${pid}\n`);
  say(`ready without a broker: ${text.replaceAll('\n', ' ')}`);
  await board.run('systemctl start roost-pad');
  expect(await show('roost-pad', 'ActiveState')).toBe('inactive');
  expect(await health()).toBe(text);
  say("the unit of the pad does nothing on a robot's board");
});

describe('the sandbox', () => {
  test.each(['robot', 'pad', 'monitor'])(
    'gives roost-%s an exposure score of at most 2.0',
    async (name) => {
      const text = await board.run(`systemd-analyze security --no-pager roost-${name}.service`);
      const score = Number(/Overall exposure level for \S+: ([\d.]+)/.exec(text)?.[1]);
      say(`systemd-analyze security roost-${name}: ${score}`);
      expect(score).toBeGreaterThan(0);
      expect(score).toBeLessThanOrEqual(MAX_EXPOSURE);
    },
  );

  test('lets the member write only its own state, without any capability', async () => {
    const pid = await untilReady('roost-robot');
    const status = await board.run(`cat /proc/${pid}/status`);
    expect(status).toMatch(/^CapEff:\t0+$/m);
    expect(status).toMatch(/^NoNewPrivs:\t1$/m);
    expect(status).toMatch(/^Seccomp:\t2$/m);
    // Root, in what the member has for file systems: so it isn't the rights of files that keep it off.
    const inside = (command: string) => board.exec(`nsenter -t ${pid} -m -- ${command}`);
    for (const place of ['/etc/roost', '/opt/roost', '/usr/bin', '/var/lib', '/home', '/root'])
      expect((await inside(`touch ${place}/x`)).stderr, place).toContain('Read-only file system');
    expect((await inside('touch /var/lib/roost/x /run/roost/x /tmp/x')).code).toBe(0);
    expect((await board.exec('ls /tmp/x')).code).not.toBe(0);
    await board.run('rm /var/lib/roost/x /run/roost/x');
    expect(await board.run('stat -c "%U %a" /var/lib/roost /run/roost')).toBe(
      'roost 700\nroost 755',
    );
  });
});

describe('systemd restarts', () => {
  async function broken(what: string, unit: string, harm: (pid: string) => Promise<unknown>) {
    const before = await untilReady(unit);
    const sinceMs = performance.now();
    await harm(before);
    await poll(`${unit} is gone`, async () => (await show(unit, 'MainPID')) !== before);
    await untilReady(unit, before);
    // Until the journal has caught up, its last result is that of the test before.
    const result = await board.run(
      `journalctl --sync; journalctl -q -o cat -u ${unit} | grep -o "Failed with result.*" | tail -1`,
    );
    const seconds = ((performance.now() - sinceMs) / 1000).toFixed(1);
    say(`${what}: ${result} Ready again after ${seconds} s`);
    return result;
  }
  const kill = (signal: string) => (pid: string) => board.run(`kill -${signal} ${pid}`);

  test('a member that was killed', async () => {
    expect(await broken('kill -9', 'roost-robot', kill('KILL'))).toContain("'signal'");
  });

  test('a member and a monitor that were frozen by SIGSTOP', async () => {
    const units = ['roost-robot', 'roost-monitor'];
    const results = await Promise.all(
      units.map((unit) => broken(`SIGSTOP of ${unit}`, unit, kill('STOP'))),
    );
    for (const result of results) expect(result).toContain("'watchdog'");
  });

  test('a member in an endless loop', async () => {
    const result = await broken('endless loop', 'roost-robot', turnInCircle);
    expect(result).toContain("'watchdog'");
  });
});

describe('the guard does not roll back', () => {
  const deployment = () => board.run('readlink /opt/roost/current');

  /** Runs `act`, and waits until the guard has handled the failure of the unit with this result. */
  async function failWith(result: string, act: () => Promise<unknown>): Promise<void> {
    const count = async (match: string) =>
      Number(await board.run(`journalctl -q -o cat ${match} | wc -l`));
    const failures = () => count(`UNIT=roost-robot.service UNIT_RESULT=${result}`);
    const guardRuns = () => count('UNIT=roost-rollback.service JOB_RESULT=done');
    await board.run('journalctl --sync');
    const before = { failures: await failures(), guardRuns: await guardRuns() };
    await act();
    await poll(`the result ${result}`, async () => (await failures()) > before.failures);
    await poll('the guard has run', async () => (await guardRuns()) > before.guardRuns);
  }

  test('after manual restarts that reach the start limit', async () => {
    await set('roost-robot.service', 'z', '[Unit]\nStartLimitBurst=3\nStartLimitIntervalSec=1h\n');
    const before = await deployment();
    await failWith('start-limit-hit', () =>
      board.exec('for i in 1 2 3 4; do systemctl restart roost-robot; done'),
    );
    await untilReady('roost-robot');
    expect(await deployment()).toBe(before);
    say('restarted four times by hand: it goes on');
  });

  test('after a stop that timed out', async () => {
    await set('roost-robot.service', 'z', '[Service]\nTimeoutStopSec=2\n');
    await board.run('systemctl reset-failed roost-robot; systemctl restart roost-robot');
    const pid = await untilReady('roost-robot');
    const before = await deployment();
    // A stopped one would go on: systemd sends SIGCONT after SIGTERM.
    await turnInCircle(pid);
    await failWith('timeout', () => board.run('systemctl stop roost-robot'));
    expect(await deployment()).toBe(before);
    expect(await show('roost-robot', 'ActiveState')).not.toBe('active');
    say('hung and told to stop: killed, and it stays stopped');
    await board.run('rm /etc/systemd/system/roost-robot.service.d/z.conf; systemctl daemon-reload');
    await board.run('systemctl start roost-robot');
  });
});

test('a read-only state directory gives store=trouble, and the journal names the file', async () => {
  await set('roost-robot.service', 'read-only', '[Service]\nReadOnlyPaths=/var/lib/roost\n');
  await board.run('systemctl restart roost-robot');
  await hasHealth('store=trouble');
  await poll('the journal tells', async () => (await errors()) !== '');
  const line = await errors();
  say(`read-only state: ${line}`);
  expect(line).toMatch(/\/var\/lib\/roost\/r1\.state.*EROFS/);
  await board.run(
    'rm /etc/systemd/system/roost-robot.service.d/read-only.conf; systemctl daemon-reload',
  );
  await board.run('systemctl restart roost-robot');
  await hasHealth('store=ok');

  function errors(): Promise<string> {
    return board.run(
      'journalctl -q -o cat -p err _SYSTEMD_UNIT=roost-robot.service | grep EROFS | tail -1',
    );
  }
});

test('a charging robot leaves the pad before its service stops', async () => {
  await broker.restart();
  const trace = join(scratch, 'p1.ndjson');
  others = ['robot r2', 'pad p1'].map((who) =>
    run(who, [
      ROOST,
      ...who.split(' '),
      '-c',
      join(scratch, 'etc/swarm.yaml'),
      '--set',
      `state=${join(scratch, 'state')}`,
      ...(who === 'pad p1' ? ['--trace', trace] : []),
    ]),
  );
  await hasHealth('radio=joined');
  const traces = new Traces<TraceLine>();
  traces.follow(trace);
  onTestFinished(() => traces.close());
  const admits = ({ event, robot }: TraceLine) => event === 'admit' && robot === 'r1';
  await traces.line('the pad admits r1', admits, 0, TIMEOUT_MS);
  const status = () => show('roost-robot', 'StatusText');
  await poll('it charges', async () => (await status()).startsWith('charging;'));
  say(`systemctl status: ${await status()}`);
  const sinceMs = performance.now();
  await board.run('systemctl stop roost-robot');
  const seconds = ((performance.now() - sinceMs) / 1000).toFixed(1);
  expect(await show('roost-robot', 'Result')).toBe('success');
  const frees = ({ event, robot, reason }: TraceLine) =>
    event === 'release' && robot === 'r1' && reason === 'released';
  await traces.line('p1 releases r1', frees, 0, TIMEOUT_MS);
  say(`left the pad and ended in ${seconds} s`);
  expect(await health()).toBe('');
});
