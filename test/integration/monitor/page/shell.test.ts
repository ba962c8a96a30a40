/**
 * What stands around the views: live or not, commands, keyboard, colours, the ways between views. One page goes through all of it, as
 * somebody does who has it open all day.
 */
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { interpretResponse } from '../../../../monitor/page/command-answer.ts';
import type { Verb } from '../../../../monitor/page/swarm/command-options.ts';
import type {
  CommandAnswer,
  CommandsAnswer,
  TimelineAnswer,
} from '../../../../monitor/view/wire.ts';
import { chromiumForFile, type OpenedPage, openPage, textOf } from '../../../support/browser.ts';
import { emptyHistory, type FakeHub, openFakeHub } from '../../../support/fake-hub.ts';
import { fakeSwarm } from '../../../support/fake-swarm.ts';
import { freePort } from '../../../support/free-port.ts';
import { until } from '../../../support/until.ts';

const browser = chromiumForFile();
const TOKEN = 'open sesame/1';
let hub: FakeHub;
let opened: OpenedPage;
let page: Page;
let answer: CommandAnswer | undefined;
let history: (url: URL) => unknown = () => undefined;

beforeAll(async () => {
  hub = await openFakeHub({
    view: fakeSwarm({ robots: 6 }),
    // Not an ephemeral port, which an outgoing connection could take while the hub is down.
    port: await freePort(),
    token: TOKEN,
    answer: () => answer ?? { schemaVersion: 1, ok: true, error: null },
    history: (url) => history(url) ?? emptyHistory(url),
  });
  opened = await openPage(browser(), hub.url);
  page = opened.page;
}, 60_000);
afterAll(async () => {
  await opened.close();
  await hub.close();
  // What a test has refused on purpose the browser logs; all else is a fault.
  expect(opened.problems.filter((text) => !/status of (401|404)/.test(text))).toEqual([]);
});
beforeEach(async () => {
  answer = undefined;
  await hub.revive();
  await goTo('#protocol');
  await page.locator('.tokens').waitFor();
  hub.show(fakeSwarm({ robots: 6 }));
  await goTo('#swarm');
  await page.locator('.summary').waitFor();
  await isUp('yes');
});

const goTo = (hash: string) => page.evaluate(`location.hash = '${hash}'`);
const isUp = (up: 'yes' | 'no') => page.locator(`main[data-live="${up}"]`).waitFor();
const hasFocus = (selector: string) =>
  page.evaluate(`document.activeElement.matches('${selector}')`);
const dialog = () => page.getByRole('dialog');
const verb = (name: Verb) => dialog().locator(`[data-verb="${name}"]`);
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
  await page.waitForURL(`${hub.url}#swarm`);
}

/** Confirms the open command, and returns the report of its success. */
async function confirm(): Promise<string> {
  await submit(form());
  await form().waitFor({ state: 'detached' });
  return await textOf(outcome('yes'));
}

describe('live or not', () => {
  test('a monitor that dies is told at once with the time, and its return too; in a panel as well', async () => {
    expect(await banner().innerText()).toBe('');
    await openPanel('r1');
    await hub.die();
    expect(await textOf(dialog().locator('.not-live'))).toMatchInlineSnapshot(
      `"Not live since <time>. This is the last known state."`,
    );
    await page.keyboard.press('Escape');
    // The reason changes with the first failed reconnect.
    const notice = banner().locator('p').first();
    expect((await textOf(notice)).replace(/(?<=: )[^.]+/, '<reason>')).toMatchInlineSnapshot(
      `"Not live since <time>: <reason>. Robots and pads show their last known state. Charging does not depend on the monitor."`,
    );
    expect((await textOf(page.locator('.live-ago'))).replace(/\d+/, '<n>')).toMatchInlineSnapshot(
      `"No updates for <n> s"`,
    );
    // What was known is still there, and no longer looks as if it were new.
    await page.getByRole('heading', { name: 'p1' }).waitFor();
    expect(await textOf(page.locator('.live'))).toMatchInlineSnapshot(`"Not live"`);
    expect(await textOf(page.locator('.summary'))).toMatchInlineSnapshot(`"6 robots, 1 pad."`);
    await hub.revive();
    await isUp('yes');
    expect(await textOf(banner())).toMatchInlineSnapshot(`"Live again."`);
    await openPanel('r1');
    expect(await dialog().locator('.not-live').count()).toBe(0);
  });

  test('one that hangs is told after three seconds', async () => {
    hub.hang();
    onTestFinished(() => hub.wake());
    await isUp('no');
    // What is not known any more does not go on growing as if it were; how old it is does.
    const waits = page.locator('.queue td.numeric').first();
    const ago = page.locator('.live-ago');
    const [waited, age] = [await waits.innerText(), await ago.innerText()];
    await until('an age that grows', async () => (await ago.innerText()) !== age);
    expect(await waits.innerText()).toBe(waited);
    hub.wake();
    await isUp('yes');
  });

  test('one that has lost its broker shows that first, and earlier alarms as old', async () => {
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
    hub.emit({ broker: { up: false, sinceMs, reason: 'connection refused', effect }, alarms });
    await isUp('no');
    expect(await textOf(banner().locator('p').first())).toMatchInlineSnapshot(
      `"Not live since 2 Jan, <time>: the monitor is not connected to the broker. Robots and pads show their last known state."`,
    );
    expect(await page.locator('.alarm-text, .alarms h2').allTextContents()).toMatchInlineSnapshot(`
      [
        "Alarm: No broker",
        "Last known alarms",
        "Alarm: r1 is offline",
      ]
    `);
    expect(await page.title()).toMatchInlineSnapshot(`"(!) Broker unreachable · orchard · Roost"`);
    // An earlier outage says nothing about charging when the monitor itself is lost.
    hub.emit({ broker: { up: true, sinceMs: Date.now(), reason: null, effect }, alarms: [] });
    await isUp('yes');
    await hub.die();
    await isUp('no');
    expect(await textOf(banner())).not.toContain(effect);
    expect(await page.title()).toMatchInlineSnapshot(`"(!) Monitor unreachable · orchard · Roost"`);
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

  test('closed without a cancel event leaves the address too', async () => {
    await openPanel('r1');
    await page.evaluate("document.querySelector('.panel').close()");
    await page.waitForURL(`${hub.url}#swarm`);
  });
});

describe('commands', () => {
  test('none without a token; with one they are confirmed, and the answer is shown', async () => {
    expect(await textOf(accessButton())).toMatchInlineSnapshot(`"Read-only"`);
    await openPanel('r2');
    const prompt = dialog().locator('.commands summary');
    expect(await textOf(prompt)).toMatchInlineSnapshot(`"Enter a token to send commands"`);
    await prompt.click();
    expect(await dialog().locator('[data-verb]').count()).toBe(0);
    await enterToken('another');
    await verb('resume').click();
    await submit(form());
    expect(await textOf(outcome('no'))).toContain(interpretResponse(401, '').error);
    await page.keyboard.press('Escape');

    expect(await textOf(accessButton())).toMatchInlineSnapshot(`"Token set"`);
    await accessButton().click();
    await enterToken(TOKEN);
    await openPanel('r2');
    await verb('hold').click();
    expect(await textOf(form())).toMatchInlineSnapshot(
      `"r2 stops requesting pads until you resume it. It parks when its battery is nearly empty. Reason (optional) Put r2 on hold Cancel"`,
    );
    expect(hub.commands).toEqual([]);
    expect(await confirm()).toMatchInlineSnapshot(`"Hold: accepted"`);
    expect(hub.commands).toEqual([{ verb: 'hold', member: 'r2', reason: null }]);
    expect(await hasFocus('[data-verb="hold"]')).toBe(true);
    answer = { schemaVersion: 1, ok: false, error: 'r2 is full' };
    await verb('charge').click();
    await submit(form());
    expect(await textOf(outcome('no'))).toMatchInlineSnapshot(`"Error: r2 is full"`);
  });

  test('the token of an address is taken out of it, and outlives a reload, until it is forgotten', async () => {
    await passTokenInAddress();
    await page.reload();
    await openPanel('r1');
    await verb('charge').waitFor();
    await page.keyboard.press('Escape');
    await accessButton().click();
    // The first of them forgets the token.
    await dialog().locator('[type="button"]').first().click();
    await openPanel('r1');
    await dialog().locator('.commands summary').waitFor();
    hub.show(hub.view, false);
    expect(await textOf(dialog().locator('.commands > .muted'))).toMatchInlineSnapshot(
      `"Read-only. Start the monitor with --tokens FILE to enable commands."`,
    );
    expect(await dialog().locator('[data-verb]').count()).toBe(0);
  });

  test('a pad is taken from a robot only with a reason, which goes with the command', async () => {
    const before = hub.commands.length;
    await passTokenInAddress();
    await page.getByRole('heading', { name: 'p1' }).getByRole('link').click();
    await verb('release').click();
    expect(await textOf(form())).toMatchInlineSnapshot(
      `"Stops renewing the lease of r1 and switches the power off. The next robot is admitted when r1 has left or its lease has expired. First check that r1 is out of the way, or the next robot could collide with it. Reason (required) Release p1 from r1 Cancel"`,
    );
    await submit(form());
    await form().getByRole('textbox').fill('    ');
    await submit(form());
    expect(hub.commands).toHaveLength(before);
    const reason = 'r1 hangs on the contacts';
    await form().getByRole('textbox').fill(reason);
    expect(await confirm()).toMatchInlineSnapshot(`"Release: accepted"`);
    expect(hub.commands.slice(before)).toEqual([{ verb: 'release', member: 'p1', reason }]);
  });

  test('a free pad with a controller wakes a flat robot, shows it, and stops', async () => {
    await passTokenInAddress();
    const before = hub.commands.length;
    const p1 = hub.view.pads.p1!;
    const free = { ...p1, occupant: null };
    const wake = verb('charge');
    await openPanel('p1');
    for (const unfit of [
      { guard: 'robots' },
      { corridor: true },
      { service: 'held' },
      { occupant: p1.occupant },
    ] as const) {
      hub.emit({ pads: { p1: free } });
      await wake.waitFor();
      hub.emit({ pads: { p1: { ...free, ...unfit } } });
      await wake.waitFor({ state: 'detached' });
    }
    hub.emit({ pads: { p1: free } });
    await wake.click();
    expect(await textOf(form())).toMatchInlineSnapshot(
      `"Put the robot on the contacts of p1 first. The pad switches its power on for up to 10 minutes so that the robot can boot, and admits no other robot meanwhile. Do not touch the contacts. Reason (optional) Switch p1 on Cancel"`,
    );
    expect(hub.commands).toHaveLength(before);
    expect(await confirm()).toMatchInlineSnapshot(`"Wake a robot: accepted"`);
    hub.emit({ pads: { p1: { ...free, waking: true } } });
    await verb('release').click();
    expect(await textOf(dialog().locator('.occupant'))).toMatchInlineSnapshot(
      `"Powered on to wake a robot"`,
    );
    expect(await textOf(dialog().locator('.mark.warn'))).toMatchInlineSnapshot(`"Waking a robot"`);
    expect(await confirm()).toMatchInlineSnapshot(`"Stop waking: accepted"`);
    expect(hub.commands.slice(before)).toEqual(
      ['charge', 'release'].map((name) => ({ verb: name, member: 'p1', reason: null })),
    );
  });

  test('whoever is silent hears nothing: a person looks after the robot, and writes the pad off', async () => {
    await passTokenInAddress();
    const { pads, robots } = hub.view;
    hub.emit({
      pads: { p1: { ...pads.p1!, online: false } },
      robots: { r1: { ...robots.r1!, online: false } },
    });
    const texts: string[] = [];
    for (const id of ['p1', 'r1']) {
      await openPanel(id);
      await verb('looked').click();
      expect(await dialog().locator('[data-verb]').count()).toBe(1);
      texts.push(await textOf(form().getByRole('button').first()), await confirm());
      expect(hub.commands.at(-1)).toEqual({ verb: 'looked', member: id, reason: null });
    }
    expect(texts).toMatchInlineSnapshot(`
      [
        "Dismiss p1",
        "Dismiss: accepted",
        "Acknowledge r1",
        "Acknowledge: accepted",
      ]
    `);
  });
});

test('keyboard alone: skip, open, close, and the focus is where it was', async () => {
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

test('colours follow the system until somebody chooses, and the choice is kept', async () => {
  const theme = () => page.locator('html').getAttribute('data-theme');
  expect(await theme()).toBe('light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await until('dark', async () => (await theme()) === 'dark');
  const button = page.locator('.bar-tools > button').last();
  expect(await textOf(button)).toMatchInlineSnapshot(`"Theme: auto"`);
  await button.click();
  expect(await theme()).toBe('light');
  await page.reload();
  await isUp('yes');
  expect(await theme()).toBe('light');
  await button.click();
  expect(await theme()).toBe('dark');
});

describe('the past day', () => {
  const nowMs = Date.now();
  const commands: CommandsAnswer = {
    schemaVersion: 1,
    commands: [
      {
        atMs: nowMs - 60_000,
        verb: 'release',
        member: 'p1',
        reason: 'r1 hangs <b>there</b>',
        by: 'alice',
        outcome: 'refused',
        error: 'p1 is free',
      },
    ],
  };
  const timeline: TimelineAnswer = {
    schemaVersion: 1,
    fromMs: nowMs - 86_400_000,
    toMs: nowMs,
    stays: [],
    marks: [],
    alarms: [
      {
        id: 'no-leader:east',
        kind: 'no-leader',
        code: 'no-leader',
        severity: 'critical',
        sinceMs: nowMs - 3_600_000,
        untilMs: nowMs - 3_480_000,
        zone: 'east',
        member: null,
        pad: null,
        text: 'nobody leads zone east',
        mend: '',
      },
    ],
    truncated: false,
  };
  const pastDay = (url: URL) =>
    url.pathname.endsWith('/commands')
      ? commands
      : url.pathname.endsWith('/timeline')
        ? timeline
        : undefined;

  test('says that it cannot be shown, and asks again: who wanted what, why, what came of it, and which alarms', async () => {
    await goTo('#history');
    expect(
      await textOf(page.locator('.notice', { hasText: 'no such history' })),
    ).toMatchInlineSnapshot(`"Failed to load the history: there is no such history."`);
    history = pastDay;
    await page.locator('.section-head button').click();
    const rows = page.locator('.history-table tbody tr');
    await rows.first().waitFor();
    // The first cell is the time, which has a date too in the first hour of a day.
    const cells = (row: number) => rows.nth(row).locator('> :not(:first-child)').allInnerTexts();
    expect(await cells(0)).toMatchInlineSnapshot(`
      [
        "alice",
        "release",
        "p1",
        "r1 hangs <b>there</b>",
        "refused: p1 is free",
      ]
    `);
    expect(await cells(1)).toMatchInlineSnapshot(`
      [
        "2 min",
        "critical",
        "nobody leads zone east",
        "east",
        "Show
      on the timeline: nobody leads zone east",
      ]
    `);
    const link = await rows.nth(1).getByRole('link').last().getAttribute('href');
    const at = nowMs - 3_600_000;
    expect(link).toBe(`#timeline?from=${at - 300_000}&to=${at + 300_000}&at=${at}`);
    const [from, to] = ['from', 'to'].map((name) =>
      Number(hub.asked.at(-1)!.searchParams.get(name)),
    );
    expect(to! - from!).toBe(86_400_000);
    expect(to).toBeGreaterThan(nowMs);
    expect(to).toBeLessThan(Date.now() + 60_000);
  });
});
