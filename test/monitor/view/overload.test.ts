import { expect, test } from 'vitest';
import type { SentState } from '../../support/states.ts';
import { Stage } from './stage.ts';

const ROBOTS = ['r1', 'r2', 'r3', 'r4'];

/** r1 charges on p1, and the other robots wait for it. */
function queueFor(pads: string[], runHours: number, waiter: SentState = {}) {
  const expected = [
    ...ROBOTS.map((id) => ({ kind: 'robots', id, zone: 'east' }) as const),
    ...pads.map((id) => ({ kind: 'pads', id, zone: 'east', guard: 'controller' }) as const),
  ];
  const stage = new Stage({ expected }).online(...ROBOTS, ...pads);
  const common = { leader: 'r3', epoch: 2, boot: 1 };
  const battery = { ...common, battery: 40, runSeconds: runHours * 3600, chargeSeconds: 3600 };
  let minute = 0;
  stage.enter('r1', 'p1', [2, 3], 1e8);
  return (minutes: number, isQueued = true) => {
    for (const end = minute + minutes; minute < end; stage.at(60 * ++minute)) {
      for (const id of pads) stage.state(id, common);
      for (const [position, id] of ROBOTS.entries()) {
        const queued = {
          phase: 'waiting',
          waiting: { pad: 'p1', reason: 'queue', position },
          ...waiter,
        };
        const other = isQueued ? queued : { phase: 'working' };
        stage.state(id, { ...battery, ...(position === 0 ? { phase: 'charging' } : other) });
      }
    }
    return stage.view.alarms.map(({ code, text, mend }) => `${code}: ${text}. ${mend}`);
  };
}

test('an overloaded pad raises one alarm, which clears after the queue has gone', () => {
  const after = queueFor(['p1'], 2);
  expect(after(4)).toEqual([]);
  expect(after(2)).toEqual([
    'pads-overloaded: The robots need 2 pads, but only 1 is working. Either add 1 pad, or switch off 1 of the 4 robots.',
  ]);
  expect(after(29, false)).toHaveLength(1);
  expect(after(2, false)).toEqual([]);
});

test('a pad that all robots avoid does not count as working', () => {
  expect(queueFor(['p1', 'p2'], 2)(6)).toEqual([expect.stringContaining('get p2 working again')]);
});

test('a queue raises no alarm if the pad has capacity, or if its robots keep working', () => {
  expect(queueFor(['p1'], 4)(10)).toEqual([]);
  expect(queueFor(['p1'], 2, { working: true })(10)).toEqual([]);
});

test('parked robots that take turns do not overload a pad', () => {
  expect(queueFor(['p1'], 2, { parkedBy: 'schedule' })(10)).toEqual([]);
});

test.each([
  [40, false],
  [5, true],
])(
  'with parked robots at %i percent in the queue, a long stay is an alarm: %s',
  (battery, isAlarm) => {
    const alarms = queueFor(['p1'], 2, { parkedBy: 'schedule', battery })(370);
    expect(alarms.some((alarm) => alarm.startsWith('long-stay'))).toBe(isAlarm);
  },
);

test.each(['gauge-stuck', 'contacts-failed'])(
  'robots that wait with %s need no more pads',
  (code) => {
    const alarms = queueFor(['p1'], 2, { alarm: code, alarms: [{ code, pad: 'p1' }] })(10);
    expect(alarms.map((alarm) => alarm.split(':')[0])).toEqual([code, code, code]);
  },
);
