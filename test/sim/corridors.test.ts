/** Robots, pads and the corridors between them: who gets through when, and what becomes of a robot that restarts or dies on the way. */
import { describe, expect, it } from 'vitest';
import type { Host } from '../../sim/world/host.ts';
import type { DockState } from '../../src/roles/body.ts';
import { makeStage, type Stage, type StageOptions } from './stage.ts';

interface LoggedEvent {
  readonly atMs: number;
  readonly robot: string;
  readonly what: string;
}

/** Two pads behind one corridor. */
function begin(options: StageOptions = {}) {
  const stage = makeStage({ robots: 4, pads: 2, corridors: 1, ...options });
  const logged: LoggedEvent[] = [];
  const log = (robot: string, what: string) =>
    logged.push({ atMs: stage.schedule.nowMs, robot, what });
  stage.swarm.observers.push({
    onEvent: ({ name: robot }, event) => {
      if (event.event !== 'enter' && event.event !== 'exit') return;
      const pad = stage.swarm.roster.pads[event.pad]!.id;
      log(robot, `${event.event} ${pad}`);
    },
    onPlace: ({ name: robot }, place) => log(robot, place),
  });
  const of = (robot: string): string[] =>
    logged.flatMap((one) => (one.robot === robot ? [one.what] : []));
  return { ...stage, logged, of };
}

/** Lets time pass until some robot's body is there. */
function until({ swarm, run }: Stage, dockState: DockState): Host {
  for (let steps = 0; steps < 100_000; steps += 1) {
    const found = swarm.robots.find(
      (robot) => robot.alive && robot.body?.report().place === dockState,
    );
    if (found) return found;
    run(1);
  }
  throw new Error(`nobody is ${dockState}`);
}

describe.each(['controller', 'robots'] as const)('a corridor that the %s guard', (guard) => {
  const stage = begin({ guard });
  stage.run(60_000);

  it('is acquired after the pad, released on docking, and acquired again to leave', () => {
    const [pad] = stage.of('r1');
    const id = pad!.slice('enter '.length);
    expect(stage.of('r1').slice(0, 11)).toEqual([
      `enter ${id}`,
      'enter w1',
      'approaching',
      'docked',
      'exit w1',
      'enter w1',
      'leaving',
      'away',
      `exit ${id}`,
      'exit w1',
      expect.stringMatching(/^enter p/),
    ]);
  });

  it('lets every robot through', () => {
    expect(stage.swarm.failure).toBeNull();
    // Two hours of its own time are twelve seconds here.
    for (const robot of ['r1', 'r2', 'r3', 'r4'])
      expect(stage.of(robot).filter((what) => what === 'docked').length).toBeGreaterThan(3);
  });
});

describe('a robot that restarts on its pad', () => {
  const stage = begin();
  const robot = until(stage, 'docked');
  stage.run(100);
  robot.crash('fault', false);
  stage.run(100);
  stage.logged.length = 0;
  robot.start();
  stage.run(10_000);

  it('waits for the corridor before it leaves', () => {
    expect(stage.of(robot.name).slice(0, 4)).toEqual(['enter w1', 'leaving', 'away', 'exit w1']);
    expect(stage.swarm.failure).toBeNull();
  });
});

describe('a robot that is frozen on its way, and thaws on the pad without a lease', () => {
  const stage = begin();
  const robot = until(stage, 'approaching');
  stage.run(1);
  robot.freeze();
  stage.run(3 * stage.swarm.options.timing.leaseMs);
  stage.logged.length = 0;
  robot.thaw();
  stage.run(10_000);

  it('waits for the corridor before it leaves', () => {
    const logged = stage.of(robot.name).filter((what) => !what.startsWith('exit'));
    expect(logged.slice(0, 3)).toEqual(['enter w1', 'leaving', 'away']);
    expect(stage.swarm.failure).toBeNull();
  });
});

describe('a robot that dies in the corridor', () => {
  const stage = begin();
  const robot = until(stage, 'approaching');
  robot.crash('fault', false);
  robot.dead = true;
  stage.logged.length = 0;
  stage.run(20_000);

  it('keeps others out after its lease is over', () => {
    expect(stage.logged.filter(({ what }) => what === 'enter w1')).toEqual([]);
    expect(stage.swarm.failure).toBeNull();
  });
});
