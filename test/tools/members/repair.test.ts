/** When a change is forced, and what the owner must confirm. */

import { describe, expect, test, vi } from 'vitest';
import { memberOrderOf, memberOrderText } from '../../../firmware/telemetry/member-order.ts';
import { makeRoster } from '../../../sim/world/rosters.ts';
import type { Roster } from '../../../src/protocol/index.ts';
import { plainOf } from '../../../src/wire/report.ts';
import { isAnswered } from '../../../tools/cli/questions.ts';
import {
  GATHER_MS,
  leaderOf,
  type NamedRoster,
  NO_WITNESSES,
  type ShownState,
} from '../../../tools/client/zone-states.ts';
import { changeMembers } from '../../../tools/members/ask-leader.ts';
import { differences, nextChange } from '../../../tools/members/differences.ts';
import { repairFor } from '../../../tools/members/repair.ts';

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
  ['cvv', 'replace'],
  ['-vv', 'remove'],
] as const)('robots %s can vote to %s r1', (robots, how) => {
  expect(repairFor({ how, id: 'r1' }, statesOf(robots), makeRoster(3, 1, 'robots'))).toBeNull();
});

test.each([
  ['cv', 'replace', 'controller', [], []],
  ['ccv', 'replace', 'controller', [], []],
  ['ccc', 'replace', 'controller', [], []],
  ['cv', 'replace', 'robots', [], ['r1']],
  ['-v', 'remove', 'robots', ['r1'], []],
  ['-v', 'remove', 'controller', ['r1'], []],
  ['ccv', 'replace', 'robots', [], ['r1', 'r2']],
  ['c-v', 'replace', 'controller', ['r2'], []],
  ['c-v', 'replace', 'robots', ['r2'], ['r1']],
  ['-cv', 'remove', 'controller', ['r1'], []],
  ['v-v', 'remove', 'controller', ['r2'], []],
  ['--v', 'remove', 'robots', ['r1', 'r2'], []],
  ['cv', 'replace', 'hub', [], ['r1']],
  ['-v', 'remove', 'hub', ['r1'], []],
  ['cc', 'replace', 'hub', [], ['r1', 'r2']],
  ['c-v', 'replace', 'hub', ['r2'], ['r1']],
] as const)(
  'with robots %s, to %s r1 under guard %s, %j must be off and the old cards of %j erased',
  (robots, how, guard, off, cards) => {
    const roster = makeRoster(robots.length, 1, guard);
    const repair = repairFor({ how, id: 'r1' }, statesOf(robots), roster)!;
    const facts = off.length + cards.length > 0 ? { switchedOff: off, erased: cards } : undefined;
    expect([repair.question?.facts, repair.refusal]).toEqual([facts, null]);
    expect(memberOrderOf(memberOrderText(repair.order))).toEqual(repair.order);
  },
);

/** A zone whose robots make every repair that they are sent. */
function obedientZone(states: Map<string, ShownState>, roster: Roster, witnesses = NO_WITNESSES) {
  const repairs: string[] = [];
  const ask = async (id: string, change: string) => {
    if (!states.has(id)) return null;
    if (change.startsWith('repair')) {
      repairs.push(change);
      states.set(id, { ...states.get(id)!, roster: { version: 9, robots: { r2: 2 } } });
    }
    return { error: null };
  };
  return { zone: { roster, states, witnesses, ask, rollCallMs: 0 }, repairs };
}

const REMOVE_R1 = { how: 'remove', id: 'r1' } as const;
const PAIR = makeRoster(2, 1, 'robots');

test.concurrent.each([
  [{}, false],
  [{ yes: true }, false],
  [{ switchedOff: ['r2'] }, false],
  [{ switchedOff: ['r1'] }, true],
])('with %j, a script removes the absent r1 of two robots: %s', async (answers, done) => {
  const { zone, repairs } = obedientZone(statesOf('-v'), PAIR);
  const outcome = await changeMembers(zone, REMOVE_R1, 0, async (one) => isAnswered(one, answers));
  expect([outcome.done, repairs.length]).toEqual([done, Number(done)]);
});

describe('a repair that another member knows to be a fork', () => {
  const stateWith = (roster: NamedRoster): ShownState => ({ leader: null, epoch: 0, roster });
  const offline = (id: string, roster: NamedRoster) => ({
    ...NO_WITNESSES,
    offline: new Map([[id, stateWith(roster)]]),
  });
  const withoutR2 = { version: 1, history: 'a', robots: { r1: 1 }, removed: ['r2'] };

  test.concurrent('is refused despite consent, without a question', async () => {
    const { zone, repairs } = obedientZone(statesOf('-v'), PAIR, offline('r1', withoutR2));
    const confirm = vi.fn(async () => true);
    const outcome = await changeMembers(zone, REMOVE_R1, 0, confirm);
    expect(outcome).toEqual({ done: false, why: expect.stringMatching(/Switch on r1.*its line/) });
    expect([repairs, confirm.mock.calls]).toEqual([[], []]);
  });

  test.each(['controllers', 'offline'])('is refused if a pad among the %s knows more', (group) => {
    const witnesses = { ...NO_WITNESSES, [group]: new Map([['p1', stateWith(withoutR2)]]) };
    expect(
      repairFor(REMOVE_R1, statesOf('-v'), makeRoster(2, 1, 'controller'), witnesses),
    ).toMatchObject({
      by: null,
      refusal: expect.stringContaining('stored on p1'),
    });
  });

  test('needs only a confirmation once the line of that member is deleted', () => {
    const robots = PAIR.robots.with(0, { ...PAIR.robots[0]!, unlisted: true });
    const file = { ...PAIR, robots };
    expect(repairFor(REMOVE_R1, statesOf('-v'), file, offline('r1', withoutR2))).toMatchObject({
      by: 'r2',
      refusal: null,
      question: { statement: expect.stringContaining('known only to r1 will be lost') },
    });
  });

  test('is not inferred from a robot of an earlier swarm that the file does not list', () => {
    const repair = repairFor(REMOVE_R1, statesOf('-v'), PAIR, offline('r9', withoutR2));
    expect(repair).toMatchObject({ by: 'r2', refusal: null });
  });

  test.concurrent('is made if the robot catches up when it is probed', async () => {
    const ranked = { version: 1, history: 'b', robots: { r1: 1, r2: 7 } };
    const states = statesOf('-v');
    const witnesses = {
      ...offline('r1', ranked),
      controllers: new Map([['p1', stateWith(ranked)]]),
    };
    const { zone, repairs } = obedientZone(states, makeRoster(2, 1, 'controller'), witnesses);
    const ask = (id: string, change: string) => {
      if (repairs.length === 0) states.set('r2', stateWith(ranked));
      return zone.ask(id, change);
    };
    await changeMembers({ ...zone, ask }, REMOVE_R1, 0, async () => true);
    expect(repairs).toEqual(['repair 1 remove r1']);
  });
});

test('a change during a fork fails immediately, and names the commands that end it', async () => {
  const { zone, repairs } = obedientZone(statesOf('vv', { forked: true }), PAIR);
  const outcome = await changeMembers(zone, REMOVE_R1, Number.POSITIVE_INFINITY, async () => true);
  expect(outcome).toEqual({ done: false, why: expect.stringContaining('flash --all or roost up') });
  expect(repairs).toEqual([]);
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
  ['the owner cannot be asked', false, { r3: { error: null } }, '--switched-off r1,r2'],
  ['a missing robot answers', true, { r2: { error: null }, r3: { error: null } }, 'r2 is still'],
  ['a robot runs an older release', true, { r3: { error: 'invalid' } }, 'update it'],
] as const)('nothing is forced if %s', async (_, consent, answers, why) => {
  const asked: string[] = [];
  const ask = async (id: string, change: string) => {
    asked.push(change);
    return new Map<string, { error: string | null }>(Object.entries(answers)).get(id) ?? null;
  };
  const zone = { roster: makeRoster(3, 1, 'robots'), states: statesOf('--v'), ask, rollCallMs: 0 };
  const outcome = await changeMembers(zone, { how: 'remove', id: 'r1' }, 0, async () => consent);
  expect(outcome).toMatchObject({ done: false, why: expect.stringContaining(why) });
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

test.concurrent('a leader without a majority is sent no unconfirmed change', async () => {
  const ask = vi.fn(async () => ({ error: null }));
  const states = statesOf('--v', { leader: 'r3' });
  const zone = { roster: makeRoster(3, 1, 'robots'), states, ask, rollCallMs: 0 };
  const outcome = await changeMembers(zone, REMOVE_R1, Number.POSITIVE_INFINITY);
  expect(outcome).toMatchObject({ done: false, code: 'unconfirmed' });
  expect(ask).not.toHaveBeenCalled();
});

test.concurrent('a repair is awaited if its roll call takes longer than the timeout', async () => {
  const states = statesOf('-v');
  const repaired = { ...states.get('r2')!, roster: { version: 1, robots: { r2: 2 } } };
  const ask = async (id: string, change: string) => {
    if (change.startsWith('repair')) setTimeout(() => states.set(id, repaired), GATHER_MS + 300);
    return states.has(id) ? { error: null } : null;
  };
  const zone = { roster: makeRoster(2, 1, 'robots'), states, ask, rollCallMs: 600_000 };
  expect(await changeMembers(zone, REMOVE_R1, 0, async () => true)).toMatchObject({ done: true });
});
