import { afterEach, describe, expect, test, vi } from 'vitest';
import type { SeriesAnswer } from '../../../../monitor/view/wire.ts';
import {
  axeFindings,
  chromiumForFile,
  dataOf,
  openPage,
  picture,
} from '../../../support/browser.ts';
import { type FakeMonitor, openFakeMonitor } from '../../../support/fake-monitor.ts';
import { fakeSwarm } from '../../../support/fake-swarm.ts';
import { until } from '../../../support/until.ts';

const HOUR_MS = 3_600_000;
const POINTS = 120;
const chromium = chromiumForFile();
const closing: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
  vi.useRealTimers();
});

async function open(robots: number) {
  const monitor = await openFakeMonitor({
    view: fakeSwarm({ robots }),
    history: (url) => (url.pathname.endsWith('/series') ? seriesOf(url) : undefined),
  });
  closing.push(() => monitor.close());
  const opened = await openPage(chromium(), `${monitor.url}#charts`);
  closing.push(() => opened.close());
  return { monitor, ...opened };
}

/** With those of the radio, which only a developer wants. */
async function openAll(robots: number) {
  const opened = await open(robots);
  await opened.page.locator('.ch > button[aria-expanded]').click();
  await opened.page.locator('.ch-canvas canvas').nth(3).waitFor();
  return opened;
}

const askedFor = (monitor: FakeMonitor, name: string) =>
  monitor.asked.filter(({ searchParams }) => searchParams.get('name') === name);
const lengthOf = ({ searchParams }: URL) =>
  Number(searchParams.get('to')) - Number(searchParams.get('from'));

describe('the charts', () => {
  test('are drawn in both themes, and their tables list the values', async () => {
    const { page, problems } = await openAll(3);
    const batteries = page.locator('.ch-card').first();
    // Each falls from its first value by one percent a point.
    expect(await rowsOf(batteries)).toEqual([
      ['r1', '20 %', '20 %', '80 %'],
      ['r2', '25 %', '25 %', '85 %'],
      ['r3', '30 %', '30 %', '90 %'],
    ]);
    const others = [1, 2, 3].map((index) => page.locator('.ch-card').nth(index));
    const rows = (await Promise.all(others.map(rowsOf))).flat();
    expect(rows.map((row) => row.slice(1))).toEqual(
      ['4 min', '1 min 30 s', '9.4', '20 %', '30 %', '50 %'].map((value) => Array(3).fill(value)),
    );
    // In each canvas there is ink of the colour of its first line.
    for (const [index, colour] of ['series-1', 'series-2', 'series-1', 'asking'].entries()) {
      // A canvas is painted after it is added.
      const ink = () => page.evaluate<number>(inkOf(index, colour));
      await until(`ink in chart ${index}`, async () => (await ink()) > 50);
    }
    // And it changes with the theme.
    const light = await page.evaluate<string>(VARIABLE);
    const useTheme = async (colorScheme: 'dark' | 'light') => {
      await page.emulateMedia({ colorScheme });
      await page.locator(`html[data-theme=${colorScheme}]`).waitFor();
    };
    await useTheme('dark');
    expect(await page.evaluate<string>(VARIABLE)).not.toBe(light);
    await until(
      'ink of the dark theme',
      async () => (await page.evaluate<number>(inkOf(0, 'series-1'))) > 50,
    );
    // Nothing for axe-core to find, and nothing beyond the edge of a telephone.
    for (const theme of ['dark', 'light'] as const) {
      await useTheme(theme);
      await picture(page, `charts-${theme}`);
      expect(await axeFindings(page)).toEqual([]);
    }
    await page.setViewportSize({ width: 375, height: 800 });
    await picture(page, 'charts-phone');
    // The page takes in its new width a moment later.
    const width = () => page.evaluate('document.documentElement.scrollWidth');
    await until('a page as wide as the telephone', async () => (await width()) === 375);
    expect(problems).toEqual([]);
  });

  test('fetch an hour and then only new points, and a drag zooms all of them', async () => {
    const { monitor, page } = await openAll(3);
    const first = askedFor(monitor, 'battery')[0]!;
    expect(lengthOf(first)).toBe(HOUR_MS);
    expect(first.searchParams.getAll('member')).toEqual(['r1', 'r2', 'r3']);
    // The page goes by the clock of the monitor, which here is that of the test.
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 10_000 });
    await until('a request for only the new points', () =>
      askedFor(monitor, 'wait').some((url) => lengthOf(url) < HOUR_MS / 4),
    );
    const canvas = page.locator('.ch-canvas .u-over').first();
    await canvas.waitFor();
    const box = (await canvas.boundingBox())!;
    await page.mouse.move(box.x + box.width * 0.25, box.y + 50);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width * 0.75, box.y + 60, { steps: 5 });
    await page.mouse.up();
    await until('a question for half an hour from each chart', () =>
      ['battery', 'wait', 'frames-per-entry', 'radio-share'].every((name) =>
        askedFor(monitor, name).some((url) => Math.abs(lengthOf(url) - HOUR_MS / 2) < 60_000),
      ),
    );
    const back = page.locator('.tl-tools button').last();
    await back.click();
    expect(await back.isDisabled()).toBe(true);
  });

  test('show the spread of many robots until some are selected', async () => {
    const { monitor, page } = await open(150);
    const batteries = page.locator('.ch-card').first();
    await batteries.locator('canvas').waitFor();
    expect(await dataOf(batteries.locator('.ch-note'))).toBe('100 150');
    expect((await rowsOf(batteries)).map(([, last]) => Number.parseInt(last!, 10))).toEqual([
      35,
      expect.any(Number),
      20,
    ]);
    expect(askedFor(monitor, 'battery').at(-1)!.searchParams.getAll('member')).toHaveLength(100);

    await batteries.locator('.ch-picker input').fill('r42');
    await page.keyboard.press('Enter');
    await until(
      'a question for r42 alone',
      () => askedFor(monitor, 'battery').at(-1)!.searchParams.getAll('member').join() === 'r42',
    );
    await batteries.getByRole('rowheader', { name: 'r42' }).waitFor();
    await batteries.locator('.ch-picker input').fill('nobody');
    await page.keyboard.press('Enter');
    await batteries.locator('.ch-picker .tl-problem', { hasText: 'nobody' }).waitFor();
    await batteries.locator('.ch-picker button').nth(1).click();
    await until(
      'a question for eight',
      () => askedFor(monitor, 'battery').at(-1)!.searchParams.getAll('member').length === 8,
    );
    const chosen = batteries.getByRole('button', { name: /\br\d+\b/ });
    await chosen.first().click();
    expect(await chosen.count()).toBe(7);
    expect(await axeFindings(page)).toEqual([]);
  });
});

/** The text of a chart's table, row by row. */
function rowsOf(region: ReturnType<Awaited<ReturnType<typeof open>>['page']['getByRole']>) {
  return region.locator('tbody tr').evaluateAll((rows) => {
    const text = (cell: { textContent: string | null }) => (cell.textContent ?? '').trim();
    return rows.map((row) => [...row.children].map(text));
  });
}

const VARIABLE = "getComputedStyle(document.documentElement).getPropertyValue('--series-1')";

/** How many points of a canvas have about the colour of a variable. */
function inkOf(index: number, variable: string): string {
  return `(() => {
    const canvas = document.querySelectorAll('.ch-canvas canvas')[${index}];
    const hex = getComputedStyle(document.documentElement).getPropertyValue('--${variable}').trim();
    const want = [1, 3, 5].map((from) => parseInt(hex.slice(from, from + 2), 16));
    const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    let count = 0;
    for (let i = 0; i < data.length; i += 4) {
      if (data[i + 3] > 200 && want.every((part, c) => Math.abs(part - data[i + c]) < 40)) count += 1;
    }
    return count;
  })()`;
}

/** Batteries that fall by half a percent a point; the rest stays as it is. */
function seriesOf(url: URL): SeriesAnswer | undefined {
  const [fromMs, toMs] = ['from', 'to'].map((name) => Number(url.searchParams.get(name)));
  const atMs = Array.from(
    { length: POINTS + 1 },
    (_, i) => fromMs! + ((toMs! - fromMs!) * i) / POINTS,
  );
  const all = (value: number) => atMs.map(() => value);
  const name = url.searchParams.get('name') as SeriesAnswer['name'];
  const base = { schemaVersion: 1, name, atMs } as const;
  switch (name) {
    case 'battery': {
      const members = url.searchParams.getAll('member');
      const falls = (index: number) => atMs.map((_, i) => 80 + 5 * (index % 4) - i / 2);
      return {
        ...base,
        series: Object.fromEntries(members.map((id, index) => [id, falls(index)])),
      };
    }
    case 'wait':
      return { ...base, series: { p50: all(90_000), p99: all(240_000) } };
    case 'frames-per-entry':
      return { ...base, series: { framesPerEntry: all(9.4) } };
    case 'radio-share':
      return {
        ...base,
        series: { request: all(0.2), token: all(0.1), hold: all(0.2), beat: all(0.5) },
      };
    default:
      return undefined;
  }
}
