/** Every column of the page's tables is visible on a phone that is 320 pixels wide. */
import { expect, onTestFinished, test } from 'vitest';
import type { SwarmView } from '../../../../monitor/view/view.ts';
import { chromiumForFile, openPage, picture } from '../../../support/browser.ts';
import { emptyTimeline } from '../../../support/fake-history.ts';
import { openFakeMonitor } from '../../../support/fake-monitor.ts';
import { fakeSwarm } from '../../../support/fake-swarm.ts';

const browser = chromiumForFile();
const LONG_WORD = 'maintenance_ticket_'.repeat(8);

function crowded(): SwarmView {
  const view = fakeSwarm({ robots: 12, pads: 2 });
  const { robots, pads } = view;
  const waiting = { pad: 'p1', reason: 'pad-unreachable', position: 1, secondsLeft: null };
  return {
    ...view,
    robots: {
      ...robots,
      r3: { ...robots.r3!, name: 'Weedingmachine', phase: 'requesting', battery: 100, waiting },
      r5: { ...robots.r5!, working: true, held: true },
    },
    pads: { ...pads, p1: { ...pads.p1!, name: 'Greenhouse north' } },
  };
}

function history(url: URL): unknown {
  if (url.pathname.endsWith('/timeline')) return emptyTimeline(url);
  if (!url.pathname.endsWith('/commands')) return undefined;
  const command = {
    atMs: Date.now(),
    by: LONG_WORD,
    verb: 'hold',
    member: 'p1',
    reason: LONG_WORD,
  };
  return { schemaVersion: 1, commands: [{ ...command, outcome: 'refused', error: LONG_WORD }] };
}

test.each([
  ['swarm', 320, '.robots tbody tr'],
  ['history', 320, '[data-outcome]'],
  ['history', 1280, '[data-outcome]'],
])(
  'no table of #%s is wider than %i pixels',
  async (route, width, content) => {
    const monitor = await openFakeMonitor({ view: crowded(), history });
    onTestFinished(() => monitor.close());
    const { page, close } = await openPage(browser(), `${monitor.url}#${route}`, { width });
    onTestFinished(close);
    await page.locator(content).first().waitFor();
    await picture(page, `tables-${route}-${width}`);
    const hidden = `[document.documentElement, ...document.querySelectorAll('.scroll')]
    .filter((box) => box.scrollWidth > box.clientWidth)
    .map((box) => box.firstElementChild.className + ' ' + (box.scrollWidth - box.clientWidth))`;
    expect(await page.evaluate(hidden)).toEqual([]);
  },
  180_000,
);
