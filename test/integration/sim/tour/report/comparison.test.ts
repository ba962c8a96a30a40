/** The report of a comparison, as a browser shows it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  type ComparisonInput,
  renderComparison,
} from '../../../../../sim/tour/report/comparison.ts';
import { comparison, exclusionRow, outcomes } from '../../../../sim/tour/report/sample.ts';
import {
  axeFindings,
  chromiumForFile,
  type OpenPageOptions,
  openPage,
  picture,
} from '../../../../support/browser.ts';
import { scratchFolder } from '../../../../support/scratch.ts';

const HOSTILE = `</style></table><img src=x onerror="alert(1)"><script>alert(2)</script>'&`;

const NOTHING = {
  ...{ framesPerEntry: null, bytesPerEntry: null, aloneFramesPerEntry: null },
  ...{ clientDelayMs: null, syncDelayMs: null, waitP50Ms: null, waitP99Ms: null, waitMaxMs: null },
  ...{ fairness: null, entriesPerMinute: null, channelShare: null },
  theory: { formula: '?', frames: null },
} as const;

const browser = chromiumForFile();
const folder = scratchFolder();

async function show(input: ComparisonInput, options: OpenPageOptions = {}) {
  const file = join(folder, 'comparison.html');
  writeFileSync(file, renderComparison(input));
  const opened = await openPage(browser(), pathToFileURL(file).href, options);
  onTestFinished(() => opened.close());
  return opened;
}

test.each([
  ['several numbers of robots', { theme: 'light', width: 1280 }, comparison()],
  ['a dark theme on a phone', { theme: 'dark', width: 390 }, comparison()],
  [
    'one row and a dark theme',
    { theme: 'dark', width: 1280 },
    comparison({ exclusion: [exclusionRow()], elections: [] }),
  ],
] as const)(
  'a report with %s is accessible, loads nothing and fits the window',
  async (what, options, input) => {
    const { page, problems } = await show(input, options);
    await page.evaluate(
      "document.querySelectorAll('details').forEach((one) => { one.open = true })",
    );
    expect(await axeFindings(page)).toEqual([]);
    expect(problems).toEqual([]);
    expect(await page.evaluate("performance.getEntriesByType('resource').length")).toBe(0);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(options.width);
    await picture(page, `comparison, ${what}`);
  },
);

test('markup in any text is escaped', async () => {
  const { page, problems } = await show(
    comparison({
      ...{ title: HOSTILE, command: HOSTILE, advice: HOSTILE, text: HOSTILE },
      exclusion: [3, 5].map((robots) =>
        exclusionRow({
          ...{ robots, algorithm: HOSTILE, profile: HOSTILE },
          theory: { formula: HOSTILE, frames: 1 },
        }),
      ),
    }),
  );
  expect(problems).toEqual([]);
  expect(await page.locator('img, script').count()).toBe(0);
  expect(await page.locator('h1').textContent()).toBe(HOSTILE);
  expect(await page.locator('.panel h4').first().textContent()).toBe(HOSTILE);
  expect(await page.locator('.panel p').first().textContent()).toBe(HOSTILE);
});

describe('a chart', () => {
  test('has a panel for each algorithm, with higher points for larger values', async () => {
    const { page } = await show(comparison());
    const frames = page.locator('.metric').first();
    const heights = await frames
      .locator('circle.own')
      .evaluateAll((dots) => dots.map((dot) => Number.parseFloat(dot.getAttribute('cy')!)));
    // quick with 3, 5 and 20 robots, and slow with as many.
    const [three, five, twenty, slowThree, , slowTwenty] = heights;
    expect([slowTwenty, slowThree, twenty, five, three]).toEqual(
      [slowTwenty, slowThree, twenty, five, three].toSorted((a, b) => a! - b!),
    );
    expect(await frames.locator('.value').allTextContents()).toEqual(['20', '200']);
  });

  test('breaks its line where nothing was measured, and the table has a dash there', async () => {
    const rows = [3, 5, 9, 20].map((robots) =>
      exclusionRow({ robots, ...(robots === 5 ? NOTHING : {}) }),
    );
    const { page, problems } = await show(comparison({ exclusion: rows, elections: [] }));
    const frames = page.locator('.metric').first();
    expect(await frames.locator('.panel circle.own').count()).toBe(3);
    // A lone point, and one segment.
    expect(await frames.locator('.panel path.own').getAttribute('d')).toMatch(
      /^M\d+ \d+M\d+ \d+ \d+ \d+$/,
    );
    const [, ...cells] = await frames.locator('tbody tr').first().locator('td').allTextContents();
    expect(cells).toEqual(['3', '–', '9', '20']);
    expect(problems).toEqual([]);
  });

  test('is left out when nothing at all was measured', () => {
    const html = renderComparison(
      comparison({ exclusion: [exclusionRow(NOTHING)], elections: [] }),
    );
    // Idle traffic is always a number.
    expect(html.match(/(?<=class="card metric"><h3>)[^<]+/g)).toEqual(['Idle traffic']);
    expect(html).toContain('class="faults"');
    expect(html).not.toMatch(/NaN|Infinity|undefined|null/);
  });
});

test('the faults table shows a failure that occurs with any number of robots', async () => {
  const exclusion = [
    exclusionRow({ robots: 3 }),
    exclusionRow({ robots: 5, outcomes: outcomes({ safe: false }) }),
    exclusionRow({ algorithm: 'slow', outcomes: outcomes({ live: false, recoveryMs: null }) }),
    exclusionRow({ algorithm: 'firm' }),
  ];
  const { page } = await show(comparison({ exclusion, elections: [] }));
  const cells = page.locator('.faults tbody tr').first().locator('td');
  expect(await cells.allTextContents()).toEqual(
    [/^✕/, /^‖/, /^✓ 1\.5 s/].map((sign) => expect.stringMatching(sign)),
  );
});
