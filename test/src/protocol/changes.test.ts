/** Roster changes that would give one slot to two robots, or leave no robot to vote. */
import { describe, expect, it } from 'vitest';
import {
  applyChange,
  type RosterChange,
  rosterAfter,
  validateChange,
} from '../../../src/protocol/changes.ts';
import { MAX_ROBOTS, type Roster } from '../../../src/protocol/roster.ts';
import { rosterOf } from './stage.ts';

/** r1 has disk 11, r2 was removed, r3 is in slot 2 and p1 in slot 3. */
const ROSTER = applyChange(applyChange(rosterOf({}), { do: 'remove', place: 1 }), {
  do: 'replace',
  place: 0,
  disk: 11,
});
const add = (id: string, member: number): RosterChange => ({
  do: 'add',
  place: member,
  id,
  rank: 9,
  disk: 77,
});

describe('a roster change', () => {
  it.each<[string, RosterChange]>([
    ['adds a member again, with another disk', add('r1', 0)],
    ['adds a robot in the slot of a member', add('r4', 2)],
    ['adds a robot in the slot of a removed robot', add('r4', 1)],
    ['adds a robot in the slot of a pad', add('r4', 3)],
    ['adds a robot beyond the last slot', add('r4', MAX_ROBOTS)],
    ['gives a member a second slot', add('r3', 4)],
    ['replaces a disk with itself', { do: 'replace', place: 0, disk: 11 }],
    ['removes a robot twice', { do: 'remove', place: 1 }],
  ])('is refused when it %s', (_, change) => {
    const reason = validateChange(ROSTER, change);
    expect(reason).not.toBeNull();
    expect(reason).toMatchSnapshot();
  });

  it('is refused when it removes the last robot', () => {
    const alone = applyChange(ROSTER, { do: 'remove', place: 0 });
    expect(validateChange(alone, { do: 'remove', place: 2 })).toMatchInlineSnapshot(
      `"r3 is the last robot and cannot be removed"`,
    );
  });

  it.each<[string, RosterChange]>([
    ['adds a robot in the last slot', add('r4', MAX_ROBOTS - 1)],
    ['returns a removed robot to its own slot', add('r2', 1)],
    ['replaces a disk with another', { do: 'replace', place: 0, disk: 12 }],
    ['removes one of two robots', { do: 'remove', place: 0 }],
  ])('is allowed when it %s', (_, change) => {
    expect(validateChange(ROSTER, change)).toBeNull();
  });
});

describe('a change of a pad', () => {
  /** The pads follow the three robots. */
  const [P1, P2, P3, WAY] = [3, 4, 5, 6];
  const SITE: Roster = {
    ...rosterOf({}),
    pads: [
      { id: 'p1', guard: 'controller', through: ['way'] },
      { id: 'p2', guard: 'controller' },
      { id: 'p3', guard: 'controller', out: true },
      { id: 'way', guard: 'robots', corridor: true },
    ],
  };
  const retire = (place: number): RosterChange => ({ do: 'remove', place });
  const bringBack = (place: number): RosterChange => ({ do: 'replace', place, disk: 0 });

  it.each([
    ['retires one of two pads', SITE, retire(P2)],
    ['returns a retired pad', SITE, bringBack(P3)],
    ['retires the corridor of a retired pad', applyChange(SITE, retire(P1)), retire(WAY)],
  ])('is allowed when it %s', (_, roster, change) => {
    expect(validateChange(roster, change)).toBeNull();
  });

  it.each([
    ['retires a pad twice', SITE, retire(P3)],
    ['retires the last pad that can charge', applyChange(SITE, retire(P1)), retire(P2)],
    ['retires the corridor of a pad in service', SITE, retire(WAY)],
    ['returns a pad that is in service', SITE, bringBack(P1)],
  ])('is refused when it %s', (_, roster, change) => {
    const reason = validateChange(roster, change);
    expect(reason).not.toBeNull();
    expect(reason).toMatchSnapshot();
  });

  it('does not follow from the removal of a robot that had its slot before', () => {
    const committed = [add('r4', P2), retire(P2)].map((change) => ({ epoch: 1, change }));
    expect(rosterAfter(SITE, committed)).toEqual(SITE);
    expect(rosterAfter(SITE, committed.slice(1)).pads[1]!.out).toBe(true);
  });
});
