/** The same events give the same places, whatever runs the robot's functions. */

import { describe, expect, test } from 'vitest';
import { robotBodyOf } from '../../../sim/world/body.ts';
import { WIFI_TIMING } from '../../../src/radio/timing.ts';
import type { DockState } from '../../../src/roles/index.ts';
import type { Sloppiness } from '../../contracts/moves.ts';
import { play } from '../../contracts/supervision/suite.ts';
import type { OpenWorld } from '../../contracts/supervision/world.ts';
import { programMotorsWorld } from '../../contracts/supervision/worlds/motors.ts';
import { pythonWorld } from '../../contracts/supervision/worlds/python.ts';
import { makeLab } from '../../sim/lab.ts';

/** A robot with contacts, and the people around it. */
interface Robot {
  order(verb: 'charge' | 'release' | 'hold'): void;
  carry(pad: 0 | null): void;
  sayMoved(): void;
  failMoves(name: 'dock' | 'undock', fails: boolean): void;
  place(): DockState;
  pass(ms: number): unknown;
}

/** What happens, or which place the robot must report next. */
type Scene = readonly (DockState | ((robot: Robot) => unknown))[];

const DOCKS: Scene = [(it) => it.order('charge'), 'approaching', 'docked', (it) => it.pass(5000)];
const LEAVES: Scene = [(it) => it.order('release'), 'leaving', 'away'];

const SCENES: Readonly<Record<string, Scene>> = {
  'a turn': [],
  'missed dockings': [
    (it) => it.failMoves('dock', true),
    (it) => it.order('charge'),
    'approaching',
    'away',
    (it) => it.failMoves('dock', false),
    ...DOCKS,
  ],
  'a failed undocking': [
    ...DOCKS,
    (it) => it.failMoves('undock', true),
    (it) => it.order('release'),
    'leaving',
    'docked',
    (it) => it.failMoves('undock', false),
    'leaving',
    'away',
  ],
  'a robot that slips off': [...DOCKS, (it) => it.carry(null), 'approaching', 'docked'],
  'a person docks the robot, and takes it away again': [
    (it) => it.order('hold'),
    (it) => it.carry(0),
    'docked',
    (it) => it.pass(5000),
    (it) => it.carry(null),
    'leaving',
    (it) => it.sayMoved(),
    'away',
  ],
};

async function enact(robot: Robot, scene: Scene): Promise<void> {
  // A first turn shows that the contacts work.
  const steps: Scene = [...DOCKS, ...LEAVES, (it) => it.pass(20_000), ...scene];
  const places = [robot.place()];
  for (const step of steps) {
    if (typeof step === 'function') await step(robot);
    else {
      for (let ms = 0; ms < 120_000 && robot.place() === places.at(-1); ms += 50)
        await robot.pass(50);
      places.push(robot.place());
    }
  }
  expect(places).toEqual(['away', ...steps.filter((step) => typeof step === 'string')]);
}

const inLibrary = (worldOf: (program: Sloppiness) => OpenWorld) => (scene: Scene) => {
  const program: Sloppiness = { calls: [] };
  const run: Parameters<typeof play>[0]['run'] = (swarm) =>
    enact(
      {
        order: (verb) => swarm.order(swarm.r1, verb),
        carry: (pad) => swarm.r1.world.carry(pad),
        sayMoved: () => swarm.r1.command({ do: 'stop', moved: true }),
        failMoves(name, fails) {
          program[name] = fails ? { forMs: 3000, succeeds: false } : undefined;
        },
        place: () => swarm.r1.world.body.report().place,
        pass: (ms) => swarm.pass(ms),
      },
      scene,
    );
  return play({ guard: 'robots', run }, worldOf(program));
};

function inSimulator(scene: Scene): Promise<void> {
  const program = { sensors: ['contacts'] } as const;
  const { r1, run, carryAway } = makeLab({ timing: WIFI_TIMING, guard: 'robots', program });
  const body = robotBodyOf(r1)!;
  const { adapter } = r1.program!;
  return enact(
    {
      order: (verb) => r1.command(verb),
      carry: (pad) => (pad === null ? carryAway(r1) : body.putOnPad(pad)),
      sayMoved: () => adapter.command({ do: 'stop', moved: true }),
      failMoves: (name, fails) =>
        body.setDefects(name === 'dock' ? { missesDocks: fails } : { isJammed: fails }),
      place: () => adapter.report().place,
      pass: run,
    },
    scene,
  );
}

describe.each([
  ['runRobot', inLibrary(programMotorsWorld)],
  ['the Python module', inLibrary((program) => pythonWorld(() => ({}), program))],
  ['the simulator', inSimulator],
] as const)('with %s', (_, stage) => {
  test.for(Object.entries(SCENES))('%s', ([, scene]) => stage(scene));
});
