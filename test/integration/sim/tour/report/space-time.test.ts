/** Space-time diagrams in a browser. */
import { expect, onTestFinished, test } from 'vitest';
import { nodeCrypto } from '../../../../../firmware/platform/crypto.ts';
import { algorithmPictures } from '../../../../../sim/tour/report/pictures.ts';
import { drawSpaceTime } from '../../../../../sim/tour/report/space-time.ts';
import { story } from '../../../../sim/tour/report/story.ts';
import { axeFindings, chromiumForFile } from '../../../../support/browser.ts';

const browser = chromiumForFile();

test('labels are escaped and do not overlap, and a dark page gets a dark diagram', async () => {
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
});
