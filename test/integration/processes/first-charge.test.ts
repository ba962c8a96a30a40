/** A swarm as `roost init --board program` writes it, with its default timing, over Mosquitto. */

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { roost } from '../../bin/run-roost.ts';
import { until } from '../../support/until.ts';
import type { TraceLine } from './judge.ts';
import { type Swarm, withSwarm } from './swarm.ts';

const SWARM = 'yard';
const LEASE_MS = 30_000;
const DOCKED_LEASE_MS = 180_000;
const OUTAGE_MS = 60_000;
/** While this file exists the battery stays below `chargeTo`, so the charge outlasts the outage on any machine. */
const UNFINISHED = 'unfinished';

/** Replaces the files of the swarm by those of `roost init`. */
async function init(swarm: Swarm): Promise<void> {
  for (const file of [swarm.file, swarm.keyFile]) rmSync(file);
  const argv = ['init', '--swarm', SWARM, '--board', 'program', '--broker', swarm.broker.url];
  expect((await roost(argv, { cwd: swarm.folder })).code).toBe(0);
}

/** The example's battery fills in seconds. This one takes a minute, and hardly drains. */
function slowDownBattery(folder: string, percent: number): void {
  const file = join(folder, 'hardware.py');
  const changes = [
    ['50.0, time', `${percent}.0, time`],
    ['20 if at == 1.0 else -2', '1 if at == 1.0 else -0.01'],
    ['min(100.0,', `min(85.0 if os.path.exists("${UNFINISHED}") else 100.0,`],
  ] as const;
  let text = readFileSync(file, 'utf8');
  for (const [before, after] of changes) {
    expect(text).toContain(before);
    text = text.replace(before, after);
  }
  writeFileSync(file, text);
  writeFileSync(join(folder, UNFINISHED), '');
}

const is = (event: string) => (line: TraceLine) => line.event === event;

test.concurrent('one of three robots docks, stays through an outage of the broker, and finishes its charge', {
  timeout: 600_000,
}, async () => {
  await withSwarm({ name: 'first-charge', robots: 3, timeoutMs: 585_000 }, async (swarm) => {
    await init(swarm);
    slowDownBattery(swarm.folder, 30);
    swarm.startAll(['p1', 'r1']);
    // The pad's disk is empty, and two robots cannot confirm that they hold no lease.
    const isStarting = (line: TraceLine) => is('waiting')(line) && line.reason === 'pad-starting';
    await swarm.line('r1 reports why it waits', isStarting, 0);
    const isDocked = (line: TraceLine) => is('renew')(line) && line.until! - line.mono > LEASE_MS;
    await swarm.line('r1 has the docked lease', isDocked, 0, DOCKED_LEASE_MS + swarm.waitTimeoutMs);

    await swarm.broker.kill();
    await sleep(OUTAGE_MS);
    const back = swarm.mark();
    await swarm.broker.restart();
    await swarm.line('r1 renews its lease', isDocked, back);
    rmSync(join(swarm.folder, UNFINISHED));
    await swarm.line('the lease ends', is('release'), 0);
    await swarm.line('r1 has left', is('exit'), 0);

    const lines = swarm.lines();
    expect(lines.filter(is('mint'))).toMatchObject([{ from: 'p1', reason: 'last-resort' }]);
    expect(lines.filter(is('enter'))).toHaveLength(1);
    expect(lines.filter(is('release'))).toMatchObject([{ reason: 'released' }]);
    expect(lines.slice(back).filter(is('exit'))).toMatchObject([{ reason: 'done' }]);
    // A program that starts slowly is also told to leave before its first turn.
    const turn = lines.slice(lines.findIndex(is('enter'))).filter(is('body'));
    expect(turn.find(({ phase }) => phase === 'leaving')!.battery).toBeGreaterThanOrEqual(90);
    expect(swarm.judge({ robots: ['r1'] })).toEqual([]);
  });
});

test.concurrent('with all members started, a robot is admitted without a quarantine', async () => {
  await withSwarm({ name: 'no-quarantine', robots: 3 }, async (swarm) => {
    await init(swarm);
    slowDownBattery(swarm.folder, 60);
    // No robot asks by itself: the pad would be right to refuse one before all have answered.
    const set = ['r2', 'r3'].map(
      (robot) => `robots.${robot}.board={ virtual: { speed: 1, battery: 100 } }`,
    );
    for (const member of swarm.members) swarm.start(member, { set });
    const state = swarm.stateFile('p1');
    const peers = () => JSON.parse(readFileSync(state, 'utf8').split('\n')[1]!).peers;
    const knowsAll = () => existsSync(state) && Object.keys(peers()).length === swarm.robots.length;
    await until('all robots have answered the pad', knowsAll, swarm.waitTimeoutMs);

    const client = await swarm.connect();
    const isAdmitted = async () => {
      await client.publishAsync(`roost/${SWARM}/robots/r1/cmd/charge`, '{}');
      await sleep(500);
      return swarm.lines().some(is('admit'));
    };
    await until('r1 is admitted', isAdmitted, swarm.waitTimeoutMs);
    // A pad also gives these reasons while a slow disk saves the admission.
    const admittedAtMs = swarm.lines().find(is('admit'))!.mono;
    const reasons = swarm
      .lines()
      .flatMap(({ mono, reason }) => (mono < admittedAtMs ? reason : []));
    expect(reasons).not.toContain('quarantine');
    expect(reasons).not.toContain('pad-starting');
  });
});
