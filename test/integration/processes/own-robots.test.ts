// A Python robot and a TypeScript robot, as in examples/, share a pad with a simulated one. Their programs die,
// freeze and start anew wherever they are. In their world (own/world.py) a robot stands where it stood, and two on a pad crash.

import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FROZEN_ON_PAD } from './judge.ts';
import { roost, type Swarm, withSwarm } from './swarm.ts';

const ROOT = join(import.meta.dirname, '../../..');
const OWN = join(import.meta.dirname, 'own');

/** The examples, with motors that drive in the world of the test. */
function lay(folder: string): void {
  for (const name of ['drive.py', 'rover.ts'])
    cpSync(join(ROOT, 'examples', name), join(folder, name));
  for (const name of ['motors.ts', 'pad.py']) cpSync(join(OWN, name), join(folder, name));
  cpSync(join(OWN, 'world.py'), join(folder, 'motors.py'));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
}

const COMMANDS: Readonly<Record<string, string>> = {
  r1: 'python3, ./drive.py',
  r2: 'node, ./rover.ts',
  p1: 'python3, ./pad.py',
};

function start(swarm: Swarm, id: string): void {
  const program = `program: [env, WORLD=${swarm.folder}, ROBOT=${id}, ${COMMANDS[id]}]`;
  const board =
    id === 'p1'
      ? `pads.p1.board={ ${program} }`
      : `robots.${id}.board={ ${program}, leaveMs: 900 }`;
  swarm.start(id, { set: id in COMMANDS ? [board] : [] });
}

const MISHAPS = { 'kill -9': 'SIGKILL', freeze: 'SIGSTOP', restart: 'SIGTERM' } as const;

/** The second is raised when a program has died on the pad, and the lease is over. */
const ALARMS = ['program-unavailable', 'pad-blocked', ...FROZEN_ON_PAD] as const;

/** Signals a robot's program, and waits until Roost has started another one. */
async function signalProgram(swarm: Swarm, id: string, signal: NodeJS.Signals): Promise<void> {
  const currentPid = () => Number(readFileSync(join(swarm.folder, `${id}.pid`), 'utf8'));
  const pid = currentPid();
  process.kill(pid, signal);
  try {
    await swarm.until(`the program of ${id} runs again`, () => currentPid() !== pid);
  } catch (error) {
    // A stopped program would never notice that its member is gone.
    if (signal === 'SIGSTOP') process.kill(pid, 'SIGKILL');
    throw error;
  }
}

test.concurrent.each(['r1', 'r2'])(
  'robots never collide and charge again when the program of %s is killed, frozen or restarted',
  async (id) => {
    await withSwarm({ name: `own-${id}`, robots: 3, launch: roost }, async (swarm) => {
      lay(swarm.folder);
      for (const member of swarm.members) start(swarm, member);
      await swarm.entries(1);
      for (const [what, signal] of Object.entries(MISHAPS)) {
        for (const phase of ['waiting', 'approaching', 'charging']) {
          await swarm.line(
            `${id} is ${phase}, for ${what}`,
            (line) => line.from === id && line.event === 'body' && line.phase === phase,
          );
          const since = swarm.mark();
          await signalProgram(swarm, id, signal);
          await swarm.entries(1, swarm.busy, since);
        }
      }
      const crashes = join(swarm.folder, 'crashes');
      expect(existsSync(crashes) ? readFileSync(crashes, 'utf8') : '').toBe('');
      expect(swarm.judge({ expectedAlarms: ALARMS, expectedExits: ['fault'] })).toEqual([]);
    });
  },
);
