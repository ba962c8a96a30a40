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
  if (existsSync('outputs')) this.feed({ type: 'tick' });
};`;

const PRELUDE = `import { appendFileSync, existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
const on = () => new Promise(() => appendFileSync('outputs', '1'));
const off = () => void (existsSync('outputs') && appendFileSync('outputs', '0'));
const keepAlive = () => setInterval(() => {}, 1000);`;

const LIBRARY = "import * as roost from 'roost';";

const PROGRAMS: Readonly<Record<string, string>> = {
  'roost robot': `for await (const line of createInterface({ input: process.stdin })) {
      ({ approach: on, stop: off })[JSON.parse(line).do]?.();
      console.log(JSON.stringify({ battery: 20, place: existsSync('outputs') ? 'approaching' : 'away' }));
    }`,
  joinSwarm: `${LIBRARY}
    const robot = await roost.joinSwarm();
    robot.onTurn(on), robot.onStop(off), robot.report({ battery: 20 }), keepAlive();`,
  runRobot: `${LIBRARY}
    await roost.runRobot({ driveTo: on, backOff() {}, stop: off, battery: () => 20 });
    keepAlive();`,
  joinSwarmAsPad: `${LIBRARY}
    const pad = await roost.joinSwarmAsPad();
    pad.onPower((power) => (power.on ? on() : off())), pad.report({ contact: null });`,
};

/** Docks, so that the pad switches on. */
const VISITOR = `${LIBRARY}
const robot = await roost.joinSwarm();
robot.onTurn((turn) => (turn.docked(), turn.over)), robot.report({ battery: 20 });`;

test.each(Object.keys(PROGRAMS))('%s switches off, and exits with 1', async (kind) => {
  const broker = await startAedes();
  onTestFinished(() => broker.kill());
  const cwd = mkdtempSync(join(scratch, 'swarm-'));
  const isPad = kind === 'joinSwarmAsPad';
  const program = (name: string) => `program: ["${process.execPath}", ./${name}.mjs]`;
  writeFileSync(join(cwd, 'key'), '0123456789abcdef'.repeat(4), { mode: 0o600 });
  writeTree(cwd, {
    'bug.mjs': BUG,
    'program.mjs': `${PRELUDE}\n${PROGRAMS[kind]}`,
    'visitor.mjs': `${PRELUDE}\n${VISITOR}`,
    'swarm.yaml': `swarm: s\nzone: z\nkey: { file: ./key }\nradio: { mqtt: "${broker.url}" }
robots: [{ id: r1, board: { ${program(isPad ? 'visitor' : 'program')}, leaveMs: 900 } }]
pads: [{ id: p1, board: ${isPad ? `{ ${program('program')} }` : 'virtual, guard: robots'} }]`,
  });
  const start = (options: string[], ...member: string[]) => {
    const args = [...options, join(ROOT, 'bin/member-main.ts'), ...member];
    const started = spawn(process.execPath, args, { cwd });
    onTestFinished(() => void started.kill('SIGKILL'));
    return started;
  };
  if (isPad) start([], 'robot', 'r1');
  const child = start(['--import', './bug.mjs'], ...(isPad ? ['pad', 'p1'] : ['robot', 'r1']));
  const [log, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')]);
  expect(log).toContain('[endless-loop]');
  expect(code).toBe(1);
  expect(readFileSync(join(cwd, 'outputs'), 'utf8')).toMatch(/10+$/);
});
