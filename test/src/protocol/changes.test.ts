/** Roster changes that would give one slot to two robots, or leave no robot to vote. */
import { describe, expect, it } from 'vitest';
import { applyChange, type RosterChange, validateChange } from '../../../src/protocol/changes.ts';
import { MAX_ROBOTS } from '../../../src/protocol/roster.ts';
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
