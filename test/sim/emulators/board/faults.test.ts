/** What commands do to the world: each is felt, and each can be taken back. */
import { describe, expect, test } from 'vitest';
import {
  type Names,
  parseCommand,
  type WorldCommand,
} from '../../../../sim/emulators/board/commands.ts';
import { applyWorldCommand } from '../../../../sim/emulators/board/faults.ts';
import { padBoard, robotBoard, Scene } from './stage.ts';

function sceneOf(robot = 'robot-uno') {
  const scene = new Scene({
    robots: { r1: robotBoard(robot) },
    pads: { p1: padBoard() },
    bodies: { robots: ['r2'], pads: ['p2'] },
    speed: 600,
  });
  const { world } = scene.roster;
  const names: Names = {
    robots: ['r1', 'r2'],
    pads: ['p1', 'p2'],
    everybody: ['r1', 'r2', 'p1', 'p2'],
    boards: ['r1', 'p1'],
    switches: ['p2'],
  };
  const type = (line: string) =>
    applyWorldCommand(parseCommand(line, names) as WorldCommand, scene.roster);
  const pass = (ms: number) => world.advance(world.nowMs + ms);
  const drive = (id: string, power: number) => {
    scene.robot(id).drive(power, power, world.nowMs);
    world.settle();
  };
  return { scene, world, type, pass, drive, robot: scene.robot('r1'), pad: scene.pad('p1') };
}

test('put and take move a robot, and a pad holds only one', () => {
  const { type, robot, scene } = sceneOf();
  expect(type('put r1 p1')).toMatchInlineSnapshot(`"r1 is on p1"`);
  expect(robot.track.touches).toBe('p1');
  expect(() => type('put r2 p1')).toThrowErrorMatchingInlineSnapshot(
    `[Error: p1 is occupied by r1; remove it first with: take r1]`,
  );
  expect(type('put r2 p2')).toMatchInlineSnapshot(`"r2 is on p2"`);
  expect(type('put r1 p1')).toMatchInlineSnapshot(`"r1 is on p1"`);
  expect(type('take r1')).toMatchInlineSnapshot(`"r1 is off the pad and back at work"`);
  expect(robot.track.touches).toBe(null);
  expect(type('put r2 p1')).toMatchInlineSnapshot(`"r2 is on p1"`);
  expect(scene.of('contact').map(({ board, closed }) => `${board} ${closed}`)).toEqual([
    'p1 true',
    'r1 true',
    'p2 true',
    'r2 true',
    'p1 false',
    'r1 false',
    'p1 true',
    'p2 false',
  ]);
});

test('power switches off a pad without a board, which starts powered', () => {
  const { type, pass, scene } = sceneOf();
  pass(50);
  type('put r2 p2');
  expect(type('power p2 off')).toMatchInlineSnapshot(`"p2 is switched off"`);
  pass(50);
  expect(type('power p2 on')).toMatchInlineSnapshot(`"p2 is switched on"`);
  pass(50);
  expect(scene.of('charging').map(({ board, on }) => `${board} ${on}`)).toEqual([
    'r2 true',
    'r2 false',
    'r2 true',
  ]);
});

test('a welded relay powers the pad until it is repaired', () => {
  const { type, pad, scene } = sceneOf();
  expect(type('relay p1 welded')).toMatchInlineSnapshot(`"the relay of p1 is welded"`);
  expect(pad.relay.isClosed).toBe(true);
  expect(type('relay p1 ok')).toMatchInlineSnapshot(`"the relay of p1 is working normally"`);
  expect(scene.of('relay').map(({ closed }) => closed)).toEqual([true, false]);
  type('relay p1 dead');
  pad.relay.energise(true, 0);
  expect(pad.relay.isClosed).toBe(false);
});

test('contact and feedback set the defects of contacts and relays', () => {
  const { type, world, robot, pad } = sceneOf();
  type('contact r1 closed');
  expect(robot.dock.isClosed(world.nowMs)).toBe(true);
  expect(pad.contact.isClosed(world.nowMs)).toBe(false);
  type('contact p1 closed');
  expect(pad.contact.isClosed(world.nowMs)).toBe(true);
  type('feedback p1 closed');
  expect(pad.feedback.isClosed(world.nowMs)).toBe(true);
  for (const line of ['contact r1 ok', 'contact p1 ok', 'feedback p1 ok']) type(line);
  expect([robot.dock, pad.contact, pad.feedback].map(({ fault }) => fault)).toEqual([
    null,
    null,
    null,
  ]);
});

test('amps forces a current regardless of the load', () => {
  const { type, world, pad, pass } = sceneOf();
  type('put r1 p1');
  type('relay p1 welded');
  const normal = world.padAmps(pad);
  expect(type('amps p1 4.5')).toMatchInlineSnapshot(`"p1 supplies 4.5 A while it is powered"`);
  expect(world.padAmps(pad)).toBe(4.5);
  type('amps p1 0.01');
  expect(world.padAmps(pad)).toBeCloseTo(0.01);
  expect(type('amps p1 ok')).toMatchInlineSnapshot(`"p1 supplies its normal charging current"`);
  expect(world.padAmps(pad)).toBeCloseTo(normal);
  pass(10);
});

describe('battery', () => {
  test('sets the charge and the sensor defect', () => {
    const { type, robot } = sceneOf();
    expect(type('charge r1 40')).toMatchInlineSnapshot(`"the battery of r1 is at 40 %"`);
    expect(robot.battery.charge).toBe(0.4);
    expect(type('battery r1 off')).toMatchInlineSnapshot(`"the battery sensor of r1 is off"`);
    expect(type('battery r1 ok')).toMatchInlineSnapshot(
      `"the battery sensor of r1 is working normally"`,
    );
    expect(() => type('battery r2 off')).toThrowErrorMatchingInlineSnapshot(
      `[Error: r2 has no battery sensor because it has no virtual board]`,
    );
  });

  test('disconnects an INA219 only on a board that has one', () => {
    const { type, scene } = sceneOf('robot-uno-ina219');
    const { devices } = scene.roster.wirings.get('r1')!;
    expect([...devices.keys()]).toEqual([0x40]);
    expect(type('ina219 r1 absent')).toMatchInlineSnapshot(`"the INA219 of r1 is disconnected"`);
    expect(devices.size).toBe(0);
    expect(type('ina219 r1 ok')).toMatchInlineSnapshot(`"the INA219 of r1 is connected"`);
    expect(devices.size).toBe(1);
    expect(() => type('ina219 p1 absent')).toThrowErrorMatchingInlineSnapshot(
      `[Error: the board of p1 has no INA219]`,
    );
    expect(() => sceneOf().type('ina219 r1 absent')).toThrowErrorMatchingInlineSnapshot(
      `[Error: the board of r1 has no INA219]`,
    );
  });
});

test('miss fails a number of dockings, and aim selects the pad', () => {
  const { type, pass, drive, robot, scene } = sceneOf();
  expect(type('miss r1 2')).toMatchInlineSnapshot(
    `"r1 will miss the contacts on its next 2 approaches"`,
  );
  expect(type('aim r1 p2')).toMatchInlineSnapshot(`"r1 will drive to p2"`);
  for (let tries = 0; tries < 3; tries += 1) {
    drive('r1', 0.6);
    pass(4000);
    if (tries < 2) drive('r1', -0.6);
    pass(500);
  }
  expect(scene.of('stand').map(({ at, pad }) => `${at} ${pad}`)).toEqual([
    'beside p2',
    'outside null',
    'beside p2',
    'outside null',
    'pad p2',
  ]);
  expect(robot.track.touches).toBe('p2');
  expect(type('aim r1 any')).toMatchInlineSnapshot(`"r1 will drive to the first free pad"`);
  expect(robot.aim).toBe(null);
});
