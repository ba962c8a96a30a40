/**
 * Visitors charge but count in no majority (docs/protocol.md, "Membership changes"). The roster is
 * r1..r3, p1, then v1 and so on.
 */

import { expect, test } from 'vitest';
import type { RosterChange } from '../../../src/protocol/changes.ts';
import { Cluster } from './cluster.ts';

const VISITED = { robots: 3, visitors: 2 };
const [P1, V1, V2] = [3, 4, 5];
const FRESH = { standing: 'joining', peers: {} } as const;

function visited(): Cluster {
  const company = new Cluster(VISITED).wait(1000);
  company.enter(V1, { ...FRESH, disk: 77 });
  company.enter(V2, { ...FRESH, disk: 78 });
  return company.wait(1000);
}

test('a visitor is admitted to the pad in its turn', () => {
  const company = visited();
  for (const robot of [V1, 0, V2]) {
    company.actors[robot]!.want();
    company.wait(50);
  }
  const entries = () =>
    company.outputs.flatMap((output) => (output.do === 'entered' ? output.by : []));
  for (const robot of [V1, 0, V2]) {
    company.wait(300);
    expect(entries().at(-1)).toBe(robot);
    company.actors[robot]!.step({ type: 'leave', pad: 0 });
  }
  expect(entries()).toEqual([V1, 0, V2]);
});

test('a visitor of any rank does not vote, lead or count toward a majority', () => {
  const company = visited();
  expect(company.leader.self).toBe(2);
  // Of three robots one is left, and visitors do not stand in for the others.
  for (const robot of [1, 2]) company.away.add(robot);
  company.wait(6000);
  const leaders = company.outputs.flatMap((output) =>
    output.do === 'event' && output.event.event === 'leader' ? output.event.leader : [],
  );
  expect(new Set(leaders)).toEqual(new Set([2]));
  expect(company.actors[0]!.state.election.phase).not.toBe('leading');
  expect([V1, V2].map((robot) => company.actors[robot]!.disk.votedFor)).toEqual([null, null]);
});

test('two of three robots elect a leader while the visitors are offline', () => {
  const company = visited();
  for (const robot of [V1, V2, 2]) company.away.add(robot);
  expect(company.wait(6000).leader.self).toBe(1);
});

test('a roster change cannot add or remove a visitor', () => {
  const { leader } = visited();
  const whyNot = (change: RosterChange) => leader.member.validateChange(change);
  const reason = whyNot({ do: 'add', place: V1, id: 'v1', rank: 9, disk: 77 });
  expect(reason).toMatchInlineSnapshot(
    `"v1 is a visitor in this zone according to the swarm file, so its membership cannot be changed here"`,
  );
  expect(whyNot({ do: 'remove', place: V1 })).toBe(reason);
  // Its rank means nothing, so others may have it.
  expect(whyNot({ do: 'rank', place: 0, rank: 100 })).toBeNull();
  expect(P1).toBe(leader.roster.robots.length);
});
