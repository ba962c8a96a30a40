/** `runRobot` with real signals and exits. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { cleanEnvironment } from '../../../bin/run-roost.ts';
import { writeTree } from '../../../support/file-tree.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const LIBRARY = JSON.stringify(join(import.meta.dirname, '../../../../bin/index.ts'));
const scratch = scratchFolder();

/** As with a serial port, a command reaches the motor only while the event loop runs. */
const program = (setup: string, event: string) => `
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { runRobot } from ${LIBRARY};
const set = (state) => writeFileSync('motor', state);
const send = (state) => void setTimeout(set, 100, state);
const crash = () => setImmediate(() => null.read());
const kill = (signal) => process.kill(process.pid, signal);
const motors = {
  driveTo() {}, backOff() {}, battery: () => 80, stop: () => send('off'),
  async work({ signal }) {
    await sleep(200, null, { signal });
    set('on');
    ${event};
    await sleep(600_000, null, { signal });
  },
};
${setup};
const robot = await runRobot(motors);
await robot.ended;
process.exit();`;

const EXITS: Readonly<Record<string, { setup?: string; event?: string; code: number }>> = {
  'an exception': { event: 'crash()', code: 1 },
  'an exception that recurs': { event: 'setInterval(crash, 10)', code: 1 },
  'an unhandled rejection': { event: "Promise.reject(new Error('bus error'))", code: 1 },
  'an exception whose handler closes the robot': {
    setup: "process.on('uncaughtException', () => robot.close())",
    event: 'crash()',
    code: 1,
  },
  'an exception while stop hangs': {
    event: "motors.stop = () => new Promise(() => send('off')); crash()",
    code: 1,
  },
  'SIGTERM while a timer restarts the motor': {
    event: "motors.stop = () => set('off'); setInterval(set, 1, 'on'); kill('SIGTERM')",
    code: 0,
  },
  "SIGTERM, which the program's handler also gets": {
    setup: "process.on('SIGTERM', () => (process.exitCode = 7))",
    event: "kill('SIGTERM')",
    code: 7,
  },
  SIGHUP: { event: "kill('SIGHUP')", code: 0 },
  'a second Ctrl-C': {
    event: "for (const _ of [1, 2]) process.emit('SIGINT', 'SIGINT')",
    code: 130,
  },
  'close()': { event: 'robot.close()', code: 0 },
  'a failed start': { setup: 'motors.isDocked = () => null.read()', code: 1 },
};

test.each(Object.entries(EXITS))('stop reaches the motor after %s', async (name, exit) => {
  const cwd = mkdtempSync(join(scratch, 'swarm-'));
  writeTree(cwd, { motor: 'on', 'program.mjs': program(exit.setup ?? '', exit.event ?? '') });
  const env = { ...cleanEnvironment(), ROOST_STARTED_BY: 'program' };
  const child = spawn(process.execPath, ['program.mjs'], { cwd, env });
  onTestFinished(() => void child.kill('SIGKILL'));
  child.stdin.on('error', () => {}).write('{"do":"work"}\n');
  let hasClosed = false;
  createInterface({ input: child.stdout }).on('line', (line) => {
    hasClosed ||= JSON.parse(line).roostClose === true;
    if (hasClosed) child.stdin.end();
  });
  const [log, [code]] = await Promise.all([text(child.stderr), once(child, 'close')]);
  expect([code, readFileSync(join(cwd, 'motor'), 'utf8')], log).toEqual([exit.code, 'off']);
  if (code === 1) expect(log).toMatch(/TypeError|bus error/);
  // The member must outlive a crash or a signal.
  expect(hasClosed).toBe(name === 'close()');
});
