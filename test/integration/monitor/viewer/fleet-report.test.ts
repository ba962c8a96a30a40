/** The charts and advice of a report in a browser: small and large fleets, light, dark and narrow. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { roost } from '../../../bin/run-roost.ts';
import { axeFindings, chromiumForFile, openPage, picture } from '../../../support/browser.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';
import { robots, writeSwarm } from '../../../tools/sim/swarm-files.ts';

const chromium = chromiumForFile();
const folder = scratchFolder();

test.each([
  [3, '12h', 3],
  [64, '3h', 9],
])('a report of %i robots is accessible and fits a phone', async (count, time, charts) => {
  const schedule = [{ from: '02:00', to: '04:00', chargeTo: 100 }];
  const config = writeSwarm(folder, 'swarm.yaml', {
    robots: robots(count),
    charging: { schedule },
  });
  const file = join(folder, `${count}.html`);
  expect((await roost(['sim', '-c', config, '--for', time, '--report', file])).code).toBe(0);
  const { page, problems, close } = await openPage(chromium(), pathToFileURL(file).href);
  onTestFinished(close);
  await page.getByRole('application').waitFor();
  expect(await page.locator('.chart.battery:visible').count()).toBe(charts);
  expect(await page.locator('#advice').count()).toBe(count === 3 ? 0 : 1);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    await picture(page, `fleet-${count}-${colorScheme}`);
    expect(await axeFindings(page)).toEqual([]);
  }
  await page.setViewportSize({ width: 375, height: 800 });
  const width = () => page.evaluate('document.documentElement.scrollWidth');
  await until('a page as wide as the phone', async () => (await width()) === 375);
  expect(problems).toEqual([]);
});
