/** A member starts with the swarm's numbers, whatever has happened to `members.lock`. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { compiledPath } from '../../../firmware/config/compiled.ts';
import { compileSwarm, loadSwarm, lockText, numberingOf } from '../../../firmware/config/index.ts';
import { readState } from '../../../firmware/config/stored-numbering.ts';
import { loadStartConfig } from '../../../firmware/member/index.ts';
import { lockOwnNumbers } from '../../../firmware/member/member-numbering.ts';
import { withNumbering } from '../../../firmware/member/stored-members.ts';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { systemDisk } from '../../../firmware/store/disk.ts';
import { type Durable, freshDurable, memberIds } from '../../../src/protocol/index.ts';
import { encodeDurable } from '../../../src/runtime/durable-file.ts';
import { adoptPlans } from '../../../tools/members/adopt-plans.ts';
import { type MembersPlan, planForBoards, planForStates } from '../../../tools/members/plan.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

/** A swarm without telemetry, so nothing can be asked. `w1` is a corridor. */
function swarmText(ids: string): string {
  const list = (letter: string, more = ', board: virtual') =>
    ids.split(' ').flatMap((id) => (id[0] === letter ? `{ id: ${id}${more} }` : []));
  const head =
    'swarm: lab\nzone: main\nkey: { file: swarm.key }\nradio: { mqtt: "mqtt://127.0.0.1:1" }';
  const through = ids.includes('w1') ? ', through: [w1]' : '';
  const corridors = through ? `corridors: [${list('w', '')}]\n` : '';
  return `${head}\nrobots: [${list('r')}]\npads: [${list('p', `, board: virtual${through}`)}]\n${corridors}`;
}

function newMachine(ids: string) {
  const folder = mkdtempSync(join(scratch, 'machine-'));
  const file = join(folder, 'swarm.yaml');
  const lock = join(folder, 'members.lock');
  const state = join(folder, 'state');
  const edit = (next: string): void => writeFileSync(file, swarmText(next));
  const load = () => loadSwarm(file, { env: {} });
  const stored = (id: string) => readState(join(state, `${id}.state`));
  const store = (id: string, durable: Durable): void => {
    mkdirSync(state, { recursive: true });
    writeFileSync(join(state, `${id}.state`), encodeDurable(nodeCrypto, durable));
  };
  const configOf = (member: string) =>
    loadStartConfig(file, { member, set: [], release: 'x', onStale() {}, env: {} });
  /** Starts a member, saves its state, and returns the order that it uses. */
  const start = async (id: string, standing: Durable['standing'] = 'member'): Promise<string> => {
    const config = await configOf(id);
    const { durable } = withNumbering(config, id, stored(id) ?? freshDurable(1), systemDisk);
    store(id, { ...durable, boot: durable.boot + 1, standing });
    return memberIds(config.roster).join(' ');
  };
  const adopt = async (plan: MembersPlan): Promise<MembersPlan> => {
    await adoptPlans(
      [plan],
      async () => true,
      () => {},
    );
    return plan;
  };
  const up = () => adopt(planForStates(load()));
  const flash = () => adopt(planForBoards(load(), []));
  edit(ids);
  return { folder, file, lock, state, edit, load, stored, store, configOf, start, up, flash };
}

type Machine = ReturnType<typeof newMachine>;

/** A machine on which `member` has run under `roost up`. */
async function afterUp(ids: string, member: string): Promise<Machine> {
  const machine = newMachine(ids);
  await machine.up();
  await machine.start(member);
  return machine;
}

function otherLock(ids: string, deployed?: true): string {
  const members = numberingOf(newMachine(ids).load().roster);
  return lockText({ 'lab/main': { members, files: [], deployed } });
}

const DAMAGE: Readonly<Record<string, (text: string) => string | Buffer>> = {
  empty: () => '',
  truncated: (text) => text.slice(0, 200),
  'in UTF-16': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'in conflict': (text) => `<<<<<<< HEAD\n${text}=======\n${text}>>>>>>> other\n`,
  newer: (text) => text.replace('roost-members 1', 'roost-members 2'),
};

const FIRST = 'r1 r2 r3 p1 p2';
const EDITS = [
  ['r3 r2 r1 p1 p2', FIRST],
  ['r1 r2 r3 p2 p1', FIRST],
  ['r2 p2', FIRST],
  ['r4 r1 r2 r3 p3 p2', `${FIRST} r4 p3`],
] as const;

describe.each(['r2', 'p2'])('%s keeps the numbers in its state', (id) => {
  const spoilers: Record<string, (machine: Machine, edited: string) => void> = {
    missing: ({ lock }) => rmSync(lock),
    'from a bench run': ({ lock }, edited) => writeFileSync(lock, otherLock(edited)),
    'from other boards': ({ lock }) => writeFileSync(lock, otherLock('r2 r1 p2 p1', true)),
    'different in both places': ({ lock, state }, edited) => {
      writeFileSync(lock, otherLock(edited));
      writeFileSync(join(state, 'members.lock'), otherLock('r2 r1 p2 p1'));
    },
  };
  for (const [name, damage] of Object.entries(DAMAGE))
    spoilers[name] = ({ lock }) => writeFileSync(lock, damage(readFileSync(lock, 'utf8')));

  test.each(Object.entries(spoilers))('if the lock is %s', async (_, spoil) => {
    for (const [edited, order] of EDITS) {
      const machine = await afterUp(FIRST, id);
      machine.edit(edited);
      spoil(machine, edited);
      expect(await machine.start(id), edited).toBe(order);
      expect(await machine.start(id), edited).toBe(order);
    }
  });

  test('if its compiled configuration has those of another lock', async () => {
    const machine = await afterUp(FIRST, id);
    const { file, lock } = machine;
    machine.edit('r3 r2 r1 p2 p1');
    writeFileSync(lock, otherLock('r3 r2 r1 p2 p1', true));
    writeFileSync(
      compiledPath(file),
      compileSwarm({ path: file, at: file, set: [], release: 'x' }),
    );
    expect(await machine.start(id)).toBe(FIRST);
  });
});

test.each([
  ['r3 r2 r1 p2 p1', {}],
  ['r2 r3 p1 p2', {}],
  ['r1 r2 r3 p1', { 4: { boot: 1, disk: 9, bootDisk: 9, otherBoot: 0 } }],
])('the list of release 0.4.0 numbers %s', async (edited, peers) => {
  const machine = newMachine(edited);
  const listed = FIRST.split(' ').map((id) => ({ id }));
  machine.store('r2', { ...freshDurable(1), boot: 1, standing: 'member', peers, listed });
  expect(await machine.start('r2')).toBe(FIRST);
});

test('a list that the member has not run with does not count', async () => {
  const machine = newMachine('r2 r1 p1');
  // Release 0.4.0 kept the first list. Since then, r2 has heard r1 at its own former index.
  const peers = { 1: { boot: 2, disk: 9, bootDisk: 9, otherBoot: 0 } };
  const listed = ['r1', 'r2', 'p1'].map((id) => ({ id }));
  machine.store('r2', { ...freshDurable(1), boot: 2, standing: 'member', peers, listed });
  expect(await machine.start('r2')).toBe('r2 r1 p1');
});

test('a lock that arrives later corrects the numbers of members that the state did not know', async () => {
  const [office, robot] = [await afterUp('r1 r2 p1', 'r1'), await afterUp('r1 r2 p1', 'r2')];
  for (const ids of ['r1 r2 r4 p1', 'r1 r2 r3 r4 p1']) {
    office.edit(ids);
    await office.up();
  }
  robot.edit('r1 r2 r3 r4 p1');
  await robot.start('r2');
  cpSync(office.lock, robot.lock);
  expect(await robot.start('r2')).toBe('r1 r2 p1 r4 r3');
  rmSync(robot.lock);
  expect(await robot.start('r2')).toBe('r1 r2 p1 r4 r3');
});

describe('a member with a new card', () => {
  test.each(Object.entries(DAMAGE))('does not start with a lock that is %s', async (_, damage) => {
    const card = newMachine('r2 r1 p1');
    writeFileSync(card.lock, damage(otherLock('r1 r2 p1')));
    await expect(card.start('r2')).rejects.toMatchObject({
      problems: [{ where: expect.stringMatching(/members\.lock$/) }],
    });
    cpSync((await afterUp('r1 r2 p1', 'r1')).lock, card.lock);
    expect(await card.start('r2')).toBe('r1 r2 p1');
  });

  test('gives up the order of the lines when it gets the lock', async () => {
    const card = newMachine('r2 r1 p1');
    await card.start('r2', 'outsider');
    writeFileSync(card.lock, otherLock('r1 r2 p1'));
    expect(await card.start('r2')).toBe('r1 r2 p1');
    rmSync(card.lock);
    expect(await card.start('r2')).toBe('r1 r2 p1');
  });

  test('takes the numbers from another member on its machine', async () => {
    const machine = await afterUp('r1 r2 p1', 'r1');
    machine.edit('r2 r1 p1');
    rmSync(machine.lock);
    expect(await machine.start('r2')).toBe('r1 r2 p1');
  });

  test('reads a lock in the state directory, which the next plan moves', async () => {
    const card = newMachine('r2 r1 p1');
    const earlier = join(card.state, 'members.lock');
    mkdirSync(card.state);
    writeFileSync(earlier, otherLock('r1 r2 p1'));
    expect(await card.start('r2')).toBe('r1 r2 p1');
    await card.up();
    expect([existsSync(earlier), existsSync(card.lock)]).toEqual([false, true]);
  });
});

test.each([
  ['r0 r1 r2 p1', 'r1 r2 p1 r0'],
  ['r1 r2 r3 p1', 'r1 r2 p1 r3'],
  ['r1 r2 p0 p1', 'r1 r2 p1 p0'],
])('without a lock, a new line in %s takes no number from a member', async (edited, order) => {
  const machine = newMachine('r1 r2 p1');
  await machine.start('r1');
  machine.edit(edited);
  for (const id of edited.split(' ')) expect(await machine.start(id), id).toBe(order);
});

describe('a member that has joined', () => {
  const lockAs = (machine: Machine, id: string) =>
    lockOwnNumbers(machine.load(), id, machine.stored(id)!);

  test('writes a lock that numbers a new robot on another computer', async () => {
    const [machine, card] = [newMachine('r1 r2 p1'), newMachine('r0 r1 r2 p1')];
    await machine.start('r1');
    lockAs(machine, 'r1');
    cpSync(machine.lock, card.lock);
    expect(await card.start('r0')).toBe('r1 r2 p1 r0');
  });

  test.each(['intact', 'damaged'])('keeps a lock that is %s', async (kind) => {
    const text = kind === 'intact' ? otherLock('r2 r1 p1') : '<<<<<<< HEAD\n';
    const machine = newMachine('r1 r2 p1');
    await machine.start('r1');
    writeFileSync(machine.lock, text);
    lockAs(machine, 'r1');
    expect(readFileSync(machine.lock, 'utf8')).toBe(text);
  });
});

describe('the order of the lines applies', () => {
  test('after the state directory is deleted, although the lock remains', async () => {
    const machine = await afterUp('r1 r2 p1', 'r1');
    machine.edit('r3 r2 p1');
    rmSync(machine.state, { recursive: true });
    expect(await machine.start('r2')).toBe('r3 r2 p1');
    expect(await machine.start('r3')).toBe('r3 r2 p1');
  });

  test('if most robots are deleted in a swarm without a lock, until the edit is undone', async () => {
    const machine = newMachine('r1 r2 r3 p1');
    await machine.start('r2');
    machine.edit('r2 p1');
    expect(await machine.start('r2')).toBe('r2 p1');
    machine.edit('r1 r2 r3 p1');
    expect(await machine.start('r2')).toBe('r1 r2 r3 p1');
  });

  test.each(['r2 r1 p1 w1', 'r1 r2 r3 p1'])(
    'when flash starts a new swarm with %s, until the board is rolled back',
    async (edited) => {
      const board = newMachine('r1 r2 p1');
      await board.flash();
      await board.start('r2');
      const before = readFileSync(board.lock);
      board.edit(edited);
      await board.flash();
      expect(await board.start('r2')).toBe(edited);
      board.edit('r1 r2 p1');
      writeFileSync(board.lock, before);
      expect(await board.start('r2')).toBe('r1 r2 p1');
    },
  );
});

describe('without the lock, the plan', () => {
  test('asks again about a deleted member that the swarm still has', async () => {
    const machine = await afterUp('r1 r2 r3 p1', 'r1');
    machine.edit('r1 r2 p1');
    await machine.up();
    await machine.start('r1');
    rmSync(machine.lock);
    expect((await machine.up()).removed).toEqual(['r3']);
  });

  test('brings back a member whose line was restored, unless it was removed again', async () => {
    const machine = await afterUp('r1 r2 r3 p1', 'r1');
    const commit = (...all: ('remove' | 'add')[]): void => {
      const details = { place: 2, id: 'r3', rank: 3, disk: 3 };
      const changes = all.map((how) => ({ epoch: 1, change: { do: how, ...details } }));
      machine.store('r1', { ...machine.stored('r1')!, changes });
    };
    const steps = async (): Promise<readonly string[]> => {
      rmSync(machine.lock);
      return (await machine.up()).steps;
    };
    machine.edit('r1 r2 p1');
    await machine.start('r1');
    commit('remove');
    expect(await steps()).toEqual([]);
    machine.edit('r1 r2 r3 p1');
    await machine.start('r1');
    expect(await steps()).toEqual(['add robot r3 again']);
    commit('remove', 'add', 'remove');
    expect(await steps()).toEqual([]);
  });
});

test('a bench run with other numbers does not erase those of the boards', async () => {
  const laptop = await afterUp('r2 r1 p1', 'r1');
  writeFileSync(laptop.lock, otherLock('r1 r2 p1', true));
  const orderIn = ({ lock }: MembersPlan): string => lock.members.map(({ id }) => id).join(' ');
  expect(orderIn(await laptop.up())).toBe('r2 r1 p1');
  expect(orderIn(await laptop.flash())).toBe('r1 r2 p1');
  expect(memberIds(laptop.load().roster).join(' ')).toBe('r1 r2 p1');
});

test('a lock that cannot be written beside the swarm file goes to the state directory', async () => {
  const machine = await afterUp('r1 r2 p1', 'r1');
  rmSync(machine.lock);
  mkdirSync(machine.lock);
  machine.edit('r3 r2 r1 p1');
  await machine.up();
  rmSync(join(machine.state, 'r1.state'));
  expect(await machine.start('r3')).toBe('r1 r2 p1 r3');
});
