/** How often a hand-over flushes the cards (docs/protocol.md, "Saves in a hand-over"). */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { notesOf } from '../../src/protocol/index.ts';
import { DRIVE_MS, makeLab, phaseOf } from './lab.ts';

/** r1 charges, and r2 waits behind it. */
function makeQueue(options: Parameters<typeof makeLab>[0] = {}) {
  const lab = makeLab({ padRelays: false, ...options });
  const { swarm, r1, r2, run, dock } = lab;
  const pad = swarm.padControllers[0]!;
  dock(r1);
  r2.command('charge');
  run(1000);
  return {
    ...lab,
    pad,
    /** The robots that the pad would find in its record after a power cut. */
    stored: () =>
      Object.values(notesOf(pad.disk.stored(nodeCrypto)!).dockings!)
        .filter(({ hasLeft }) => !hasLeft)
        .map(({ robot }) => swarm.names[robot]),
    /** Ends the turn of r1, and runs until its TOKEN has arrived. */
    passToken(): void {
      let hasArrived = false;
      swarm.observers.push({
        onTake(host, { message }) {
          hasArrived ||= host === pad && message.kind === 'token';
        },
      });
      r1.command('release');
      swarm.schedule.run(swarm.schedule.nowMs + DRIVE_MS, () => hasArrived);
      expect(hasArrived).toBe(true);
    },
  };
}

test.each(['controller', 'hub'] as const)(
  'with guard: %s, one flush of the pad lies between TOKEN and ADMIT, and covers both robots',
  (guard) => {
    const { swarm, pad, run, stored, passToken } = makeQueue({ guard });
    const admits: unknown[] = [];
    const before = pad.disk.flushes;
    swarm.observers.push({
      onSay(host, message) {
        if (host === pad && message.kind === 'admit' && !message.isDocked)
          admits.push([pad.disk.flushes - before, stored()]);
      },
    });
    passToken();
    run(100);
    expect(admits).toEqual([[1, ['r2']]]);
  },
);

test.each([
  ['controller', { r1: 0, r2: 1, r3: 0, p1: 2 }],
  ['hub', { r1: 3, r2: 3, r3: 2, p1: 2 }],
] as const)('with guard: %s, a hand-over costs these flushes', (guard, expected) => {
  const { swarm, r2, run, passToken } = makeQueue({ guard });
  const before = swarm.processes.map(({ disk }) => disk.flushes);
  passToken();
  run(DRIVE_MS);
  expect(phaseOf(r2)).toBe('charging');
  const flushes = swarm.processes.map(({ name, disk }, at) => [name, disk.flushes - before[at]!]);
  expect(Object.fromEntries(flushes)).toEqual(expected);
});

test('the departure is saved within a heartbeat if the next robot never enters', () => {
  const { swarm, r2, run, stored, passToken } = makeQueue();
  r2.freeze();
  passToken();
  expect(stored()).toEqual(['r1']);
  run(swarm.options.timing.beatMs + 10);
  expect(stored()).toEqual([]);
});

test('a pad that stops during a hand-over saves the departure first', () => {
  const { r2, pad, run, stored, passToken } = makeQueue();
  r2.freeze();
  passToken();
  pad.stop('update');
  run(100);
  expect(stored()).toEqual([]);
});

test('a pad that loses power before that save asks the robot, and needs no person', () => {
  const { pad, moves, raised, run, stored, passToken } = makeQueue();
  passToken();
  pad.crash('fault', false);
  expect(stored()).toEqual(['r1']);
  run(1000);
  pad.start();
  run(20_000);
  expect(moves).toContain('r2 approach');
  expect(raised).not.toContain('robot-left-on-pad');
});

test('a promise does not overtake the deferred save', () => {
  const { swarm, r2, pad, run, passToken } = makeQueue();
  const pending: number[] = [];
  swarm.observers.push({
    onSay(host, { kind }) {
      const { acceptors } = pad.disk.stored(nodeCrypto)!;
      if (host === pad && kind === 'refuse') pending.push(acceptors[0]!.docked ? 1 : 0);
    },
  });
  pad.command('drain');
  r2.freeze();
  passToken();
  swarm.robots[2]!.command('charge');
  run(100);
  expect(pending).toEqual([0]);
});
