/**
 * Notifications against the simulator's truth. With `ROOST_WHOLE=1`, the swarms have the default
 * heartbeat, and `-u` rewrites the table in the manual.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Notification } from '../../../monitor/notify/notification.ts';
import {
  EVENT_NAMES,
  type EventName,
  FAULT_NAMES,
  isFrameFaultName,
} from '../../../sim/faults/faults.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { inCampaign, sampled } from '../../support/campaign.ts';
import { SEED, seedsUpTo } from '../../support/seed.ts';
import { WHOLE } from '../../support/whole.ts';
import { CASES, type Case, NOT_SINGLE } from './cases.ts';
import { MonitoredRun } from './monitored-run.ts';

const MINUTE_MS = 60_000;
const PAGE = join(import.meta.dirname, 'first-notifications.md');
const TABLE = /(?<=<!-- generated: notifications -->\n)[\s\S]*?(?=<!-- end -->)/;
/** Heartbeats are most of a run's cost. */
const TIMING = WHOLE ? 'timing: wifi' : 'timing: { profile: wifi, beatMs: 1200 }';
const SITE = 'radio: wifi\nspeed: 1\nfor: 24h';

const nameOf = ({ event }: Case) => event.split(':')[0] as EventName;
const lineOf = ({ atMs, event, alarms }: Notification) =>
  `${(atMs / MINUTE_MS).toFixed(1)} min: ${event} ${alarms.map(({ text }) => text).join('; ')}`;

function runOf(fault: Case): MonitoredRun {
  const { event, atMinute = 5, minutes, settings = '', before = [] } = fault;
  const at = isFrameFaultName(nameOf(fault)) ? '' : `at: ${atMinute}m, `;
  const script = [
    'at: 1m, set-batteries: all, to: 40',
    ...before,
    `${at}${event}${minutes ? `, for: ${minutes}m` : ''}`,
  ];
  const lines = [
    SITE,
    // The seed decides which robot uses which pad, on which the cases depend.
    'seed: 1\nrobots: 3\nbodies: { work: 30m, charge: 8m }',
    'fleet: [{ robot: r2, charging: { requestBelow: 45 } }]',
    ...['pads: 2', TIMING].filter((line) => !settings.includes(line.split(' ')[0]!)),
    settings,
    `script: [{ ${script.join(' }, { ')} }]`,
  ];
  return new MonitoredRun(parseScenario(lines.join('\n'), event), fault.isRadioOnly);
}

test('every event and every fault of the simulator has a case', () => {
  const covered = [...CASES.flatMap((one) => [nameOf(one), ...(one.covers ?? [])]), ...NOT_SINGLE];
  expect([...EVENT_NAMES, ...FAULT_NAMES].filter((name) => !covered.includes(name))).toEqual([]);
});

const cases = CASES.filter(({ isNightly }) => WHOLE || !isNightly);
const delaysMs = new Map<Case, number>();

sampled(test).for(cases.map((one) => [one.event, one.first ?? 'nothing', one] as const))(
  '%s notifies %s',
  async ([, , fault]) => {
    const { first, atMinute = 5, minutes = 0, stays } = fault;
    const run = runOf(fault);
    const { notifications } = run;
    const endMs = (atMinute + minutes) * MINUTE_MS;
    await run.advance(endMs + (stays ? 30 : 8) * MINUTE_MS);
    if (first === null) {
      expect(notifications.map(lineOf)).toEqual([]);
      expect(run.swarm.robots.every(({ alive }) => alive)).toBe(true);
      return;
    }
    if (!stays) await run.advance(240 * MINUTE_MS, () => run.activeAlarms === 0);
    const story = notifications.map(lineOf).join('\n');
    const [code, culprit] = first.split(' ');
    const { alarms = [], atMs = 0 } = notifications[0] ?? {};
    expect([...new Set(alarms.map((alarm) => alarm.code))], story).toEqual([code]);
    const cause = alarms.find(({ member, pad }) => [member, pad, undefined].includes(culprit));
    expect(cause?.text, story).toContain(culprit ?? '');
    expect(atMs, story).toBeGreaterThan(atMinute * MINUTE_MS);

    const clears = notifications.filter(
      (one) =>
        one.event === 'cleared' &&
        one.alarms.some((alarm) => alarm.id === cause!.id && alarm.code === code),
    );
    expect(
      clears.map((one) => one.atMs > endMs),
      story,
    ).toEqual(stays ? [] : [true]);
    const afterwards = notifications.filter(
      (one) => one.event === 'raised' && one.atMs > (clears[0]?.atMs ?? run.nowMs),
    );
    expect(afterwards.map(lineOf), story).toEqual([]);
    delaysMs.set(fault, atMs - atMinute * MINUTE_MS);
  },
);

function tableText(): string {
  const entry = (fault: Case) => {
    const seconds = Math.ceil((delaysMs.get(fault) ?? 0) / 1000);
    const delay = seconds < 100 ? `${seconds} s` : `${Math.ceil(seconds / 60)} min`;
    const words = [
      `\`${nameOf(fault)}\``,
      fault.first?.split(' ')[1],
      fault.note && `(${fault.note})`,
    ];
    return words.filter(Boolean).join(' ') + (fault.first ? `: ${delay}` : '');
  };
  const groups = Map.groupBy(CASES, ({ first }) => (first ? `\`${first.split(' ')[0]}\`` : 'None'));
  const rows = [...groups].map(([code, faults]) => `| ${code} | ${faults.map(entry).join(', ')} |`);
  return `| First notification | Event, member at fault and delay |\n| --- | --- |\n${rows.sort().join('\n')}\n\n`;
}

test('the manual lists every case', async () => {
  const page = readFileSync(PAGE, 'utf8');
  const generated = page.replace(TABLE, tableText());
  const withoutDelays = (text: string) => text.replace(/: \d+ (s|min)/g, '');
  if (WHOLE && CASES.every((one) => !one.first || delaysMs.has(one)))
    await expect(generated).toMatchFileSnapshot(PAGE);
  else expect(withoutDelays(page)).toBe(withoutDelays(generated));
});

inCampaign(() => {
  test.for(seedsUpTo(WHOLE ? 10 : 1).map((day) => 100 * SEED + day))(
    'a healthy swarm with random batteries and Wi-Fi stalls notifies nothing, seed %i',
    async (seed) => {
      // A battery that is too worn for its job deserves its alarm.
      const settings = `seed: ${seed}\nrobots: 4\npads: 2\nfaults: [batteries]\nbattery: { fullAt: 100 }`;
      const run = new MonitoredRun(parseScenario(`${SITE}\n${TIMING}\n${settings}`, 'day'));
      await run.advance((WHOLE ? 24 : 2) * 60 * MINUTE_MS);
      // So does a voltage formula that a charger lifts by 40 points, until its owner states a time.
      const others = run.notifications.filter(({ alarms }) =>
        alarms.some(({ code }) => code !== 'gauge-biased'),
      );
      expect(others.map(lineOf)).toEqual([]);
      expect(run.swarm.signals.falseAlarms).toBe(0);
      expect(run.fold.view().zones.z1!.online).toBe(6);
    },
  );
});
