import { expect, onTestFinished, test, vi } from 'vitest';
import { AlarmLimit } from '../../../firmware/member/member-events.ts';
import { ActiveAlarms } from '../../../src/roles/active-alarms.ts';
import { Operator, topicOf } from './operator.ts';
import { MINUTE_MS, withSwarm } from './virtual-swarm.ts';

test('an alarm is reported ten times and then once a minute, apart from other codes and pads', () => {
  const limit = new AlarmLimit();
  const log = { debug() {}, info() {}, warn: vi.fn(), error() {} };
  const flood = (alarm: { code: string; pad?: number }, fromMinute: number, minutes: number) =>
    Array.from({ length: 600 * minutes }).filter((_, n) =>
      limit.allows(alarm, fromMinute * MINUTE_MS + n * 100, log),
    ).length;
  expect(flood({ code: 'no-charge', pad: 0 }, 0, 60)).toBe(69);
  expect(log.warn).toHaveBeenCalledOnce();
  expect(flood({ code: 'no-charge', pad: 1 }, 60, 1)).toBe(10);
  expect(flood({ code: 'dock-missed', pad: 0 }, 60, 1)).toBe(10);
  expect(flood({ code: 'no-charge', pad: 0 }, 600, 1)).toBe(10);
});

test.each([false, true])(
  'a changing text floods no topic or log (traceFrames: %s)',
  async (traceFrames) => {
    // A virtual body has no alarms, so each of its reports gets one.
    let reports = 0;
    const spy = vi.spyOn(ActiveAlarms.prototype, 'noteBody');
    onTestFinished(() => spy.mockRestore());
    const options = {
      batteries: [30],
      speed: 300,
      telemetry: true,
      traceFrames,
      expectedAlarms: [/hot/],
    };
    await withSwarm(options, async (swarm) => {
      const operator = new Operator(swarm);
      await swarm.startAll();
      await swarm.run(5000);
      spy.mockImplementation(function (this: ActiveAlarms) {
        if (this.id === 'r1') this.set('body', 'other-alarm', null, `motor is hot: ${++reports}`);
      });
      await swarm.run(50_000);
      const events = operator.json<{ event: string; seq: number }>(topicOf('r1', 'event'));
      expect(reports).toBeGreaterThan(20);
      expect(events.filter(({ event }) => event === 'alarm')).toHaveLength(10);
      expect(swarm.log.filter(({ message }) => message.includes('motor'))).toHaveLength(10);
      expect(swarm.lines({ event: 'alarm' })).toHaveLength(traceFrames ? reports : 10);
      expect(swarm.status('r1').alarm).toBe(`motor is hot: ${reports}`);
      if (!traceFrames) expect(events.at(-1)!.seq - events[0]!.seq).toBe(events.length - 1);
    });
  },
);
