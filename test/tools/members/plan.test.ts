/** Members keep their numbers however the swarm file is edited. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm, lockPath, parseLock, renumber } from '../../../firmware/config/index.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { memberIds } from '../../../src/protocol/index.ts';
import { adoptPlans } from '../../../tools/members/adopt-plans.ts';
import {
  type BoardFiles,
  boardLockText,
  localLock,
  planForBoards,
  planForStates,
} from '../../../tools/members/plan.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { RELEASES } from '../../released/releases.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';

const scratch = scratchFolder();
const TELEMETRY = 'telemetry: { mqtt: "mqtt://127.0.0.1:1" }\n';

function swarmText(ids: string, guard = 'controller'): string {
  const list = (letter: string, more: string) =>
    ids
      .split(' ')
      .flatMap((id) => (id[0] === letter ? `{ id: ${id}, board: virtual${more} }` : []));
  return `swarm: lab\nzone: main\nkey: { file: swarm.key }\nradio: { mqtt: "mqtt://127.0.0.1:1" }\n${TELEMETRY}robots: [${list('r', '')}]\npads: [${list('p', `, guard: ${guard}`)}]\n`;
}

function newLab() {
  const cwd = mkdtempSync(join(scratch, 'lab-'));
  const file = join(cwd, 'swarm.yaml');
  const load = () => loadSwarm(file, { env: {} });
  const apply = async (text: string, boards: BoardFiles[] | 'up' = []) => {
    writeFileSync(file, text);
    const plan = boards === 'up' ? planForStates(load()) : planForBoards(load(), boards);
    await adoptPlans(
      [plan],
      async () => true,
      () => {},
    );
    return plan;
  };
  return { cwd, load, apply, order: () => memberIds(load().roster).join(' ') };
}

test('no sequence of edits changes the number of a member', async () => {
  const random = new RandomStream(SEED, 'edits');
  const some = (letter: string) =>
    new Set(Array.from({ length: 3 }, () => `${letter}${random.below(8)}`));
  const lab = newLab();
  let before = '';
  for (let edit = 0; edit < 40; edit += 1) {
    const ids = [...some('r'), ...some('p')];
    await lab.apply(swarmText(ids.join(' ')));
    expect(lab.order().slice(0, before.length)).toBe(before);
    before = lab.order();
    expect(before.split(' ')).toEqual(expect.arrayContaining(ids));
  }
});

test('the plan names each change once', async () => {
  const lab = newLab();
  const [old, edited] = [swarmText('r1 r2 p1 p2'), swarmText('r3 r2 p2')];
  await lab.apply(old);
  const removals = ['remove robot r1', 'remove pad p1'];
  expect((await lab.apply(edited)).steps).toEqual([...removals, 'add robot r3']);
  expect(await lab.apply(edited)).toMatchObject({ steps: [], warnings: [] });
  expect(await lab.apply(old)).toMatchObject({
    steps: ['remove robot r3', 'add robot r1 again', 'add pad p1 again'],
  });
});

test('a new computer takes the numbering from the boards, after an interrupted run too', async () => {
  const [lost, next] = [newLab(), newLab()];
  const boards: BoardFiles[] = [];
  for (const swarmFile of [swarmText('r1 r2 p1'), swarmText('r4 r2 p1')]) {
    await lost.apply(swarmFile);
    boards.push({ swarmFile, lock: boardLockText([lost.load()]) });
  }
  await next.apply(swarmText('r3 r4 r2 p1'));
  await next.apply(swarmText('r3 r4 r2 p1'), boards);
  expect(next.order()).toBe('r1 r2 p1 r4 r3');
});

test('a damaged lock on a board gives a warning, unless another board has the numbers', async () => {
  const first = newLab();
  const swarmFile = swarmText('r1 r2 p1');
  await first.apply(swarmFile);
  const intact = { swarmFile, lock: boardLockText([first.load()]) };
  const damaged = { swarmFile, lock: intact.lock!.slice(0, 99) };
  expect((await newLab().apply(swarmFile, [damaged])).warnings).toHaveLength(1);
  expect((await newLab().apply(swarmFile, [damaged, intact])).warnings).toEqual([]);
});

test('a local trial does not number the boards, and deleted state starts a new swarm', async () => {
  for (const boards of [[], 'up'] as ([] | 'up')[]) {
    const lab = newLab();
    await lab.apply(swarmText('r1 r2 p1'), 'up');
    await lab.apply(swarmText('r2 r3 p1'), boards);
    expect(lab.order()).toBe('r2 r3 p1');
  }
});

test('the order of the file still applies where numbering would stop a robot from charging', async () => {
  const lab = newLab();
  await lab.apply(swarmText('r1 r2 p1', 'robots'));
  await lab.apply(swarmText('r1 r2 r3 p1', 'robots').replace(TELEMETRY, ''));
  expect(lab.order()).toBe('r1 r2 r3 p1');
});

test.each(RELEASES)(
  'the numbering of $name is recovered from its boards or its state',
  async (release) => {
    const swarmFile = release.text('swarm.yaml');
    for (const id of ['r1', 'r4', 'p1', 'p2'])
      for (const source of [[{ swarmFile, lock: null }], 'up'] as (BoardFiles[] | 'up')[]) {
        const lab = newLab();
        cpSync(join(release.folder, 'killed'), join(lab.cwd, 'state'), { recursive: true });
        const edited = swarmFile
          .replace(new RegExp(`.*id: ${id},.*\n`), '')
          .replace('added: true, ', '');
        const { steps } = await lab.apply(edited, source);
        expect(steps, id).toEqual([
          expect.stringContaining(id[0] === 'r' ? 'remove robot' : 'remove pad'),
        ]);
        expect(lab.order(), id).toMatch(/^r1 r2 r3 p1 (p2|former-4) r4$/);
      }
  },
);

test('commands do not list a member whose line is deleted', async () => {
  const { cwd, apply } = newLab();
  await apply(swarmText('r1 r2 p1 p2'));
  await apply(swarmText('r2 r3 p2'));
  await roostHere(['keygen'], { cwd });
  for (const command of [
    'check',
    'check --json',
    'sim -c swarm.yaml --for 1min',
    'member add p3 --pad',
  ]) {
    const { code, stdout, stderr } = await roostHere(command.split(' '), { cwd });
    expect(code, stderr).toBe(0);
    expect(stdout, command).not.toMatch(/\b[rp]1\b/);
  }
});

test('a damaged lock gives a warning, and never an exception', async () => {
  const lab = newLab();
  await lab.apply(swarmText('r1 r2 p1'));
  const config = lab.load();
  const text = readFileSync(lockPath(config), 'utf8');
  expect(parseLock(`\uFEFF${text.replaceAll('\n', '\r\n')}`)).toEqual(parseLock(text));
  const random = new RandomStream(SEED, 'damage');
  const words = text.split(/("[^"]*"|\d+|true)/);
  for (let round = 0; round < 2000; round += 1) {
    const damaged = words.with(random.below(words.length), random.pick([...words, 'null', '[]']));
    const members = parseLock(damaged.join(''))?.['lab/main']?.members;
    const roster = members && renumber(config.roster, members);
    if (typeof roster === 'object')
      expect(memberIds(roster)).toEqual(expect.arrayContaining(['r1', 'r2', 'p1']));
  }
  writeFileSync(lockPath(config), text.slice(0, 99));
  expect(lab.load().warnings?.join()).toContain('members.lock');
  rmSync(lockPath(config));
  expect(lab.load().warnings?.join() ?? '').not.toContain('members.lock');
});

test('a declined removal stops the command, and records no part of the plan', async () => {
  const lab = newLab();
  await lab.apply(swarmText('r1 r2 p1'));
  const before = localLock(lab.load());
  writeFileSync(join(lab.cwd, 'swarm.yaml'), swarmText('r1 r3 p1'));
  const adopted = adoptPlans(
    [planForBoards(lab.load(), [])],
    async () => false,
    () => {},
  );
  await expect(adopted).rejects.toMatchObject({ about: 'config' });
  expect(localLock(lab.load())).toEqual(before);
});
