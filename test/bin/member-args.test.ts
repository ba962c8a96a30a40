import { expect, test } from 'vitest';
import { parseMemberArgs } from '../../bin/member-args.ts';

const args = (line: string) => parseMemberArgs(line.split(' '));

test('the command lines of the systemd units are parsed without the full program', () => {
  expect(args('robot r1 -c /etc/roost/swarm.yaml')).toEqual({
    role: 'robot',
    id: 'r1',
    config: '/etc/roost/swarm.yaml',
    set: [],
    logLevel: 'info',
  });
  expect(args('pad p1 --log debug --set timing=mars --set state=/x --config s.yaml')).toEqual({
    role: 'pad',
    id: 'p1',
    config: 's.yaml',
    set: ['timing=mars', 'state=/x'],
    logLevel: 'debug',
  });
  expect(args('robot r1')).toMatchObject({ config: 'swarm.yaml', logLevel: 'info' });
});

test('identical robots start without an ID', () => {
  expect(args('robot')).toMatchObject({ role: 'robot', id: undefined, config: 'swarm.yaml' });
  expect(args('robot -c s.yaml')).toMatchObject({ id: undefined, config: 's.yaml' });
  // As a unit has it whose board was given none.
  expect(args('robot  -c s.yaml')).toMatchObject({ id: '', config: 's.yaml' });
});

test.each([
  'monitor -c swarm.yaml',
  'pad',
  'pad -c swarm.yaml',
  'robot --help',
  'robot r1 --help',
  'robot r1 -c',
  'robot r1 -c --log',
  'robot r1 -cswarm.yaml',
  'robot r1 --config=swarm.yaml',
  'robot r1 --log loud',
  'robot r1 --trace t.ndjson',
  'robot r1 --metrics 9464',
  'robot r1 r2 r3',
  'pad  -c x',
])('roost %s is left to the full program', (line) => {
  expect(args(line)).toBeNull();
});
