/** What Prometheus reads: the text is parsed as Prometheus would, and compared with the view. */

import { describe, expect, it } from 'vitest';
import { Metrics } from '../../../monitor/metrics/metrics.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { receivedWord } from '../../../src/runtime/received.ts';
import { fakeSwarm } from '../../support/fake-swarm.ts';
import { anAlarm } from '../history/stage.ts';
import { OPTIONS } from '../view/stage.ts';
import { parseMetrics } from './parse.ts';

const NOW_MS = 1_800_000_000_000;

function stage(view: SwarmView = fakeSwarm({ robots: 4, pads: 2, nowMs: NOW_MS })) {
  const it = { view };
  const metrics = new Metrics('orchard', {
    view: () => it.view,
    pages: () => 3,
    usage: () => ({ cpuMs: 1500, memoryBytes: 2e8 }),
  });
  const read = async () => parseMetrics((await metrics.text()).text);
  const fold = new SwarmFold(OPTIONS);
  const event = (from: string, name: string, atMs: number, what: object = {}) => {
    const stamp = { v: 1, t: atMs, mono: 0, from, boot: 1, seq: 1 } as const;
    const record = { ...stamp, event: receivedWord(name), ...what };
    const telemetry = { what: 'event', kind: 'robots', id: from, event: record } as const;
    const measurement = fold.take(telemetry, atMs);
    metrics.onTelemetry(telemetry);
    if (measurement) metrics.onMeasurement(measurement);
  };
  return { it, metrics, read, event };
}

describe('gauges', () => {
  it('match the view', async () => {
    const { it: of, read } = stage();
    const { value, types } = await read();
    const { robots, pads, zones, alarms, hub } = of.view;
    for (const { id, battery, zone } of Object.values(robots)) {
      expect(value('roost_robot_battery_ratio', { robot: id, zone: zone! })).toBe(battery! / 100);
    }
    for (const { id, occupant, queue } of Object.values(pads)) {
      expect(value('roost_pad_occupied', { pad: id })).toBe(occupant === null ? 0 : 1);
      expect(value('roost_pad_queue_length', { pad: id })).toBe(queue.length);
    }
    const [zone] = Object.values(zones);
    expect(value('roost_zone_epoch', { zone: zone!.id })).toBe(zone!.epoch);
    expect(value('roost_zone_leader', { zone: zone!.id, robot: zone!.leader! })).toBe(1);
    const silent = alarms.filter(({ kind }) => kind === 'member-silent').length;
    expect(value('roost_alarms', { kind: 'member-silent' })).toBe(silent);
    expect(value('roost_alarms', { kind: 'two-leaders' })).toBe(
      alarms.filter(({ kind }) => kind === 'two-leaders').length,
    );
    for (const code of ['member-offline', 'relay-welded'])
      expect(value('roost_alarms_by_code', { code })).toBe(
        alarms.filter((one) => one.code === code).length,
      );
    expect(value('roost_hub_messages_total')).toBe(hub.messages);
    expect(value('roost_hub_cpu_seconds_total')).toBe(1.5);
    expect(value('roost_hub_pages')).toBe(3);
    expect(types.get('roost_hub_messages_total')).toBe('counter');
    expect(types.get('roost_wait_seconds')).toBe('histogram');
  });

  it('omit a removed robot and a stale battery level', async () => {
    const { it: of, read } = stage();
    expect((await read()).value('roost_robot_online', { robot: 'r1' })).toBeDefined();
    const { r1: _, r2, ...others } = of.view.robots;
    of.view = { ...of.view, robots: { ...others, r2: { ...r2!, stale: true } } };
    const { value } = await read();
    expect(value('roost_robot_online', { robot: 'r1' })).toBe(undefined);
    expect(value('roost_robot_battery_ratio', { robot: 'r2' })).toBe(undefined);
    expect(value('roost_robot_online', { robot: 'r2' })).toBeDefined();
  });

  it('escape characters that would break the text format', async () => {
    const { it: of, read } = stage();
    const odd = 'r"1\\\n# HELP';
    of.view = { ...of.view, robots: { [odd]: { ...of.view.robots.r1!, id: odd } } };
    expect((await read()).value('roost_robot_online', { robot: odd })).toBeDefined();
  });
});

describe('counters and histograms', () => {
  it('count charging sessions, and measure waits and stays', async () => {
    const { event, read } = stage();
    event('r1', 'request', NOW_MS, { pad: 'p1' });
    event('r1', 'body', NOW_MS, { phase: 'requesting' });
    event('r1', 'request', NOW_MS + 500, { pad: 'p1' });
    event('r1', 'enter', NOW_MS + 3000, { pad: 'p1' });
    event('r1', 'exit', NOW_MS + 23_000, { pad: 'p1' });
    // Nobody heard when it asked, nor where it was.
    event('r2', 'exit', NOW_MS, { pad: 'p1' });
    event('r2', 'enter', NOW_MS + 1, { pad: 'p1' });
    const { value } = await read();
    expect(value('roost_entries_total', { pad: 'p1' })).toBe(2);
    expect(value('roost_wait_seconds_count', { pad: 'p1' })).toBe(1);
    expect(value('roost_wait_seconds_sum', { pad: 'p1' })).toBe(3);
    expect(value('roost_wait_seconds_bucket', { pad: 'p1', le: '2' })).toBe(0);
    for (const le of ['5', '3600', '+Inf'])
      expect(value('roost_wait_seconds_bucket', { pad: 'p1', le })).toBe(1);
    expect(value('roost_stay_seconds_sum', { pad: 'p1' })).toBe(20);
    expect(value('roost_events_total', { event: 'enter' })).toBe(2);
  });

  it.each([
    [2.5, '7200', '10800'],
    [30, '86400', '172800'],
  ])('place a wait and a stay of %d hours between two bounds', async (hours, below, above) => {
    const { event, read } = stage();
    for (const [index, name] of ['request', 'enter', 'exit'].entries())
      event('r1', name, NOW_MS + index * hours * 3_600_000, { pad: 'p1' });
    const { value } = await read();
    for (const name of ['roost_wait_seconds_bucket', 'roost_stay_seconds_bucket'])
      expect([below, above].map((le) => value(name, { pad: 'p1', le }))).toEqual([0, 1]);
  });

  it('do not count a wait across a restart', async () => {
    const { event, read } = stage();
    event('r1', 'request', NOW_MS, { pad: 'p1' });
    event('r1', 'boot', NOW_MS + 1000);
    event('r1', 'enter', NOW_MS + 2000, { pad: 'p1' });
    expect((await read()).value('roost_wait_seconds_count', { pad: 'p1' })).toBe(0);
  });

  it('start at 0, so that the first event shows in a rate', async () => {
    const { value } = await stage().read();
    for (const event of ['election', 'mint', 'enter'])
      expect(value('roost_events_total', { event })).toBe(0);
    expect(value('roost_entries_total', { pad: 'p2' })).toBe(0);
    expect(value('roost_wait_seconds_count', { pad: 'p2' })).toBe(0);
    expect(value('roost_hub_dropped_total', { reason: 'malformed' })).toBe(0);
  });

  it('create no labels for arbitrary unknown values', async () => {
    const { event, read, metrics } = stage();
    for (let n = 0; n < 100; n += 1) event('r1', `made-up-${n}`, NOW_MS);
    metrics.onFrame('hold');
    metrics.onFrame('hold');
    const { value, text } = await read();
    expect(text).not.toContain('made-up');
    expect(value('roost_frames_total', { kind: 'hold' })).toBe(2);
  });

  it('have a bounded number of labels for unknown pads in events', async () => {
    const { event, read } = stage();
    await read();
    for (let n = 0; n < 2100; n += 1) event('r1', 'enter', NOW_MS, { pad: `made-up-${n}` });
    event('r1', 'enter', NOW_MS, { pad: 'p1' });
    const { value } = await read();
    expect(value('roost_entries_total', { pad: 'made-up-2099' })).toBe(undefined);
    expect(value('roost_entries_total', { pad: 'p1' })).toBe(1);
  });

  it('never decrease while the monitor runs', async () => {
    const { it: of, read } = stage();
    const dropped = { malformed: 4 };
    of.view = { ...of.view, hub: { ...of.view.hub, messages: 10, dropped } };
    expect((await read()).value('roost_hub_dropped_total', { reason: 'malformed' })).toBe(4);
    of.view = { ...of.view, hub: { ...of.view.hub, messages: 12, lost: 5 } };
    const again = await read();
    expect(again.value('roost_hub_messages_total')).toBe(12);
    expect(again.value('roost_hub_lost_total')).toBe(5);
    expect((await read()).value('roost_hub_lost_total')).toBe(5);
    expect(again.value('roost_hub_dropped_total', { reason: 'malformed' })).toBe(4);
  });
});

it.each(['waiting', 'readmit', 'wake'])('counts the event %s', async (name) => {
  const { event, read } = stage();
  event('r1', name, NOW_MS);
  expect((await read()).value('roost_events_total', { event: name })).toBe(1);
});

it('counts alarms by code, and an unknown code creates no series', async () => {
  const view = fakeSwarm({ robots: 4, pads: 2, nowMs: NOW_MS });
  const alarms = ['no-charge', 'made-up', 'constructor'].map((code) => ({
    ...anAlarm(code, NOW_MS),
    code,
  }));
  const { metrics, read } = stage({ ...view, alarms });
  const { value } = await read();
  expect(value('roost_alarms_by_code', { code: 'no-charge' })).toBe(1);
  expect(value('roost_alarms_by_code', { code: 'other-alarm' })).toBe(2);
  expect((await metrics.text()).text).not.toContain('made-up');
});
