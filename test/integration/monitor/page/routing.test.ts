/** What Back and a reload do to the page. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { chromiumForFile, openPage } from '../../../support/browser.ts';
import { type FakeMonitor, openFakeMonitor } from '../../../support/fake-monitor.ts';
import { fakeSwarm } from '../../../support/fake-swarm.ts';

const browser = chromiumForFile();
let monitor: FakeMonitor;

beforeAll(async () => {
  monitor = await openFakeMonitor({ view: fakeSwarm({ robots: 3 }) });
}, 180_000);
afterAll(() => monitor.close());

async function open(hash: string): Promise<Page> {
  const { page, close } = await openPage(browser(), `${monitor.url}${hash}`);
  onTestFinished(close);
  return page;
}

const panel = (page: Page, title: string) => page.getByRole('dialog', { name: title });

async function close(page: Page, title: string): Promise<void> {
  await panel(page, title).getByRole('button', { name: 'Close' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

test('Back skips the panels that were closed, also after a reload', async () => {
  const page = await open('#charts');
  await page.getByRole('link', { name: 'Swarm', exact: true }).click();
  await page.locator('.robots').getByRole('link', { name: 'r2' }).click();
  await panel(page, 'Robot r2').getByRole('link', { name: 'p1' }).click();
  await panel(page, 'Pad p1').waitFor();
  await page.reload();
  await close(page, 'Pad p1');
  expect(page.url()).toBe(`${monitor.url}#swarm`);
  await page.goBack();
  expect(page.url()).toBe(`${monitor.url}#charts`);
});

test('a panel that a link from elsewhere has opened closes to the swarm view', async () => {
  const page = await open('#swarm/r2');
  await close(page, 'Robot r2');
  expect(page.url()).toBe(`${monitor.url}#swarm`);
  await page.goBack();
  expect(page.url()).toBe('about:blank');
});

test.each(['timeline', 'events', 'charts'])('a reload keeps the range of #%s', async (route) => {
  const page = await open(`#${route}`);
  await page.getByRole('button', { name: '1 h', exact: true }).click();
  await page.waitForURL(/\?/);
  await page.reload();
  const pressed = page
    .getByRole('toolbar', { name: /Timeline|Charts/ })
    .locator('[aria-pressed="true"]');
  expect(await pressed.first().textContent()).toBe('1 h');
});
