/** The monitor's export of a robot's history is a log that the simulator can import. */
import { expect, onTestFinished, test } from 'vitest';
import { importLog } from '../../../sim/battery-log/import.ts';
import { readings, timeError } from '../../sim/battery-log/synthetic.ts';
import { event, START_MS, stage } from '../history/stage.ts';
import { ask, FakeMonitor, startTestWeb } from './stage.ts';

/** r1 charges twice, and is still on the pad. Its gauge rises by `jump` on the charger. */
async function monitor(speed = 1, jump = 0) {
  const it = stage(':memory:');
  const { history } = it;
  for (const { seconds, percent, isCharging } of readings(599, 30)) {
    it.nowMs = START_MS + (1000 * seconds) / speed;
    const stay = {
      pad: 'p1',
      fence: [1, Math.ceil(seconds / 18_000)],
      until: it.nowMs - START_MS + 180_000,
      reason: 'done',
    };
    const battery = percent * (1 - jump / 100) + (isCharging ? jump : 0);
    it.take({
      what: 'state',
      kind: 'robots',
      id: 'r1',
      state: { phase: isCharging ? 'charging' : 'approaching', battery },
      retained: false,
    });
    history.battery('r2', 50, it.nowMs);
    if (seconds % 18_000 === 11_820) it.hear(event(it.nowMs, 'r1', 'enter', stay));
    if (isCharging && seconds % 120 === 0) it.hear(event(it.nowMs, 'r1', 'renew', stay));
    if (seconds === 18_000) it.hear(event(it.nowMs, 'r1', 'exit', stay));
    history.flush();
  }
  const web = await startTestWeb(
    Object.assign(new FakeMonitor(), { queries: history.queries, nowMs: it.nowMs }),
  );
  onTestFinished(() => web.close());
  return (query: string) => ask(web.port, `/api/history/battery?${query}`);
}

test.each([
  [1, 0],
  [1, 20],
  [60, 0],
])(
  'an export keeps the times of a robot at speed %i whose gauge jumps by %i',
  async (speed, jump) => {
    const { text } = await (await monitor(speed, jump))('robot=r1');
    const { recording, summary } = importLog(text, 'r1.csv');
    expect(summary.found).toContain('2 charges and 2 discharges, judging by column 3 "docked"');
    expect(recording.followsVoltage).toBe(jump > 0);
    expect(timeError(recording, speed)).toBeLessThan(0.05);
  },
);

test('an export covers one robot and period, and has a safe file name', async () => {
  const get = await monitor();
  expect((await get(`robot=r2&to=${START_MS}`)).text).toBe(
    'time,percent,docked\n2027-01-15T08:00:00Z,50,0\n',
  );
  expect((await get('robot=a%22%0Ab')).headers['content-disposition']).toBe(
    'attachment; filename="a__b-battery.csv"',
  );
  expect((await get('robot=r2')).text).not.toContain(',1\n');
  expect((await get('')).status).toBe(400);
});
