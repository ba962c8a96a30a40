/** A pad that has woken a robot stays closed until that robot reports, or a person names it. */
import { describe, expect, test } from 'vitest';
import { robotBodyOf } from '../../sim/world/body.ts';
import { WAKE_MS } from '../../src/roles/pad/pad.ts';
import { DRIVE_MS, EXPIRY_MS, makeLab, phaseOf } from './lab.ts';

function makeWake(options: Parameters<typeof makeLab>[0]) {
  const lab = makeLab(options);
  const { swarm, r1, run } = lab;
  const pad = swarm.padControllers[0]!;
  r1.crash('fault', false);
  robotBodyOf(r1)!.putOnPad(0);
  return {
    ...lab,
    pad,
    wake(): void {
      pad.command('charge');
      run(100);
      expect(pad.role!.describe().waking).toBe(true);
    },
  };
}

const ENDS: Record<string, (lab: ReturnType<typeof makeWake>) => void> = {
  'its ten minutes': ({ run }) => run(WAKE_MS),
  'a restart of the pad': ({ reboot, pad }) => reboot(pad),
  'a release': ({ pad }) => pad.command('release', 0),
  'a hold'({ pad, run }) {
    pad.command('hold', 0);
    run(5000);
    pad.command('resume', 0);
  },
};

describe.each(['controller', 'hub'] as const)('with the guard %s', (guard) => {
  test.each(Object.entries(ENDS))('a robot that does not start outlasts %s', (_, end) => {
    const lab = makeWake({ guard });
    lab.wake();
    end(lab);
    expect(lab.isNextSent(EXPIRY_MS)).toBe(false);
    expect(lab.alarms()).toContainEqual(
      expect.objectContaining({ code: 'robot-left-on-pad', robot: 'r1' }),
    );
    lab.carryAway(lab.r1);
    lab.pad.command('release', 0, { moved: 'r1' });
    expect(lab.isNextSent(30_000)).toBe(true);
  });

  test('a wake raises no alarm, moves no other robot, and ends with a statement', () => {
    const lab = makeWake({ guard, minimalPrograms: true });
    lab.wake();
    lab.run(EXPIRY_MS);
    expect([lab.raised, lab.moves]).toEqual([[], []]);
    lab.carryAway(lab.r1);
    lab.pad.command('release', 0, { moved: 'r1' });
    expect(lab.isNextSent(30_000)).toBe(true);
  });

  test.each([
    { isDeclared: true, percent: 60 },
    { isDeclared: false, percent: 60 },
    { isDeclared: false, percent: 8 },
  ])('a robot that only remembers the pad clears no other (%j)', ({ isDeclared, percent }) => {
    const lab = makeLab({ guard, padRelays: false, program: { sensors: [] } });
    const { r1, r2, r3, run, carryAway, swarm } = lab;
    lab.dock(r3);
    r3.crash('fault', false);
    carryAway(r3, percent);
    if (isDeclared) lab.declareMoved(r3);
    run(EXPIRY_MS);
    r1.crash('fault', false);
    robotBodyOf(r1)!.putOnPad(0);
    swarm.padControllers[0]!.command('charge');
    run(1000);
    r3.start();
    r2.command('charge');
    run(DRIVE_MS);
    swarm.padControllers[0]!.command('release', 0);
    run(EXPIRY_MS);
    expect(lab.moves.filter((move) => move.endsWith('approach'))).toEqual([]);
  });

  test('the robot that starts charges, although another is switched off', () => {
    const lab = makeWake({ guard, robots: 5 });
    lab.r3.crash('fault', false);
    lab.wake();
    lab.run(DRIVE_MS);
    lab.r1.start();
    lab.r1.command('charge');
    lab.run(2 * DRIVE_MS);
    expect(phaseOf(lab.r1)).toBe('charging');
    expect(lab.raised).not.toContain('robot-left-on-pad');
  });
});

test.each([false, true])('a missed departure clears no woken robot (restart: %s)', (restarts) => {
  const { swarm, r1, r2, run, moves, carryAway, cutOff, reboot } = makeLab({ guard: 'hub' });
  const hub = swarm.padControllers[0]!;
  const restore = cutOff(hub);
  robotBodyOf(r1)!.putOnPad(0);
  run(2000);
  carryAway(r1);
  run(DRIVE_MS);
  r1.crash('fault', false);
  restore();
  robotBodyOf(r1)!.putOnPad(0);
  hub.command('charge');
  if (restarts) reboot(hub);
  else run(WAKE_MS);
  r2.command('charge');
  run(DRIVE_MS);
  expect(moves).not.toContain('r2 approach');
});

test("a robot that senses contacts, but only remembers the pad's name, clears no other", () => {
  const lab = makeLab({ pads: 2, padRelays: false, program: { sensors: ['contacts'] } });
  const { r1, r3, run, swarm } = lab;
  lab.dock(r3);
  const pad = robotBodyOf(r3)!.onPad!;
  r3.stop('update', true);
  run(EXPIRY_MS);
  robotBodyOf(r3)!.putOnPad(1 - pad);
  r1.crash('fault', false);
  robotBodyOf(r1)!.putOnPad(pad);
  swarm.padControllers[pad]!.command('charge');
  run(1000);
  r3.start();
  run(DRIVE_MS);
  swarm.padControllers[pad]!.command('release', pad);
  run(EXPIRY_MS);
  expect(lab.alarms()).toContainEqual(
    expect.objectContaining({ code: 'robot-left-on-pad', robot: 'r1' }),
  );
});
