/** Space-time diagrams: what was run is what they show, and all of it can be read. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { nodeCrypto } from '../../../../../firmware/platform/crypto.ts';
import { candidates } from '../../../../../sim/compare/baselines/election/candidates.ts';
import { contenders } from '../../../../../sim/compare/baselines/exclusion/contenders.ts';
import { describeDiagram } from '../../../../../sim/compare/report/describe-diagram.ts';
import { recordHandOver } from '../../../../../sim/compare/report/hand-over.ts';
import { algorithmPictures } from '../../../../../sim/compare/report/pictures.ts';
import { drawSpaceTime } from '../../../../../sim/compare/report/space-time.ts';
import type { SpaceTime } from '../../../../../sim/compare/report/story.ts';
import { recordElection } from '../../../../../sim/compare/report/succession.ts';
import { axeFindings, chromiumForFile } from '../../../../support/browser.ts';

const browser = chromiumForFile();

describe.each(contenders(nodeCrypto))('$name', (contender) => {
  const { stations, bars, arrows, span, hopMs } = recordHandOver(contender, 5);

  test('all five come onto the pad, one after the other, and nobody before it wants to', () => {
    const stays = bars
      .filter(({ look }) => look === 'thick')
      .toSorted((one, other) => one.fromMs - other.fromMs);
    expect(stays.map(({ station }) => station).toSorted()).toEqual([0, 1, 2, 3, 4]);
    for (const [index, stay] of stays.entries()) {
      expect(stay.fromMs).toBeGreaterThanOrEqual(stays[index - 1]?.toMs ?? span.fromMs);
      const wait = bars.find(({ look, station }) => look === 'thin' && station === stay.station);
      expect(wait?.toMs).toBe(stay.fromMs);
    }
  });

  test('each message takes a hop, from one station to another', () => {
    expect(arrows.length).toBeGreaterThan(3);
    for (const { from, to, sentMs, heardMs } of arrows) {
      expect(heardMs - sentMs).toBeCloseTo(hopMs, 6);
      expect(from).not.toBe(to);
      expect(stations[from] && stations[to]).toBeTruthy();
    }
  });
});

test.each(candidates(nodeCrypto))(
  '$name: the leader has crashed, one of the others leads, and all the rest follow',
  (candidate) => {
    const { stations, bars, arrows } = recordElection(candidate, 5);
    const crashed = stations.findIndex((name) => name.endsWith(' (crashed)'));
    expect(bars.map(({ station }) => station).toSorted()).toEqual(
      [0, 1, 2, 3, 4].filter((robot) => robot !== crashed),
    );
    expect(bars.filter(({ look }) => look === 'thick')).toHaveLength(1);
    expect(arrows.length).toBeGreaterThan(3);
    expect(arrows.flatMap(({ from, to }) => [from, to])).not.toContain(crashed);
  },
);

const story: SpaceTime = {
  title: '<b>&"',
  stations: ['r<1', 'r2', 'r3'],
  arrows: [
    { message: 'a', kind: 'request', from: 0, to: 1, sentMs: 10, heardMs: 11 },
    { message: 'a', kind: 'request', from: 0, to: 2, sentMs: 10, heardMs: 11 },
    { message: 'b', kind: 'a<b', from: 1, to: 0, sentMs: 12, heardMs: 13 },
  ],
  bars: [{ station: 0, look: 'thick', fromMs: 13, toMs: 15 }],
  span: { fromMs: 10, toMs: 15 },
  hopMs: 1,
  labels: { thick: 'leads', thin: 'waits', asks: 'asks', allows: 'agrees', tells: 'tells' },
};

test('it is told in words, too, in order of time', () => {
  expect(describeDiagram(story)).toMatchInlineSnapshot(
    `"r<1 sends request to r2 and r3. r2 sends a<b to r<1. r<1: leads."`,
  );
});

test('in a browser: words stay words, none covers another, and a dark page has a dark picture', async () => {
  const page = await browser().newPage({ colorScheme: 'dark' });
  onTestFinished(() => page.close());
  for (const svg of [drawSpaceTime(story), ...algorithmPictures(nodeCrypto).values()]) {
    await page.setContent(
      `<!doctype html><html lang="en"><title>Pictures</title><main><h1>Picture</h1>${svg}</main>`,
    );
    const text = await page.locator('svg text').evaluateAll((texts) =>
      texts.map((text) => {
        const { x, y, width, height } = text.getBoundingClientRect();
        return { text: text.textContent, x, y, width, height };
      }),
    );
    const covered = text.flatMap((one, index) =>
      text
        .slice(index + 1)
        // Slanted words have boxes that are higher than they are.
        .filter(
          (other) =>
            Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x) > 2 &&
            Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y) > 6,
        )
        .map((other) => `${one.text} and ${other.text}`),
    );
    expect(covered).toEqual([]);
  }
  await page.setContent(
    `<!doctype html><html lang="en"><title>Pictures</title><main><h1>Picture</h1>${drawSpaceTime(story)}</main>`,
  );
  expect(await page.locator('.title').textContent()).toBe(story.title);
  expect(await page.locator('.label').allTextContents()).toEqual(['request', 'a<b']);
  const paper = await page.evaluate("getComputedStyle(document.querySelector('.paper')).fill");
  expect(paper).toBe('rgb(26, 33, 38)');
  expect(await axeFindings(page)).toEqual([]);
}, 30_000);
