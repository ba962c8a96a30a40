// A Python robot and a TypeScript robot, as in examples/, share a pad with a simulated one. Their programs die,
// freeze and start anew wherever they are. In their world (own/world.py) a robot stands where it stood, and two on a pad crash.

import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { FROZEN_ON_PAD } from './judge.ts';
import { run } from './run.ts';
import { LEASE_MS } from './stepped-robot.ts';
import { type Launch, roost, type Swarm, withSwarm } from './swarm.ts';

const ROOT = join(import.meta.dirname, '../../..');
const OWN = join(import.meta.dirname, 'own');
const PACKAGE = `import * as roost from '${join(ROOT, 'bin/index.ts')}';
const { TRACE: trace } = process.env;
export const runRobot = (motors) => roost.runRobot(motors, { trace });
`;

/** The examples, with motors that drive in the world of the test. */
function lay(folder: string): void {
  for (const name of ['drive.py', 'rover.ts'])
    cpSync(join(ROOT, 'examples', name), join(folder, name));
  for (const name of ['motors.ts', 'pad.py']) cpSync(join(OWN, name), join(folder, name));
  cpSync(join(OWN, 'world.py'), join(folder, 'motors.py'));
  const place = join(folder, 'node_modules/roost');
  mkdirSync(place, { recursive: true });
  writeFileSync(join(place, 'index.js'), PACKAGE);
  writeFileSync(join(place, 'package.json'), '{ "type": "module", "exports": "./index.js" }');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
}

const launch: Launch = (id, args) => {
  if (id !== 'r2') return roost(id, args);
  const after = (word: string) => args[args.indexOf(word) + 1]!;
  const folder = join(after('-c'), '..');
  const world = [`WORLD=${folder}`, 'ROBOT=r2', `TRACE=${after('--trace')}`];
  const member = [`ROOST_CONFIG=${after('-c')}`, `ROOST_ID=${id}`];
  return run(id, ['env', ...world, ...member, process.execPath, join(folder, 'rover.ts')]);
};

function start(swarm: Swarm, id: string): void {
  const own = (file: string) =>
    `{ program: [env, WORLD=${swarm.folder}, ROBOT=${id}, python3, ./${file}]${id === 'r1' ? ', leaveMs: 900' : ''} }`;
  const set =
    id === 'r1'
      ? [`robots.r1.board=${own('drive.py')}`]
      : id === 'p1'
        ? [`pads.p1.board=${own('pad.py')}`]
        : [];
  swarm.start(id, { set });
}

/** Each comes back: that of r1 since Roost starts it again, that of r2 as a service would. */
const MISHAPS = {
  async 'kill -9'(swarm: Swarm, id: string) {
    if (id === 'r1') return signalProgram(swarm, 'SIGKILL');
    await swarm.kill(id);
    start(swarm, id);
  },
  async freeze(swarm: Swarm, id: string) {
    if (id === 'r1') return signalProgram(swarm, 'SIGSTOP');
    await swarm.freeze(id);
    await sleep(LEASE_MS + 2000);
    swarm.thaw(id);
  },
  async restart(swarm: Swarm, id: string) {
    if (id === 'r1') return signalProgram(swarm, 'SIGTERM');
    swarm.process(id).signal('SIGTERM');
    expect(await swarm.process(id).ended).toEqual({ code: 0, signal: null });
    start(swarm, id);
  },
};

/** The second is raised when r2 has died on the pad, and its lease is over. */
const ALARMS = ['program-unavailable', 'pad-blocked', ...FROZEN_ON_PAD] as const;

/** Signals the program of r1, and waits until Roost has started another one. */
async function signalProgram(swarm: Swarm, signal: NodeJS.Signals): Promise<void> {
  const currentPid = () => Number(readFileSync(join(swarm.folder, 'r1.pid'), 'utf8'));
  const pid = currentPid();
  process.kill(pid, signal);
  try {
    await swarm.until('the program of r1 runs again', () => currentPid() !== pid);
  } catch (error) {
    // A stopped program would never notice that its member is gone.
    if (signal === 'SIGSTOP') process.kill(pid, 'SIGKILL');
    throw error;
  }
}

test.concurrent.each(['r1', 'r2'])(
  'robots never collide and charge again when the program of %s is killed, frozen or restarted',
  async (id) => {
    await withSwarm({ name: `own-${id}`, robots: 3, launch }, async (swarm) => {
      lay(swarm.folder);
      for (const member of swarm.members) start(swarm, member);
      await swarm.entries(1);
      for (const [what, happen] of Object.entries(MISHAPS)) {
        for (const phase of ['waiting', 'approaching', 'charging']) {
          await swarm.line(
            `${id} is ${phase}, for ${what}`,
            (line) => line.from === id && line.event === 'body' && line.phase === phase,
          );
          const since = swarm.mark();
          await happen(swarm, id);
          await swarm.entries(1, swarm.busy, since);
        }
      }
      const crashes = join(swarm.folder, 'crashes');
      expect(existsSync(crashes) ? readFileSync(crashes, 'utf8') : '').toBe('');
      expect(swarm.judge({ expectedAlarms: ALARMS, expectedExits: ['fault'] })).toEqual([]);
    });
  },
);
