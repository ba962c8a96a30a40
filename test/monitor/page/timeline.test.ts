/** What the monitor's page makes of the monitor's answers for the viewer, and what stands in its address. */
import { describe, expect, test } from 'vitest';
import { hashOf, parsePosition, positionFor } from '../../../monitor/page/timeline/address.ts';
import { epochsOf } from '../../../monitor/page/timeline/epochs.ts';
import { PADS_PER_PAGE, selectLanes } from '../../../monitor/page/timeline/lane-selection.ts';
import { withEvents } from '../../../monitor/page/timeline/live.ts';
import { modelOf } from '../../../monitor/page/timeline/model.ts';
import { LONGEST_MS, withinHistory } from '../../../monitor/page/timeline/span.ts';
import type { ZoneView } from '../../../monitor/view/view.ts';
import type {
  HistoryEvent,
  HistoryMark,
  HistoryStay,
  TimelineAnswer,
} from '../../../monitor/view/wire.ts';
import { ModelIndex } from '../../../monitor/viewer/model-index.ts';
import { lineText } from '../../../monitor/viewer/sentences.ts';
import { lengthOf, spanAround } from '../../../monitor/viewer/span.ts';
import { receivedWord } from '../../../src/runtime/received.ts';
import { fakeHistory } from '../../support/fake-history.ts';
import { fakeSwarm } from '../../support/fake-swarm.ts';

const ALL = { zone: null, page: 0 };
const NOON_MS = Date.UTC(2026, 10, 21, 12);
const MINUTE_MS = 60_000;

const stay = (pad: string, robot: string, fromMs: number, untilMs: number | null): HistoryStay => ({
  ...{ pad, robot, fromMs, untilMs },
  fence: [3, 7],
});
const mark = (
  what: HistoryMark['what'],
  atMs: number,
  more?: Partial<HistoryMark>,
): HistoryMark => ({
  ...{ what, atMs, from: 'r1', pad: null, epoch: null },
  text: `${what} by r1`,
  ...more,
});
const answer = (stays: HistoryStay[], marks: HistoryMark[] = []): TimelineAnswer => ({
  ...{ schemaVersion: 1, fromMs: 0, toMs: 100_000, stays, marks, alarms: [], truncated: false },
});

describe('the timeline of a swarm', () => {
  const history = fakeHistory(NOON_MS);
  const span = { fromMs: NOON_MS - 10 * MINUTE_MS, toMs: NOON_MS };
  const view = fakeSwarm({ robots: 6, pads: 2, zones: 2, nowMs: NOON_MS });
  const pictureOf = (query: string | null) => {
    const input = {
      answer: history.timeline(new URL('http://hub/'))!,
      close: query === null ? null : history.around(new URL(query, 'http://hub/'))!,
      selection: selectLanes(view, [], ALL),
      ...{ view, span, nowMs: NOON_MS, offsetMs: 0 },
    };
    const data = new ModelIndex(modelOf(input));
    const lines = [...data.atMs.keys()].map((line) => lineText(data, line));
    return { ...data.model, data, lines };
  };

  test('has lanes for alarms, leaders and pads, and a matching transcript', () => {
    const { lanes, lines, known, data } = pictureOf(null);
    expect(known).toBe('lanes');
    const titles = lanes.map(({ title }) => title);
    expect(titles).toMatchInlineSnapshot(`
      [
        "Alarms",
        "Leaders, east",
        "Leaders, west",
        "On p1",
        "On p2",
      ]
    `);
    expect(lanes[3]?.bars.map(({ label }) => label)).toEqual(['r1', 'r3']);
    expect(lines.filter((line) => /^11:5(2:00|3:30|6:00|7:00) /.test(line))).toMatchInlineSnapshot(`
      [
        "11:52:00  r1 had a turn of 3 min on p1",
        "11:53:30  alarm: r4 has not said anything for 40 s (40 s)",
        "11:56:00  r5 mints a token for p1: lost",
        "11:57:00  r3 still on p1",
      ]
    `);
    // Bars lead to their lines.
    for (const { bars, id } of lanes)
      for (const { line, fromMs } of bars)
        if (!id.startsWith('leaders')) expect(data.atMs[line]).toBe(fromMs);
    expect(lanes[1]?.bars.at(-1)?.label).toBe('r5');
  });

  test('links to the most severe alarm', () => {
    const { wrongs, lines } = pictureOf(null);
    expect(wrongs.map(({ line }) => lines[line])).toMatchInlineSnapshot(`
      [
        "11:51:00  alarm: east has no leader (20 s)",
      ]
    `);
  });

  test('shows members and their frames for a short range, worded as in a report', () => {
    const { members, lines, known, frames, arrivals, memberBars } = pictureOf(
      `?at=${NOON_MS - 2 * MINUTE_MS}&window=2500`,
    );
    expect(known).toBe('sent');
    expect(members.map(({ id }) => id)).toEqual(['r1', 'r3', 'r4', 'r5', 'p1']);
    const times = /^11:5(7:59\.600|8:00\.000|8:00\.800) /;
    expect(lines.filter((line) => times.test(line))).toMatchInlineSnapshot(`
      [
        "11:57:59.600  r3 sends TOKEN to r1 about p1",
        "11:58:00.000  p1 admits r1 to ? with fencing token (7,2)",
        "11:58:00.800  r4 raises an alarm: <img src=x onerror=alert(1)>",
      ]
    `);
    const token = frames.sentMs.indexOf(NOON_MS - 2 * MINUTE_MS - 400);
    expect(arrivals.to[arrivals.frame.indexOf(token)]).toBe(0);
    expect(memberBars.map(({ row, paint }) => [row, paint])).toEqual([
      [0, 'inside'],
      [1, 'inside'],
    ]);
  });

  test('paginates many pads, listing each once, with p2 before p10', () => {
    const pads = Array.from({ length: 2 * PADS_PER_PAGE + 1 }, (_, i) => `p${i + 1}`);
    const seen = [0, 1, 2].flatMap((page) => selectLanes(null, pads, { zone: null, page }).pads);
    expect(seen).toEqual(pads);
    expect(selectLanes(null, pads, { zone: null, page: 99 }).page).toBe(2);
    expect(selectLanes(view, [], { zone: 'west', page: 0 })).toMatchObject({
      ...{ pads: ['p2'], zones: ['west'], allZones: ['east', 'west'] },
    });
  });
});

describe('epochs', () => {
  const zone = (epoch: number, leaderSinceMs: number | null): ZoneView => ({
    ...{ id: 'east', leader: 'r7', epoch, leaderSinceMs },
    ...{ online: 1, members: 1 },
  });
  const none = { marks: [], stays: [], now: null, startedAtMs: 1000 };

  test("have no leader when a pad's controller has issued the token", () => {
    const marks = [mark('mint', 20_000, { epoch: 2, from: 'p1', pad: 'p1' })];
    expect(epochsOf({ ...none, marks })).toMatchObject([{ epoch: 2, leader: null }]);
  });

  test('begin when their leader announces them, and end with the next epoch', () => {
    const marks = [
      mark('leader', 20_000, { epoch: 2, from: 'r2' }),
      mark('leader', 21_000, { epoch: 2, from: 'r2' }),
      mark('leader', 60_000, { epoch: 5, from: 'r4' }),
      mark('election', 59_000, { epoch: 9 }),
    ];
    expect(epochsOf({ ...none, marks })).toEqual([
      { epoch: 2, leader: 'r2', fromMs: 20_000, untilMs: 60_000 },
      { epoch: 5, leader: 'r4', fromMs: 60_000, untilMs: null },
    ]);
  });

  test('begin with a forced release, or earlier if a stay proves that', () => {
    const marks = [mark('mint', 50_000, { epoch: 3, from: 'r7', pad: 'p1' })];
    const epoch = { epoch: 3, leader: 'r7', untilMs: null };
    expect(epochsOf({ ...none, marks })).toEqual([{ ...epoch, fromMs: 50_000 }]);
    const stays = [stay('p1', 'r1', 10_000, 40_000)];
    expect(epochsOf({ ...none, marks, stays })).toEqual([{ ...epoch, fromMs: 10_000 }]);
  });

  test.each([
    ['since the monitor saw it take over', 9, 4000, 4000],
    ['since the monitor started', 9, null, 1000],
    ['and the token is of its epoch', 3, null, 1000],
  ])('name the current leader without an election, %s', (_, epoch, sinceMs, fromMs) => {
    const stays = [stay('p1', 'r1', 10_000, 50_000)];
    expect(epochsOf({ ...none, stays, now: zone(epoch, sinceMs) })).toEqual([
      { epoch, leader: 'r7', fromMs, untilMs: null },
    ]);
  });
});

describe('live events', () => {
  const event = (
    name: string,
    atMs: number,
    what: Record<string, unknown> = {},
    pad: string | null = null,
  ): HistoryEvent => ({ id: atMs, atMs, from: 'r1', event: receivedWord(name), pad, what });

  test('open and close stays, once', () => {
    const enter = event('enter', 50_000, { fence: [4, 1] }, 'p1');
    const exit = event('exit', 60_000, {}, 'p1');
    const once = withEvents(answer([]), [enter, enter, exit]);
    expect(once.stays).toEqual([
      { pad: 'p1', robot: 'r1', fromMs: 50_000, untilMs: 60_000, fence: [4, 1] },
    ]);
    // The monitor's answer had it already.
    expect(withEvents(once, [enter, exit]).stays).toEqual(once.stays);
    const odd = event('enter', 1, { fence: ['<b>', 1] }, 'p1');
    expect(withEvents(answer([]), [odd]).stays[0]?.fence).toBeNull();
  });

  test('become marks, unless the response already contains them', () => {
    const events = [
      event('election', 1000),
      event('leader', 2000, { leader: 'r1', epoch: 3 }),
      event('leader', 2500, { leader: 'r4', epoch: 3 }),
      event('mint', 3000, { reason: 'lost' }, 'p1'),
      event('body', 4000, { phase: 'fault' }),
      event('body', 5000, { phase: 'working' }),
      event('renew', 6000, {}, 'p1'),
    ];
    const marks = withEvents(answer([], [mark('election', 1000)]), events).marks;
    expect(marks.map(({ what, text }) => [what, text])).toMatchInlineSnapshot(`
      [
        [
          "election",
          "election by r1",
        ],
        [
          "leader",
          "r1 becomes the leader",
        ],
        [
          "mint",
          "r1 issues a new token: lost",
        ],
        [
          "fault",
          "r1 has a fault",
        ],
      ]
    `);
  });
});

describe('the address', () => {
  const span = { fromMs: 1000, toMs: 61_000 };

  test('encodes the current view, and round-trips', () => {
    const hash = '#events?from=1000&to=61000&at=5000&window=1000';
    const position = parsePosition(hash);
    expect(position).toEqual({
      ...{ span, close: { fromMs: 4500, toMs: 5500 }, chosen: { atMs: 5000, nth: 0 } },
    });
    expect(hashOf(position)).toBe(hash);
    const all = { span, close: null, chosen: { atMs: 9000, nth: 0 } };
    expect(parsePosition(hashOf(all))).toEqual(all);
  });

  test('shows ten minutes around a single instant, and follows the present if empty', () => {
    const { span: whole, close } = parsePosition(`#events?at=${NOON_MS}`);
    expect(whole).toEqual(spanAround(NOON_MS, 10 * MINUTE_MS));
    expect(close).toEqual(spanAround(NOON_MS, 5000));
    expect(parsePosition('#events')).toEqual({ span: null, close: null, chosen: null });
    expect(hashOf(parsePosition('#events'))).toBe('#events');
  });

  test.each([
    ['no numbers', '#events?from=x&to=<b>&at=NaN&window=abc'],
    ['an end before the beginning', '#events?from=2000&to=1000'],
    ['times that no calendar has', '#events?from=-5&to=9e99&at=1e300'],
  ])('leaves out %s', (_name, hash) => {
    expect(parsePosition(hash)).toEqual({ span: null, close: null, chosen: null });
  });

  test('moves the overall range only if the view extends beyond it', () => {
    const at = (fromMs: number, toMs: number) =>
      positionFor(span, { view: { fromMs, toMs }, chosen: null });
    expect(at(5000, 6000)).toMatchObject({ span, close: { fromMs: 5000, toMs: 6000 } });
    expect(at(-9000, 51_000)).toMatchObject({
      ...{ span: { fromMs: -9000, toMs: 51_000 }, close: null },
    });
    expect(at(500, 1500).span).toEqual({ fromMs: 500, toMs: 60_500 });
    expect(at(61_000, 62_000).span).toEqual({ fromMs: 2000, toMs: 62_000 });
    expect(at(0, 100_000)).toMatchObject({ span: { fromMs: 0, toMs: 100_000 }, close: null });
  });

  test("limits a range to the monitor's maximum, and excludes the future", () => {
    expect(lengthOf(withinHistory(spanAround(NOON_MS, 1e12), NOON_MS))).toBe(LONGEST_MS);
    expect(withinHistory(spanAround(NOON_MS + 1e7, 1000), NOON_MS).toMs).toBe(NOON_MS + 50);
    expect(withinHistory(span, NOON_MS)).toBe(span);
  });
});
