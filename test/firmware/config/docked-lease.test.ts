/** `timing.dockedLeaseMs`: its default, its scaling, and its error. */

import { expect, test } from 'vitest';
import { complaints } from './complaint.ts';

const { about, aboutSet, load } = complaints();

function leases(boards: readonly string[], set: string[] = []) {
  const robots = boards.map((board, index) => `{ id: r${index + 1}, board: ${board} }`);
  const { leaseMs, dockedLeaseMs } = load({ robots: `robots: [${robots.join(', ')}]` }, set).timing;
  return [leaseMs, dockedLeaseMs];
}

const fast = (speed: number) => `{ virtual: { speed: ${speed} } }`;

test.each<[string, string[], string[], number[]]>([
  ['is 180 s', ['virtual'], [], [2000, 180_000]],
  ['follows the slowest virtual robot', [fast(600), fast(10)], [], [2000, 18_000]],
  ['counts visitors', [fast(600), `${fast(10)}, visitor: true`], [], [2000, 18_000]],
  [
    'is not scaled beside a real robot',
    [fast(600), '{ program: [./drive] }'],
    [],
    [30_000, 180_000],
  ],
  ['is never below the ordinary lease', [fast(600)], [], [2000, 2000]],
  ['grows with a long ordinary lease', ['virtual'], ['timing.leaseMs=200000'], [200_000, 200_000]],
  ['is not scaled when it is given', [fast(600)], ['timing.dockedLeaseMs=9000'], [2000, 9000]],
  ['may equal the ordinary lease', ['virtual'], ['timing.dockedLeaseMs=2000'], [2000, 2000]],
])('the docked lease %s', (_what, boards, set, expected) => {
  expect(leases(boards, set)).toEqual(expected);
});

test('a docked lease below the ordinary one is an error with its location and fix', () => {
  expect(about('timing: { leaseMs: 5000, dockedLeaseMs: 180 }')).toMatchInlineSnapshot(
    `"swarm.yaml:10:41: dockedLeaseMs (180) must not be less than leaseMs (5000); set dockedLeaseMs to at least 5000, or remove it to use the default"`,
  );
});

test('the docked lease is checked against the lease derived from the default leaveMs', () => {
  expect(
    aboutSet('robots.r1.board={ program: [./drive] }', 'timing.dockedLeaseMs=10000'),
  ).toMatchInlineSnapshot(
    `"--set timing.dockedLeaseMs=10000: dockedLeaseMs (10000) must not be less than leaseMs (30000); set dockedLeaseMs to at least 30000, or remove it to use the default"`,
  );
});

test.each(['2500.5', '5000000000'])('%s does not fit into a frame, and is an error', (value) => {
  expect(aboutSet(`timing.dockedLeaseMs=${value}`)).toMatchSnapshot();
});
