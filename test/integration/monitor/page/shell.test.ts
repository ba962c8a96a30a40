/** The live status, commands, keyboard, theme and history view in Chromium. All tests share one page. */
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { interpretResponse } from '../../../../monitor/page/command-answer.ts';
import { NO_BROKER } from '../../../../monitor/page/live.ts';
import {
  commandsTo,
  type PageCommandName,
} from '../../../../monitor/page/swarm/command-options.ts';
import type { CommandAnswer } from '../../../../monitor/view/wire.ts';
import { pastDay } from '../../../monitor/page/sample.ts';
import {
  chromiumForFile,
  dataOf,
  type OpenedPage,
  openPage,
  textOf,
} from '../../../support/browser.ts';
import { emptyHistory, type FakeMonitor, openFakeMonitor } from '../../../support/fake-monitor.ts';
import { fakeSwarm } from '../../../support/fake-swarm.ts';
import { freePort } from '../../../support/free-port.ts';
import { until } from '../../../support/until.ts';

const browser = chromiumForFile();
const TOKEN = 'open%sesame/1';
let monitor: FakeMonitor;
let opened: OpenedPage;
let page: Page;
let answer: CommandAnswer | undefined;
let history: (url: URL) => unknown = () => undefined;

beforeAll(async () => {
  monitor = await openFakeMonitor({
    view: fakeSwarm({ robots: 6 }),
    // Not an ephemeral port, which an outgoing connection could take while the monitor is down.
    port: await freePort(),
    token: TOKEN,
    answer: () => answer ?? { schemaVersion: 1, ok: true, error: null },
    history: (url) => history(url) ?? emptyHistory(url),
  });
  opened = await openPage(browser(), monitor.url);
  page = opened.page;
}, 180_000);
afterAll(async () => {
  await opened.close();
  await monitor.close();
  // What a test has refused on purpose the browser logs; all else is a fault.
  expect(opened.problems.filter((text) => !/status of (401|404)/.test(text))).toEqual([]);
});
beforeEach(async () => {
  answer = undefined;
  await monitor.revive();
  await goTo('#protocol');
  await page.locator('.tokens').waitFor();
  monitor.show(fakeSwarm({ robots: 6 }));
  await goTo('#swarm');
  await page.locator('.summary').waitFor();
  await isUp('yes');
});

const goTo = (hash: string) => page.evaluate(`location.hash = '${hash}'`);
const isUp = (up: 'yes' | 'no') => page.locator(`main[data-live="${up}"]`).waitFor();
const hasFocus = (selector: string) =>
  page.evaluate(`document.activeElement.matches('${selector}')`);
const dialog = () => page.getByRole('dialog');
const verb = (name: PageCommandName) => dialog().locator(`[data-verb="${name}"]`);
const form = () => dialog().locator('.confirm');
const submit = (within: Locator) => within.locator('[type="submit"]').click();
const outcome = (ok: 'yes' | 'no') => dialog().locator(`.outcome[data-ok="${ok}"]`);
const banner = () => page.locator('.live-banner');
const accessButton = () => page.locator('.bar-tools > button').first();

async function openPanel(id: string): Promise<void> {
  await goTo(`#swarm/${id}`);
  await dialog().locator('#panel-title', { hasText: id }).waitFor();
}

async function enterToken(token: string): Promise<void> {
  await dialog().locator('[type="password"]').fill(token);
  await submit(dialog());
}

async function passTokenInAddress(): Promise<void> {
  await goTo(`#token=${encodeURIComponent(TOKEN)}`);
  await page.waitForURL(`${monitor.url}#swarm`);
}

/** Confirms the open command, and waits until its success is reported. */
async function confirm(): Promise<void> {
  await submit(form());
  await form().waitFor({ state: 'detached' });
  await outcome('yes').getByText(/\S/).waitFor();
}

/** Opens a command's form, and checks that it explains the command. */
async function choose(id: string, name: PageCommandName): Promise<void> {
  await verb(name).click();
  const { robots, pads } = monitor.view;
  const { does } = new Map(commandsTo(robots[id] ?? pads[id]!, String)).get(name)!;
  expect(await textOf(form())).toContain(does);
}

describe('the live status', () => {
  test('shows a lost monitor and its return, in the banner and in a panel', async () => {
    expect(await banner().getAttribute('data-up')).toBe('yes');
    await openPanel('r1');
    await monitor.die();
    expect(await textOf(dialog().locator('.not-live'))).toContain('<time>');
    await page.keyboard.press('Escape');
    expect(await textOf(banner().locator('p').first())).toContain('<time>');
    expect(await textOf(page.locator('.live-ago'))).toMatch(/\d+ s/);
    // What was known is still there, and no longer looks as if it were new.
    await page.getByRole('heading', { name: 'p1' }).waitFor();
    expect(await page.locator('.live').getAttribute('data-up')).toBe('no');
    expect(await dataOf(page.locator('.summary'))).toBe('6 1');
    await monitor.revive();
    await isUp('yes');
    await banner().locator('.visually-hidden').waitFor({ state: 'attached' });
    await openPanel('r1');
    expect(await dialog().locator('.not-live').count()).toBe(0);
  });

  test('shows a monitor that hangs, and freezes all durations except the age', async () => {
    monitor.hang();
    onTestFinished(() => monitor.wake());
    await isUp('no');
    // What is not known any more does not go on growing as if it were; how old it is does.
    const waits = page.locator('.queue td.numeric').first();
    const ago = page.locator('.live-ago');
    const [waited, age] = [await waits.innerText(), await ago.innerText()];
    await until('an age that grows', async () => (await ago.innerText()) !== age);
    expect(await waits.innerText()).toBe(waited);
    monitor.wake();
    await isUp('yes');
  });

  test('shows a lost broker first, and earlier alarms as outdated', async () => {
    const sinceMs = Date.UTC(2026, 0, 2, 3, 4, 5);
    const about = { severity: 'critical', sinceMs, zone: null, member: null, pad: null } as const;
    const alarms = [
      {
        ...about,
        id: 'member-silent:r1',
        kind: 'member-silent',
        code: 'member-offline',
        text: 'r1 is offline',
        mend: '',
      },
      {
        ...about,
        id: 'broker-down',
        kind: 'broker-down',
        code: 'broker-down',
        text: 'No broker',
        mend: '',
      },
    ] as const;
    const effect = 'Charging has stopped.';
    monitor.emit({ broker: { up: false, sinceMs, reason: 'connection refused', effect }, alarms });
    await isUp('no');
    expect(await textOf(banner())).toContain(NO_BROKER);
    expect(await page.locator('.alarm-text').allTextContents()).toEqual(
      [alarms[1], alarms[0]].map(({ text }) => expect.stringContaining(text)),
    );
    expect(await page.locator('.alarms.current .alarm').count()).toBe(1);
    const titleWithoutBroker = await page.title();
    expect(titleWithoutBroker).toMatch(/^\(!\)/);
    // An earlier outage says nothing about charging when the monitor itself is lost.
    monitor.emit({ broker: { up: true, sinceMs: Date.now(), reason: null, effect }, alarms: [] });
    await isUp('yes');
    await monitor.die();
    await isUp('no');
    expect(await textOf(banner())).not.toContain(effect);
    expect(await page.title()).toMatch(/^\(!\)/);
    expect(await page.title()).not.toBe(titleWithoutBroker);
  });
});

describe('a panel', () => {
  test.each([
    ['Escape', () => page.keyboard.press('Escape')],
    ['its button', () => dialog().locator('.panel-head button').click()],
    ['a navigation', () => goTo('#swarm')],
  ])('closed by %s can be reopened before its close event arrives', async (_how, close) => {
    await openPanel('r1');
    // Browsers deliver this event with the next frame, which takes long on a busy machine.
    await page.evaluate(`(() => {
      const panel = document.querySelector('.panel');
      window.deliverClose = new Promise((resolve) => {
        const hold = (event) => {
          event.stopImmediatePropagation();
          resolve(() => panel.dispatchEvent(new Event('close')));
        };
        panel.addEventListener('close', hold, { capture: true, once: true });
      });
    })()`);
    await close();
    await dialog().waitFor({ state: 'hidden' });
    await goTo('#swarm/r1');
    await page.evaluate('deliverClose.then((deliver) => deliver())');
    expect(await page.evaluate('location.hash')).toBe('#swarm/r1');
    await dialog().waitFor();
  });

  test('closed without a cancel event is removed from the URL', async () => {
    await openPanel('r1');
    await page.evaluate("document.querySelector('.panel').close()");
    await page.waitForURL(`${monitor.url}#swarm`);
  });
});

describe('commands', () => {
  test('need a token and a confirmation, and their result is shown', async () => {
    const labelWithoutToken = await textOf(accessButton());
    await openPanel('r2');
    const prompt = dialog().locator('.commands summary');

    await prompt.click();
    expect(await dialog().locator('[data-verb]').count()).toBe(0);
    await enterToken('another');
    expect(await textOf(dialog().getByRole('alert'))).toContain(interpretResponse(401, '').error);
    expect(await dialog().locator('[data-verb]').count()).toBe(0);
    await page.keyboard.press('Escape');

    expect(await textOf(accessButton())).toBe(labelWithoutToken);
    await accessButton().click();
    await enterToken(TOKEN);
    await dialog().waitFor({ state: 'hidden' });
    expect(await textOf(accessButton())).not.toBe(labelWithoutToken);
    await openPanel('r2');
    await choose('r2', 'hold');
    expect(monitor.commands).toEqual([]);
    await confirm();
    expect(monitor.commands).toEqual([{ verb: 'hold', member: 'r2', reason: null }]);
    expect(await hasFocus('[data-verb="hold"]')).toBe(true);
    answer = { schemaVersion: 1, ok: false, error: 'r2 is full' };
    await verb('park').click();
    await submit(form());
    expect(await textOf(outcome('no'))).toContain('r2 is full');
  });

  test('use a token from the URL, which is removed there and kept until it is forgotten', async () => {
    await passTokenInAddress();
    await until('the cookie is set', async () => (await page.context().cookies()).length > 0);
    // Safari does this after some weeks without a visit.
    await page.evaluate('localStorage.clear()');
    await page.reload();
    await openPanel('r1');
    await verb('release').waitFor();
    await page.keyboard.press('Escape');
    await accessButton().click();
    // The first of them forgets the token.
    await dialog().locator('[type="button"]').first().click();
    await dialog().waitFor({ state: 'hidden' });
    await openPanel('r1');
    await dialog().locator('.commands summary').waitFor();
    monitor.show(monitor.view, false);
    expect(await textOf(dialog().locator('.commands > .muted'))).toContain('--tokens');
    expect(await dialog().locator('[data-verb]').count()).toBe(0);
  });

  test('use the token that release 0.6.0 has stored, which the cookie then replaces', async () => {
    await page.evaluate(`localStorage.setItem('roost-token', '${TOKEN}')`);
    await page.reload();
    await until('the stored token is gone', () =>
      page.evaluate("!localStorage.getItem('roost-token')"),
    );
    await page.reload();
    await openPanel('r1');
    await verb('release').waitFor();
  });

  test('release a pad only with a reason, which is sent with the command', async () => {
    const before = monitor.commands.length;
    await passTokenInAddress();
    await page.getByRole('heading', { name: 'p1' }).getByRole('link').click();
    await choose('p1', 'release');
    await submit(form());
    await form().getByRole('textbox').fill('    ');
    await submit(form());
    expect(monitor.commands).toHaveLength(before);
    const reason = 'r1 hangs on the contacts';
    await form().getByRole('textbox').fill(reason);
    await confirm();
    expect(monitor.commands.slice(before)).toEqual([{ verb: 'release', member: 'p1', reason }]);
  });

  test('start and stop waking a robot only on a free pad with a controller', async () => {
    await passTokenInAddress();
    const before = monitor.commands.length;
    const p1 = monitor.view.pads.p1!;
    const free = { ...p1, occupant: null };
    const wake = verb('charge');
    await openPanel('p1');
    for (const unfit of [
      { guard: 'robots' },
      { corridor: true },
      { service: 'held' },
      { occupant: p1.occupant },
    ] as const) {
      monitor.emit({ pads: { p1: free } });
      await wake.waitFor();
      monitor.emit({ pads: { p1: { ...free, ...unfit } } });
      await wake.waitFor({ state: 'detached' });
    }
    monitor.emit({ pads: { p1: free } });
    await choose('p1', 'charge');
    expect(monitor.commands).toHaveLength(before);
    await confirm();
    monitor.emit({ pads: { p1: { ...free, waking: true } } });
    await choose('p1', 'release');
    await dialog().locator('.mark.warn').waitFor();
    await confirm();
    expect(monitor.commands.slice(before)).toEqual(
      ['charge', 'release'].map((name) => ({ verb: name, member: 'p1', reason: null })),
    );
  });

  test('include the choice of a leader only among the protocol diagnostics', async () => {
    await passTokenInAddress();
    await openPanel('r1');
    expect(await dialog().innerText()).not.toMatch(/leader|epoch|election/i);
    await dialog().locator('.panel-more summary').click();
    await verb('lead').click();
    await confirm();
    expect(monitor.commands.at(-1)).toEqual({ verb: 'lead', member: 'r1', reason: null });
  });

  test('offer only acknowledging or dismissing for an offline member', async () => {
    await passTokenInAddress();
    const { pads, robots } = monitor.view;
    monitor.emit({
      pads: { p1: { ...pads.p1!, online: false } },
      robots: { r1: { ...robots.r1!, online: false } },
    });
    for (const id of ['p1', 'r1']) {
      await openPanel(id);
      await choose(id, 'looked');
      expect(await dialog().locator('[data-verb]').count()).toBe(1);
      await confirm();
      expect(monitor.commands.at(-1)).toEqual({ verb: 'looked', member: id, reason: null });
    }
  });
});

test('the keyboard skips to the content, opens and closes a panel, and keeps the focus', async () => {
  await page.reload();
  await isUp('yes');
  await page.keyboard.press('Tab');
  expect(await hasFocus('.skip')).toBe(true);
  await page.keyboard.press('Enter');
  expect(await hasFocus('#main')).toBe(true);

  await page.getByRole('heading', { name: 'p1' }).getByRole('link').focus();
  await page.keyboard.press('Enter');
  await dialog().waitFor();
  expect(await hasFocus('.panel-head button')).toBe(true);
  await page.keyboard.press('Escape');
  await dialog().waitFor({ state: 'detached' });
  expect(await hasFocus('.pad a[href="#swarm/p1"]')).toBe(true);
  expect(await page.evaluate('location.hash')).toBe('#swarm');
});

test('the theme follows the system until the user chooses, and the choice is stored', async () => {
  const theme = () => page.locator('html').getAttribute('data-theme');
  expect(await theme()).toBe('light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await until('dark', async () => (await theme()) === 'dark');
  const button = page.locator('.bar-tools > button').last();

  await button.click();
  expect(await theme()).toBe('light');
  await page.reload();
  await isUp('yes');
  expect(await theme()).toBe('light');
  await button.click();
  expect(await theme()).toBe('dark');
});

describe('the history view', () => {
  const nowMs = Date.now();
  test('reports a failed request, and lists commands and alarms after a retry', async () => {
    await goTo('#history');
    await page.locator('.notice', { hasText: 'no such history' }).waitFor();
    history = pastDay(nowMs);
    await page.locator('.section-head button').click();
    const rows = page.locator('.history-table tbody tr');
    await rows.first().waitFor();
    // The first cell is the time, which has a date too in the first hour of a day.
    const cells = (row: number) => rows.nth(row).locator('> :not(:first-child)').allInnerTexts();
    expect(await cells(0)).toEqual([
      'alice',
      'release',
      'p1',
      'r1 hangs <b>there</b>',
      expect.stringContaining('p1 is free'),
    ]);
    expect((await cells(1)).slice(0, 4)).toEqual([
      '2 min',
      'critical',
      expect.stringMatching(/^nobody leads zone east .*no-leader$/s),
      'east',
    ]);
    const link = await rows.nth(1).getByRole('link').last().getAttribute('href');
    const at = nowMs - 3_600_000;
    expect(link).toBe(`#timeline?from=${at - 300_000}&to=${at + 300_000}&at=${at}`);
    const [from, to] = ['from', 'to'].map((name) =>
      Number(monitor.asked.at(-1)!.searchParams.get(name)),
    );
    expect(to! - from!).toBe(86_400_000);
    expect(to).toBeGreaterThan(nowMs);
    expect(to).toBeLessThan(Date.now() + 60_000);
  });
});

test('Park all commands every robot, and names those that refuse', async () => {
  await passTokenInAddress();
  answer = { schemaVersion: 1, ok: false, error: 'REASON' };
  const before = monitor.commands.length;
  const fleet = page.locator('.fleet-commands');
  await fleet.getByRole('button', { name: 'Park all' }).click();
  await submit(fleet);
  await fleet.locator('[data-ok="no"]').getByText('r2 (REASON)').waitFor();
  const sent = monitor.commands.slice(before).map(({ verb, member }) => `${verb} ${member}`);
  expect(sent.sort()).toEqual(Object.keys(monitor.view.robots).map((id) => `park ${id}`));
});
