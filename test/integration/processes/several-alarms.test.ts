/** A robot whose program always reports an alarm has its other failures notified too. */

import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { AlarmCode } from '../../../src/protocol/index.ts';
import { startWebhook } from '../../support/webhook-server.ts';
import { killAll } from './run.ts';
import { PATIENT, roost, withSwarm } from './swarm.ts';

/** The test rewrites the file in the program's argument to inject a `Failure`. */
const ROBOT = `
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
let [place, battery, ticks, goal] = ['away', 60, 0, null];
createInterface({ input: process.stdin }).on('close', () => process.exit()).on('line', (line) => {
  const order = JSON.parse(line).do;
  if (order === 'approach' || order === 'leave') goal = order;
});
setInterval(() => {
  const { drive, level, charges, report, onPad, flicker } = JSON.parse(readFileSync(process.argv[2], 'utf8'));
  if (goal === 'leave' && !(drive === 'stuck' && place === 'docked')) place = 'away';
  if (goal === 'approach' && place === 'away') place = 'approaching';
  else if (goal === 'approach' && drive === 'misses') [place, goal] = ['away', null];
  else if (goal === 'approach' && drive !== 'lost') place = 'docked';
  if (level) battery = level;
  if (charges && place === 'docked' && ticks % 2) battery = Math.min(battery + 1, 100);
  const usual = { place, battery, charging: null, fault: null, alarm: 'dust bin is full' };
  console.log(JSON.stringify({ ...usual, ...report, ...(place === 'docked' && onPad), ...(++ticks % 2 && flicker) }));
}, 100);
`;

interface Failure {
  readonly drive?: 'lost' | 'misses' | 'stuck';
  readonly level?: number;
  readonly charges?: true;
  readonly report?: object;
  /** Replaces values while the robot is docked. */
  readonly onPad?: object;
  /** Replaces values of every second report. */
  readonly flicker?: object;
}

/** Null stands for a complete charge. Few enough for the notifier's rate limit. */
const STORIES: Record<string, readonly (readonly [AlarmCode | null, Failure])[]> = {
  'on the way': [
    ['approach-timeout', { drive: 'lost', level: 30 }],
    ['battery-critical', { drive: 'lost', level: 5 }],
    ['gauge-silent', { report: { battery: null } }],
    ['program-fault', { report: { battery: null, fault: 'a wheel fell off' } }],
  ],
  'at the dock': [
    ['gauge-erratic', { flicker: { battery: 90 } }],
    ['dock-signal-erratic', { flicker: { place: 'docked' } }],
    ['dock-missed', { drive: 'misses', level: 30 }],
    ['blocking-pad', { drive: 'stuck', charges: true }],
  ],
  'on the pad': [
    ['charge-paused', { level: 30, report: { charging: false } }],
    [null, { charges: true }],
    ['no-charge', { level: 30, report: { charging: false } }],
    ['gauge-not-rising', { level: 30, onPad: { charging: true } }],
  ],
};

const OPTIONS = {
  name: 'several-alarms',
  robots: 1,
  speed: 1,
  telemetry: true,
  timing: PATIENT.replace(' }', ', dockedLeaseMs: 8000 }'),
  charging: '{ approachMs: 5000, settleMs: 1000 }',
  waitTimeoutMs: 180_000,
  timeoutMs: 585_000,
};

test.concurrent.each(Object.entries(STORIES))('failures %s are notified', async (_, story) => {
  await withSwarm(OPTIONS, async (swarm) => {
    const [program, control] = [join(swarm.folder, 'robot.mjs'), join(swarm.folder, 'failure')];
    const inject = (failure: Failure) => {
      writeFileSync(`${control}.new`, JSON.stringify(failure));
      renameSync(`${control}.new`, control);
    };
    inject({});
    writeFileSync(program, ROBOT);
    const board = JSON.stringify({ program: [process.execPath, program, control], leaveMs: 2500 });
    const yaml = readFileSync(swarm.file, 'utf8');
    writeFileSync(swarm.file, yaml.replace(/\{ virtual: .*? \} \}/, board));
    const { url, received } = await startWebhook();
    const monitor = roost('monitor', ['monitor', '-c', swarm.file, '--http', '0', '--notify', url]);
    swarm.defer(() => killAll([monitor]));
    swarm.startAll();
    const codes = (event: string) =>
      received
        .flatMap((notification) => (notification.event === event ? notification.alarms : []))
        .flatMap((cause) => [cause, ...cause.consequences].map(({ code }) => code));

    for (const [code, failure] of [['program-alarm', {}] as const, ...story]) {
      inject(failure);
      if (code) await swarm.until(`${code} is notified`, () => codes('raised').includes(code));
      else await swarm.line('the charge ends', ({ reason }) => reason === 'done', 0);
    }
    expect(codes('raised').filter((code) => code === 'program-alarm')).toHaveLength(1);
    expect(codes('cleared')).not.toContain('program-alarm');
  });
});
