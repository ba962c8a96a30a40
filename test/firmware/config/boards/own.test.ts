// Robots and pads of the user's own in swarm.yaml: what comes out, and all that is said of mistakes.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadSwarm } from '../../../../firmware/config/load.ts';
import { complaints, withLines } from '../complaint.ts';

const { about, complaint, folder } = complaints();

function boardsOf(changes: Readonly<Record<string, string>>) {
  const file = join(folder, 'swarm.yaml');
  writeFileSync(file, withLines(changes));
  return Object.fromEntries(loadSwarm(file, { env: {} }).boards);
}

test('paths count from the folder of the swarm file, and %id is the id of the member', () => {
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

test('robots that are all alike share a program, and draw their ids', () => {
  const robots = 'robots: { count: 2, board: { program: [./drive, "%id"] } }';
  expect(boardsOf({ robots })).toMatchObject({ 'robot-2': { program: ['./drive', 'robot'] } });
});

test('mistakes are told with their mend', () => {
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
  const reported = [
    ...robots.map((entry) => `${entry}${about(`robots: [{ id: r1, board: ${entry} }]`)}`),
    ...pads.map((entry) => `${entry}${about(`pads: [{ id: p1, board: ${entry} }]`)}`),
  ];
  expect(`\n${reported.join('')}`).toMatchInlineSnapshot(`
    "
    { program: python3 ./drive.py }
    swarm.yaml:5:38: robots.0.board.program is text 'python3 ./drive.py', not a list; write for instance program: [python3, ./drive.py]
    { program: [] }
    swarm.yaml:5:38: robots.0.board.program is empty; write for instance program: [python3, ./drive.py]
    { program: [./drive.py, --speed, 3] }
    swarm.yaml:5:60: robots.0.board.program.2 is the number 3, not text; write it in quotes: "3"
    { program: [~/drive.py] }
    swarm.yaml:5:39: robots.0.board.program.0: only a shell expands '~'; write /home/ann/drive.py
    { program: [./drive.py], socket: ./r1.sock }
    swarm.yaml:5:60: robots.0.board.socket: the board is program already; keep program or socket
    { program: [./drive.py], port: /dev/ttyACM0 }
    swarm.yaml:5:58: robots.0.board.port: program has no port; leave it out
    { socket: ~/r1.sock }
    swarm.yaml:5:37: robots.0.board.socket: only a shell expands '~'; write /home/ann/r1.sock
    { socket: ./r1.sock, leaveMs: 0 }
    swarm.yaml:5:57: robots.0.board.leaveMs is the number 0; it must be above 0
    { leaveMs: 900 }
    swarm.yaml:5:27: robots.0.board is { leaveMs: 900 }; write virtual, { johnny-five: firmata, port: /dev/ttyACM0 } or { program: [python3, ./drive.py] }
    { ros2: localhost:9090 }
    swarm.yaml:5:35: robots.0.board.ros2 is text 'localhost:9090'; write the URL of rosbridge, as ws://localhost:9090
    { ros2: "ws://localhost:9090", topic: x }
    swarm.yaml:5:58: unknown key 'topic' in robots.0.board; write one of: virtual, johnny-five, port, file, program, socket, own, ros2, leaveMs, files, requirements, allow, group, docks, battery, namespace, backwards, dockPoses, dockType, waitingPose, detectDocking, run
    { plug: shelly, topic: barn }
    swarm.yaml has 2 problems
      swarm.yaml:5:29: unknown key 'plug' in robots.0.board; write one of: virtual, johnny-five, port, file, program, socket, own, ros2, leaveMs, files, requirements, allow, group, docks, battery, namespace, backwards, dockPoses, dockType, waitingPose, detectDocking, run
      swarm.yaml:5:43: unknown key 'topic' in robots.0.board; write one of: virtual, johnny-five, port, file, program, socket, own, ros2, leaveMs, files, requirements, allow, group, docks, battery, namespace, backwards, dockPoses, dockType, waitingPose, detectDocking, run
    { ros2: "ws://localhost:9090", docks: { p9: north }, leaveMs: 900 }
    swarm.yaml:5:71: there is no pad p9; write the id of a pad before the name of its dock: p1
    { ros2: "ws://localhost:9090", docks: { p1: 7 }, leaveMs: 900 }
    swarm.yaml:5:71: robots.0.board.docks.p1 is the number 7, not text; write for instance p1: north_wall
    { ros2: "ws://localhost:9090", battery: "battery state", leaveMs: 900 }
    swarm.yaml:5:67: robots.0.board.battery is text 'battery state'; write the name of a topic, as /battery_state
    { program: [./drive.py], docks: { p1: north } }
    swarm.yaml:5:59: robots.0.board.docks: program has no docks; leave it out
    { plug: shelly }
    swarm.yaml:8:25: pads.0.board.topic: a plug is known by its topic; add for instance topic: plug-barn
    { plug: sonoff, topic: barn }
    swarm.yaml:8:33: pads.0.board.plug is text 'sonoff'; write one of: shelly, tasmota
    { plug: shelly, topic: "barn/#" }
    swarm.yaml:8:48: pads.0.board.topic is text 'barn/#'; write the topic of the plug without blanks, + and #
    { topic: barn }
    swarm.yaml:8:25: pads.0.board is { topic: barn }; write virtual, { johnny-five: firmata, port: /dev/ttyACM0 } or { program: [python3, ./drive.py] }
    { program: [./pad.sh], leaveMs: 3 }
    swarm.yaml:8:48: unknown key 'leaveMs' in pads.0.board; write one of: virtual, johnny-five, port, file, program, socket, own, files, requirements, allow, group, run, plug, topic, outlet, minWatts, broker
    { plug: tasmota, topic: barn, outlet: 0 }
    swarm.yaml:8:63: pads.0.board.outlet is the number 0; it must be at least 1
    { plug: tasmota, topic: barn, broker: localhost }
    swarm.yaml:8:63: pads.0.board.broker: the broker's URL cannot be read; write it like mqtt://HOST:1883, with mqtts:, ws: or wss: for the other ways
    "
  `);
});

test('a robot that is slow to leave needs a lease that allows it', () => {
  expect(
    about('robots: [{ id: r1, board: { program: [./drive.py], leaveMs: 4000 } }]'),
  ).toMatchInlineSnapshot(`"nothing"`);
});

test('a plug needs a broker, and a radio without one is none', () => {
  const text = withLines({
    radio: 'radio: { serial: { driver: transparent, path: /dev/ttyUSB0 } }',
    pads: 'pads: [{ id: p1, board: { plug: shelly, topic: barn } }]',
  });
  expect(complaint(text)).toMatchInlineSnapshot(`
    "
    swarm.yaml:8:33: a smart plug needs an MQTT broker, and radio has no MQTT link; add the plug's broker to its board, for instance broker: mqtt://localhost:1883
    "
  `);
});

test('bare contacts have nobody who would switch a charger', () => {
  expect(
    about('pads: [{ id: p1, guard: robots, board: { plug: shelly, topic: barn } }]'),
  ).toMatchInlineSnapshot(`
    "
    swarm.yaml:8:40: pad p1 is guarded by the robots, and nobody drives its board; write board: virtual, or guard: controller
    "
  `);
});
