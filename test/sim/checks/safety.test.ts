/** S1 to S5: each check notices when its promise is broken, and says nothing while it is kept. */
import { beforeEach, describe, expect, test } from 'vitest';
import { installChecks } from '../../../sim/checks/checks.ts';
import type { Fence } from '../../../src/protocol/index.ts';
import { at, Scene } from './scene.ts';

let scene: Scene;
beforeEach(() => {
  scene = new Scene();
});

describe('S1, one belief at a time', () => {
  test('is violated by a second robot under a live lease', () => {
    scene.enter(1, at(1));
    scene.enter(2, at(2));
    expect(scene.broken).toBe('S1');
    expect(scene.what).toMatchInlineSnapshot(
      `"r2 and r1 both held a lease for the same pad, with fencing tokens (50,2) and (50,1)"`,
    );
  });

  test('is violated by a renewal under the lease of another', () => {
    scene.enter(1, at(1), 100);
    scene.stage.run(150);
    scene.enter(2, at(2));
    expect(scene.broken).toBeNull();
    const untilMs = scene.robot(1).localMs() + 100;
    const renewal = { event: 'renew', pad: 0, fence: at(1), untilMs } as const;
    scene.stage.swarm.notify('onEvent', scene.robot(1), renewal);
    expect(scene.broken).toBe('S1');
  });

  test.each<[string, (scene: Scene) => void]>([
    ['the first has left', (scene) => scene.exit(1, at(1))],
    ['its lease is over', (scene) => scene.stage.run(1001)],
    ['its process is gone', (scene) => scene.robot(1).crash('fault', false)],
    [
      'its clock has jumped past the end',
      (scene) => scene.robot(1).changeClock((clock) => clock.step(1001)),
    ],
  ])('holds when %s', (_, change) => {
    scene.enter(1, at(1));
    change(scene);
    scene.enter(2, at(2));
    expect(scene.broken).toBeNull();
  });

  test('holds with a robot on each of two pads', () => {
    const scene = new Scene({ pads: 2 });
    scene.enter(1, at(1));
    const untilMs = scene.robot(2).localMs() + 1000;
    const other = { event: 'enter', pad: 1, fence: at(1), untilMs } as const;
    scene.stage.swarm.notify('onEvent', scene.robot(2), other);
    expect(scene.broken).toBeNull();
  });

  test('does not apply if clocks may exceed the drift bound, unlike S2', () => {
    const { swarm } = scene.stage;
    swarm.observers.length = 0;
    installChecks(swarm, { clocksWithinBound: false, undisturbed: false });
    scene.enter(1, at(1));
    scene.enter(2, at(2));
    expect(scene.broken).toBeNull();
    for (const number of [1, 2])
      swarm.notify('onEvent', scene.robot(number), {
        event: 'leader',
        leader: number - 1,
        epoch: 50,
      });
    expect(scene.broken).toBe('S2');
  });
});

describe('S2', () => {
  const lead = (scene: Scene, number: number, epoch: number) =>
    scene.stage.swarm.notify('onEvent', scene.robot(number), {
      event: 'leader',
      leader: number - 1,
      epoch,
    });
  const mint = (scene: Scene, number: number, fence: Fence, pad = 0) =>
    scene.stage.swarm.notify('onEvent', scene.robot(number), {
      event: 'mint',
      pad,
      fence,
      reason: 'holder-silent',
    });

  test('is violated by a second leader of an epoch', () => {
    lead(scene, 1, 50);
    lead(scene, 2, 50);
    expect(scene.broken).toBe('S2');
    expect(scene.what).toMatchInlineSnapshot(`"r1 and r2 both became leader of epoch 50"`);
  });

  test.each([1, 2])('is violated by a second token of an epoch, of r%i', (second) => {
    mint(scene, 1, at(1));
    mint(scene, second, at(2));
    expect(scene.broken).toBe('S2');
  });

  test('holds for a repeated announcement, other epochs and another pad', () => {
    const scene = new Scene({ pads: 2 });
    lead(scene, 1, 50);
    lead(scene, 1, 50);
    lead(scene, 2, 51);
    // Heard by another, and not claimed by it.
    scene.stage.swarm.notify('onEvent', scene.robot(3), { event: 'leader', leader: 1, epoch: 50 });
    mint(scene, 1, at(1));
    mint(scene, 1, at(1), 1);
    mint(scene, 2, at(1, 51));
    expect(scene.broken).toBeNull();
  });
});

describe('S3', () => {
  test.each([2, 1])('is violated by (50,%i) after (50,2)', (counter) => {
    scene.admit(at(2));
    scene.admit(at(counter));
    expect(scene.broken).toBe('S3');
    expect(scene.what).toMatchSnapshot();
  });

  test('is violated if a restart loses a fence that others have heard', () => {
    scene.admit(at(2));
    scene.emitAdmitted(scene.pad, at(2));
    scene.pad.crash('fault', false);
    scene.pad.start();
    scene.admit(at(2));
    expect(scene.broken).toBe('S3');
  });

  test('holds for rising fences, and for lost ones that no member heard', () => {
    scene.admit(at(1));
    scene.admit(at(9));
    scene.admit(at(1, 51));
    scene.pad.crash('fault', false);
    scene.pad.start();
    scene.admit(at(1, 51));
    expect(scene.broken).toBeNull();
  });

  test('applies to each acceptor separately', () => {
    const scene = new Scene({ guard: 'robots' });
    for (const host of scene.robots)
      scene.stage.swarm.notify('onEvent', host, { event: 'admit', pad: 0, fence: at(1), robot: 0 });
    expect(scene.broken).toBeNull();
  });
});

describe('S4', () => {
  test.each([at(2), at(1), at(9, 49)])(
    'is violated by an entry with $epoch,$counter after 50,2',
    (fence) => {
      scene.visit(1, at(2));
      scene.visit(2, fence);
      expect(scene.broken).toBe('S4');
    },
  );

  test('holds for fences that rise', () => {
    scene.visit(1, at(2));
    scene.visit(1, at(3));
    scene.visit(2, at(1, 51));
    expect(scene.broken).toBeNull();
  });

  const hold = (scene: Scene, epoch: number) =>
    scene.say(scene.robot(1), { kind: 'hold', pad: 0, fence: at(1, epoch), asking: [] });
  const enter = (scene: Scene, epoch: number) =>
    scene.say(scene.robot(1), {
      kind: 'enter',
      pad: 0,
      fence: at(1, epoch),
      attempt: 1,
      released: null,
    });

  test('is violated by a return to a token of an older epoch', () => {
    hold(scene, 51);
    enter(scene, 50);
    expect(scene.broken).toBe('S4');
    expect(scene.what).toMatchInlineSnapshot(
      `"r1 sent ENTER with fencing token (50,1), although it already knew of epoch 51"`,
    );
  });

  test('is violated by an acceptor that admits what it has refused as older', () => {
    const refusal = { robot: 1, attempt: 1, reason: 'stale', waitMs: 0 } as const;
    const fences = { fence: at(1), highest: at(1, 51) };
    scene.say(scene.pad, { kind: 'refuse', pad: 0, ...refusal, ...fences });
    scene.emitAdmitted(scene.pad, at(2));
    expect(scene.broken).toBe('S4');
  });

  test('holds after a restart, and for another member', () => {
    hold(scene, 51);
    scene.say(scene.robot(2), { kind: 'hold', pad: 0, fence: at(9), asking: [] });
    scene.robot(1).crash('fault', false);
    scene.robot(1).start();
    enter(scene, 50);
    expect(scene.broken).toBeNull();
  });
});

describe('S5', () => {
  test('is violated by two votes in an epoch', () => {
    scene.vote(1, 2, 50);
    scene.vote(1, 3, 50);
    expect(scene.broken).toBe('S5');
    expect(scene.what).toMatchInlineSnapshot(`"r1 voted for both r2 and r3 in epoch 50"`);
  });

  test('is violated by a claim after a vote for another', () => {
    scene.vote(1, 2, 50);
    scene.say(scene.robot(1), { kind: 'claim', epoch: 50 });
    expect(scene.broken).toBe('S5');
  });

  test.each<[string, (scene: Scene) => void]>([
    ['votes', (scene) => scene.vote(1, 2, 50)],
    ['claims', (scene) => scene.say(scene.robot(1), { kind: 'claim', epoch: 50 })],
    ['admits', (scene) => scene.emitAdmitted(scene.robot(1), at(1))],
  ])('is violated by a member that has lost its disk and %s', (_, speak) => {
    scene.vote(1, 3, 49);
    scene.robot(1).disk.wipe();
    speak(scene);
    expect(scene.broken).toBe('S5');
    expect(scene.what).toMatchSnapshot();
  });

  describe('after witnesses have lost their disks', () => {
    const HELLO = { kind: 'hello', nonce: 7, disk: 100, offPad: false } as const;

    function forgottenBy(count: number): Scene {
      const scene = new Scene();
      for (const witness of [...scene.robots.slice(1), scene.pad])
        scene.receive(witness, scene.robot(1), HELLO);
      for (const witness of scene.robots.slice(1, 1 + count)) {
        witness.loseDisk();
        witness.start();
      }
      scene.vote(1, 3, 49);
      return scene;
    }

    test.each([
      [3, 0, null],
      [2, 0, 'S5'],
      [3, 1, 'S5'],
    ])(
      'judges a vote if %i of 4 did, and %i then received its HELLO: %s',
      (count, told, broken) => {
        const scene = forgottenBy(count);
        if (told) scene.receive(scene.robot(2), scene.robot(1), HELLO);
        scene.robot(1).disk.wipe();
        scene.vote(1, 2, 50);
        expect(scene.broken).toBe(broken);
        expect(scene.stage.swarm.exceptions['disk-forgotten']).toBe(broken ? undefined : 1);
      },
    );
  });

  test('holds if a robot lost its disk before it became a member', () => {
    scene.robot(1).disk.wipe();
    scene.vote(1, 2, 50);
    scene.emitAdmitted(scene.robot(1), at(1));
    expect(scene.broken).toBeNull();
  });

  test('holds for the same vote again, other epochs, and a pad with a new disk', () => {
    scene.vote(1, 2, 50);
    scene.vote(1, 2, 50);
    scene.vote(1, 3, 51);
    scene.vote(2, 3, 50);
    scene.say(scene.robot(3), { kind: 'claim', epoch: 50 });
    scene.vote(3, 3, 50);
    scene.pad.disk.wipe();
    scene.emitAdmitted(scene.pad, at(1));
    expect(scene.broken).toBeNull();
  });

  test('is violated by a reused boot number, unless the disk was lost', () => {
    const restarted = (): Scene => {
      const scene = new Scene();
      scene.say(scene.robot(1), { kind: 'welcome', answers: [] }, 4);
      scene.robot(1).crash('fault', false);
      scene.robot(1).start();
      return scene;
    };
    const scene = restarted();
    scene.say(scene.robot(1), { kind: 'welcome', answers: [] }, 4);
    expect(scene.broken).toBe('S5');
    expect(scene.what).toMatchInlineSnapshot(`"r1 reused boot number 4 after a restart"`);
    const rising = restarted();
    rising.say(rising.robot(1), { kind: 'welcome', answers: [] }, 5);
    const wiped = restarted();
    wiped.robot(1).disk.wipe();
    wiped.say(wiped.robot(1), { kind: 'welcome', answers: [] }, 1);
    expect([rising.broken, wiped.broken]).toEqual([null, null]);
  });
});
