import { describe, expect, test } from 'vitest';
import {
  appendColumns,
  figuresOf,
  groupedBy,
  held,
  NOTHING,
  spreadOf,
  stacked,
  withBreaks,
} from '../../../monitor/page/charts/columns.ts';
import {
  batteryPlot,
  framesPlot,
  radioPlot,
  waitPlot,
} from '../../../monitor/page/charts/plots.ts';
import { batteriesOf, lowestOf, MAX_LINES } from '../../../monitor/page/charts/robots.ts';
import type { SeriesAnswer } from '../../../monitor/view/wire.ts';
import { fakeSwarm } from '../../support/fake-swarm.ts';

const answer = (atMs: number[], series: SeriesAnswer['series']): SeriesAnswer => ({
  schemaVersion: 1,
  name: 'battery',
  atMs,
  series,
});

describe('breaks', () => {
  const _ = undefined;

  test('a line passes over the samples of other robots, and repeats no value', () => {
    const atMs = [0, 30_000, 60_000, 90_000];
    const { series } = withBreaks({ atMs, series: { r1: [null, 80, null, 70] } }, 600_000, true);
    expect(series.r1).toEqual([null, 80, _, 70]);
    expect(held(series.r1!)).toEqual([null, 80, 80, 70]);
  });

  test('a line ends where its robot was silent, unless the resolution is too coarse to tell', () => {
    const columns = { atMs: [0, 60_000, 120_000], series: { r1: [80, null, 70], r2: [1, 2, 3] } };
    expect(withBreaks(columns, 600_000, true).series.r1).toEqual([80, null, 70]);
    expect(withBreaks(columns, 86_400_000, true).series.r1).toEqual([80, _, 70]);
  });

  test.each([true, false])('every line ends at a gap, however short (sparse: %s)', (isSparse) => {
    const gaps = [{ fromMs: 12_000, untilMs: 27_000, cause: 'monitor' }] as const;
    const columns = { atMs: [0, 10_000, 30_000], series: { r1: [20, 21, 80] }, gaps };
    expect(withBreaks(columns, 600_000, isSparse)).toMatchObject({
      atMs: [0, 10_000, 20_000, 30_000],
      series: { r1: [20, 21, null, 80] },
    });
  });

  test('a line ends at downtime that an earlier release has not recorded', () => {
    const columns = { atMs: [0, 180_000], series: { p50: [20, 80] } };
    expect(withBreaks(columns, 600_000, false).series.p50).toEqual([20, null, 80]);
  });
});

describe('appending columns', () => {
  test('adds new points at the end, and prefers them where they overlap', () => {
    const before = appendColumns(NOTHING, answer([10, 20, 30], { r1: [1, 2, 3] }), 0);
    const after = appendColumns(before, answer([30, 40], { r1: [4, 5], r2: [6, 7] }), 0);
    expect(after).toMatchObject({
      atMs: [10, 20, 30, 40],
      series: { r1: [1, 2, 4, 5], r2: [null, null, 6, 7] },
    });
  });

  test('drops expired points, and keeps series that have no new data', () => {
    const before = appendColumns(NOTHING, answer([10, 20, 30], { r1: [1, 2, 3] }), 0);
    expect(appendColumns(before, answer([], {}), 20)).toMatchObject({
      atMs: [20, 30],
      series: { r1: [2, 3] },
    });
  });
});

describe('aggregation', () => {
  test('the spread covers only the series that have a value at that time', () => {
    const { series } = spreadOf({
      atMs: [1, 2, 3],
      series: { a: [10, 10, null], b: [30, null, null], c: [50, 20, null] },
    });
    expect(series).toEqual({
      lowest: [10, 10, null],
      median: [30, 15, null],
      highest: [50, 20, null],
    });
  });

  test('groups are summed, and layers are stacked', () => {
    const { series } = groupedBy(
      { atMs: [1, 2], series: { enter: [1, null], exit: [2, null], beat: [4, 5] } },
      (kind) => (kind === 'beat' ? 'beat' : 'admission'),
    );
    expect(series).toEqual({ admission: [3, null], beat: [4, 5] });
    expect(
      stacked([
        [3, null, null],
        [4, 5, null],
      ]),
    ).toEqual([
      [3, 0, null],
      [7, 5, null],
    ]);
  });

  test('the extremes are those within the points, also after appending and in a spread', () => {
    const coarse = { ...answer([10], { r1: [47] }), lowest: { r1: [16] }, highest: { r1: [90] } };
    const columns = appendColumns(appendColumns(NOTHING, coarse, 0), answer([20], { r1: [48] }), 0);
    expect(figuresOf(columns, 'r1')).toEqual({ last: 48, lowest: 16, highest: 90 });
    expect(figuresOf(spreadOf(columns), 'lowest').lowest).toBe(16);
    expect(figuresOf(spreadOf(columns), 'highest').highest).toBe(90);
  });

  test('statistics ignore unknown values', () => {
    expect(figuresOf({ atMs: [], series: { a: [null, 5, 2, 9, 4, null] } }, 'a')).toEqual({
      last: 4,
      lowest: 2,
      highest: 9,
    });
    expect(figuresOf(NOTHING, 'a')).toEqual({ last: null, lowest: null, highest: null });
  });
});

describe('the battery chart selects', () => {
  const many = Array.from({ length: 2000 }, (_, i) => `r${i + 1}`);

  test('all of a few robots, an even sample of 100 out of many, or the chosen robots', () => {
    expect(batteriesOf(['r10', 'r2'], [])).toEqual({
      members: ['r2', 'r10'],
      spread: false,
    });
    const spread = batteriesOf(many, []);
    expect(spread.spread).toBe(true);
    expect(new Set(spread.members).size).toBe(100);
    expect(spread.members.slice(0, 2)).toEqual(['r1', 'r21']);
    expect(batteriesOf(many, ['r7'])).toEqual({ members: ['r7'], spread: false });
  });

  test('the robots with the lowest current levels', () => {
    const view = fakeSwarm({ robots: 30 });
    const lowest = lowestOf(view);
    expect(lowest).toHaveLength(MAX_LINES);
    const batteries = Object.values(view.robots).flatMap(({ battery }) => battery ?? []);
    expect(view.robots[lowest[0]!]!.battery).toBe(Math.min(...batteries));
  });
});

describe('charts', () => {
  test('show their units', () => {
    expect(batteryPlot(NOTHING, false, '', String).format(41.6)).toBe('42 %');
    expect(waitPlot(NOTHING).format(200_000)).toBe('3 min 20 s');
    expect(framesPlot(NOTHING).format(9.44)).toBe('9.4');
    expect(radioPlot(NOTHING).format(12.34)).toBe('12.3 %');
  });

  test('radio traffic is stacked by frame purpose, in a stable order', () => {
    const plot = radioPlot({
      atMs: [1],
      series: { beat: [0.5], request: [0.1], enter: [0.2], exit: [0.1], novel: [0.1] },
    });
    expect(plot.lines.map(({ id, values, drawn }) => [id, values[0], drawn[0]])).toEqual([
      ['asking', 10, 10],
      ['admission', expect.closeTo(30), expect.closeTo(40)],
      ['beat', 50, expect.closeTo(90)],
      ['joining', 10, expect.closeTo(100)],
    ]);
  });

  test('lines have distinct colours and dash patterns', () => {
    const ids = Array.from({ length: MAX_LINES }, (_, i) => `r${i + 1}`);
    const series = Object.fromEntries(ids.map((id) => [id, [50]]));
    const { lines } = batteryPlot({ atMs: [1], series }, false, '', String);
    expect(new Set(lines.map(({ colour }) => colour)).size).toBe(MAX_LINES);
    expect(lines[0]!.dash).not.toEqual(lines[1]!.dash);
  });
});
