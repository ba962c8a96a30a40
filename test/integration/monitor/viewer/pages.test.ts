/**
 * The viewer as people meet it, in one browser: in a report of the simulator, and on the monitor's page. What it works out
 * is tested without one (trace.test.ts, time.test.ts, test/monitor/page/timeline.test.ts).
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { AroundAnswer, TimelineAnswer } from '../../../../monitor/view/wire.ts';
import { renderReport } from '../../../../sim/report/report.ts';
import { brokenInput } from '../../../sim/report/sample.ts';
import {
  axeFindings,
  chromiumForFile,
  type OpenedPage,
  openPage,
  picture,
  textOf,
} from '../../../support/browser.ts';
import {
  crowdedAround,
  crowdedTimeline,
  emptyTimeline,
  fakeHistory,
} from '../../../support/fake-history.ts';
import { type FakeMonitor, openFakeMonitor } from '../../../support/fake-monitor.ts';
import { fakeSwarm } from '../../../support/fake-swarm.ts';
import { until } from '../../../support/until.ts';

const MINUTE_MS = 60_000;
const chromium = chromiumForFile();

/** Nothing for axe-core to find, light and dark, and nothing beyond the edge of a telephone. */
async function look(page: Page, name: string): Promise<void> {
  await picture(page, name);
  expect(await axeFindings(page)).toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark' });
  await picture(page, `${name}-dark`);
  expect(await axeFindings(page)).toEqual([]);
  await page.setViewportSize({ width: 375, height: 800 });
  // The page takes in its new width a moment later.
  const width = () => page.evaluate('document.documentElement.scrollWidth');
  await until('a page as wide as the telephone', async () => (await width()) === 375);
  await picture(page, `${name}-phone`);
  await page.setViewportSize({ width: 1280, height: 900 });
  await page.emulateMedia({ colorScheme: 'light' });
}

const selected = (page: Page) => page.locator('.v-details');
const shown = (page: Page) => page.locator('.v-tools output');
const line = (page: Page, text: string | RegExp) =>
  page.locator('.v-row', { hasText: text }).first();
const isSelected = (page: Page, time: string) =>
  selected(page).locator('strong', { hasText: time }).waitFor();

describe('a report', () => {
  const folder = mkdtempSync(join(tmpdir(), 'roost-report-'));
  const file = join(folder, 'report.html');
  let opened: OpenedPage;
  beforeAll(async () => {
    writeFileSync(file, renderReport(brokenInput()));
    opened = await openPage(chromium(), pathToFileURL(file).href);
  });
  afterAll(async () => {
    await opened.close();
    rmSync(folder, { recursive: true });
  });

  test('opens at the violation, and a button returns to it', async () => {
    const { page } = opened;
    await selected(page).getByText('S1').waitFor();
    await page.getByRole('button', { name: '3.000 s' }).first().click();
    await isSelected(page, '3.000 s');
    await page.locator('[aria-keyshortcuts="f"]').click();
    await selected(page).getByText('S1').waitFor();
    // There are colours in the picture, and not only a ground.
    const colours = `(() => {
      const canvas = document.querySelector('.v-stage canvas');
      const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
      return new Set(new Uint32Array(data.buffer)).size;
    })()`;
    expect(await page.evaluate<number>(colours)).toBeGreaterThan(50);
  });

  test("labels each line's causal relation to the selected one", async () => {
    const { page } = opened;
    await page.locator('.v-row.is-mint', { hasText: '(2,1)' }).click();
    const markOf = (event: string) =>
      page.locator(`.v-row.is-${event}`).first().getByRole('img').getAttribute('aria-label');
    expect(await markOf('election')).toBe('before');
    expect(await markOf('renew')).toBe('concurrent');
    expect(await markOf('token')).toBe('after');
    await look(page, 'report');
  });

  test('can be navigated, filtered and searched with the keyboard', async () => {
    const { page, problems } = opened;
    await page.locator('.v-row.is-mint', { hasText: '(2,1)' }).click();
    const near = selected(page).getByRole('button').first();
    const time = (await near.textContent())!;
    await near.focus();
    await page.keyboard.press('Enter');
    await isSelected(page, time);
    expect(await page.evaluate('document.activeElement.id')).toBe('lines');
    await page.keyboard.press('End');
    await selected(page).getByText('S1').waitFor();
    // A simulator event has no causal relations.
    expect(await selected(page).locator('.v-causes').count()).toBe(0);

    const before = await shown(page).textContent();
    await page.getByRole('application').focus();
    await page.keyboard.press('+');
    await until('less time', async () => (await shown(page).textContent()) !== before);
    await page.keyboard.press('0');
    await shown(page).getByText('(5 s)').waitFor();

    await page.locator('.v-filters summary').click();
    await page.getByRole('checkbox', { name: 'r1', exact: true }).uncheck();
    await until('no line of r1', async () => (await page.locator('.v-member').count()) === 3);
    await page.getByRole('searchbox').fill('3.601');
    await page.locator('.v-count', { hasText: /^1\b/ }).waitFor();
    expect(problems).toEqual([]);
  });

  test('a filter that is changed before the search has run is kept', async () => {
    const { page } = opened;
    await page.reload();
    await page.getByRole('searchbox').waitFor();
    await page.evaluate(`{
      const search = document.getElementById('v-search');
      search.value = '3.601';
      search.dispatchEvent(new Event('input'));
      document.querySelector('.v-search [type="checkbox"]').click();
    }`);
    await page.locator('.v-count', { hasText: /^1\b/ }).waitFor();
    expect(await page.locator('.v-search').getByRole('checkbox').isChecked()).toBe(true);
  });
});

describe("the monitor's timeline", () => {
  const nowMs = Date.now();
  const history = fakeHistory(nowMs);
  /** It does not follow the present, and so asks nothing by itself. */
  const STILL = `location.hash = '#events?from=${nowMs - 10 * MINUTE_MS}&to=${nowMs}'`;
  let monitor: FakeMonitor;
  let opened: OpenedPage;
  let answer: (url: URL) => TimelineAnswer | undefined = history.timeline;
  let around: (url: URL) => AroundAnswer | undefined = history.around;
  beforeAll(async () => {
    monitor = await openFakeMonitor({
      view: fakeSwarm({ robots: 6, pads: 2, zones: 2, nowMs }),
      history: (url) => (url.pathname.endsWith('/around') ? around(url) : answer(url)),
    });
    opened = await openPage(chromium(), `${monitor.url}#events`);
  });
  afterAll(async () => {
    await opened.close();
    await monitor.close();
  });
  const asked = (what: string) => monitor.asked.filter(({ pathname }) => pathname.endsWith(what));
  const lastSpan = () => {
    const { searchParams } = asked('/timeline').at(-1)!;
    return Number(searchParams.get('to')) - Number(searchParams.get('from'));
  };

  test('follows the present, and adds live events', async () => {
    const { page } = opened;
    await line(page, /r1.* 3 min.*p1/).waitFor();
    expect(lastSpan()).toBeGreaterThanOrEqual(10 * MINUTE_MS);
    monitor.emitEvents([
      {
        ...{ id: 900, atMs: Date.now() - 1000, from: 'r4', event: 'enter', pad: 'p2' },
        what: { fence: [7, 44] },
      },
    ]);
    await line(page, /r4.*still.*p2/).waitFor();
    await page.getByRole('button', { name: '1 h', exact: true }).click();
    await until('a question for an hour', () => lastSpan() >= 60 * MINUTE_MS);
    await look(page, 'timeline');
  });

  test('zooms to the frames around a line, and its link restores that view', async () => {
    const { page } = opened;
    await page.evaluate(STILL);
    await line(page, /r1.* 3 min.*p1/).click();
    await page.locator('.v-tools [aria-keyshortcuts="Enter"]').click();
    await line(page, /TOKEN.*r1.*p1/).waitFor();
    const follow = page.locator('.tl-tools [aria-pressed]').last();
    expect(await follow.getAttribute('aria-pressed')).toBe('false');
    // What members write is text.
    await line(page, '<img src=x').click();
    await selected(page).getByText('<img src=x onerror=alert(1)>').waitFor();
    expect(await page.locator('img').count()).toBe(0);
    const [time = ''] = (await selected(page).locator('strong').textContent())!.split(' ');
    await look(page, 'timeline-close');

    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.locator('.tl-take button').click();
    await page.locator('.tl-take [role="status"]', { hasText: /\S/ }).waitFor();
    const copied = await page.evaluate<string>('navigator.clipboard.readText()');
    expect(copied).toMatch(/#events\?from=\d+&to=\d+&at=\d+&window=5000$/);
    const trace = await page.locator('.tl-export').getAttribute('href');
    const { searchParams } = new URL(trace!, monitor.url);
    expect(Number(searchParams.get('to')) - Number(searchParams.get('from'))).toBeLessThan(5010);

    await page.goto(`${monitor.url}#swarm`);
    await page.goto(copied);
    await isSelected(page, time);
    await page.evaluate("Object.defineProperty(navigator, 'clipboard', { value: undefined })");
    await page.locator('.tl-take button').click();
    expect(await page.locator('.tl-link').inputValue()).toBe(copied);
  });

  test('moves with a drag, Ctrl and the wheel, a pinch, and the overview', async () => {
    const { page } = opened;
    const [fromMs, toMs] = [nowMs - 10 * MINUTE_MS, nowMs];
    await page.evaluate(STILL);
    await shown(page).getByText('(10 min)').waitFor();
    const position = () => new URLSearchParams(new URL(page.url()).hash.split('?')[1]);
    const box = (await page.getByRole('application').boundingBox())!;
    const middle = { x: box.x + box.width / 2, y: box.y + 10 };
    await page.mouse.move(middle.x, middle.y);
    await page.keyboard.down('Control');
    await page.mouse.wheel(0, -300);
    await page.keyboard.up('Control');
    const windowMs = () => Number(position().get('window') ?? Number.POSITIVE_INFINITY);
    await until('less time', () => windowMs() < 7 * MINUTE_MS);
    expect(Math.abs(Number(position().get('at')) - (fromMs + toMs) / 2)).toBeLessThan(3000);
    await page.mouse.down();
    await page.mouse.move(middle.x + 100, middle.y, { steps: 3 });
    await page.mouse.up();
    await until(
      'an earlier time',
      () => Number(position().get('at')) < (fromMs + toMs) / 2 - 20_000,
    );

    const before = windowMs();
    const touch = await page.context().newCDPSession(page);
    const fingers = (spreadPx: number) =>
      [-spreadPx, spreadPx].map((byPx, id) => ({ x: middle.x + byPx, y: middle.y, id }));
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(50) });
    for (const spreadPx of [60, 75, 90, 100])
      await touch.send('Input.dispatchTouchEvent', {
        ...{ type: 'touchMove', touchPoints: fingers(spreadPx) },
      });
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await until('half the time', () => {
      const share = windowMs() / before;
      return share > 0.4 && share < 0.6;
    });

    const overview = (await page.locator('.v-sticky canvas').first().boundingBox())!;
    await page.mouse.click(overview.x + overview.width - 20, overview.y + 20);
    await until('the end', () => Number(position().get('at')) > toMs - 3 * MINUTE_MS);
  });

  test('reports an empty, truncated or failed response, and drops a late one', async () => {
    const { page } = opened;
    await page.evaluate(STILL);
    const zone = page.locator('.tl-tools select');
    answer = (url) => ({
      ...emptyTimeline(url),
      truncated: url.searchParams.get('zone') === 'west',
    });
    await zone.selectOption('east');
    const note = page.locator('.tl-note[role="status"]', { hasText: /\S/ });
    const empty = await textOf(note);

    const { promise: later, resolve: letGo } = Promise.withResolvers<void>();
    await page.route('**/api/history/timeline?*zone=west', async (route) => {
      await later;
      await route.continue();
    });
    const question = page.waitForRequest(/zone=west/);
    await zone.selectOption('west');
    await question;
    const newer = page.waitForResponse(/zone=east/);
    await zone.selectOption('east');
    await newer;
    const late = page.waitForResponse(/zone=west/);
    letGo();
    await (await late).finished();
    // Time to draw it, if it were drawn.
    await page.evaluate('new Promise((r) => requestAnimationFrame(() => setTimeout(r, 100)))');
    expect(await textOf(note)).toBe(empty);
    await zone.selectOption('west');
    await until('another note', async () => (await textOf(note)) !== empty);

    answer = () => undefined;
    await zone.selectOption('east');
    expect(await textOf(page.getByRole('alert'))).toContain('no such history');
    answer = emptyTimeline;
    await page.getByRole('alert').getByRole('button').click();
    expect(await textOf(note)).toBe(empty);
  });

  test('a navigation is kept when a delayed update of the address comes before its event', async () => {
    const { page } = opened;
    await page.getByRole('application').waitFor();
    const hash = await page.evaluate(`(async () => {
      // Holds the timers back, in order to run them between the navigation and its event.
      const { setTimeout } = window;
      const timers = [];
      window.setTimeout = (run, ms) => (ms > 100 ? -timers.push(run) : setTimeout(run, ms));
      location.hash = '#events?from=1000&to=600000';
      await new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      await new Promise((resolve) => setTimeout(resolve));
      window.setTimeout = setTimeout;
      location.hash = '#swarm';
      for (const run of timers) run();
      return location.hash;
    })()`);
    expect(hash).toBe('#swarm');
    await page.locator('.summary').waitFor();
  });

  test('5,000 stays, frames and events of 2,000 robots are drawn in summary, and can be zoomed', async () => {
    const { page, problems } = opened;
    answer = crowdedTimeline;
    around = crowdedAround;
    await page.evaluate(`location.hash = '#events?at=${nowMs}&window=50000'`);
    await page.locator('.v-many').waitFor();
    // Only the rows on the screen are in the page. `test/benchmarks/page.ts` measures the time of a redraw.
    const rows = page.locator('.v-row');
    expect(Number(await rows.first().getAttribute('aria-setsize'))).toBeGreaterThan(4000);
    expect(await rows.count()).toBeLessThan(100);
    const before = await shown(page).textContent();
    await page.getByRole('application').press('+');
    await until('less time', async () => (await shown(page).textContent()) !== before);
    expect(problems.filter((text) => !text.includes('404'))).toEqual([]);
  });
});
