/** What the page says about its access, in Chromium, with the real web server behind a declared proxy. */

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { pageFolder } from '../../../../monitor/page/build.ts';
import { NOT_RESPONDING } from '../../../../monitor/page/live.ts';
import { PageFiles } from '../../../../monitor/web/page-files.ts';
import { parseTokens } from '../../../../monitor/web/tokens.ts';
import { FakeMonitor, someQueries, startTestWeb } from '../../../monitor/web/stage.ts';
import { axeFindings, chromiumForFile, openPage, picture } from '../../../support/browser.ts';
import { freePort } from '../../../support/free-port.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';

const browser = chromiumForFile();
const scratch = scratchFolder();
const [OWNER, WALL] = ['the%token/of-the-owner', 'the-token-of-the-wall'];
const TOKENS = `owner ${OWNER}\nwall ${WALL} read-only\n`;
const HELP = 'Ask the owner for a token.';
const linkOf = (token: string) => `#token=${encodeURIComponent(token)}`;

async function fixture(hash: string, width = 1280) {
  const [monitor, port] = [new FakeMonitor(), await freePort()];
  monitor.queries = someQueries(join(scratch, `${port}.sqlite`));
  const files = new PageFiles(await pageFolder());
  const listen = (tokens: string) =>
    startTestWeb(monitor, {
      ...{ port, files, tokens: parseTokens(tokens, 'tokens') },
      ...{ tokenHelp: HELP, mayBeProxied: true },
    });
  let web = await listen(TOKENS);
  const ticks = setInterval(() => {
    monitor.nowMs += 250;
    // The monitor's clock is still, so that no view polls.
    monitor.say(JSON.stringify({ type: 'tick', atMs: monitor.swarm.atMs + 1000 }));
  }, 250);
  const url = `http://127.0.0.1:${port}/`;
  const { page, problems, close } = await openPage(browser(), url + hash, { width });
  onTestFinished(async () => {
    clearInterval(ticks);
    await close();
    await web.close();
    expect(problems.filter((text) => text.startsWith('exception'))).toEqual([]);
  });
  const start = async (tokens = TOKENS) => {
    web = await listen(tokens);
  };
  return { monitor, page, url, start, stop: () => web.close() };
}

const isLive = (page: Page, live = 'yes') => page.locator(`main[data-live="${live}"]`).waitFor();
const isLocked = (page: Page) => page.locator('main.sign-in').waitFor();
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function enter(page: Page, text: string): Promise<void> {
  await page.locator('[type="password"]:visible').fill(text);
  await button(page, 'Use token').click();
}

async function hold(page: Page): Promise<void> {
  await page.evaluate("location.hash = '#swarm/r1'");
  await page.locator('[data-verb="hold"]').click();
  await page.locator('.confirm [type="submit"]').click();
}

test.each([1280, 360])(
  'a page %i px wide explains how to get a token, refuses a wrong one and takes the whole link',
  async (width) => {
    const { page, url, monitor } = await fixture('#swarm/r2', width);
    await isLocked(page);
    expect(await page.locator('body').innerText()).toContain(HELP);
    await enter(page, 'a-token-that-is-wrong');
    await page.locator('form [role="alert"]').waitFor();
    await picture(page, `sign-in-${width}`);
    expect(await axeFindings(page)).toEqual([]);
    await enter(page, ` ${url}${linkOf(OWNER)} `);
    await page.locator('#panel-title', { hasText: 'r2' }).waitFor();
    await hold(page);
    await until('the command arrives', () => monitor.asked[0]?.by === 'owner');
  },
);

test('a link with a wrong token grants nothing, and keeps the access that the page has', async () => {
  const { page, url } = await fixture(linkOf('a-token-that-is-wrong'));
  await page.locator('main.sign-in [role="alert"]').waitFor();
  await page.goto(url + linkOf(WALL));
  await isLive(page);
  expect(await page.locator('.access-problem').count()).toBe(0);
  await page.goto(url + linkOf('another-wrong-token'));
  await page.locator('.access-problem').waitFor();
  await button(page, 'Read-only').waitFor();
});

test('a read-only token shows the swarm and its downloads, but no button', async () => {
  const { page } = await fixture(linkOf(WALL), 360);
  await button(page, 'Read-only').click();
  await picture(page, 'read-only-token', false);
  await page.keyboard.press('Escape');
  await page.evaluate("location.hash = '#swarm/r1'");
  await page.locator('.commands summary').waitFor();
  expect(await page.locator('[data-verb]').count()).toBe(0);
  const download = page.waitForEvent('download');
  await page.locator('a[download]').click();
  expect(await (await download).failure()).toBeNull();
});

test('Forget token reports a failure, and on success ends the access of every tab', async () => {
  const { page, url, start, stop } = await fixture(linkOf(OWNER));
  await button(page, 'Token set').click();
  await stop();
  await button(page, 'Forget token').click();
  await page.locator('dialog [role="alert"]').waitFor();
  await picture(page, 'forget-failed', false);
  expect(await page.locator('.bar-tools').innerText()).toContain('Token set');
  await start();
  const other = await page.context().newPage();
  await other.goto(url);
  await isLive(other);
  await button(page, 'Forget token').click();
  await Promise.all([isLocked(page), isLocked(other)]);
  expect(await page.context().cookies()).toEqual([]);
  await page.reload();
  await isLocked(page);
});

test('an open page notices that its token was made read-only, and then revoked', async () => {
  const { page, start, stop } = await fixture(linkOf(OWNER));
  await button(page, 'Token set').waitFor();
  await isLive(page);
  await stop();
  await start(`owner ${OWNER} read-only\n`);
  await button(page, 'Read-only').waitFor();
  await stop();
  await start(`wall ${WALL}\n`);
  await isLocked(page);
  expect(await page.locator('body').innerText()).not.toContain('orchard');
});

test('a browser that keeps no cookie still works until the page is closed', async () => {
  const { page, monitor } = await fixture('');
  await page.route('**/api/session', async (route) => {
    const headers = { ...route.request().headers(), 'x-roost-page': '' };
    await route.continue({ headers });
  });
  await enter(page, OWNER);
  await isLive(page);
  await hold(page);
  await until('the command arrives', () => monitor.asked.length === 1);
  expect(await page.context().cookies()).toEqual([]);
});

test('more tabs than the browser has connections are all live, and can command', async () => {
  const { page, url, monitor } = await fixture(linkOf(OWNER));
  await isLive(page);
  for (let count = 0; count < 7; count += 1) {
    const tab = await page.context().newPage();
    await tab.goto(url);
    await isLive(tab);
  }
  await hold(page);
  await until('the command arrives', () => monitor.asked.length === 1);
});

test.each(['#history', '#swarm/r1', '#timeline', '#charts'])(
  '%s recovers when the monitor is back',
  async (hash) => {
    const { page, start, stop } = await fixture(linkOf(OWNER));
    await isLive(page);
    await page.route('**/api/history/**', (route) => route.abort());
    await page.evaluate(`location.hash = '${hash}'`);
    const failure = page.locator('main').getByText(`: ${NOT_RESPONDING}`).first();
    await failure.waitFor();
    await stop();
    await isLive(page, 'no');
    await page.unrouteAll();
    await start();
    await isLive(page);
    await failure.waitFor({ state: 'detached' });
  },
);

test('a command to a frozen monitor ends with an error', async () => {
  const { page, monitor } = await fixture('');
  await page.clock.install();
  await enter(page, OWNER);
  const arrived = Promise.withResolvers<void>();
  monitor.command = () => new Promise(() => arrived.resolve());
  await hold(page);
  await arrived.promise;
  await page.clock.fastForward(15_000);
  await page.locator('.outcome[data-ok="no"]').waitFor();
  expect(await page.locator('.confirm [type="submit"]').isEnabled()).toBe(true);
});
