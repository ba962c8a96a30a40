/** The page with the history of a simulated hour, of which the monitor missed ten minutes. */
import { basename, join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { HISTORY_ROUTES } from '../../../../monitor/web/routes.ts';
import { parseScenario } from '../../../../sim/file/read.ts';
import { RecordedRun } from '../../../monitor/truth/recorded-run.ts';
import { axeFindings, chromiumForFile, openPage, picture } from '../../../support/browser.ts';
import { type FakeMonitor, openFakeMonitor } from '../../../support/fake-monitor.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';

const MINUTE_MS = 60_000;
const HOUR = `
robots: 3
pads: 1
speed: 1
for: 2h
timing: { profile: wifi, beatMs: 1200 }
bodies: { work: 40m, charge: 8m }
script:
  - { at: 22m, hold-robot: r1, for: 8m }
  - { at: 23m, break-pad: p1, for: 5m }
`;
const WIDTHS = [1200, 375];
const chromium = chromiumForFile();
const scratch = scratchFolder();
let run: RecordedRun;
let server: FakeMonitor;

beforeAll(async () => {
  const startMs = Date.now() - 55 * MINUTE_MS;
  run = new RecordedRun(parseScenario(HOUR, 'hour'), join(scratch, 'hour.sqlite'), { startMs });
  run.advance(25 * MINUTE_MS);
  await run.stopMonitor();
  run.advance(10 * MINUTE_MS);
  run.startMonitor();
  run.advance(20 * MINUTE_MS);
  const { monitor, history } = run.process!;
  server = await openFakeMonitor({
    view: monitor.view(),
    history({ pathname, searchParams }) {
      const answer = HISTORY_ROUTES[basename(pathname)]!;
      return JSON.parse(String(answer(history.queries, searchParams, monitor).body));
    },
  });
}, 180_000);

afterAll(async () => {
  await server.close();
  await run.stopMonitor();
});

async function open(hash: string, width: number) {
  const { page, close } = await openPage(chromium(), `${server.url}#${hash}`, { width });
  onTestFinished(close);
  const check = async (name: string) => {
    await picture(page, `gap-${name}-${width}`, name !== 'panel');
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
    expect(await axeFindings(page)).toEqual([]);
  };
  return { page, check };
}

/** For each pixel column of the first chart: `#` if it has a line, `-` if it is shaded, else a space. */
const COLUMNS = `(() => {
  const canvas = document.querySelector('.ch-canvas canvas');
  const { width, height } = canvas;
  const { data } = canvas.getContext('2d').getImageData(0, 0, width, height);
  return Array.from({ length: width }, (_, x) => {
    const pixels = Array.from({ length: height }, (_, y) => data.subarray(4 * (y * width + x)));
    if (pixels.some(([r, g, b, a]) => a > 200 && Math.max(r, g, b) - Math.min(r, g, b) > 70)) return '#';
    return pixels.filter(([, , , a]) => a > 0).length > height / 2 ? '-' : ' ';
  }).join('');
})()`;

test.each(WIDTHS)('the charts shade the gap, and draw no line in it (%i px)', async (width) => {
  const { page, check } = await open('charts', width);
  await page.locator('.ch-note', { hasText: '10 min that the monitor missed' }).nth(1).waitFor();
  await page.locator('.ch-canvas canvas').nth(1).waitFor();
  await until('a painted chart', async () => (await page.evaluate<string>(COLUMNS)).includes('#'));
  const drawn = /#.*#/.exec(await page.evaluate<string>(COLUMNS))![0];
  const shaded = Math.max(...drawn.match(/-+/g)!.map(({ length }) => length));
  expect(shaded / drawn.length).toBeCloseTo(10 / 55, 1);
  await check('charts');
});

test.each(WIDTHS)('the lanes count the gap, and break the line (%i px)', async (width) => {
  const { page, check } = await open('timeline', width);
  const lane = page.locator('.lane', { hasText: 'No data 10 min' }).first();
  expect((await lane.locator('.lane-level').getAttribute('d'))!.match(/M/g)).toHaveLength(2);
  await check('lanes');
});

test.each(WIDTHS)('the protocol timeline lists the gap (%i px)', async (width) => {
  const { page, check } = await open(`events?last=${60 * MINUTE_MS}`, width);
  await page.getByText('no data for 10 min').first().waitFor({ state: 'attached' });
  await check('events');
});

test.each(WIDTHS)('the history and a logbook call a duration unknown (%i px)', async (width) => {
  const { page, check } = await open('history', width);
  await page
    .getByRole('cell', { name: /^unknown, at least (1 min 5\d s|2 min)/ })
    .first()
    .waitFor();
  await page.locator('[aria-labelledby=gaps-title] li', { hasText: '10 min' }).waitFor();
  await check('history');
  await page.goto(`${server.url}#swarm/r1`);
  const hold = page.locator('.logbook [data-kind=hold]');
  expect(await hold.textContent()).toMatch(/at least (2 min 5\d s|3 min).*duration is unknown/);
  expect(await page.locator('.logbook [data-kind=gap]').count()).toBe(1);
  await hold.scrollIntoViewIfNeeded();
  await check('panel');
});
