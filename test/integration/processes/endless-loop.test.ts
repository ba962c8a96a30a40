/** Real members whose loop never ends, from the moment that they switch on motors or power. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { startAedes } from '../../support/aedes-broker.ts';
import { writeTree } from '../../support/file-tree.ts';
import { scratchFolder } from '../../support/scratch.ts';

const ROOT = join(import.meta.dirname, '../../..');
const scratch = scratchFolder();

const BUG = `import { existsSync } from 'node:fs';
import { Driver } from '${ROOT}/src/runtime/driver.ts';
const { step } = Driver.prototype;
Driver.prototype.step = function (input) {
  step.call(this, input);
  if (existsSync('outputs') && this.options.self === Number(process.env.BROKEN)) this.feed({ type: 'tick' });
};`;

const PRELUDE = `import { appendFileSync, existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import * as roost from '${ROOT}/bin/index.ts';
const on = () => new Promise(() => appendFileSync('outputs', '1'));
const off = () => void (existsSync('outputs') && appendFileSync('outputs', '0'));
const keepAlive = () => setInterval(() => {}, 1000);`;

const PROGRAMS: Readonly<Record<string, string>> = {
  'roost robot': `for await (const line of createInterface({ input: process.stdin })) {
      ({ approach: on, stop: off })[JSON.parse(line).do]?.();
      console.log(JSON.stringify({ battery: 20, place: existsSync('outputs') ? 'approaching' : 'away' }));
    }`,
  joinSwarm: `const robot = await roost.joinSwarm();
    robot.onTurn(on), robot.onStop(off), robot.report({ battery: 20 }), keepAlive();`,
  runRobot: `await roost.runRobot({ driveTo: on, backOff() {}, stop: off, battery: () => 20 });
    keepAlive();`,
  joinSwarmAsPad: `const pad = await roost.joinSwarmAsPad({ id: 'p1' });
    pad.onPower((power) => (power.on ? on() : off())), pad.report({ contact: null });
    const robot = await roost.joinSwarm();
    robot.onTurn((turn) => (turn.docked(), turn.over)), robot.report({ battery: 20 });`,
};

test.each(Object.keys(PROGRAMS))('%s switches off, and exits with 1', async (kind) => {
  const broker = await startAedes();
  onTestFinished(() => broker.kill());
  const cwd = mkdtempSync(join(scratch, 'swarm-'));
  const isCommand = kind === 'roost robot';
  const isPad = kind === 'joinSwarmAsPad';
  const board = isCommand ? `program: ["${process.execPath}", ./program.mjs]` : 'own: true';
  writeFileSync(join(cwd, 'key'), '0123456789abcdef'.repeat(4), { mode: 0o600 });
  writeTree(cwd, {
    'bug.mjs': BUG,
    'program.mjs': `${PRELUDE}\n${PROGRAMS[kind]}`,
    'swarm.yaml': `swarm: s\nzone: z\nkey: { file: ./key }\nradio: { mqtt: "${broker.url}" }
robots: [{ id: r1, board: { ${board}, leaveMs: 900 } }]
pads: [{ id: p1, board: ${isPad ? 'own' : 'virtual, guard: robots'} }]`,
  });
  const args = isCommand ? [join(ROOT, 'bin/member-main.ts'), 'robot', 'r1'] : ['program.mjs'];
  const child = spawn(process.execPath, ['--import', './bug.mjs', ...args], {
    cwd,
    env: { ...process.env, ROOST_CONFIG: 'swarm.yaml', ROOST_ID: 'r1', BROKEN: isPad ? '1' : '0' },
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const [log, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')]);
  expect(log).toContain('[endless-loop]');
  expect(code).toBe(1);
  expect(readFileSync(join(cwd, 'outputs'), 'utf8')).toMatch(/10+$/);
});
