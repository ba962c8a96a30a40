// Robots and pads of the user's own in swarm.yaml: what comes out, and all that is said of mistakes.

import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { complaints, type Lines, transcript, withLines } from '../complaint.ts';

const { about, complaint, load, folder } = complaints();

const boardsOf = (lines: Lines) => Object.fromEntries(load(lines).boards);

test('paths are relative to the swarm file, and %id expands to the member ID', () => {
  const robots = `robots:
  - { id: r1, board: { program: [python3, ./drive.py, --name, "%id"], leaveMs: 900 } }
  - { id: r2, board: { socket: "./run/%id.sock" } }
  - { id: r3, board: { ros2: "ws://localhost:9090" } }
  - { id: r4, board: { ros2: "ws://fleet:9090", namespace: "%id", battery: /power, docks: { p2: north }, leaveMs: 900 } }`;
  const pads =
    'pads: [{ id: p1, board: { program: [./pad.sh] } }, { id: p2, board: { plug: tasmota, topic: "plug-%id" } }]';
  expect(boardsOf({ robots, pads, timing: 'timing: { leaseMs: 25000 }' })).toEqual({
    r1: {
      kind: 'program',
      program: ['python3', './drive.py', '--name', 'r1'],
      folder,
      leaveMs: 900,
    },
    r2: {
      kind: 'socket',
      path: join(folder, 'run/r2.sock'),
      written: './run/r2.sock',
      folder,
      leaveMs: null,
    },
    r3: {
      kind: 'ros2',
      url: 'ws://localhost:9090',
      namespace: '',
      battery: 'battery_state',
      docks: {},
      backwards: false,
      leaveMs: 10_000,
    },
    r4: {
      kind: 'ros2',
      url: 'ws://fleet:9090',
      namespace: '/r4',
      battery: '/power',
      docks: { p2: 'north' },
      backwards: false,
      leaveMs: 900,
    },
    p1: { kind: 'program', program: ['./pad.sh'], folder, leaveMs: null },
    p2: {
      kind: 'plug',
      plug: 'tasmota',
      topic: 'plug-p2',
      outlet: 1,
      minWatts: 3,
      broker: null,
    },
  });
});

test('identical robots share a program, whose ID placeholder expands to robot', () => {
  const robots = 'robots: { count: 2, board: { program: [./drive, "%id"] } }';
  expect(boardsOf({ robots })).toMatchObject({ 'robot-2': { program: ['./drive', 'robot'] } });
});

test('each mistake is reported with a fix', () => {
  vi.stubEnv('HOME', '/home/ann');
  onTestFinished(() => {
    vi.unstubAllEnvs();
  });
  const robots = [
    '{ program: python3 ./drive.py }',
    '{ program: [] }',
    '{ program: [./drive.py, --speed, 3] }',
    '{ program: [~/drive.py] }',
    '{ program: [./drive.py], socket: ./r1.sock }',
    '{ program: [./drive.py], port: /dev/ttyACM0 }',
    '{ socket: ~/r1.sock }',
    '{ socket: ./r1.sock, leaveMs: 0 }',
    '{ leaveMs: 900 }',
    '{ ros2: localhost:9090 }',
    '{ ros2: "ws://localhost:9090", topic: x }',
    '{ plug: shelly, topic: barn }',
    '{ ros2: "ws://localhost:9090", docks: { p9: north }, leaveMs: 900 }',
    '{ ros2: "ws://localhost:9090", docks: { p1: 7 }, leaveMs: 900 }',
    '{ ros2: "ws://localhost:9090", battery: "battery state", leaveMs: 900 }',
    '{ program: [./drive.py], docks: { p1: north } }',
  ];
  const pads = [
    '{ plug: shelly }',
    '{ plug: sonoff, topic: barn }',
    '{ plug: shelly, topic: "barn/#" }',
    '{ topic: barn }',
    '{ program: [./pad.sh], leaveMs: 3 }',
    '{ plug: tasmota, topic: barn, outlet: 0 }',
    '{ plug: tasmota, topic: barn, broker: localhost }',
  ];
  const inRobots = transcript(robots, (entry) => about(`robots: [{ id: r1, board: ${entry} }]`));
  const inPads = transcript(pads, (entry) => about(`pads: [{ id: p1, board: ${entry} }]`));
  expect(inRobots.trimEnd() + inPads).toMatchInlineSnapshot(`
    "
    { program: python3 ./drive.py }
    swarm.yaml:5:38: robots.0.board.program must be a list, but is the string 'python3 ./drive.py'; for example, use program: [python3, ./drive.py]
    { program: [] }
    swarm.yaml:5:38: robots.0.board.program must not be empty; for example, use program: [python3, ./drive.py]
    { program: [./drive.py, --speed, 3] }
    swarm.yaml:5:60: robots.0.board.program.2 must be a string, but is the number 3; put the value in quotes: "3"
    { program: [~/drive.py] }
    swarm.yaml:5:39: robots.0.board.program.0: '~' is not expanded here; use /home/ann/drive.py
    { program: [./drive.py], socket: ./r1.sock }
    swarm.yaml:5:60: robots.0.board.socket: socket cannot be combined with program; remove one of them
    { program: [./drive.py], port: /dev/ttyACM0 }
    swarm.yaml:5:58: robots.0.board.port: port does not apply to a board of type program; remove it
    { socket: ~/r1.sock }
    swarm.yaml:5:37: robots.0.board.socket: '~' is not expanded here; use /home/ann/r1.sock
    { socket: ./r1.sock, leaveMs: 0 }
    swarm.yaml:5:57: robots.0.board.leaveMs must be greater than 0, but is 0; use a higher value
    { leaveMs: 900 }
    swarm.yaml:5:27: invalid value for robots.0.board: { leaveMs: 900 }; use virtual, { johnny-five: firmata, port: /dev/ttyACM0 } or { program: [python3, ./drive.py] }
    { ros2: localhost:9090 }
    swarm.yaml:5:35: invalid value for robots.0.board.ros2: 'localhost:9090'; use the URL of rosbridge, such as ws://localhost:9090
    { ros2: "ws://localhost:9090", topic: x }
    swarm.yaml:5:58: unknown setting 'topic' in robots.0.board; use one of: virtual, johnny-five, port, file, program, socket, own, ros2, leaveMs, files, requirements, allow, group, docks, battery, namespace, backwards, dockPoses, dockType, waitingPose, detectDocking, run
    { plug: shelly, topic: barn }
    swarm.yaml has 2 problems
      swarm.yaml:5:29: unknown setting 'plug' in robots.0.board; use one of: virtual, johnny-five, port, file, program, socket, own, ros2, leaveMs, files, requirements, allow, group, docks, battery, namespace, backwards, dockPoses, dockType, waitingPose, detectDocking, run
      swarm.yaml:5:43: unknown setting 'topic' in robots.0.board; use one of: virtual, johnny-five, port, file, program, socket, own, ros2, leaveMs, files, requirements, allow, group, docks, battery, namespace, backwards, dockPoses, dockType, waitingPose, detectDocking, run
    { ros2: "ws://localhost:9090", docks: { p9: north }, leaveMs: 900 }
    swarm.yaml:5:71: unknown pad 'p9'; list each dock name under one of these pad IDs: p1
    { ros2: "ws://localhost:9090", docks: { p1: 7 }, leaveMs: 900 }
    swarm.yaml:5:71: robots.0.board.docks.p1 must be a string, but is the number 7; for example, use p1: north_wall
    { ros2: "ws://localhost:9090", battery: "battery state", leaveMs: 900 }
    swarm.yaml:5:67: invalid value for robots.0.board.battery: 'battery state'; use a ROS topic name, such as /battery_state
    { program: [./drive.py], docks: { p1: north } }
    swarm.yaml:5:59: robots.0.board.docks: docks does not apply to a board of type program; remove it
    { plug: shelly }
    swarm.yaml:8:25: pads.0.board.topic: an MQTT topic is required for a smart plug; for example, add topic: plug-barn
    { plug: sonoff, topic: barn }
    swarm.yaml:8:33: invalid value for pads.0.board.plug: 'sonoff'; use one of: shelly, tasmota
    { plug: shelly, topic: "barn/#" }
    swarm.yaml:8:48: invalid value for pads.0.board.topic: 'barn/#'; use the plug's MQTT topic, without spaces, + or #
    { topic: barn }
    swarm.yaml:8:25: invalid value for pads.0.board: { topic: barn }; use virtual, { johnny-five: firmata, port: /dev/ttyACM0 } or { program: [python3, ./drive.py] }
    { program: [./pad.sh], leaveMs: 3 }
    swarm.yaml:8:48: unknown setting 'leaveMs' in pads.0.board; use one of: virtual, johnny-five, port, file, program, socket, own, files, requirements, allow, group, run, plug, topic, outlet, minWatts, broker
    { plug: tasmota, topic: barn, outlet: 0 }
    swarm.yaml:8:63: pads.0.board.outlet must be at least 1, but is 0; use a higher value
    { plug: tasmota, topic: barn, broker: localhost }
    swarm.yaml:8:63: pads.0.board.broker: not a valid broker URL; use the form mqtt://HOST:1883 (or mqtts://, ws:// or wss://)
    "
  `);
});

test('a robot that is slow to leave needs a lease that allows it', () => {
  expect(
    about('robots: [{ id: r1, board: { program: [./drive.py], leaveMs: 4000 } }]'),
  ).toMatchInlineSnapshot(`"nothing"`);
});

test('a smart plug needs a broker setting if the radio has no MQTT link', () => {
  const text = withLines({
    radio: 'radio: { serial: { driver: transparent, path: /dev/ttyUSB0 } }',
    pads: 'pads: [{ id: p1, board: { plug: shelly, topic: barn } }]',
  });
  expect(complaint(text)).toMatchInlineSnapshot(
    `"swarm.yaml:8:33: a smart plug needs an MQTT broker, and radio has no MQTT link; add the plug's broker to the pad's board setting, for example broker: mqtt://localhost:1883"`,
  );
});

test('a pad without a controller cannot have a smart plug', () => {
  expect(
    about('pads: [{ id: p1, guard: robots, board: { plug: shelly, topic: barn } }]'),
  ).toMatchInlineSnapshot(
    `"swarm.yaml:8:40: pad p1 has guard: robots, so it has no controller to operate its hardware; set board: virtual or guard: controller"`,
  );
});
