/** Levels, schedules and names change in a running member, and an update keeps a robot's charge. */

import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { MemberSettings } from '../../../firmware/member/member-settings.ts';
import { systemTimers } from '../../../firmware/platform/timer.ts';
import { systemDisk } from '../../../firmware/store/disk.ts';
import { liveSettingsOf } from '../../../firmware/update/live-settings.ts';
import { writeProgramSwarm } from '../../support/folder-flash.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const scratch = scratchFolder();

/** Returns a function that does to r1's board what `slots apply` does. */
function asBoard(swarm: VirtualSwarm): (lines: string) => void {
  const { file } = swarm.config;
  const text = readFileSync(file, 'utf8');
  let count = 0;
  const flash = (lines: string): void => {
    writeFileSync(file, text + lines);
    const env = Buffer.from(`ROOST_CONFIGURATION=${count++}\n`);
    swarm.machine('r1').files.set(join(dirname(file), 'member.env'), env);
  };
  flash('');
  return flash;
}

async function chargeEndsAt(swarm: VirtualSwarm): Promise<unknown> {
  return (await swarm.line({ event: 'body', from: 'r1', phase: 'leaving' })).battery;
}

test('a charging robot follows flashed levels and schedules, and keeps them if a file is invalid', async () => {
  await withSwarm({ batteries: [36], speed: 20 }, async (swarm) => {
    const flash = asBoard(swarm);
    await swarm.startAll();
    for (const [charging, level] of [
      ['{ chargeTo: 70 }', 70],
      ['{ chargeTo: 700 }', 70],
      ['{ timeZone: UTC, schedule: [{ from: "00:00", to: "23:00", chargeTo: 100 }] }', 100],
      ['{}', 90],
    ] as const) {
      await swarm.nextCharge();
      flash(`charging: ${charging}\n`);
      expect(await chargeEndsAt(swarm), charging).toBe(level);
    }
    expect(swarm.lines({ event: 'boot', from: 'r1' })).toHaveLength(1);
  });
});

test.each([true, false])(
  'a stopped robot stays docked only for an update: %s',
  async (isUpdate) => {
    vi.stubEnv('ROOST_HEALTH', join(scratch, 'health'));
    onTestFinished(() => void vi.unstubAllEnvs());
    await withSwarm({ batteries: [34] }, async (swarm) => {
      await swarm.startAll();
      await swarm.nextCharge();
      await swarm.run(MINUTE_MS);
      if (isUpdate) swarm.machine('r1').files.set('/run/roost-updating', Buffer.alloc(0));
      swarm.stop('r1', 'SIGTERM');
      await swarm.stopped('r1');
      await swarm.run(MINUTE_MS / 2);
      await swarm.start('r1');
      await swarm.run(5 * MINUTE_MS);
      expect(swarm.lines({ event: 'release' })).toHaveLength(isUpdate ? 0 : 1);
      if (isUpdate) expect(swarm.status('r1')).toMatchObject({ phase: 'charging' });
    });
  },
);

test('a charge continues while the robot and then its pad are updated', async () => {
  vi.stubEnv('ROOST_HEALTH', join(scratch, 'health'));
  onTestFinished(() => void vi.unstubAllEnvs());
  await withSwarm({ batteries: [34, 34] }, async (swarm) => {
    await swarm.startAll();
    const { from } = await swarm.nextCharge();
    for (const id of swarm.members) {
      await swarm.run(MINUTE_MS / 4);
      swarm.machine(id).files.set('/run/roost-updating', Buffer.alloc(0));
      swarm.stop(id, 'SIGTERM');
      await swarm.stopped(id);
      await swarm.run(MINUTE_MS / 6);
      await swarm.start(id);
    }
    expect(await swarm.line({ event: 'body', phase: 'leaving' }, 0)).toMatchObject({
      from,
      battery: 90,
    });
  });
});

describe('settings from MQTT', () => {
  function board() {
    const folder = mkdtempSync(join(scratch, 'board-'));
    const file = writeProgramSwarm(folder, 'virtual');
    const config = loadSwarm(file, { env: {} });
    mkdirSync(config.state);
    writeFileSync(join(folder, 'member.env'), 'ROOST_CONFIGURATION=abc\n');
    const log = { info() {}, warn: vi.fn() };
    const start = () =>
      new MemberSettings({ config, self: 0, disk: systemDisk, timers: systemTimers, log });
    const { stamp } = start().describe()!;
    const update = (serial: number, level: number) => ({
      stamp,
      serial,
      settings: liveSettingsOf(loadSwarm(file, { set: [`charging.chargeTo=${level}`] }), 'r1'),
    });
    return { folder, log, start, update, levelAtStart: () => start().current.levels.chargeTo };
  }

  test('survive a restart, after which an older update is still refused', async () => {
    const { start, update, levelAtStart } = board();
    expect(await start().accept(update(2, 70))).toBeNull();
    expect(await start().accept(update(2, 70))).toBeNull();
    expect(await start().accept(update(1, 60))).toMatch(/newer/);
    expect(levelAtStart()).toBe(70);
  });

  test('reach every member of a process, except one that has stopped', async () => {
    const { start, update } = board();
    const settings = start();
    const [host, pad, stopped] = [settings.share(), settings.share(), settings.share()];
    const told: unknown[] = [];
    for (const one of [pad, stopped]) one.onChange(() => told.push(one.current.levels.chargeTo));
    stopped.close();
    await host.accept(update(2, 70));
    expect(told).toEqual([70]);
  });

  test('are void once the same configuration is flashed again', async () => {
    const { folder, start, update, levelAtStart } = board();
    await start().accept(update(1, 70));
    appendFileSync(join(folder, 'member.env'), 'ROOST_FLASHED=1\n');
    expect(await start().accept(update(2, 60))).toMatch(/earlier configuration/);
    expect(levelAtStart()).toBe(90);
  });

  test('are refused if they cannot be saved', async () => {
    const { folder, start, update } = board();
    mkdirSync(join(folder, 'state/r1.settings.tmp'));
    const settings = start();
    expect(await settings.accept(update(1, 70))).toContain('r1.settings');
    expect(settings.current.levels.chargeTo).toBe(90);
  });

  test.each(['{"stamp', 'null'])('are ignored with a warning if their file has %s', (text) => {
    const { folder, log, levelAtStart } = board();
    writeFileSync(join(folder, 'state/r1.settings'), text);
    expect(levelAtStart()).toBe(90);
    expect(log.warn).toHaveBeenCalledOnce();
  });
});

test.each([true, false])(
  'a parked robot undocks only for a new identity: %s',
  async (isReplaced) => {
    vi.stubEnv('ROOST_HEALTH', join(scratch, 'health'));
    onTestFinished(() => void vi.unstubAllEnvs());
    const set = ['charging.schedule=[{ from: "00:00", to: "24:00", park: true }]'];
    await withSwarm({ batteries: [34], set }, async (swarm) => {
      await swarm.startAll();
      await swarm.nextCharge();
      await swarm.run(MINUTE_MS);
      if (isReplaced) swarm.machine('r1').files.set('/run/roost-replacing', Buffer.alloc(0));
      swarm.stop('r1', 'SIGTERM');
      await swarm.stopped('r1');
      expect(swarm.lines({ event: 'release' })).toHaveLength(isReplaced ? 1 : 0);
    });
  },
);
