/** Updates, holds, new levels and new cards in a running swarm. */

import { describe, expect, test } from 'vitest';
import type { Host } from '../../sim/world/host.ts';
import type { Verb } from '../../src/roles/index.ts';
import { sampled } from '../support/campaign.ts';
import { DRIVE_MS, EXPIRY_MS, GUARDS, makeLab, phaseOf } from './lab.ts';

sampled(describe).each(GUARDS)('an update of a docked robot, with guard %s', (guard) => {
  function update(lab: ReturnType<typeof makeLab>, robot: Host, forMs = 10_000): void {
    robot.stop('update', true);
    lab.run(forMs);
    robot.start();
    lab.run(2000);
  }

  test.each(['r1', 'r3'] as const)('%s keeps charging, and the waiting robot follows', (id) => {
    const lab = makeLab({ guard, hasSensor: true });
    lab.dock(lab[id]);
    lab.r2.command('charge');
    lab.swarm.observers.push({ onPadCommand: (_, { on }) => on || lab.moves.push('power off') });
    for (let times = 0; times < 2; times += 1) {
      update(lab, lab[id]);
      expect(phaseOf(lab[id])).toBe('charging');
    }
    lab.run(EXPIRY_MS);
    expect([...lab.moves, ...lab.raised]).toEqual([]);
    lab[id].command('release');
    lab.run(5000);
    expect(phaseOf(lab.r2)).toBe('approaching');
  });

  test('the charge continues if all other members restart too', () => {
    const lab = makeLab({ guard, pads: 2 });
    lab.dock(lab.r3);
    lab.r3.stop('update', true);
    lab.run(1000);
    lab.reboot(...lab.swarm.processes);
    expect(phaseOf(lab.r3)).toBe('charging');
    expect(lab.moves).toEqual([]);
  });

  test('a lone robot replaces the token that it lost', () => {
    const lab = makeLab({ guard, robots: 1 });
    lab.dock(lab.r1);
    update(lab, lab.r1);
    expect(phaseOf(lab.r1)).toBe('charging');
    lab.r1.command('release');
    lab.run(3000);
    lab.r1.command('charge');
    lab.run(3000);
    expect(phaseOf(lab.r1)).toBe('approaching');
  });

  test('a robot that returns after its lease undocks before the next one is admitted', () => {
    const lab = makeLab({ guard });
    lab.dock(lab.r1);
    lab.r2.command('charge');
    update(lab, lab.r1, EXPIRY_MS);
    lab.run(5000);
    expect(lab.moves).toEqual(['r1 leave', 'r2 approach']);
  });

  // Reduced from seed 55135 of `--faults all,updates`.
  test('a robot that restarts out of range leaves before its previous lease ends', () => {
    const lab = makeLab({ guard, hasSensor: true });
    lab.dock(lab.r1);
    lab.r2.command('charge');
    for (const { index } of lab.swarm.processes.slice(1)) lab.swarm.air.setLink(0, index, false);
    update(lab, lab.r1, 100_000);
    lab.run(80_000);
    expect(lab.moves[0]).toBe('r1 leave');
    lab.run(EXPIRY_MS);
    // The acceptors cannot learn of the departure.
    expect(lab.moves).not.toContain('r2 approach');
  });

  test('a later crash does not reuse the kept lease', () => {
    const lab = makeLab({ guard });
    lab.dock(lab.r1);
    update(lab, lab.r1);
    lab.reboot(lab.r1);
    expect(lab.moves[0]).toBe('r1 leave');
  });
});

describe('a hold', () => {
  test('survives restarts until resume, and even a critical robot does not drive', () => {
    const lab = makeLab();
    lab.r1.command('hold');
    lab.carryAway(lab.r1, 8);
    lab.reboot(lab.r1);
    lab.reboot(lab.r1);
    expect(lab.moves).toEqual([]);
    lab.r1.command('resume');
    lab.reboot(lab.r1);
    expect(lab.r1.role!.describe()).toMatchObject({ held: false, phase: 'approaching' });
  });

  test.each(['resume', 'release', 'charge'] as const)(
    'keeps a robot that starts on a pad there until %s',
    (verb) => {
      const lab = makeLab();
      lab.dock(lab.r1);
      lab.r1.command('hold');
      lab.r2.command('charge');
      lab.reboot(lab.r1);
      lab.run(EXPIRY_MS);
      expect(lab.moves).toEqual([]);
      expect(lab.alarms()).toMatchObject([{ code: 'held-on-pad', pad: 'p1' }]);
      lab.r1.command(verb);
      lab.run(DRIVE_MS);
      expect(lab.moves).toEqual(['r1 leave', 'r2 approach']);
      expect(lab.alarms()).toEqual([]);
    },
  );

  test.each<[string, Verb[], number, boolean]>([
    ['of a shutdown ends', ['quiesce', 'quiesce'], 1000, false],
    ['before a shutdown lasts', ['hold', 'quiesce'], 1000, true],
    ['before a bare stop lasts', ['hold'], 60_000, true],
  ])('%s', (_, verbs, beforeStopMs, held) => {
    const lab = makeLab();
    for (const verb of verbs) lab.r1.command(verb);
    lab.run(beforeStopMs);
    expect(lab.r1.role!.describe().held).toBe(true);
    lab.r1.shutDown();
    lab.reboot(lab.r1);
    expect(lab.r1.role!.describe().held).toBe(held);
  });
});

test('new levels apply to a working robot and to a running charge', () => {
  const { r1, run, moves } = makeLab();
  r1.driver!.feed({ type: 'charging', charging: { ...r1.charging, requestBelow: 70 } });
  run(DRIVE_MS);
  expect(phaseOf(r1)).toBe('charging');
  r1.driver!.feed({ type: 'charging', charging: { ...r1.charging, chargeTo: 50 } });
  run(DRIVE_MS);
  expect(moves).toEqual(['r1 approach', 'r1 leave']);
});

describe('the membership alarm', () => {
  test('of a robot with a new card lasts until the robot is replaced', () => {
    const lab = makeLab();
    lab.r1.loseDisk();
    for (let times = 0; times < 2; times += 1) {
      lab.reboot(lab.r1);
      expect(lab.alarms()).toMatchObject([{ code: 'state-lost' }]);
    }
    lab.r3.command('member', undefined, { how: 'replace', id: 'r1' });
    lab.run(5000);
    expect(lab.alarms()).toEqual([]);
  });

  test('of a new robot lasts until it is added, and does not return when it is removed', () => {
    const lab = makeLab({ robots: 4, late: 1 });
    const r4 = lab.swarm.hostOf('r4')!;
    expect(lab.raised).toEqual([]);
    lab.run(DRIVE_MS);
    expect(lab.alarms()).toMatchObject([{ code: 'not-a-member' }]);
    lab.r3.command('member', undefined, { how: 'add', id: 'r4', place: r4.index, rank: 0 });
    lab.run(5000);
    expect(lab.alarms()).toEqual([]);
    lab.r3.command('member', undefined, { how: 'remove', id: 'r4' });
    lab.reboot(r4);
    expect(r4.role!.describe().member).toBe(false);
    expect(lab.alarms()).toEqual([]);
  });

  // Reduced from seed 80885 of `--faults everything`.
  test('of a robot that missed its addition ends without a leader, and the robot charges', () => {
    const lab = makeLab({ robots: 4, late: 1 });
    const r4 = lab.swarm.hostOf('r4')!;
    r4.crash('switched off', false);
    lab.r3.command('member', undefined, { how: 'add', id: 'r4', place: r4.index, rank: 0 });
    lab.run(5000);
    for (const robot of [lab.r1, lab.r2, lab.r3]) robot.crash('switched off', false);
    r4.start();
    r4.command('charge');
    lab.run(EXPIRY_MS);
    expect([phaseOf(r4), r4.role!.describe().alarms]).toEqual(['charging', undefined]);
  });

  test('is not raised by a visitor, even with a new card', () => {
    const lab = makeLab({ robots: 4, visitors: 1 });
    const r4 = lab.swarm.hostOf('r4')!;
    r4.loseDisk();
    lab.reboot(r4);
    expect(r4.role!.describe().standing).toBe('outsider');
    expect(lab.raised).toEqual([]);
  });
});
