/** A simulated program knows only what docs/reference/python.md says that the module knows. */
import { expect, test } from 'vitest';
import { robotBodyOf } from '../../../sim/world/body.ts';
import type { ProgramKind } from '../../../sim/world/fleet.ts';
import { WIFI_TIMING } from '../../../src/radio/timing.ts';
import { DRIVE_MS, makeLab } from '../lab.ts';

function makeFloor(program: ProgramKind, pads = 1) {
  const lab = makeLab({
    timing: WIFI_TIMING,
    padRelays: false,
    program,
    pads,
  });
  const { r1 } = lab;
  return { ...lab, body: robotBodyOf(r1)!, report: () => r1.program!.adapter.report() };
}

test('without sensors, a carried robot keeps its place, also across a restart', () => {
  const { dock, r1, carryAway, run, reboot, report } = makeFloor({ sensors: [] });
  dock(r1);
  carryAway(r1);
  run(5000);
  expect(report().place).toBe('docked');
  r1.command('hold');
  reboot(r1);
  expect([report().place, r1.program!.seemsDocked]).toEqual(['docked', true]);
});

test.each([
  [[], 'away', undefined],
  [['contacts'], 'docked', undefined],
  [['contacts', 'pad'], 'docked', 1],
] as const)('with the sensors %j, a robot that is put on p2 reports %s', (sensors, place, pad) => {
  const { body, run, report } = makeFloor({ sensors }, 2);
  body.putOnPad(1);
  run(100);
  expect([report().place, report().pad]).toEqual([place, pad]);
});

test.each([
  [[], 'leaving'],
  [['lane'], 'away'],
] as const)(
  'with the sensors %j, a robot that jams short of the lane ends up %s',
  (sensors, place) => {
    const { swarm, r1, body, run, report } = makeFloor({ sensors });
    r1.command('charge');
    run(15_000);
    body.setDefects({ isJammed: true });
    run(DRIVE_MS);
    expect([report().place, swarm.robotsInTheWay(0)]).toEqual(['approaching', []]);
    r1.command('release');
    run(5000);
    expect(report().place).toBe(place);
  },
);

test.each([
  [{ sensors: [] }, 'away'],
  [{ sensors: ['contacts'] }, 'docked'],
  [{ sensors: [], ignoresMoved: true }, 'docked'],
] as const)('after moved, the docked program %j remembers that it is %s', (program, place) => {
  const { dock, r1, run } = makeFloor(program);
  dock(r1);
  r1.program!.adapter.command({ do: 'stop', moved: true });
  run(10);
  expect(r1.disk.programPlace).toBe(place);
});
