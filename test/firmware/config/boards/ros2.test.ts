// The dock poses, the dock type and the waiting pose of a ROS 2 robot in swarm.yaml.

import { expect, test } from 'vitest';
import { complaints, type Lines, transcript } from '../complaint.ts';

const { errorOf, load } = complaints();

const POSE = '{ x: 2.5, y: -1, yaw: 1.57 }';
const WAITING = 'waitingPose: { x: 0, y: 2, yaw: 0 }';

const robotWith = (settings: string): Lines => ({
  robots: `robots: [{ id: r1, board: { ros2: "ws://localhost:9090", ${settings} } }]`,
});

test('the settings reach the board', () => {
  const settings = `dockPoses: { p1: ${POSE} }, dockType: wall, detectDocking: false, ${WAITING}`;
  expect(load(robotWith(settings)).boards.get('r1')).toMatchObject({
    dockPoses: { p1: { x: 2.5, y: -1, yaw: 1.57 } },
    dockType: 'wall',
    detectDocking: false,
    waitingPose: { x: 0, y: 2, yaw: 0 },
  });
});

test.each([
  ['dockType: wall', 10_000],
  [WAITING, 20_000],
  [`${WAITING}, leaveMs: 12000`, 12_000],
])('with %s, leaveMs is %i and the lease follows it', (settings, leaveMs) => {
  const { boards, timing } = load(robotWith(settings));
  expect(boards.get('r1')).toMatchObject({ leaveMs });
  expect(timing.leaseMs).toBeGreaterThan(2 * leaveMs);
});

test('each mistake is reported with its location and a fix', () => {
  const mistakes = [
    `dockPoses: { p9: ${POSE} }`,
    `dockPoses: { p1: ${POSE} }, docks: { p1: north }`,
    `dockPoses: ${POSE}`,
    'dockPoses: { p1: [2.5, -1, 0] }',
    'dockPoses: { p1: { x: 2.5, y: -1 } }',
    'dockPoses: { p1: { x: 2.5, y: -1, yaw: 90 } }',
    'waitingPose: { x: .inf, y: 0, yaw: 0 }',
    'waitingPose: { x: 1, y: 0, theta: 0 }',
    `dockPoses: { p1: ${POSE} }, waitingPose: { x: 2.5, y: -1.7, yaw: 0 }`,
    'dockType: ""',
    'detectDocking: never',
  ];
  const errors = transcript(mistakes, (settings) => errorOf(robotWith(settings)));
  const shortLease = errorOf({ ...robotWith(WAITING), timing: 'timing: { leaseMs: 25000 }' });
  expect(`${errors}a lease of 25 s\n${shortLease}\n`).toMatchInlineSnapshot(`
    "
    dockPoses: { p9: { x: 2.5, y: -1, yaw: 1.57 } }
    swarm.yaml:5:75: unknown pad 'p9'; list each dock pose under one of these pad IDs: p1
    dockPoses: { p1: { x: 2.5, y: -1, yaw: 1.57 } }, docks: { p1: north }
    swarm.yaml:5:75: pad p1 has both a dock name and a dock pose; remove it from docks or from dockPoses
    dockPoses: { x: 2.5, y: -1, yaw: 1.57 }
    swarm.yaml has 4 problems
      swarm.yaml:5:69: robots.0.board.dockPoses: each pose must be listed under a pad ID; for example, use dockPoses: { p1: { x: 2.5, y: -1, yaw: 1.57 } }
      swarm.yaml:5:74: robots.0.board.dockPoses.x must be a mapping, but is the number 2.5; for example, use x: { x: 2.5, y: -1, yaw: 1.57 }
      swarm.yaml:5:82: robots.0.board.dockPoses.y must be a mapping, but is the number -1; for example, use y: { x: 2.5, y: -1, yaw: 1.57 }
      swarm.yaml:5:91: robots.0.board.dockPoses.yaw must be a mapping, but is the number 1.57; for example, use yaw: { x: 2.5, y: -1, yaw: 1.57 }
    dockPoses: { p1: [2.5, -1, 0] }
    swarm.yaml:5:75: robots.0.board.dockPoses.p1 must be a mapping, but is a list; for example, use p1: { x: 2.5, y: -1, yaw: 1.57 }
    dockPoses: { p1: { x: 2.5, y: -1 } }
    swarm.yaml:5:75: robots.0.board.dockPoses.p1.yaw is required (the heading, in radians); for example, add yaw: 1.57
    dockPoses: { p1: { x: 2.5, y: -1, yaw: 90 } }
    swarm.yaml:5:97: invalid value for robots.0.board.dockPoses.p1.yaw: 90; use radians from -6.3 to 6.3 (90 degrees is 1.57)
    waitingPose: { x: .inf, y: 0, yaw: 0 }
    swarm.yaml:5:76: robots.0.board.waitingPose.x must be a number, but is the number Infinity; for example, use x: 2.5
    waitingPose: { x: 1, y: 0, theta: 0 }
    swarm.yaml has 2 problems
      swarm.yaml:5:71: robots.0.board.waitingPose.yaw is required (the heading, in radians); for example, add yaw: 1.57
      swarm.yaml:5:85: unknown setting 'theta' in robots.0.board.waitingPose; use one of: x, y, yaw
    dockPoses: { p1: { x: 2.5, y: -1, yaw: 1.57 } }, waitingPose: { x: 2.5, y: -1.7, yaw: 0 }
    swarm.yaml:5:120: waitingPose is less than 1 m from the dock of pad p1; choose a position where the robot does not block the dock
    dockType: ""
    swarm.yaml:5:68: robots.0.board.dockType must not be empty; for example, use dockType: simple_charging_dock
    detectDocking: never
    swarm.yaml:5:73: robots.0.board.detectDocking must be true or false, but is the string 'never'; use detectDocking: false
    a lease of 25 s
    swarm.yaml:8:20: leaseMs (25000) is too short for a robot that takes 20000 ms to leave the pad; set leaseMs to more than 40000
    "
  `);
});

const boardAt = (x: number, yaw = 0): string =>
  `{ ros2: "ws://localhost:9090", waitingPose: { x: ${x}, y: 2, yaw: ${yaw} } }`;
const pair = (first: string, second: string): string =>
  `[{ id: r1, board: ${first} }, { id: r2, board: ${second} }]`;

const warningsOf = (robots: string) => load({ robots: `robots: ${robots}` }).warnings ?? [];

test.each([
  ['with different headings', pair(boardAt(0), boardAt(0, 3))],
  ['through an anchor', pair(`&board ${boardAt(0)}`, '*board')],
  ['as identical robots', `{ count: 5, board: ${boardAt(0)} }`],
])('robots that share a waiting pose %s get one warning', (_, robots) => {
  expect(warningsOf(robots)).toEqual([expect.stringMatching(/swarm\.yaml:5:.*waitingPose/)]);
});

test('the warning about nearby waiting poses gives their distance', () => {
  expect(warningsOf(pair(boardAt(0), boardAt(0.3)))[0]).toContain(
    'r1 and r2 have waiting poses only 0.3 m apart, so they cannot both wait there; give each robot its own waitingPose',
  );
});

test.each([
  ['0.6 m apart', pair(boardAt(1.1), boardAt(1.7))],
  ['not set', pair('&board { ros2: "ws://localhost:9090" }', '*board')],
])('waiting poses that are %s get no warning', (_, robots) => {
  expect(warningsOf(robots)).toEqual([]);
});
