/** When a change is forced, and what the owner must confirm. */

import { expect, test } from 'vitest';
import { memberOrderOf, memberOrderText } from '../../../firmware/telemetry/member-order.ts';
import { makeRoster } from '../../../sim/world/rosters.ts';
import { plainOf } from '../../../src/wire/report.ts';
import { changeMembers, GATHER_MS } from '../../../tools/members/ask-leader.ts';
import { differences, nextChange } from '../../../tools/members/differences.ts';
import { repairFor } from '../../../tools/members/repair.ts';
import { leaderOf, type ShownState } from '../../../tools/members/zone-states.ts';

/** One letter per robot: it votes (v), has a new card (c), or is off (-). */
function statesOf(robots: string, more: Partial<ShownState> = {}) {
  const states = new Map<string, ShownState>();
  for (const [index, letter] of [...robots].entries()) {
    const standing = letter === 'v' ? 'member' : 'outsider';
    if (letter !== '-') states.set(`r${index + 1}`, { leader: null, epoch: 0, standing, ...more });
  }
  return states;
}

test.each([
  ['cvv', 'replace', 'robots', 'a vote'],
  ['-vv', 'remove', 'robots', 'a vote'],
  ['cv', 'replace', 'robots', 'no condition'],
  ['-v', 'remove', 'robots', 'no condition'],
  ['ccv', 'replace', 'controller', 'no condition'],
  ['ccc', 'replace', 'controller', 'no condition'],
  ['ccv', 'replace', 'robots', 'the old SD card of r1, the old SD card of r2'],
  ['c-v', 'replace', 'controller', 'r2 must be switched off'],
  ['v-v', 'remove', 'controller', 'r2 must be switched off'],
  ['--v', 'remove', 'robots', 'never run 2 of these together'],
] as const)('with robots %s, to %s r1 under guard %s takes: %s', (robots, how, guard, takes) => {
  const roster = makeRoster(robots.length, 1, guard);
  const repair = repairFor({ how, id: 'r1' }, statesOf(robots), roster);
  expect(repair ? (repair.condition ?? 'no condition') : 'a vote').toContain(takes);
  if (repair) expect(memberOrderOf(memberOrderText(repair.order))).toEqual(repair.order);
});

test.each([
  ['-vv', true],
  ['v', true],
  ['vv', false],
  ['vvv', false],
] as const)('with robots %s, a pending change may need a repair: %s', (robots, isNeeded) => {
  const roster = makeRoster(robots.length, 1, 'robots');
  const order = { how: 'rank', id: `r${robots.length}`, rank: 9 } as const;
  expect(repairFor(order, statesOf(robots), roster)).toBeNull();
  const pending = statesOf(robots, { pendingChange: 4 });
  expect(repairFor(order, pending, roster) !== null).toBe(isNeeded);
  const wanted = { roster, leaving: [], returning: [] };
  expect(nextChange(wanted, pending) !== undefined).toBe(isNeeded);
});

test('a removed robot is not taken for the leader, whatever its epoch', () => {
  const states = statesOf('vv', { leader: 'r2', epoch: 5 });
  states.set('r1', { leader: 'r1', epoch: 6, member: false });
  expect(leaderOf(states)).toBe('r2');
});

test.concurrent.each([
  ['the owner cannot be asked', 'unasked', { r3: { error: null } }, '--yes'],
  ['a missing robot answers', 'yes', { r2: { error: null }, r3: { error: null } }, 'r2 is still'],
  ['a robot runs an older release', 'yes', { r3: { error: 'invalid' } }, 'update it'],
] as const)('nothing is forced if %s', async (_, consent, answers, why) => {
  const asked: string[] = [];
  const ask = async (id: string, change: string) => {
    asked.push(change);
    return new Map<string, { error: string | null }>(Object.entries(answers)).get(id) ?? null;
  };
  const zone = { roster: makeRoster(3, 1, 'robots'), states: statesOf('--v'), ask, rollCallMs: 0 };
  const outcome = await changeMembers(zone, { how: 'remove', id: 'r1' }, 0, async () => consent);
  expect(outcome).toEqual({ done: false, why: expect.stringContaining(why) });
  expect(asked.filter((change) => change.startsWith('repair'))).toEqual([]);
});

test('a removed robot that kept its line stays out, unless its line came back', () => {
  const states = statesOf('vv', { roster: { version: 1, robots: { r1: 1 }, removed: ['r2'] } });
  const wanted = { roster: makeRoster(2, 1, 'controller'), leaving: [], returning: [] };
  expect(differences(wanted, states)).toEqual([]);
  expect(differences({ ...wanted, returning: ['r2'] }, states)).toMatchObject([{ how: 'add' }]);
});

test('an addition is recognized behind a gateway, which drops derived ranks', async () => {
  const states = statesOf('vv', { leader: 'r1' });
  const rank = 2 ** 40;
  const ask = async () => {
    const roster = { version: 1, robots: { r1: 1, r2: 2, r3: rank } };
    states.set('r1', plainOf({ ...states.get('r1'), roster }) as unknown as ShownState);
    return { error: null };
  };
  const zone = { roster: makeRoster(2, 1, 'controller'), states, ask, rollCallMs: 0 };
  const outcome = await changeMembers(zone, { how: 'add', id: 'r3', place: 3, rank }, 20_000);
  expect(outcome).toMatchObject({ done: true });
});

test.concurrent.each([
  ['no', Number.POSITIVE_INFINITY, []],
  ['unasked', 0, ['remove r1']],
] as const)(
  'with the consent "%s" and %d ms, a leader without a majority is sent %j',
  async (consent, timeoutMs, sent) => {
    const asked: string[] = [];
    const ask = async (_: string, change: string) => {
      asked.push(change);
      return { error: null };
    };
    const states = statesOf('--v', { leader: 'r3' });
    const zone = { roster: makeRoster(3, 1, 'robots'), states, ask, rollCallMs: 0 };
    const outcome = await changeMembers(
      zone,
      { how: 'remove', id: 'r1' },
      timeoutMs,
      async () => consent,
    );
    expect({ done: outcome.done, asked }).toEqual({ done: false, asked: sent });
  },
);

test.concurrent('a repair is awaited if its roll call takes longer than the timeout', async () => {
  const states = statesOf('-v');
  const repaired = { ...states.get('r2')!, roster: { version: 1, robots: { r2: 2 } } };
  const ask = async (id: string, change: string) => {
    if (change.startsWith('repair')) setTimeout(() => states.set(id, repaired), GATHER_MS + 300);
    return states.has(id) ? { error: null } : null;
  };
  const zone = { roster: makeRoster(2, 1, 'robots'), states, ask, rollCallMs: 600_000 };
  expect(await changeMembers(zone, { how: 'remove', id: 'r1' }, 0)).toMatchObject({ done: true });
});
