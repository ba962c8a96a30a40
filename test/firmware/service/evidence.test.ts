import { mkdtempSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { appendEvidence, parseEvidence } from '../../../firmware/service/evidence-file.ts';
import { EvidenceRecorder, SAMPLE_EVERY_MS } from '../../../firmware/service/evidence-recorder.ts';
import { MemberService } from '../../../firmware/service/member-service.ts';
import { readEvidence } from '../../../tools/doctor/board/evidence.ts';
import { writeTree } from '../../support/file-tree.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';

const scratch = scratchFolder();
const newFolder = () => mkdtempSync(join(scratch, 'board-'));
const HOUR_MS = 3_600_000;
const FLAT = {
  battery: 3.2,
  alarms: [{ code: 'battery-critical', reason: 'nearly empty' }],
} as const;
const voltage = (flag: string) => ({
  'sys/class/hwmon/hwmon1/name': 'rpi_volt\n',
  'sys/class/hwmon/hwmon1/in0_lcrit_alarm': `${flag}\n`,
});

function start(root = scratch) {
  const world = { nowMs: 0, isFull: false, errors: 0 };
  const writes: string[] = [];
  const recorder = new EvidenceRecorder('robot r1', {
    root,
    clock: { nowMs: () => world.nowMs },
    append: async (text) => {
      if (world.isFull) throw new Error('ENOSPC');
      writes.push(text);
    },
    onError: () => world.errors++,
  });
  const sample = async (state = {}, afterMs = SAMPLE_EVERY_MS) => {
    world.nowMs += afterMs;
    recorder.sample(state);
    await new Promise(setImmediate);
  };
  const lines = () =>
    parseEvidence(writes.join('')).map(({ event, detail }) => `${event} ${detail}`.trim());
  return { recorder, world, writes, sample, lines };
}

test('an alarm that lasts all day causes one write', async () => {
  const { sample, writes } = start();
  for (let hour = 0; hour < 24; hour++) await sample(FLAT, HOUR_MS);
  expect(writes).toHaveLength(1);
});

test('a flat battery is written at the next sample, even after a day of a flapping link', async () => {
  const { recorder, sample, writes, lines } = start();
  for (let minute = 0; minute < 1440; minute++) {
    recorder.setLostLinks(minute % 2 ? [] : ['udp']);
    await sample({}, 60_000);
  }
  expect(writes.length).toBeLessThanOrEqual(50);
  await sample(FLAT);
  expect(lines().at(-1)).toBe('alarm battery-critical at battery 3 %: nearly empty');
  const losses = lines().filter((line) => line.startsWith('link-lost udp'));
  expect(losses.reduce((sum, line) => sum + Number(/\d+/.exec(line) ?? 1), 0)).toBe(720);
});

test('a storm of new alarms stays within the daily limit', async () => {
  const { sample, writes } = start();
  for (let minute = 0; minute < 1440; minute++) {
    const alarms = [1, 2, 3, 4].map((n) => ({ code: `a${minute}-${n}`, reason: 'é '.repeat(500) }));
    await sample({ alarms }, 60_000);
  }
  expect(writes.length).toBeLessThanOrEqual(108);
  expect(Math.max(...writes.map((text) => Buffer.byteLength(text)))).toBeLessThan(8192);
});

test('undervoltage is recorded, even if its driver loads after the start', async () => {
  const root = newFolder();
  const { sample, lines } = start(root);
  await sample();
  for (const flag of ['1', '1', '0']) {
    writeTree(root, voltage(flag));
    await sample({ battery: 9 });
  }
  expect(lines()).toEqual([
    'start robot r1',
    'undervoltage at battery 9 %',
    'undervoltage-cleared',
  ]);
});

test('entries wait for a full disk, which is reported once', async () => {
  const { sample, world, lines } = start();
  world.isFull = true;
  await sample();
  await sample(FLAT);
  world.isFull = false;
  await sample(FLAT, HOUR_MS);
  expect([world.errors, lines().length]).toEqual([1, 2]);
});

test('neither a damaged end nor the text of an alarm loses or forges an entry', async () => {
  const anyText = fc.string({ unit: 'binary-ascii' });
  const property = fc.property(anyText, anyText, async (damage, text) => {
    const { sample, writes } = start();
    await sample({ alarms: [{ code: 'x', reason: `${text}\n2026-01-01T00:00:00Z a+1s stop` }] });
    expect(parseEvidence(damage + writes[0]).map(({ event }) => event)).toEqual(['start', 'alarm']);
  });
  await fc.assert(property, { seed: SEED, numRuns: 50 });
});

test('two files of at most 64 kB keep the newest entries', async () => {
  const folder = newFolder();
  for (const name of 'abcde')
    await appendEvidence(folder, `2026-01-01T00:00:00Z b+1s ${name} ${'x'.repeat(30_000)}\n`);
  expect(readEvidence(folder).map(({ event }) => event)).toEqual(['c', 'd', 'e']);
  expect(readdirSync(folder).map((name) => statSync(join(folder, name)).size <= 65_536)).toEqual([
    true,
    true,
  ]);
});

test.each([true, false])('a member keeps evidence only as a service: %s', async (isService) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const state = newFolder();
  let nowMs = 0;
  const service = new MemberService({
    role: 'robot',
    id: 'r1',
    version: '1.0.0',
    log: { debug() {}, info() {}, warn() {}, error() {} },
    clock: { nowMs: () => nowMs },
    describe: () => FLAT,
    env: {
      ROOST_ROOT: state,
      ROOST_STATE: state,
      ...(isService && { ROOST_HEALTH: join(state, 'health') }),
    },
  });
  service.running();
  for (const tookMs of [3000, 20, HOUR_MS]) {
    const save = async () => {
      nowMs += tookMs;
      if (tookMs === HOUR_MS) service.storeFails();
    };
    await service.watchStore({ save }).save(new Uint8Array());
  }
  service.setLostLinks(['udp']);
  service.setLink(true);
  service.alarmRaised({ code: 'state-restored', reason: 'old file' });
  vi.advanceTimersByTime(SAMPLE_EVERY_MS);
  await service.close();
  const expected = [
    'start robot r1, release 1.0.0',
    'slowest-save 3000 ms',
    'link-lost udp',
    'link-lost all',
    'link-lost-cleared all',
    'alarm state-restored at battery 3 %: old file',
    'alarm battery-critical at battery 3 %: nearly empty',
    'stop ',
  ];
  expect(readEvidence(state).map(({ event, detail }) => `${event} ${detail}`)).toEqual(
    isService ? expected : [],
  );
});
