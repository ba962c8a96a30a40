import { expect, test } from 'vitest';
import { harmsOf } from '../../../tools/flash/uninstall.ts';
import { selectedZone } from '../../../tools/swarm-file/swarm-file.ts';
import { scratchFolder } from '../../support/scratch.ts';

const file = `${scratchFolder()}/swarm.yaml`;
const text = `swarm: farm
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://127.0.0.1" }
robots: [{ ids: r1..3, board: virtual }]
pads: [{ id: p1, board: virtual }]`;
const PASSIVE = ['pads.p1.guard=robots'];

function harms(ids: string, running: string, set: string[] = [], state = {}): boolean[] {
  const config = selectedZone({ config: file, set, text });
  const states = new Map(
    running.match(/\w+/g)?.map((id) => [id, { leader: null, epoch: 1, ...state }]),
  );
  return harmsOf({ config, states }, ids.split(' ')).map(({ isCertain }) => isCertain);
}

test.each<[string, Parameters<typeof harms>]>([
  ['a robot beside a controller', ['r1', 'r1 r2']],
  ['a docked robot, which leaves', ['r1', 'r1 r2', [], { place: 'docked' }]],
  ['one of three guarding robots', ['r1', 'r1 r2 r3', PASSIVE]],
  ['the last running robot', ['r1', 'r1', PASSIVE]],
  ['a retired robot', ['r4', 'r1', PASSIVE]],
  ['the whole swarm', ['r1 r2 r3 p1', 'r1 r2 r3', ['hub=p1']]],
])('uninstalling %s is harmless', (_, args) => {
  expect(harms(...args)).toEqual([]);
});

test.each<[string, Parameters<typeof harms>]>([
  ['a controller', ['p1', 'r1']],
  ['the hub', ['r1', 'r1 r2', ['hub=r1']]],
  ['a guarding robot while another is off', ['r1', 'r1 r2', PASSIVE]],
  [
    'a robot that is parked on the pad',
    ['r1', 'r1 r2', [], { place: 'docked', parkedBy: 'schedule' }],
  ],
])('uninstalling %s harms the running robots', (_, args) => {
  expect(harms(...args)).toEqual([true]);
});

test('without telemetry, a harm is uncertain', () => {
  expect(harms('p1', '')).toEqual([false]);
});
