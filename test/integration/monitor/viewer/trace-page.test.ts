/** A hand-over in a browser: in the report of a run, and at a later moment of its trace. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import type { Model } from '../../../../monitor/viewer/model.ts';
import { roost } from '../../../bin/run-roost.ts';
import { LATEST_RELEASE } from '../../../released/releases.ts';
import { axeFindings, chromiumForFile, openPage, picture } from '../../../support/browser.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';

const chromium = chromiumForFile();
const cwd = scratchFolder();

beforeAll(async () => {
  const day = '--robots 3 --pads 1 --work 2h --charge 30min --for 4h';
  const args = `sim ${day} --trace day.ndjson --report day.html`.split(' ');
  expect((await roost(args, { cwd })).code).toBe(0);
}, 180_000);

async function open(name: string): Promise<Page> {
  const { page, problems, close } = await openPage(chromium(), pathToFileURL(join(cwd, name)).href);
  onTestFinished(close);
  await page.getByRole('application').waitFor();
  await picture(page, name);
  expect(await axeFindings(page)).toEqual([]);
  await page.setViewportSize({ width: 375, height: 800 });
  const width = () => page.evaluate('document.documentElement.scrollWidth');
  await until('a page as wide as the phone', async () => (await width()) === 375);
  await picture(page, `${name}-phone`);
  expect(problems).toEqual([]);
  return page;
}

test("the report's diagram has a hand-over with its frames", async () => {
  const page = await open('day.html');
  const { lanes, frames, kinds }: Model = JSON.parse((await page.textContent('#model'))!);
  const [one, next] = lanes.find(({ id }) => id === 'beliefs p1')!.bars;
  expect(next!.index).not.toBe(one!.index);
  const tokens = frames.sentMs.filter((_, frame) => kinds[frames.kind[frame]!]!.name === 'token');
  expect(tokens.some((atMs) => atMs >= one!.toMs && atMs <= next!.fromMs)).toBe(true);
});

test('the trace opens at its last hand-over', async () => {
  const lines = readFileSync(join(cwd, 'day.ndjson'), 'utf8').split('\n');
  const { t } = JSON.parse(lines.findLast((line) => line.includes('"event":"token"'))!);
  const seconds = Math.floor(t / 1000);
  expect((await roost(['view', 'day.ndjson', '--at', `${seconds}s`], { cwd })).code).toBe(0);
  const page = await open('day.ndjson.html');
  expect(await page.textContent('.v-tools output')).toContain(
    `${seconds - 60} s to ${seconds + 60} s`,
  );
});

test("a real member's trace opens with the time of day", async () => {
  writeFileSync(join(cwd, 'r2.ndjson'), LATEST_RELEASE.unpacked('traces/member.ndjson.br'));
  expect((await roost(['view', 'r2.ndjson'], { cwd })).code).toBe(0);
  const page = await open('r2.ndjson.html');
  expect(await page.textContent('.v-tools output')).toMatch(/\d\d:\d\d:\d\d/);
});
