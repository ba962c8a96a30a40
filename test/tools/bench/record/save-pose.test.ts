import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { asListed, loadSwarm, writeNewKey } from '../../../../firmware/config/index.ts';
import { savePose } from '../../../../tools/bench/record/save-pose.ts';
import { turtlebotEntry } from '../../../../tools/init/turtlebot4.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const folder = scratchFolder();
const file = join(folder, 'swarm.yaml');
writeNewKey(join(folder, 'swarm.key'));

const POSE = { x: 3, y: -2, yaw: 2.2 };
const NEW = '{ x: 3, y: -2, yaw: 2.2 }';
const OLD = '{ x: 9, y: 9, yaw: 1 }';
const ROS = 'ros2: "ws://localhost:9090"';
const HEAD = `swarm: hall # a comment
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://localhost" }
pads: [{ id: p1, board: virtual }, { id: p2, board: virtual }]
`;
const FROM_INIT = `${HEAD}zone: a\nrobots:\n${turtlebotEntry(1, 2)}\n${turtlebotEntry(2, 2)}\n`;

const withBoards = (...boards: string[]): string =>
  `${HEAD}zone: a\nrobots:\n${boards.map((board, index) => `  - id: r${index + 1}\n    board: ${board}\n`).join('')}`;

function save(text: string, pad: string | null, { id = 'r1', pose = POSE } = {}) {
  writeFileSync(file, text);
  const saved = savePose(asListed(loadSwarm(file, { member: id })), id, pad, pose);
  return { ...saved, text: readFileSync(file, 'utf8') };
}

test.each([
  ['LF', FROM_INIT],
  ['CRLF and a byte order mark', `\uFEFF${FROM_INIT.replaceAll('\n', '\r\n')}`],
])('an example dock pose is replaced for every robot, in a file with %s', (_, before) => {
  const text = before.replaceAll('{ x: 0, y: 2, yaw: 0 }', NEW);
  expect(save(before, 'p2')).toMatchObject({ robots: ['r1', 'r2'], text });
});

test("another robot's real pose is kept, with a warning", () => {
  const board = `{ ${ROS}, dockPoses: { p1: ${OLD} } }`;
  expect(save(withBoards(board, board), 'p1')).toEqual({
    robots: ['r1'],
    text: withBoards(board.replace(OLD, NEW), board),
    warnings: [expect.stringContaining('r2')],
  });
});

const block = (...lines: string[]): string => ['', ROS, ...lines].join('\n      ');

test.each([
  ['no dockPoses', block(), block(`dockPoses: { p1: ${NEW} }`)],
  ['empty dockPoses', block('dockPoses: {}'), block(`dockPoses: { p1: ${NEW} }`)],
  [
    'a pose on several lines',
    block('dockPoses:', '  p1:', '    yaw: 1 # north', '    x: 9', '    y: 9'),
    block('dockPoses:', '  p1:', '    yaw: 2.2 # north', '    x: 3', '    y: -2'),
  ],
])('a board with %s keeps its layout', (_, before, after) => {
  expect(save(withBoards(before), 'p1').text).toBe(withBoards(after));
});

test('an alias is changed at its anchor, and a merged board keeps its other docks', () => {
  const first = `&b { ${ROS}, dockPoses: { p1: ${OLD}, p2: ${OLD} } }`;
  expect(save(withBoards(first, '*b'), 'p1', { id: 'r2' }).robots).toEqual(['r1', 'r2']);
  expect(save(withBoards(first, '{ <<: *b }'), 'p1', { id: 'r2' }).text).toBe(
    withBoards(first, `{ <<: *b, dockPoses: { p1: ${NEW}, p2: ${OLD} } }`),
  );
});

test("a waiting pose is saved in the robot's zone", () => {
  const before = `${HEAD}zones:\n  a: { robots: [{ id: r1, board: { ${ROS} } }] }\n`;
  expect(save(before, null).text).toBe(before.replace(ROS, `${ROS}, waitingPose: ${NEW}`));
});

test('an example waiting pose makes way for the dock, and a real one prevents the change', () => {
  const pose = { x: -2.5, y: -0.5, yaw: 0 };
  expect(save(FROM_INIT, 'p1', { pose }).text).toContain('waitingPose: { x: -5, y: -1.5,');
  const before = withBoards(block(`waitingPose: ${NEW}`));
  expect(() => save(before, 'p1')).toThrow('waitingPose');
  expect(readFileSync(file, 'utf8')).toBe(before);
});
