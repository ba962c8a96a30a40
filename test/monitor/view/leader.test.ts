/** The view names a leader only while that robot leads, whatever the pad remembers. */
import { expect, test } from 'vitest';
import { Stage } from './stage.ts';

const NONE = { leader: null, epoch: 0 };
const OLD = { leader: 'r3', epoch: 9 };

test.each<[string, (stage: Stage) => Stage, string | null]>([
  ['still leads', (stage) => stage, 'r3'],
  ['is offline', (stage) => stage.offline('r3'), null],
  ['was removed', (stage) => stage.state('r3', { ...OLD, member: false }), null],
  ['has restarted', (stage) => stage.event('r3', 'boot'), null],
  ['has stepped down', (stage) => stage.state('r3', NONE), null],
  ['restarted while the monitor was away', (stage) => stage.state('r3', NONE, true), null],
  [
    'was replaced in a lower epoch',
    (stage) => stage.offline('r3').state('r1', { leader: 'r1', epoch: 2 }),
    'r1',
  ],
])('the leader that the pad remembers %s', (_, change, leader) => {
  const stage = new Stage().state('r1', NONE).state('r2', NONE).state('r3', OLD).state('p1', OLD);
  expect(change(stage.at(1)).at(2).state('p1', OLD).view.zones.east!.leader).toBe(leader);
});

test('a robot that only a pad has named is not shown as the leader', () => {
  expect(new Stage().state('p1', OLD).view.zones.east!.leader).toBeNull();
});
