/**
 * What axe-core finds in the page, in both themes, on a phone, enlarged to twice its size, and with a panel open:
 * nothing. ROOST_SCREENSHOTS=folder keeps pictures of all of them.
 */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { AlarmView, SwarmView } from '../../../../monitor/view/view.ts';
import {
  axeFindings,
  chromiumForFile,
  type OpenedPage,
  openPage,
  picture,
} from '../../../support/browser.ts';
import { emptyHistory, type FakeMonitor, openFakeMonitor } from '../../../support/fake-monitor.ts';
import { fakeSwarm } from '../../../support/fake-swarm.ts';

const browser = chromiumForFile();
let monitor: FakeMonitor;
let opened: OpenedPage;

beforeAll(async () => {
  monitor = await openFakeMonitor({ view: troubled(), token: 't', history: pastDay });
  opened = await openPage(browser(), `${monitor.url}#token=t`);
}, 180_000);
afterAll(async () => {
  await opened.close();
  await monitor.close();
  expect(opened.problems).toEqual([]);
});

function pastDay(url: URL): unknown {
  const nowMs = Date.now();
  if (url.pathname.endsWith('/commands')) {
    const asked = { verb: 'hold', member: 'r4', reason: null, by: 'bob' } as const;
    return {
      schemaVersion: 1,
      commands: [
        { ...asked, atMs: nowMs - 9e6, outcome: 'ok', error: null },
        {
          ...asked,
          atMs: nowMs - 1e7,
          verb: 'release',
          member: 'p1',
          by: 'alice',
          reason: 'r1 hangs on the contacts and answers nobody',
          outcome: 'refused',
          error: 'nobody is on p1',
        },
      ],
    };
  }
  if (url.pathname.endsWith('/activities'))
    return { robots: { r1: [{ activity: 'charging', fromMs: nowMs - 9e5, untilMs: null }] } };
  if (!url.pathname.endsWith('/timeline')) return emptyHistory(url);
  const alarms = troubled().alarms.map((alarm, at) => ({
    ...alarm,
    untilMs: at === 0 ? null : alarm.sinceMs + 95_000,
  }));
  const range = { fromMs: nowMs - 86_400_000, toMs: nowMs };
  return { schemaVersion: 1, ...range, stays: [], marks: [], alarms, truncated: false };
}

/** A bit of everything: alarms, silence, faults, old news, urgency, two zones. */
function troubled(): SwarmView {
  const nowMs = Date.now();
  const view = fakeSwarm({ robots: 14, pads: 2, zones: 2, nowMs });
  const alarm = (change: Partial<AlarmView>): AlarmView => ({
    id: 'member-silent:r5',
    kind: 'member-silent',
    code: 'member-offline',
    severity: 'critical',
    sinceMs: nowMs - 65_000,
    zone: 'east',
    member: 'r5',
    pad: 'p1',
    text: 'r5 went offline near p1',
    mend: 'Look where it stands. The pad admits the next one when its lease has ended.',
    ...change,
  });
  const { r3, r5, r9, r14, r7 } = view.robots;
  return {
    ...view,
    pads: { ...view.pads, p2: { ...view.pads.p2!, occupant: null, lost: ['r5'], at: [4, 2] } },
    robots: {
      ...view.robots,
      r3: { ...r3!, phase: 'approaching', pad: 'p2', at: [9, 6] },
      r5: { ...r5!, online: false, onlineSinceMs: nowMs - 65_000 },
      r7: { ...r7!, phase: 'parked', battery: 8, software: { version: '0.7.0' } },
      r9: { ...r9!, phase: 'fault', fault: 'the left motor draws no current', battery: 41 },
      r14: { ...r14!, stale: true, held: true },
    },
    alarms: [
      alarm({ effects: ['r6 and r7 are waiting for p1'] }),
      alarm({
        id: 'clock-drift:r7',
        kind: 'clock-drift',
        severity: 'warning',
        sinceMs: nowMs - 3_700_000,
        member: 'r7',
        pad: null,
        text: 'the clock of r7 runs 310 ppm fast',
        mend: 'Its leases end earlier than it thinks; look at its temperature.',
      }),
    ],
  };
}

interface Look {
  readonly name: string;
  readonly theme?: 'light' | 'dark';
  readonly size?: readonly [width: number, height: number];
  readonly forcedColors?: boolean;
  readonly hash?: string;
  readonly ready: (page: Page) => Promise<unknown>;
}

/** Returns once the page has handled the navigation, so that no wait matches the previous view. */
const goTo = (page: Page, hash: string) =>
  page.evaluate(`location.hash === '${hash}' || new Promise((resolve) => {
    addEventListener('hashchange', () => resolve(), { once: true });
    location.hash = '${hash}';
  })`);

const PHONE = [360, 740] as const;
const robots = (page: Page) => page.locator('.robots tbody tr').nth(13).waitFor();
const details = async (page: Page) => {
  await page.getByRole('dialog').locator('.panel-more summary').click();
  await page.getByRole('dialog').locator('.panel-more dd').last().waitFor();
};
const release = async (page: Page) => {
  await page.getByRole('dialog').locator('[data-verb="release"]').click();
  await page.locator('.confirm input').waitFor();
};
const table = (name: string) => (page: Page) => page.locator(name).last().waitFor();

const looks: readonly Look[] = [
  { name: 'swarm, light', ready: robots },
  { name: 'swarm, dark', theme: 'dark', ready: robots },
  { name: 'swarm, phone', theme: 'dark', size: PHONE, ready: robots },
  // 1280 pixels at twice the size.
  { name: 'swarm, 200 percent', size: [640, 450], ready: robots },
  { name: 'forced colours', theme: 'dark', forcedColors: true, ready: robots },
  { name: 'robot, light', hash: '#swarm/r9', ready: details },
  { name: 'robot, phone', size: PHONE, hash: '#swarm/r5', ready: details },
  { name: 'release, dark', theme: 'dark', hash: '#swarm/p1', ready: release },
  { name: 'history, light', hash: '#history', ready: table('.history-table') },
  {
    name: 'history, phone',
    theme: 'dark',
    size: PHONE,
    hash: '#history',
    ready: table('.history-table'),
  },
  {
    name: 'timeline, phone',
    theme: 'dark',
    size: PHONE,
    hash: '#timeline',
    ready: table('.lane > svg > rect'),
  },
  { name: 'protocol, phone', size: PHONE, hash: '#protocol', ready: table('.tokens') },
];

describe('axe-core finds no violation in', () => {
  test.each(looks)('$name', async ({ name, theme = 'light', size = [1280, 900], ...look }) => {
    const { page } = opened;
    const [width, height] = size;
    await page.setViewportSize({ width, height });
    const forcedColors = look.forcedColors ? 'active' : 'none';
    await page.emulateMedia({ colorScheme: theme, forcedColors });
    await goTo(page, look.hash ?? '#swarm');
    await look.ready(page);
    const found = await axeFindings(page);
    await picture(page, name.replaceAll(/[ ,]+/g, '-'), look.hash?.startsWith('#swarm/') !== true);
    const wider = await page.evaluate(
      'document.documentElement.scrollWidth - document.documentElement.clientWidth',
    );
    expect(found.join('\n')).toBe('');
    expect(wider, 'wider than the window').toBe(0);
  });

  test('a page that is not live, in both themes', async () => {
    const { page } = opened;
    await page.setViewportSize({ width: 1280, height: 900 });
    await goTo(page, '#swarm');
    await robots(page);
    monitor.emit({
      broker: { up: false, sinceMs: Date.now() - 8000, reason: 'connection refused' },
    });
    await page.locator('main[data-live="no"]').waitFor();
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme, forcedColors: 'none' });
      await picture(page, `not-live-${colorScheme}`);
      expect((await axeFindings(page)).join('\n')).toBe('');
    }
    monitor.emit({ broker: { up: true, sinceMs: Date.now(), reason: null } });
    await page.locator('main[data-live="yes"]').waitFor();
  });

  test('a large swarm, until an unlabeled button is added', async () => {
    const { page } = opened;
    monitor.show(fakeSwarm({ robots: 120, pads: 14, zones: 8 }));
    await page.locator('.pager').first().waitFor();
    await picture(page, 'swarm-large');
    expect((await axeFindings(page)).join('\n')).toBe('');
    await page.evaluate("document.querySelector('main').append(document.createElement('button'))");
    expect((await axeFindings(page)).join()).toMatch(/button-name/);
  });
});
