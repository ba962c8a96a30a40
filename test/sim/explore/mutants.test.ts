/**
 * Rules that explore can see broken: each mutant is found by the round that is named here, and the
 * shortest path to it has the listed length. With ROOST_WHOLE=1, longer paths must shrink to nearly that.
 *
 * Without ROOST_WHOLE=1 the longest round, that of leases, looks only for what the simulator does not catch.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROUNDS } from '../../../sim/explore/rounds.ts';
import { run } from '../../bin/run-roost.ts';
import { CONTROL, MUTANTS } from '../../mutants/catalogue.ts';
import { WHOLE } from '../../support/whole.ts';
import type { Found } from './search-mutant.ts';

const PROGRAM = join(import.meta.dirname, 'search-mutant.ts');

/** By mutant: the round, the promise, and the length of the shortest path. */
const FOUND_BY: readonly (readonly [string, string, string, number])[] = [
  ['no-fence-check', 'frames', 'S3', 6],
  ['admits-beside-a-lease', 'leases', 'S1', 13],
  ['lease-from-receipt', 'leases', 'S1', 13],
  ['admit-of-another-attempt', 'leases', 'S1', 13],
  ['re-entry-under-the-old-fence', 'order', 'S4', 7],
  ['release-ends-the-lease', 'releases', 'S1', 12],
  ['sent-token-kept', 'order', 'S2', 3],
  ['doubled-token-taken-again', 'frames', 'S4', 10],
  ['double-mint', 'crashes', 'S2', 5],
  ['tokens-not-kept-apart', 'two-tokens', 'S2', 4],
  ['two-votes-in-an-epoch', 'elections', 'S5', 7],
  ['vote-not-kept', 'crashes', 'S5', 6],
  ['leads-without-a-majority', 'elections', 'S2', 7],
  // The lease expires on the way to this round's first state.
  ['expiry-reported-as-departure', 'occupied', 'S10', 0],
  ['reserved-before-saved', 'failed-saves', 'S5', 7],
  ['lane-not-recorded', 'lane-waits', 'S10', 2],
  ['lane-not-recorded', 'lane-passive-waits', 'S10', 2],
  ['left-robot-ignored', 'lane', 'S10', 5],
  ['left-robot-ignored', 'lane-passive', 'S10', 5],
  ['lane-released-by-restart', 'lane-waits', 'S10', 5],
  ['lane-released-by-restart', 'lane-passive-waits', 'S10', 5],
  ['no-quarantine-after-a-repair', 'repair', 'S1', 4],
  ['histories-not-compared', 'fork-waits', 'S1', 2],
  ['fork-closes-no-pad', 'fork-frames', 'S1', 5],
  ['restart-shortens-fork-quarantine', 'fork-waits', 'S1', 5],
  ['join-followed-unchecked', 'fork-frames', 'S7', 5],
  ['join-not-adopted', 'fork-waits', 'S7', 3],
  ['admits-beside-a-lease', 'fork-controller', 'S1', 6],
  ['all-robots-but-one-admit', 'hub-waits', 'S1', 3],
  ['all-robots-but-one-admit', 'hub-two-tokens', 'S1', 6],
  ['hub-admits-alone', 'hub-restarts', 'S1', 3],
  ['lane-not-recorded', 'hub-lane', 'S10', 2],
  ['new-robot-disk-short-quarantine', 'hub-new-disks', 'S1', 3],
  ['added-robot-no-quarantine', 'hub-add', 'S1', 2],
  ['added-robot-no-quarantine', 'hub-add-by-force', 'S1', 3],
  ['mandate-beside-former-lease', 'hub-repairs', 'S1', 3],
  ['returning-robot-drops-hub-guard', 'hub-return', 'S1', 4],
  ['returning-robot-forgets-occupant', 'hub-return', 'S10', 5],
  ['mandate-ignored', 'hub-holds', 'S10', 6],
  ['late-mandate-overrides-recall', 'hub-holds', 'S6', 10],
  ['hold-confirmed-without-recall', 'hub-hold-waits', 'S6', 3],
];

const caughtElsewhere = new Set(MUTANTS.filter(({ hunt }) => hunt).map(({ name }) => name));
const searched = FOUND_BY.filter(
  ([name, round]) => WHOLE || round !== 'leases' || !caughtElsewhere.has(name),
);

test.each(searched)('%s is found by the round %s: %s, %i steps', async (...row) => {
  const [name, round, promise, length] = row;
  const variant = promise === 'S1' ? ['no-record'] : [];
  const { code, stdout, stderr } = await run(process.execPath, [PROGRAM, name, round, ...variant]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  const found = JSON.parse(stdout) as Found;
  expect([found.promise?.split(':')[0], found.length]).toEqual([promise, length]);
  if (!WHOLE) return;
  const { states, longest, shrunk, walked } = found;
  process.stdout.write(
    `mutant ${name}: ${found.promise}; round ${round}, ${states} states, shortest path ` +
      `${found.length}, ${longest} shrunk to ${shrunk}, random walk to ${walked ?? 'nothing'}\n`,
  );
  expect(longest).toBeGreaterThan(length);
  expect(shrunk).toBeLessThanOrEqual(2 * length);
  expect(walked ?? 0).toBeLessThanOrEqual(2 * length);
});

test('a mutant that changes nothing is not found', async () => {
  const { stdout } = await run(process.execPath, [PROGRAM, CONTROL.name, 'order']);
  expect(JSON.parse(stdout)).toMatchObject({ promise: null, length: 0 });
});

const EXCLUSION_ROUNDS = searched.filter((row) => row[2] === 'S1').map(([, round]) => round);

test.each([...new Set(EXCLUSION_ROUNDS)])(
  'S1 holds in the round %s without the occupancy record',
  async (round) => {
    const { stdout } = await run(process.execPath, [PROGRAM, CONTROL.name, round, 'no-record']);
    expect(JSON.parse(stdout)).toMatchObject({ promise: null, length: 0 });
  },
);

test('the table names only existing mutants and rounds', () => {
  const names = MUTANTS.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  expect(names).toEqual(expect.arrayContaining(FOUND_BY.map(([name]) => name)));
  const rounds = ROUNDS.map(({ name }) => name);
  expect(rounds).toEqual(expect.arrayContaining(FOUND_BY.map(([, round]) => round)));
});
