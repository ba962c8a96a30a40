import { expect, test } from 'vitest';
import { findMember } from '../../../firmware/config/find-member.ts';
import { refusalOf } from './complaint.ts';

const config = {
  file: '/etc/roost/swarm.yaml',
  roster: {
    robots: [
      { id: 'scout', rank: 1 },
      { id: 'hauler', rank: 2 },
    ],
    pads: [
      { id: 'dock', guard: 'controller' as const },
      { id: 'mat', guard: 'robots' as const },
    ],
  },
};

test('robots come first, then pads', () => {
  expect([findMember(config, 'hauler'), findMember(config, 'dock')]).toEqual([1, 2]);
  expect([findMember(config, 'scout', 'robot'), findMember(config, 'mat', 'pad')]).toEqual([0, 3]);
});

test.each<[string, string, ('robot' | 'pad')?]>([
  ['a misspelled ID', 'houler'],
  ['a misspelled pad', 'dokc', 'pad'],
  ['an ID without a close match', 'r1', 'robot'],
  ['an empty ID', ''],
  ['a pad in place of a robot', 'dock', 'robot'],
  ['a robot in place of a pad', 'scout', 'pad'],
])('%s is refused', (_, id, role) => {
  expect(refusalOf(() => findMember(config, id, role))).toMatchSnapshot();
});
