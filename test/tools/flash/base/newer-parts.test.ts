import { expect, test } from 'vitest';
import {
  type ComparedBoard,
  newerParts,
  unknownParts,
} from '../../../../tools/flash/base/deployment-base.ts';
import { DeploymentRecord, type Versions } from '../../../../tools/swarm-file/record.ts';

const PART = 'program.list';
const member = (id: string) => ({ swarm: 'farm', id });
const only = (version?: string): Versions => new Map(version ? [[PART, version]] : []);

interface Situation {
  /** What the folder has deployed to r1, oldest first. */
  readonly deployed?: readonly string[];
  /** The same for r2. */
  readonly deployedToOther?: readonly string[];
  /** A version whose flashing of r1 was interrupted. */
  readonly interrupted?: string;
  readonly local: string;
  /** The current and the previous deployment of r1. */
  readonly board: readonly [string, string?];
  readonly otherBoard?: readonly [string, string?];
  readonly flags?: Partial<ComparedBoard['installed']>;
}

function recordOf({ deployed = [], deployedToOther = [], interrupted }: Situation) {
  const record = new DeploymentRecord();
  for (const version of deployed) record.settle(member('r1'), only(version));
  for (const version of deployedToOther) record.settle(member('r2'), only(version));
  record.add(member('r1'), only(interrupted));
  return record;
}

function asks(situation: Situation): boolean {
  const { local, board, otherBoard, flags } = situation;
  const compared = (id: string, [current, previous]: Situation['board']): ComparedBoard => ({
    member: member(id),
    local: only(local),
    installed: {
      current: only(current),
      previous: only(previous),
      isRolledBack: false,
      isPreviousLater: false,
      isTracked: true,
      ...flags,
    },
  });
  const all = [compared('r1', board), ...(otherBoard ? [compared('r2', otherBoard)] : [])];
  return newerParts(recordOf(situation), all[0]!, all).length > 0;
}

const ROLLED_BACK = { isRolledBack: true, isPreviousLater: true };
const UNTRACKED = { isTracked: false };

test.each<[string, Situation]>([
  ['an unedited old copy', { deployed: ['a'], local: 'a', board: ['b', 'a'] }],
  ['an edited old copy', { deployed: ['a'], local: 'c', board: ['b', 'a'] }],
  ['a copy from before the first flash', { local: 'a', board: ['b', 'a'] }],
  ["a colleague's revert", { deployed: ['a', 'b'], local: 'b', board: ['a', 'b'] }],
  [
    "a colleague's revert of one board",
    { deployed: ['a', 'b'], local: 'b', board: ['a', 'b'], otherBoard: ['b', 'a'] },
  ],
  ['a colleague with 0.4.0', { deployed: ['a'], local: 'a', board: ['b'], flags: UNTRACKED }],
  [
    "a rollback to a colleague's version",
    { deployed: ['a'], local: 'a', board: ['b', 'a'], flags: ROLLED_BACK },
  ],
  ['an undone rollback', { local: 'a', board: ['b', 'a'], flags: { isRolledBack: true } }],
])('flash asks in the case of %s', (_, situation) => {
  expect(asks(situation)).toBe(true);
});

test.each<[string, Situation]>([
  ['an edit', { deployed: ['a'], local: 'b', board: ['a'] }],
  ['a deliberate revert', { deployed: ['a', 'b'], local: 'a', board: ['b', 'a'] }],
  ['equal content without a record', { local: 'b', board: ['b', 'a'] }],
  ['a skipped board', { deployed: ['a'], deployedToOther: ['a', 'b'], local: 'c', board: ['a'] }],
  ['a skipped board without a record', { local: 'b', board: ['a'], otherBoard: ['b', 'a'] }],
  ['a version that another member got', { deployedToOther: ['b'], local: 'c', board: ['b', 'a'] }],
  [
    'an interruption before the switch',
    { deployed: ['a'], interrupted: 'b', local: 'c', board: ['a', 'f'] },
  ],
  [
    'an interruption after the switch',
    { deployed: ['a'], interrupted: 'b', local: 'c', board: ['b', 'a'] },
  ],
  ['a rollback', { deployed: ['a', 'b'], local: 'c', board: ['a', 'b'], flags: ROLLED_BACK }],
  ['a rollback without a record', { local: 'b', board: ['a', 'b'], flags: ROLLED_BACK }],
  ['a card that was written earlier', { deployed: ['a', 'b'], local: 'b', board: ['a'] }],
  ['an edit after 0.4.0', { local: 'b', board: ['a'], flags: UNTRACKED }],
])('flash does not ask in the case of %s', (_, situation) => {
  expect(asks(situation)).toBe(false);
});

test('over MQTT, only a version that the record lacks is newer', () => {
  const newer = (deployed: string[], onBoard: string): number => {
    const record = recordOf({ deployed, local: 'c', board: [onBoard] });
    return unknownParts(record, member('r1'), only('c'), only(onBoard)).length;
  };
  expect([newer(['a'], 'b'), newer(['a'], 'c'), newer(['a', 'b'], 'a'), newer([], 'b')]).toEqual([
    1, 0, 0, 0,
  ]);
});
