import {
  chmodSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { duplicateIdText } from '../../../tools/robot/identity.ts';
import type { RunningProcess } from './run.ts';
import { finalError, messagePattern } from './stable-text.ts';
import { type Swarm, withSwarm } from './swarm.ts';

async function refusal(child: RunningProcess): Promise<string> {
  expect(await child.ended).toEqual({ code: 3, signal: null });
  return child.log();
}

test.concurrent('a second process with the same ID exits, and the first continues', async ({
  expect,
}) => {
  await withSwarm({ name: 'twins', robots: 3 }, async (swarm) => {
    swarm.startAll();
    await swarm.entries(1);
    // The leader, and one that only follows.
    const [r3, r1] = [swarm.process('r3'), swarm.process('r1')];
    const onSameFolder = swarm.start('r1', { trace: 'r1-second' });
    expect(await refusal(onSameFolder)).toMatch(new RegExp(`\\b${r1.pid}\\b`));
    for (const first of [r3, r1]) {
      const { id } = first;
      const state = join(swarm.folder, `state-of-${id}-twin`);
      const second = swarm.start(id, { trace: `${id}-twin`, state });
      const error = finalError(await refusal(second));
      expect(error).toMatch(messagePattern((reason) => duplicateIdText(id, reason)));
      // Only the last robot of the file can be one that was appended.
      expect(error.includes('added: true')).toBe(id === 'r3');
      const after = swarm.mark();
      await swarm.entries(1, swarm.busy, after);
      expect(first.isAlive(), first.log()).toBe(true);
    }
  });
});

test.concurrent('a member refuses an unusable key file, ID or setting with exit code 3', async () => {
  await withSwarm({ name: 'keys', robots: 3 }, async (swarm) => {
    const { keyFile } = swarm;
    const key = readFileSync(keyFile);
    chmodSync(keyFile, 0o644);
    expect(await refusal(swarm.start('r1'))).toMatch(/chmod 600 .*swarm\.key/);
    chmodSync(keyFile, 0o600);
    writeFileSync(keyFile, key.subarray(0, 20));
    expect(await refusal(swarm.start('r1'))).toMatch(/swarm\.key.*\b20\b/);
    rmSync(keyFile);
    expect(await refusal(swarm.start('r1'))).toMatch(/swarm\.key.*roost keygen/s);
    writeFileSync(keyFile, key, { mode: 0o600 });
    expect(await refusal(swarm.start('r9'))).toMatch(/r9.*r1/s);
    expect(await refusal(swarm.start('p1', { set: ['robots.r1.rank=x'] }))).toMatch(/rank/);
    expect(swarm.lines()).toEqual([]);
  });
});

/** Kinds that promise something for which the state must be known. */
const VOTES: ReadonlySet<string | undefined> = new Set(['vote', 'claim']);

function damagedFiles(swarm: Swarm, id: string): string[] {
  const files = readdirSync(join(swarm.folder, 'state'));
  return files.filter((file) => file.startsWith(`${id}.state.damaged-`));
}

test.concurrent('with a damaged state file, a robot charges without voting and a pad admits again', async () => {
  const options = { traceFrames: true, tireless: ['r4', 'r5'] };
  await withSwarm({ name: 'damaged', ...options }, async (swarm) => {
    swarm.startAll();
    await swarm.entries(1);
    await swarm.leads('r5');
    await swarm.kill('r2');
    const bytes = readFileSync(swarm.stateFile('r2'));
    writeFileSync(swarm.stateFile('r2'), bytes.fill(0x30, 90, 95));
    const before = swarm.mark();
    const robot = swarm.start('r2');
    await swarm.entries(1, swarm.busy, before);
    expect(damagedFiles(swarm, 'r2')).toHaveLength(1);
    expect(robot.log()).toContain(damagedFiles(swarm, 'r2')[0]);

    // The others elect a leader without its vote.
    await swarm.kill('r5');
    await swarm.until('another robot leads', () => swarm.leader() !== 'r5');
    await swarm.entries(1, swarm.busy, swarm.mark());
    const said = swarm
      .lines()
      .slice(before)
      .filter((line) => line.event === 'tx');
    expect(said.some(({ from, kind }) => from === 'r1' && VOTES.has(kind))).toBe(true);
    expect(said.filter(({ from, kind }) => from === 'r2' && VOTES.has(kind))).toEqual([]);

    swarm.start('r5');
    await swarm.someoneInside();
    await swarm.kill('p1');
    truncateSync(swarm.stateFile('p1'), 100);
    const cut = swarm.mark();
    const pad = swarm.start('p1');
    await swarm.entries(1, swarm.busy, cut);
    expect(damagedFiles(swarm, 'p1')).toHaveLength(1);
    expect(pad.log()).toContain(damagedFiles(swarm, 'p1')[0]);
    const lost = { expectedAlarms: ['state-lost'], lostDisks: ['r2', 'p1'] } as const;
    expect(swarm.judge(lost)).toEqual([]);
  });
});

/** The next write of a member's state finds no space, until the returned function is called. */
async function fillDisk(swarm: Swarm, id: string): Promise<() => void> {
  const path = `${swarm.stateFile(id)}.tmp`;
  await swarm.until(`${id} is not saving`, () => {
    try {
      symlinkSync('/dev/full', path);
      return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
      throw error;
    }
  });
  return () => rmSync(path, { force: true });
}

test.concurrent('a member with a full disk sends nothing that it must store first, and recovers', async () => {
  await withSwarm(
    { name: 'full-disk', traceFrames: true, tireless: ['r4', 'r5'] },
    async (swarm) => {
      const reportsIt = (id: string) =>
        swarm.until(`${id} reports ENOSPC`, () => swarm.process(id).log().includes('ENOSPC'));
      swarm.startAll(swarm.members.filter((id) => id !== 'r1'));
      await swarm.entries(1, swarm.busyBut('r1'));

      // At the start: without a boot number on disk not one frame is sent.
      const frees = await fillDisk(swarm, 'r1');
      swarm.start('r1');
      await reportsIt('r1');
      await swarm.entries(1, swarm.busyBut('r1'));
      const sent = swarm.lines().filter(({ from, event }) => from === 'r1' && event === 'tx');
      expect(sent).toEqual([]);
      frees();
      await swarm.entries(1, ['r1'], 0);

      // While it runs: the one whose disk is full cannot vote, and the others do without it.
      await swarm.leads('r5');
      const freeAgain = await fillDisk(swarm, 'r2');
      const before = swarm.mark();
      await swarm.kill('r5');
      await swarm.until('another robot leads', () => swarm.leader() !== 'r5');
      await swarm.entries(1, swarm.busyBut('r5', 'r2'), before);
      await reportsIt('r2');
      const votes = swarm
        .lines()
        .slice(before)
        .filter(({ from, kind, event }) => event === 'tx' && from === 'r2' && VOTES.has(kind));
      expect(votes).toEqual([]);
      const savedAtMs = () => statSync(swarm.stateFile('r2')).mtimeMs;
      const lastSaveMs = savedAtMs();
      freeAgain();
      await swarm.until('r2 saves again', () => savedAtMs() !== lastSaveMs);
      swarm.start('r5');
      await swarm.entries(1);
      for (const from of ['r1', 'r2'])
        expect(swarm.lines()).toContainEqual(
          expect.objectContaining({ from, code: 'disk-failed' }),
        );
      expect(swarm.judge({ expectedAlarms: ['disk-failed'] })).toEqual([]);
    },
  );
});
