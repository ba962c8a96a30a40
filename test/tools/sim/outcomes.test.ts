/** `roost sim` leads with what the run did for the robots, however the work was split. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { outcomeFigures } from '../../../sim/campaign/outcomes.ts';
import { emptySummary, mergeSummaries, type Summary } from '../../../sim/campaign/summary.ts';
import type { Outcomes } from '../../../sim/world/outcomes.ts';
import * as advice from '../../../tools/sim/advice/advise.ts';
import { summaryText } from '../../../tools/sim/summary-text.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const sim = (line: string) => roostHere(['sim', ...line.split(' ')], { cwd: folder });
const json = async (line: string): Promise<Summary> =>
  JSON.parse((await sim(`--json ${line}`)).stdout);
const save = (name: string, value: object) =>
  writeFileSync(join(folder, name), JSON.stringify(value));

const BUSY = '--speed 600 --for 20s';

function summaryWith(parts: Partial<Outcomes>): Summary {
  const none = { dockings: 9, chargesCompleted: 9, chargesInterrupted: 0, ranEmpty: 0 };
  const figures = outcomeFigures({
    ...none,
    falseReady: 0,
    falseAlarms: 0,
    interruptions: {},
    ...parts,
  });
  return { ...emptySummary(null), seeds: 1, simulatedSeconds: 60, ...figures, workShare: 0.7754 };
}

const textOf = (summary: Summary): string => summaryText(summary, { allFaults: false });

const verdictOf = (summary: Summary) => textOf(summary).split('\n\n')[1]?.split('\n')[0];

describe('the text', () => {
  test('leads with the outcomes, and names the most frequent cause first', () => {
    const interruptions = { 'lease-over': 2, 'not-renewed': 1200 };
    const counts = { dockings: 3202, chargesCompleted: 2000, chargesInterrupted: 1202 };
    expect(
      textOf(summaryWith({ ...counts, interruptions }))
        .split('\n')
        .slice(0, 9),
    ).toMatchInlineSnapshot(`
      [
        "dockings              3,202",
        "charges completed     2,000",
        "charges interrupted   1,202",
        "                      1,200  the robot left because its lease was not renewed in time",
        "                          2  the lease expired while the robot was on the pad",
        "empty batteries           0",
        "time at work         77.5 %",
        "",
        "1 run of 1 min: all guarantees held",
      ]
    `);
  });

  test.each([
    [{ chargesCompleted: 0 }],
    [{ ranEmpty: 1 }],
    [{ sentToOccupiedPad: 1 }],
    [{ chargesInterrupted: 10 }],
    [{ chargesCompleted: 0, ranEmpty: 3 }],
  ])('does not call %j a success', (parts) => {
    expect(verdictOf(summaryWith(parts))).toMatchSnapshot();
  });

  test('names approaches to an occupied pad and exceptions in the verdict', () => {
    const summary = summaryWith({ sentToOccupiedPad: 2044 });
    const exceptions = { ...summary.exceptions, 'false-place': 2000, 'record-lost': 44 };
    expect(verdictOf({ ...summary, exceptions })).toBe(
      '1 run of 1 min: robots were sent to an occupied pad 2,044 times; the guarantees held only with 2,044 exceptions',
    );
    expect(verdictOf({ ...summaryWith({}), exceptions })).toContain('2,044 exceptions');
  });

  test('adds up situations and closed time, and keeps the longest closure', () => {
    const one = summaryWith({ closedPadMs: 180_000, longestClosedPadMs: 120_000 });
    const exceptions = { ...one.exceptions, 'false-place': 83 };
    const part = { ...one, exceptions, situations: { ...exceptions, 'false-place': 2 } };
    const text = textOf(mergeSummaries(part, part));
    expect(text).toMatch(/exceptions +166 .*false-place, in 4 situations/);
    expect(text).toMatch(/empty pad closed +6 min .* 2 min/);
  });

  test('does not let other runs hide one without a charge', () => {
    const both = mergeSummaries(summaryWith({}), summaryWith({ chargesCompleted: 0 }));
    expect(verdictOf(both)).toMatchInlineSnapshot(
      `"2 runs of 1 min on average: no charge was completed in 1 of 2 runs, but no guarantee was violated"`,
    );
  });
});

test('an overloaded pad shows in text, JSON and report, and the exit code stays 0', async () => {
  // The search for advice would repeat the run many times, and has its own tests.
  const search = vi.spyOn(advice, 'advise').mockReturnValue(advice.NO_ADVICE);
  onTestFinished(() => search.mockRestore());
  // Even at rest, these robots draw more than one pad delivers.
  save('overload.yaml', {
    robots: 6,
    bodies: { work: '90m', charge: '30m', drive: '30s', rest: 0.9 },
  });
  const line = 'overload.yaml --speed 2400 --for 30s';
  const { outcomes, workShare } = await json(line);
  expect(outcomes.ranEmpty).toBeGreaterThan(1);
  const { code, stdout } = await sim(`${line} --report run.html`);
  expect(code).toBe(0);
  expect(search).toHaveBeenCalledOnce();
  const html = readFileSync(join(folder, 'run.html'), 'utf8');
  const [, warning] = /<p>(.*)\.<\/p>\s*(?:<p class="note">.*)?\s*<\/header>/.exec(html)!;
  expect(warning).toContain(String(outcomes.ranEmpty));
  expect(stdout).toContain(warning!.slice(1));
  expect(html).toContain(`<dd>${outcomes.dockings}</dd>`);
  expect(html).toContain(`<dd>${(100 * workShare!).toFixed(1)} %</dd>`);
});

test('the causes add up to the interrupted charges', async () => {
  const stalls = '--radio wifi --timing lan --docked-lease 2s --stall-every 20s';
  const { outcomes, interruptions } = await json(`${stalls} --for 3m`);
  expect(outcomes.chargesInterrupted).toBeGreaterThan(0);
  const sum = Object.values(interruptions).reduce((total, count) => total + count, 0);
  expect(sum).toBe(outcomes.chargesInterrupted);
});

test('the outcomes of zones add up', async () => {
  const one = await json(BUSY);
  const zones = await json(`${BUSY} --zones 3 --threads 1`);
  expect(zones.outcomes.chargesCompleted).toBeGreaterThan(2 * one.outcomes.chargesCompleted);
  expect(zones.runsWithOutcomes).toBe(1);
});

test('the time at work is that of the robots that exist, without spare places', async () => {
  const { robots, workShare } = await json(`${BUSY} --anonymous`);
  const running = robots.filter(({ lowestBattery }) => lowestBattery !== null);
  expect(running.length).toBeLessThan(robots.length);
  const sum = running.reduce((total, robot) => total + robot.workShare, 0);
  expect(workShare).toBeCloseTo(sum / running.length, 6);
});

describe('--merge', () => {
  const asReleased = (summary: Summary) => {
    const { outcomes, interruptions, runsWithOutcomes, runsWithoutCharge, workShare, ...old } =
      summary;
    return old;
  };

  test('adds up outcomes and causes', async () => {
    save(
      'a.json',
      summaryWith({ chargesInterrupted: 3, interruptions: { fault: 1, released: 2 } }),
    );
    save(
      'b.json',
      summaryWith({ chargesInterrupted: 1, interruptions: { fault: 1 }, ranEmpty: 4 }),
    );
    expect(await json('--merge a.json b.json')).toMatchObject({
      outcomes: { dockings: 18, chargesCompleted: 18, chargesInterrupted: 4, ranEmpty: 4 },
      interruptions: { fault: 2, released: 2 },
      runsWithOutcomes: 2,
    });
  });

  test('reads summaries without outcomes, and reports which runs the counts cover', async () => {
    const [first, second] = [await json(BUSY), await json(`${BUSY} --seed 2`)];
    save('old.json', asReleased(first));
    save('new.json', second);
    const alone = await sim('--merge old.json');
    expect(alone.code).toBe(0);
    expect(alone.stdout.replaceAll(/\d[\d.]*/g, 'N').split('\n', 4)).toMatchInlineSnapshot(`
      [
        "no outcomes are available, because these runs are from an older release",
        "time at work         N %",
        "",
        "N run of N s: all guarantees held",
      ]
    `);
    expect((await json('--merge old.json')).workShare).toBe(first.workShare);
    const both = await json('--merge old.json new.json');
    expect(both).toMatchObject({ seeds: 2, runsWithOutcomes: 1, outcomes: second.outcomes });
    expect(textOf(both).split('\n\n')[0]?.split('\n').at(-1)).toMatchInlineSnapshot(
      `"the counts cover 1 of 2 runs, because the others are from an older release"`,
    );
  });

  test.each([{ outcomes: null }, { outcomes: { dockings: 1 } }, { interruptions: { fault: '1' } }])(
    'refuses %j',
    async (damage) => {
      save('bad.json', { ...summaryWith({}), ...damage });
      const { code, stderr } = await sim('--merge bad.json');
      expect(code).toBe(3);
      expect(stderr).toMatchSnapshot();
    },
  );
});
