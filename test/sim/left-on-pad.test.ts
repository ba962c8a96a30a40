/** A robot is switched off while it is docked. */

import { describe, expect, test } from 'vitest';
import { CALM } from '../../sim/air/impairments.ts';
import { LinkCuts } from '../../sim/faults/cuts.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import { sampled } from '../support/campaign.ts';
import { DRIVE_MS, EXPIRY_MS, GUARDS, makeLab } from './lab.ts';

const ALARM = { code: 'robot-left-on-pad', robot: 'r1', pad: 'p1' };

function switchOff(options: Parameters<typeof makeLab>[0]) {
  const lab = makeLab(options);
  lab.dock(lab.r1);
  lab.r1.crash('fault', false);
  return { ...lab, others: lab.swarm.processes.filter(({ alive }) => alive) };
}

sampled(describe).each(GUARDS)('guard %s', (guard) => {
  test('others wait through power cuts, until an operator declares the robot moved', () => {
    const lab = switchOff({ guard });
    for (const waitMs of [EXPIRY_MS, DRIVE_MS]) {
      lab.reboot(...lab.others);
      lab.r2.command('charge');
      lab.run(waitMs);
      expect(lab.alarms()).toMatchObject([ALARM]);
      expect(lab.r2.role!.describe().waiting).toMatchObject({ reason: 'pad-blocked' });
    }
    lab.carryAway(lab.r1);
    lab.declareMoved(lab.r1);
    lab.reboot(...lab.others);
    expect(lab.alarms()).toEqual([]);
    lab.dock(lab.r2);
  });

  test.each([
    ['is still docked', false, false],
    ['was carried away', true, false],
    ['was carried away and has a new card', true, true],
  ])('the pad is free again after a start of the robot that %s', (_, isCarried, hasNewCard) => {
    const lab = switchOff({ guard });
    lab.run(EXPIRY_MS);
    if (isCarried) lab.carryAway(lab.r1);
    if (hasNewCard) lab.r1.loseDisk();
    lab.r1.start();
    lab.r1.command('quiesce');
    lab.run(15_000);
    expect(lab.alarms().map(({ code }) => code)).toEqual(hasNewCard ? ['state-lost'] : []);
    lab.dock(lab.r2);
  });

  test('the pad asks a robot that left during an outage, and needs no operator', () => {
    const lab = makeLab({ guard });
    lab.dock(lab.r1);
    lab.r1.command('hold');
    lab.swarm.air.impairments = { ...CALM, loss: 1 };
    lab.r1.command('release');
    lab.run(EXPIRY_MS + DRIVE_MS);
    lab.swarm.air.impairments = { ...CALM };
    lab.run(15_000);
    expect(lab.alarms()).toEqual([]);
    lab.dock(lab.r2);
  });

  test.each([0, 30_000, EXPIRY_MS])('a plain release after %i ms clears no robot', (afterMs) => {
    const lab = switchOff({ guard });
    lab.run(afterMs);
    lab.release();
    lab.reboot(...lab.others);
    lab.r2.command('charge');
    lab.run(EXPIRY_MS);
    expect([lab.alarms(), lab.moves]).toMatchObject([[ALARM], []]);
  });

  test('the alarm is raised once while the leader replaces the token', () => {
    const lab = switchOff({ guard });
    lab.r3.command('charge');
    lab.run(EXPIRY_MS + DRIVE_MS);
    expect(lab.raised).toEqual([ALARM.code]);
  });

  test('a robot that already waits for the pad moves to another one', () => {
    const lab = switchOff({ guard, pads: 2 });
    const other = 1 - lab.r1.body!.onPad!;
    lab.dock(lab.r2);
    for (const host of lab.others) host.command('drain', other);
    lab.r3.command('charge');
    lab.run(10_000);
    for (const host of lab.others) host.command('resume', other);
    expect(lab.r3.role!.describe().waiting).toMatchObject({ pad: `p${2 - other}` });
    lab.run(EXPIRY_MS);
    expect(lab.moves).toEqual([]);
  });

  test('robots prefer a busy pad', () => {
    const lab = switchOff({ guard, pads: 2 });
    lab.run(EXPIRY_MS);
    lab.dock(lab.r2);
    lab.r3.command('charge');
    lab.run(DRIVE_MS);
    expect(lab.moves).toEqual([]);
    expect(lab.r3.role!.describe().waiting).toMatchObject({ pad: `p${2 - lab.r1.body!.onPad!}` });
  });
});

test('when a contact sensor opens, the alarm lasts until the robot is declared moved', () => {
  const lab = switchOff({ hasSensor: true });
  lab.run(EXPIRY_MS);
  expect(lab.alarms()).toMatchObject([{ code: 'pad-blocked' }, ALARM]);
  lab.carryAway(lab.r1);
  lab.run(EXPIRY_MS);
  expect(lab.alarms()).toMatchObject([ALARM]);
  lab.declareMoved(lab.r1);
  expect(lab.alarms()).toEqual([]);
  lab.dock(lab.r2);
});

test('a plug that measures no load does not show that the pad is clear', () => {
  const lab = switchOff({});
  const report = { contact: false, byPower: true, fault: null, alarm: null };
  lab.swarm.padControllers[0]!.driver!.feed({ type: 'pad-body', report });
  lab.run(EXPIRY_MS);
  expect(lab.alarms()).toMatchObject([ALARM]);
});

test('a robot that missed a statement at a passive pad learns of it', () => {
  const lab = switchOff({ guard: 'robots', robots: 5 });
  const highest = lab.swarm.robots.at(-1)!;
  lab.run(EXPIRY_MS);
  highest.crash('fault', false);
  lab.run(20_000);
  expect(lab.alarms()).toMatchObject([ALARM]);
  lab.carryAway(lab.r1);
  lab.declareMoved(lab.r1);
  lab.reboot(highest);
  expect(highest.role!.describe().leader).toBe(highest.name);
  expect(lab.alarms()).toEqual([]);
});

test('a robot without a majority reports the passive pad itself', () => {
  const lab = switchOff({ guard: 'robots', robots: 2 });
  lab.reboot(lab.r2);
  lab.run(EXPIRY_MS);
  expect(lab.alarms()).toMatchObject([ALARM]);
});

test.each([
  ['running', false],
  ['switched off', true],
])('a guard that is added again learns of a departure while it was out and %s', (_, isOff) => {
  const lab = makeLab({ guard: 'robots' });
  const { r1, r2, r3 } = lab;
  lab.dock(r1);
  r3.command('member', undefined, { how: 'remove', id: 'r2' });
  lab.run(EXPIRY_MS);
  if (isOff) r2.crash('switched off', false);
  r1.command('release');
  lab.run(EXPIRY_MS);
  r2.start();
  lab.run(20_000);
  r3.command('member', undefined, { how: 'add', id: 'r2', place: r2.index, rank: 9 });
  lab.run(2 * EXPIRY_MS);
  expect(r2.role!.describe().leader).toBe('r2');
  expect(lab.raised).toEqual([]);
});

test('a guard that missed a whole visit does not believe one that missed only its end', () => {
  const lab = makeLab({ guard: 'robots', robots: 5 });
  const change = (how: 'add' | 'remove', place: number, rank = 0) => {
    const order = { id: `r${place + 1}`, how, place, rank };
    for (const robot of lab.swarm.robots) robot.command('member', undefined, order);
    lab.run(2 * EXPIRY_MS);
  };
  change('remove', 1);
  lab.dock(lab.r1);
  change('remove', 2);
  lab.r3.crash('switched off', false);
  lab.r1.command('release');
  change('add', 1, 9);
  lab.r3.start();
  lab.run(20_000);
  change('add', 2, 3);
  expect([lab.swarm.members.version, lab.r2.role!.describe().leader]).toEqual([4, 'r2']);
  expect(lab.raised).not.toContain('robot-left-on-pad');
});

test.each([
  ['has left', false, []],
  ['is still there', true, [ALARM.code]],
])('the leader hears late of a robot without a turn that %s', (_, stays, alarms) => {
  const lab = makeLab({ guard: 'robots', robots: 5 });
  const { r1, r2, swarm } = lab;
  const cuts = new LinkCuts(swarm.air, swarm.hosts.length);
  const separate = (...hosts: Host[]) => {
    const isInside = (station: number) => hosts.some((host) => host.station === station);
    return cuts.cut((from, to) => isInside(from) !== isInside(to));
  };
  r1.command('hold');
  const joinBoth = separate(r1, r2);
  robotBodyOf(r1)!.putOnPad(0, { namesPad: true });
  lab.run(5000);
  const joinWitness = separate(r2);
  if (stays) r1.crash('switched off', false);
  else lab.carryAway(r1);
  lab.run(2 * EXPIRY_MS);
  joinBoth();
  lab.run(EXPIRY_MS);
  lab.raised.length = 0;
  joinWitness();
  lab.run(EXPIRY_MS);
  expect(lab.raised.filter((code) => code === ALARM.code)).toEqual(alarms);
});

test('the only voter reports no-majority if the robot that it is adding goes off', () => {
  const { r1, r2, run, reboot, raised } = makeLab({ guard: 'robots', robots: 2, late: 1 });
  r2.crash('switched off', false);
  r1.command('member', undefined, { how: 'add', id: 'r2', place: r2.index, rank: 2 });
  reboot(r1);
  run(EXPIRY_MS);
  expect(raised).toEqual(['no-majority']);
});
