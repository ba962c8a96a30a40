/** A pad that has woken a robot stays closed until that robot reports, or a person names it. */
import { describe, expect, test } from 'vitest';
import { robotBodyOf } from '../../sim/world/body.ts';
import { WAKE_MS } from '../../src/roles/pad/pad.ts';
import { DRIVE_MS, EXPIRY_MS, makeLab, phaseOf } from './lab.ts';

function makeWake(options: Parameters<typeof makeLab>[0]) {
  const lab = makeLab(options);
  const { swarm, r1, r2, run, moves } = lab;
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
    isNextSent(withinMs: number): boolean {
      r2.command('charge');
      run(withinMs);
      return moves.includes('r2 approach');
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

  test.each([true, false])(
    'a robot that only remembers the pad clears no other (%s)',
    (isDeclared) => {
      const lab = makeLab({ guard, padRelays: false, program: { sensors: [] } });
      const { r1, r2, r3, run, carryAway, swarm } = lab;
      lab.dock(r3);
      r3.crash('fault', false);
      carryAway(r3);
      if (isDeclared) lab.declareMoved(r3);
      run(EXPIRY_MS);
      r1.crash('fault', false);
      robotBodyOf(r1)!.putOnPad(0);
      swarm.padControllers[0]!.command('charge');
      run(1000);
      r3.start();
      r2.command('charge');
      run(EXPIRY_MS);
      expect(lab.moves.filter((move) => move.endsWith('approach'))).toEqual([]);
    },
  );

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

test('a departure that the hub had missed does not clear the robot that it wakes', () => {
  const { swarm, r1, r2, run, moves, carryAway, cutOff } = makeLab({ guard: 'hub' });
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
  run(WAKE_MS);
  r2.command('charge');
  run(DRIVE_MS);
  expect(moves).not.toContain('r2 approach');
});

// A pad that is waking a robot would take this one for it, and clear the others.
test('a robot that has not docked since its start never announces itself on the contacts', () => {
  const { swarm, r1, run, carryAway, dock } = makeLab({ minimalPrograms: true, padRelays: false });
  dock(r1);
  r1.crash('fault', false);
  carryAway(r1);
  const kinds = new Set<string>();
  swarm.observers.push({
    onSay(_, message) {
      if (message.kind === 'present' && message.pads.length > 0 && !message.isGuess)
        kinds.add(message.isInFront ? 'in front' : 'on the contacts');
    },
  });
  r1.start();
  run(20_000);
  expect([...kinds]).toEqual(['in front']);
});
