/** A monitor whose wall clock, or whose members' clocks, are wrong. */

import { expect, it } from 'vitest';
import { History } from '../../../monitor/history/history.ts';
import { SteadyFold } from '../../../monitor/server/steady-fold.ts';
import { newFold } from '../history/stage.ts';
import { MonitorStage, START_MS } from './stage.ts';

const YEAR_MS = 365 * 86_400_000;

it.each([null, 7 * 86_400_000])(
  'a clock a year ahead for 20 s erases nothing (keep %s)',
  async (keepMs) => {
    const clock = { wallMs: () => START_MS, aheadMs: 0 };
    const history = new History({
      ...{ path: ':memory:', keepMs, maxBytes: 64e6, onWarning: expect.unreachable },
      wallMs: () => clock.wallMs(),
      monoMs: () => clock.wallMs() - clock.aheadMs,
    });
    const fold = new SteadyFold(newFold(START_MS), () => clock.wallMs() - clock.aheadMs);
    const stage = new MonitorStage({ history, fold });
    stage.link.onUp();
    clock.wallMs = () => stage.nowMs;
    const step = (byMs: number) => {
      stage.nowMs += byMs;
      clock.aheadMs += byMs;
    };
    const charge = async (counter: number) => {
      stage.event('r1', 'enter', { pad: 'p1', fence: [1, counter] });
      await stage.wait(20_000);
      stage.event('r1', 'exit', { pad: 'p1', fence: [1, counter], reason: 'done' });
    };
    await charge(1);
    step(YEAR_MS);
    await charge(2);
    await stage.wait(1000);
    step(-YEAR_MS);
    history.flush();
    while (history.trim());
    await stage.wait(30_000);
    const span = { fromMs: START_MS, toMs: stage.nowMs };
    expect(history.queries.timeline(span, null).stays).toMatchObject([
      { fromMs: START_MS, untilMs: START_MS + 20_000 },
      { fromMs: START_MS + 20_000, untilMs: START_MS + 40_000 },
    ]);
    expect(history.queries.around(span, null).events).toHaveLength(4);
  },
);

it.each([
  ['a year ahead', START_MS + YEAR_MS],
  ['in 1970', 60_000],
])('an acknowledgement covers one outage of a robot whose clock is %s', async (_, t) => {
  const startMonitor = (lastStateT: number) => {
    const stage = new MonitorStage();
    stage.link.onUp();
    stage.hear('robots/r1/state', { v: 1, id: 'r1', zone: 'east', t: lastStateT, mono: 1 }, true);
    stage.hear('robots/r1/availability', 'offline', true);
    return stage;
  };
  const first = startMonitor(t);
  await first.monitor.command({ verb: 'looked', member: 'r1', reason: null }, 'alice');
  const { text } = first.publishedOn('roost/orchard/hub/looked/r1')[0]!;
  const isAcknowledged = (lastStateT: number) => {
    const later = startMonitor(lastStateT);
    later.hear('hub/looked/r1', text, true);
    return later.monitor.view().robots.r1!.looked;
  };
  // In the second case the robot has been back since, and has died again.
  expect([isAcknowledged(t), isAcknowledged(t + 3_600_000)]).toEqual([true, false]);
});
