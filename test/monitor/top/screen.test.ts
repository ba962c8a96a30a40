/** `roost top` as text: what stands where on 80 columns and 24 lines, and what gives way. */
import { describe, expect, test } from 'vitest';
import type { Paint } from '../../../monitor/top/fit.ts';
import { type Frame, screen } from '../../../monitor/top/screen.ts';
import { INITIAL_STATE, type TopState } from '../../../monitor/top/state.ts';
import { waitText } from '../../../monitor/view/format.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { alarm, NOW_MS, pad, robot, view } from '../../support/fake-swarm.ts';

const plain: Paint = (_tone, text) => text;

function text(of: SwarmView, look: Partial<TopState> = {}, size: Partial<Frame> = {}): string {
  const { lines } = screen(
    of,
    { ...INITIAL_STATE, ...look },
    { width: 80, height: 24, note: null, ...size },
    plain,
  );
  return `\n${lines.map((line) => line.trimEnd()).join('\n')}\n`;
}

const wait = (id: string, position: number | null, expectedMs: number | null) => ({
  robot: id,
  pad: 'p1',
  place: position,
  sinceMs: NOW_MS - 40_000,
  urgency: 1,
  expectedMs,
});

const busy = view({
  robots: [
    robot('r1', { phase: 'charging', pad: 'p1', battery: 54, place: 'docked' }),
    robot('r2', { phase: 'waiting', battery: 21, wait: wait('r2', 2, 220_000) }),
    robot('r3', { phase: 'waiting', battery: 9, wait: wait('r3', 1, 100_000) }),
    robot('r4', { online: false, onlineSinceMs: NOW_MS - 125_000, battery: 70 }),
    robot('r10', { held: true }),
    robot('r5', { battery: null, phase: 'fault', fault: 'the motors draw too much' }),
  ],
  pads: [
    pad('p1', {
      occupant: { robot: 'r1', sinceMs: NOW_MS - 80_000, fence: [7, 12] },
      queue: [wait('r3', 1, 100_000), wait('r2', 2, 220_000)],
    }),
    pad('p2', { fault: 'the relay is welded', fence: null }),
  ],
});

describe('the screen', () => {
  test('fits the waiting reasons in 80 columns, and adds the fix when wider', () => {
    const waits = (id: string, reason: string, secondsLeft: number | null = null, more = {}) => {
      const waiting = { pad: 'p1', reason, position: 3, secondsLeft };
      return robot(id, { phase: 'waiting', wait: wait(id, 3, null), waiting, ...more });
    };
    const stuck = view({
      robots: [
        waits('r1', 'pad-starting', 172),
        waits('r2', 'pad-unreachable'),
        waits('r3', 'queue', null, { wait: wait('r3', 2, 100_000) }),
        waits('r4', 'no-majority', null, {
          alarms: [{ code: 'other-alarm', reason: 'parked', text: 'r4: parked' }],
        }),
        waits('r5', 'constructor'),
      ],
      pads: [pad('p1', { waking: true })],
    });
    expect(text(stuck, {}, { height: 9 })).toMatchInlineSnapshot(`
      "
       roost orchard  live   5 robots, 1 pad
       p1     Waking a robot
       ROBOT STATUS     BATTERY          PAD       WAITED     ETA        CHARGES
       r3    Waiting    ████████··  80 % #2 for p1 40 s       1 min 40 s    2
       r1    Waiting    ████████··  80 % #3 for p1 40 s       p1 starting, 172 s left
       r2    Waiting    ████████··  80 % #3 for p1 40 s       p1 unreachable  Check t…
       r4    Waiting    ████████··  80 % #3 for p1 40 s       no majority  r4: parked
       r5    Waiting    ████████··  80 % #3 for p1 40 s       constructor
       5 robots, by queue   q quit  s sort  / search  z zone  ? help
      "
    `);
    const { hint } = waitText(stuck.robots.r2!.waiting!);
    expect(text(stuck, {}, { width: 160 })).toContain(hint!.slice(0, 40));
  });

  test("shows each pad's occupant, the next robot, and every member's status", () => {
    expect(text(busy, {}, { height: 14 })).toMatchInlineSnapshot(`
      "
       roost orchard  live   6 robots, 2 pads, 1 offline
       p1     r1 for 1 min 20 s  Next: r3 in 1 min 40 s, r2 in 3 min 40 s
       p2     Fault              the relay is welded
       ROBOT STATUS     BATTERY          PAD       WAITED     ETA        CHARGES
       r1    Charging   █████·····  54 % on p1                              2
       r3    Waiting    █·········   9 % #1 for p1 40 s       1 min 40 s    2
       r2    Waiting    ██········  21 % #2 for p1 40 s       3 min 40 s    2
       r4    Offline    for 2 min 5 s
       r5    Fault      ··········   ? % the motors draw too much
       r10   Working    ████████··  80 %                                    2 Held



       6 robots, by queue   q quit  s sort  / search  z zone  ? help
      "
    `);
  });

  test('shows alarms at the top, with the number omitted', () => {
    const alarms = [
      alarm('r1', { severity: 'critical', text: 'two robots are seen on p1' }),
      ...['r2', 'r3', 'r4', 'r5'].map((id) => alarm(id)),
    ];
    expect(text(view({ alarms }), {}, { height: 12 })).toMatchInlineSnapshot(`
      "
       roost orchard  live   3 robots, 1 pad
      !! two robots are seen on p1 (for 1 min 5 s)
       ! nothing is heard of r2 (for 1 min 5 s)
       ! nothing is heard of r3 (for 1 min 5 s)
       ! nothing is heard of r4 (for 1 min 5 s)
       ! nothing is heard of r5 (for 1 min 5 s)
       p1     Free
       ROBOT STATUS     BATTERY          PAD       WAITED     ETA        CHARGES
       r1    Working    ████████··  80 %                                    2
       r2    Working    ████████··  80 %                                    2
       r3    Working    ████████··  80 %                                    2
       3 robots, by queue   q quit  s sort  / search  z zone  ? help
      "
    `);
  });

  test('reports a lost broker in the first line', () => {
    const broker = { up: false, sinceMs: NOW_MS - 30_000, reason: 'no broker listens at b:1883' };
    expect(text(view({ broker }), {}, { height: 6 }).split('\n')[1]).toMatchInlineSnapshot(
      `" roost orchard  NOT LIVE for 30 s: no broker listens at b:1883"`,
    );
  });

  test('a cause is followed by its consequences and its fix, as far as they fit', () => {
    const alarms = [
      alarm('r1', {
        severity: 'critical',
        text: 'r1 is offline and may be blocking pad p1',
        effects: [
          'p1 is the only pad in zone east, so no other robot there can charge while r1 is in the way',
        ],
      }),
      ...['r2', 'r3'].map((id) => alarm(id, { text: `${id} is running low`, causedBy: 'r1' })),
      alarm('r4'),
    ];
    const top = (height: number, omittedAlarms = 0) =>
      text({ ...view({ alarms }), omittedAlarms }, {}, { height }).split(' p1     ')[0];
    expect(top(24)).toMatchInlineSnapshot(`
      "
       roost orchard  live   3 robots, 1 pad
      !! r1 is offline and may be blocking pad p1 (for 1 min 5 s)
         - p1 is the only pad in zone east, so no other robot there can charge while
           r1 is in the way
         - r2 is running low
         - r3 is running low
         look at its battery and its radio
       ! nothing is heard of r4 (for 1 min 5 s)
         look at its battery and its radio
      "
    `);
    expect(top(14)).toMatchInlineSnapshot(`
      "
       roost orchard  live   3 robots, 1 pad
      !! r1 is offline and may be blocking pad p1 (for 1 min 5 s)
         - p1 is the only pad in zone east, so no other robot there can charge while …
         - 2 more consequences
         look at its battery and its radio
       ! nothing is heard of r4 (for 1 min 5 s)
         look at its battery and its radio
      "
    `);
    expect(top(24, 7)).toContain('and 7 more alarms');
  });

  test('a member is offline only if that is known, and a queued robot may be working', () => {
    const robots = [
      robot('r1', { online: null, unknown: 'no-data', stale: true }),
      robot('r2', { online: false, unknown: 'gateway', via: 'p1', stale: true }),
      robot('r3', { online: null }),
      robot('r4', { phase: 'waiting', working: true, wait: wait('r4', 1, 100_000) }),
    ];
    const pads = [pad('p1', { online: false }), pad('p2', { online: null })];
    expect(text(view({ robots, pads }), {}, { height: 9 })).toMatchInlineSnapshot(`
      "
       roost orchard  live   4 robots, 2 pads, 1 offline, 2 unknown
       p1     Offline
       p2     Unknown
       ROBOT STATUS     BATTERY          PAD       WAITED     ETA        CHARGES
       r4    Working    ████████··  80 % #1 for p1 40 s       1 min 40 s    2
       r1    No data    for 1 s
       r2    Unknown    no report from gateway p1
       r3    Unknown    not seen yet
       4 robots, by queue   q quit  s sort  / search  z zone  ? help
      "
    `);
  });

  test('shows a note below the title', () => {
    const lines = text(view(), {}, { height: 6, note: 'http://127.0.0.1:8080/' }).split('\n');
    expect(lines[2]).toBe(' http://127.0.0.1:8080/');
  });

  test('distinguishes retained data from live data', () => {
    const faint: Paint = (tone, text) => (tone === 'faint' ? `<${text}>` : text);
    const old = view({ robots: [robot('r1', { stale: true }), robot('r2')] });
    const { lines } = screen(old, INITIAL_STATE, { width: 80, height: 8, note: null }, faint);
    expect(lines.find((line) => line.includes('r1'))).toMatch(/^< r1/);
    expect(lines.find((line) => line.includes('r2'))).toMatch(/^ r2/);
  });

  test.each([
    ['nobody', view({ robots: [], pads: [], zones: [] })],
    ['many', view({ robots: Array.from({ length: 2000 }, (_, index) => robot(`r${index}`)) })],
    ['all', busy],
  ])('fits every size: %s', (_name, of) => {
    for (const width of [1, 8, 20, 40, 79, 80, 200])
      for (const height of [1, 2, 5, 24, 60]) {
        for (const help of [false, true]) {
          const { lines } = screen(
            of,
            { ...INITIAL_STATE, help },
            { width, height, note: help ? null : 'a page is at http://127.0.0.1:8080/' },
            plain,
          );
          expect(lines.length).toBeLessThanOrEqual(height);
          for (const line of lines) expect(line.length).toBeLessThanOrEqual(width);
        }
      }
  });

  test('selects robots by scroll position, search and zone', () => {
    const robots = Array.from({ length: 30 }, (_, index) =>
      robot(`r${index + 1}`, { zone: index % 2 === 0 ? 'east' : 'west' }),
    );
    const of = view({ robots });
    const ids = (look: Partial<TopState>) =>
      [...text(of, look, { height: 8 }).matchAll(/^ (r\d+) /gm)].map(([, id]) => id);
    expect(ids({ sort: 'name' })).toEqual(['r1', 'r2', 'r3', 'r4']);
    expect(ids({ sort: 'name', scroll: 27 })).toEqual(['r27', 'r28', 'r29', 'r30']);
    expect(ids({ sort: 'name', search: '12' })).toEqual(['r12']);
    expect(ids({ sort: 'name', zone: 'west' })).toEqual(['r2', 'r4', 'r6', 'r8', 'r10']);
  });

  test('sorts by battery with the lowest first and unknown levels last', () => {
    const order = [...text(busy, { sort: 'battery' }).matchAll(/^ (r\d+) /gm)].map(([, id]) => id);
    expect(order).toEqual(['r3', 'r2', 'r1', 'r4', 'r10', 'r5']);
  });
});

test('the line below the title says when no robot can charge', () => {
  const closed = view({ robots: [robot('r1')], pads: [pad('p1', { service: 'held' })] });
  expect(text(closed).split('\n')[2]).toBe(' No robot can charge: p1 is out of service');
});
