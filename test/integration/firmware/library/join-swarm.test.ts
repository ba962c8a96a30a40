/** Programs that call `joinSwarm` and `joinSwarmAsPad`, below real members. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdtempSync, readFileSync, renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFailed, onTestFinished, test } from 'vitest';
import { cleanEnvironment, ROOST, roost } from '../../../bin/run-roost.ts';
import { startAedes } from '../../../support/aedes-broker.ts';
import { writeTree } from '../../../support/file-tree.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';

const WITHIN_MS = 60_000;
const scratch = scratchFolder();

const PRELUDE = `import * as roost from 'roost';
import { appendFileSync, existsSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
const log = (line) => appendFileSync(process.env.ROOST_ID + '.log', line + '\\n');`;

interface Setup {
  readonly robot: string;
  /** Without it, the robots guard the pad. */
  readonly pad?: string;
  /** How the board of r1 names its program. */
  readonly command?: string;
  readonly files?: Readonly<Record<string, string>>;
}

async function startSwarm({ robot, pad, command = 'program: [node, ./r1.mjs]', files }: Setup) {
  const broker = await startAedes();
  onTestFinished(() => broker.kill());
  // The layout of a board, on which the member notices updates and program edits.
  const root = mkdtempSync(join(scratch, 'board-'));
  const cwd = join(root, 'deployments/1/etc');
  symlinkSync('deployments/1', join(root, 'current'));
  writeTree(cwd, {
    key: '0123456789abcdef'.repeat(4),
    'r1.mjs': `${PRELUDE}\n${robot}`,
    'p1.mjs': `${PRELUDE}\n${pad ?? ''}`,
    'swarm.yaml': `swarm: s\nzone: z\nkey: { file: ./key }\nradio: { mqtt: "${broker.url}" }
telemetry: { mqtt: "${broker.url}" }
robots: [{ id: r1, board: { ${command}, leaveMs: 900 } }]
pads: [{ id: p1, board: ${pad ? '{ program: [node, ./p1.mjs] }' : 'virtual, guard: robots'} }]`,
    ...files,
  });
  chmodSync(join(cwd, 'key'), 0o600);
  const start = (role: string, id: string, ...options: string[]) => {
    const env = {
      ...cleanEnvironment(),
      ROOST_ROOT: root,
      ROOST_HEALTH: join(root, `${id}.health`),
    };
    const file = join(root, 'current/etc/swarm.yaml');
    const child = spawn(ROOST, [role, id, '-c', file, ...options], { cwd, env });
    onTestFinished(() => void child.kill('SIGKILL'));
    let output = '';
    child.stderr.on('data', (chunk) => (output += chunk));
    onTestFailed(() => console.error(output));
    const path = join(cwd, `${id}.log`);
    const log = () => (existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : []);
    const logs = (line: string) => until(line, () => log().includes(line), WITHIN_MS);
    return { child, log, logs, code: once(child, 'exit').then(([code]) => code) };
  };
  return { root, cwd, start, r1: start('robot', 'r1'), p1: pad ? start('pad', 'p1') : null };
}

test('a robot charges on a pad, and close() stops both members', async () => {
  const { r1, p1 } = await startSwarm({
    robot: `const robot = await roost.joinSwarm({ config: 'other.yaml', id: 'r7' });
      let hasLeft = false;
      robot.onTask((task) => {
        log(task.do);
        if (hasLeft) robot.close();
        else robot.report({ battery: 20 });
      });
      robot.onTurn(async (turn) => {
        log('to ' + turn.pad);
        writeFileSync('contact', '');
        turn.docked();
        while (!existsSync('powered')) await sleep(20);
        robot.report({ battery: 95, charging: true });
        await turn.over;
        log('leaves');
        robot.report({ charging: false });
        rmSync('contact');
        hasLeft = true;
      });
      log(await robot.ended);
      writeFileSync('done', '');`,
    pad: `const pad = await roost.joinSwarmAsPad();
      pad.onPower(({ on }) => (log(on), on && writeFileSync('powered', '')));
      setInterval(() => pad.report({ contact: existsSync('contact') }), 20);
      while (!existsSync('done')) await sleep(20);
      await pad.close();
      log(await pad.ended);`,
  });
  expect(await Promise.all([r1.code, p1!.code])).toEqual([0, 0]);
  expect(r1.log()).toEqual(['work', 'wait', 'to p1', 'leaves', 'work', 'closed']);
  expect(p1!.log()).toContain('true');
  expect(p1!.log().slice(-2)).toEqual(['false', 'closed']);
});

test('close() leaves the pad first', async () => {
  const { cwd, r1 } = await startSwarm({
    robot: `const robot = await roost.joinSwarm();
      robot.onTurn(async (turn) => {
        turn.docked();
        robot.close().then(() => log('closed'));
        await turn.over;
        await sleep(50);
        log('left');
      });
      robot.report({ battery: 20 });`,
  });
  expect(await r1.code).toBe(0);
  expect(r1.log()).toEqual(['left', 'closed']);
  expect([...readFileSync(join(cwd, 'state/r1.pad'))]).toEqual([0]);
});

test('a failed turn is followed by getClear and a retry, which close() aborts', async () => {
  const { r1 } = await startSwarm({
    robot: `const robot = await roost.joinSwarm({ getClear: () => log('getClear') });
      let turns = 0;
      robot.onTurn(async ({ signal }) => {
        if (turns++ === 0) throw new Error('a wheel is stuck');
        robot.close();
        await sleep(60_000, null, { signal }).catch(() => log('aborted'));
      });
      robot.report({ battery: 20 });`,
  });
  expect(await r1.code).toBe(0);
  expect(r1.log()).toEqual(['getClear', 'aborted']);
});

test('a robot gets clear of the pad when its pad file is empty', async () => {
  const { cwd, r1 } = await startSwarm({
    robot: `await roost.joinSwarm({ getClear: () => log('getClear') });`,
    files: { 'state/r1.pad': '' },
  });
  const isClear = () => readFileSync(join(cwd, 'state/r1.pad'))[0] === 0;
  await until('it is recorded as clear', isClear, WITHIN_MS);
  expect(r1.log()).toEqual(['getClear']);
});

test('ended is shut-down after roost shutdown', async () => {
  const { cwd, r1, p1 } = await startSwarm({
    robot: `const robot = await roost.joinSwarm();
      robot.report({ battery: 20 });
      robot.onTurn((turn) => (turn.docked(), log('docked'), turn.over));
      log(await robot.ended);`,
    pad: 'log(await (await roost.joinSwarmAsPad()).ended);',
  });
  await r1.logs('docked');
  await roost(['shutdown'], { cwd });
  await Promise.all([r1.code, p1!.code]);
  expect([r1.log().at(-1), p1!.log()]).toEqual(['shut-down', ['shut-down']]);
});

test('ended is twin if another process has the same ID', async () => {
  const { r1, start } = await startSwarm({
    robot: `const robot = await roost.joinSwarm();
      robot.onTask(() => log('works'));
      log(await robot.ended);`,
  });
  await r1.logs('works');
  start('robot', 'r1', '--set', 'state=./other');
  await r1.logs('twin');
  expect(r1.log()).not.toContain('closed');
});

/** Charges until it is told to leave. */
const charging = (options: string): string => `log('started');
  const robot = await roost.joinSwarm(${options});
  robot.onTurn(async (turn) => {
    turn.docked();
    setTimeout(log, 500, 'charges');
    await turn.over;
    log('left');
  });
  robot.report({ battery: 20 });`;

test.each([
  ['with getClear stays on its pad', '{ getClear() {} }', []],
  ['without getClear leaves its pad', '', ['left']],
])('for an update, a robot %s', async (_, options, left) => {
  const { root, r1 } = await startSwarm({ robot: charging(options) });
  await r1.logs('charges');
  writeTree(root, { 'run/roost-updating': '' });
  r1.child.kill('SIGTERM');
  expect(await r1.code).toBe(0);
  expect(r1.log()).toEqual(['started', 'charges', ...left]);
});

test('an edit leaves a docked program without getClear running, so that it can undock', async () => {
  const { root, r1 } = await startSwarm({ robot: charging('') });
  await r1.logs('charges');
  writeTree(root, { 'deployments/2/etc/swarm.yaml': '' });
  symlinkSync('deployments/2', join(root, 'next'));
  renameSync(join(root, 'next'), join(root, 'current'));
  // The guard waits for the member to follow the switch, and then restarts it.
  await sleep(2000);
  r1.child.kill('SIGTERM');
  await r1.code;
  expect(r1.log()).toEqual(['started', 'charges', 'left']);
});

test('a program cannot join twice', async () => {
  const { r1 } = await startSwarm({
    robot: `await roost.joinSwarm();
      await roost.joinSwarmAsPad().then(() => log('joined'), ({ code }) => log(code));`,
  });
  await until('it has tried', () => r1.log().length > 0, WITHIN_MS);
  expect(r1.log()).toEqual(['ERR_ROOST_ALREADY_JOINED']);
});

test('the member of own with run survives a crash on the pad, behind a wrapper script', async () => {
  const { cwd, r1 } = await startSwarm({
    command: 'own: true, run: [sh, ./start.sh]',
    files: { 'start.sh': 'exec node ./r1.mjs\n' },
    robot: `log('started by ' + process.ppid + ' with ' + realpathSync(process.env.ROOST_DATA));
      const robot = await roost.joinSwarm({ getClear: () => log('getClear') });
      robot.onTurn((turn) => {
        turn.docked();
        writeFileSync('crashed', '');
        setTimeout(() => process.kill(process.pid, 'SIGKILL'), 100);
        return turn.over;
      });
      robot.report({ battery: existsSync('crashed') ? 95 : 20 });`,
  });
  await r1.logs('getClear');
  const started = `started by ${r1.child.pid} with ${join(cwd, 'state/data/r1')}`;
  expect(r1.log()).toEqual([started, started, 'getClear']);
});
