/** A history on a disk that has no room from the start, or none when the file is damaged. */

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { beforeEach, expect, test, vi } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { event, START_MS, stage } from './stage.ts';

const disk = { isFull: false };

beforeEach(() => {
  const { exec } = DatabaseSync.prototype;
  const spy = vi.spyOn(DatabaseSync.prototype, 'exec').mockImplementation(function (
    this: DatabaseSync,
    sql,
  ) {
    if (disk.isFull && this.location() !== null)
      throw Object.assign(new Error('database or disk is full'), { errcode: 13 });
    exec.call(this, sql);
  });
  return () => spy.mockRestore();
});

const folder = scratchFolder();
const ALL = { fromMs: 0, toMs: 2 * START_MS };
let path = '';
let count = 0;
beforeEach(() => {
  count += 1;
  path = join(folder, `${count}`, 'history');
  disk.isFull = false;
});

test('on a full disk, the monitor warns, and creates its history once there is space', () => {
  disk.isFull = true;
  const it = stage(path);
  expect(it.warnings).toEqual([expect.stringContaining('database or disk is full')]);
  it.hear(event(START_MS, 'r1', 'enter', { pad: 'p1' }));
  it.history.flush();
  expect(it.history.queries.timeline(ALL, null).stays).toEqual([]);
  disk.isFull = false;
  it.nowMs += 30_000;
  it.hear(event(it.nowMs, 'r2', 'enter', { pad: 'p1' }));
  it.history.flush();
  expect(it.warnings).toHaveLength(2);
  expect(it.history.status().trouble).toBeNull();
  expect([...it.history.queries.trace(ALL)].join('')).toContain('"from":"r2"');
  it.history.close();
  expect(readdirSync(join(path, '..'))).toContain('history');
});

test('a history that is damaged while the disk is full reopens once there is space', () => {
  const it = stage(path);
  const damaged = Object.assign(new Error('database disk image is malformed'), { errcode: 11 });
  const { history } = it as unknown as { history: { fail(error: unknown, nowMs: number): void } };
  disk.isFull = true;
  history.fail(damaged, it.nowMs);
  expect(it.history.status()).toMatchObject({
    trouble: expect.stringContaining('database or disk is full'),
  });
  disk.isFull = false;
  it.nowMs += 30_000;
  it.history.event(event(it.nowMs, 'r1', 'boot'), 'east');
  it.history.flush();
  expect(it.history.status().trouble).toBeNull();
  it.history.close();
});

test('no more than three copies of damaged files are kept', () => {
  stage(path).history.close();
  for (let damage = 1; damage <= 5; damage += 1) {
    writeFileSync(path, 'no database '.repeat(1000));
    const it = stage(path, { wallMs: () => START_MS + damage });
    expect(it.warnings[0]).toContain(`.aside-${START_MS + damage}`);
    it.history.close();
  }
  const backups = readdirSync(join(path, '..')).filter((name) => /aside-\d+$/.test(name));
  expect(backups).toEqual([3, 4, 5].map((damage) => `history.aside-${START_MS + damage}`));
});
