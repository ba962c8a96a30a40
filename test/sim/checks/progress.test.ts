/** L1 to L3: each check notices when its promise is broken, and says nothing while it is kept. */
import { describe, expect, test } from 'vitest';
import { installChecks } from '../../../sim/checks/checks.ts';
import { servedWithinMs } from '../../../sim/checks/eventual-admission.ts';
import { formatDuration } from '../../../src/common/format.ts';
import { incarnationOf } from '../../../src/protocol/index.ts';
import { resumesWithinMs } from '../../../src/runtime/recovery-time.ts';
import { at, Scene } from './scene.ts';

describe('L1 and L3, after a heal', () => {
  const robots = 4;

  function healed(): { scene: Scene; resumeMs: number; serveMs: number } {
    const scene = new Scene();
    const { swarm, run } = scene.stage;
    run(2000);
    swarm.notify('onHeal', scene.robots);
    const resumeMs = resumesWithinMs(swarm.options.timing, robots);
    return { scene, resumeMs, serveMs: servedWithinMs(swarm) };
  }

  test('L3 is violated only once the bound passes without an admission', () => {
    const { scene, resumeMs, serveMs } = healed();
    expect(resumeMs).toBeLessThan(serveMs);
    scene.stage.run(resumeMs - 1);
    expect(scene.broken).toBeNull();
    scene.stage.run(2);
    expect(scene.broken).toBe('L3');
  });

  test('L3 holds after one admission, and records the longest delay', () => {
    const { scene, resumeMs } = healed();
    scene.stage.run(700);
    scene.visit(3, at(1));
    scene.stage.run(resumeMs);
    expect(scene.broken).toBeNull();
    expect(scene.stage.checks.resumption.worstMs).toBeCloseTo(700);
  });

  test('L1 is violated if a robot is never admitted', () => {
    const { scene, serveMs } = healed();
    scene.visit(3, at(1));
    scene.visit(1, at(2));
    scene.stage.run(serveMs - 1);
    expect([scene.broken, scene.stage.checks.served.done]).toEqual([null, false]);
    scene.stage.run(2);
    expect(scene.broken).toBe('L1');
    expect(scene.what).toMatch(/: r2, r4$/);
  });

  test('L1 holds if every servable robot is admitted', () => {
    const { scene, serveMs } = healed();
    [3, 1, 4, 2].forEach((number, index) => {
      scene.visit(number, at(index + 1));
    });
    expect(scene.stage.checks.served.done).toBe(true);
    scene.stage.run(serveMs + 1);
    expect(scene.broken).toBeNull();
  });

  test('neither applies after new faults, or without a servable robot', () => {
    const { scene, serveMs } = healed();
    scene.stage.checks.served.interrupt();
    scene.stage.checks.resumption.interrupt();
    scene.stage.swarm.notify('onHeal', []);
    scene.stage.run(serveMs + 1);
    expect(scene.broken).toBeNull();
  });

  test('a later heal starts a new deadline', () => {
    const { scene, resumeMs } = healed();
    scene.stage.run(resumeMs - 10);
    scene.stage.checks.resumption.interrupt();
    scene.stage.swarm.notify('onHeal', scene.robots);
    scene.stage.run(resumeMs - 10);
    expect(scene.broken).toBeNull();
    scene.stage.run(11);
    expect(scene.broken).toBe('L3');
  });
});

describe('L1, in a run without faults', () => {
  /** r2 has asked for the pad. */
  function asked(undisturbed: boolean) {
    const scene = new Scene();
    const { swarm, run } = scene.stage;
    swarm.observers.length = 0;
    const { served } = installChecks(swarm, { clocksWithinBound: true, undisturbed });
    run(2000);
    const request = { pad: 0, epoch: 50, number: [1, 1], urgency: 1 } as const;
    swarm.notify('onEvent', scene.robot(2), { event: 'request', ...request });
    return { scene, served, serveMs: servedWithinMs(swarm) };
  }

  test('is violated by a request that is not served', () => {
    const { scene, serveMs } = asked(true);
    scene.visit(1, at(1));
    scene.stage.run(serveMs - 1);
    expect(scene.broken).toBeNull();
    scene.stage.run(2);
    expect(scene.broken).toBe('L1');
    expect(scene.what.replace(formatDuration(serveMs), 'BOUND')).toMatchInlineSnapshot(
      `"r2 requested a pad but was not admitted within BOUND"`,
    );
  });

  test('is violated if the requester goes down and no robot is admitted', () => {
    const { scene, serveMs } = asked(true);
    scene.robot(2).crash('battery empty', false);
    scene.stage.run(serveMs + 1);
    expect(scene.broken).toBe('L1');
    expect(scene.what.replace(formatDuration(serveMs), 'BOUND')).toMatchInlineSnapshot(
      `"r2 requested a pad, but no robot was admitted within BOUND"`,
    );
  });

  test.each([false, true])('has no deadline once new faults begin (robot down: %s)', (isDown) => {
    const { scene, served, serveMs } = asked(true);
    if (isDown) scene.robot(2).crash('battery empty', false);
    served.interrupt();
    scene.stage.run(serveMs + 1);
    expect(scene.broken).toBeNull();
  });

  test('holds after an admission, and does not apply while faults may occur', () => {
    const { scene, serveMs } = asked(true);
    scene.visit(2, at(1));
    scene.stage.run(serveMs + 1);
    const disturbed = asked(false);
    disturbed.scene.stage.run(serveMs + 1);
    expect([scene.broken, disturbed.scene.broken]).toEqual([null, null]);
  });
});

describe('L2', () => {
  /** The token is passed to r1 while r2 waits, and others come before it so often. */
  function overtaken(times: number): Scene {
    const scene = new Scene({ maxOvertakes: 2 });
    scene.token(1, [2], at(1));
    for (let time = 1; time <= times; time += 1) scene.visit(3, at(time + 1));
    return scene;
  }

  test('is violated by one overtaking more than the bound', () => {
    const scene = overtaken(3);
    expect(scene.broken).toBe('L2');
    expect(scene.what).toMatchInlineSnapshot(
      `"r2 was overtaken in the queue 3 times, most recently by r3"`,
    );
  });

  test('holds at the bound', () => {
    const scene = overtaken(2);
    expect([scene.broken, scene.stage.checks.overtaking.worst]).toEqual([null, 2]);
  });

  test.each<[string, number, (scene: Scene) => void]>([
    ['a new token', 51, (scene) => scene.token(1, [2], at(1, 51))],
    ['an entry of its own', 50, (scene) => scene.visit(2, at(4))],
    ['giving up', 50, (scene) => scene.token(1, [4], at(4))],
    [
      'a new life',
      50,
      (scene) => {
        scene.robot(2).crash('fault', false);
        scene.robot(2).start();
      },
    ],
  ])('%s resets the count', (_, epoch, change) => {
    const scene = overtaken(2);
    change(scene);
    scene.visit(3, at(9, epoch));
    expect(scene.broken).toBeNull();
  });

  test('ignores a queued request of an earlier incarnation', () => {
    const named = (incarnation: number) => {
      const scene = new Scene({ maxOvertakes: 0 });
      scene.say(scene.robot(2), { kind: 'welcome', answers: [] }, 5);
      scene.token(1, [2], at(1));
      scene.say(scene.robot(1), {
        kind: 'token',
        pad: 0,
        to: 2,
        toBoot: 1,
        fence: at(1),
        released: null,
        lastServed: [0, 0, 0, 0],
        queue: [{ robot: scene.robot(2).index, life: incarnation, urgency: 0, overtaken: 0 }],
      });
      scene.visit(3, at(2));
      return scene.broken;
    };
    expect(named(incarnationOf(4))).toBeNull();
    expect(named(incarnationOf(5))).toBe('L2');
  });

  test('ignores a robot to which the token was already passed', () => {
    const scene = overtaken(2);
    scene.token(2, [], at(4));
    scene.visit(3, at(5));
    expect(scene.broken).toBeNull();
  });

  test.each([
    [1, 'L2'],
    [2, null],
    [3, null],
  ])('a robot that keeps its place through %i restarts violates %s', (restarts, broken) => {
    const scene = new Scene({ maxOvertakes: 0 });
    const robot = scene.robot(3);
    scene.say(robot, { kind: 'welcome', answers: [] }, 4 + restarts);
    scene.token(1, [3, 2], at(1));
    scene.say(scene.robot(4), {
      kind: 'token',
      pad: 0,
      to: 0,
      toBoot: 1,
      fence: at(1),
      released: null,
      lastServed: [],
      queue: [{ robot: robot.index, life: incarnationOf(4), urgency: 0, overtaken: 0 }],
    });
    scene.token(3, [2], at(2));
    scene.visit(3, at(3));
    expect(scene.broken).toBe(broken);
  });

  test('is violated if two robots that were queued together swap places', () => {
    const scene = new Scene({ maxOvertakes: 0 });
    scene.token(1, [2, 3], at(1));
    scene.token(3, [2], at(2));
    scene.visit(3, at(3));
    expect(scene.broken).toBe('L2');
  });

  test('a robot that asked earlier overtakes no other', () => {
    const scene = new Scene({ maxOvertakes: 0 });
    scene.token(1, [3], at(1));
    scene.stage.run(10);
    scene.token(1, [3, 2], at(2));
    scene.visit(3, at(3));
    expect(scene.broken).toBeNull();
  });
});
