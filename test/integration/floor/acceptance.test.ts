/** Follows each step of docs/start/acceptance.md on a separate floor. */

import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { plural } from '../../../src/common/format.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { FIRST_PERCENT, type Instruction, stepsWith, untilOnline } from './instructions.ts';
import { Site } from './site.ts';

const RUNS = [
  // Only this rover depends on the person's statement, because the example senses where it is.
  { ...stepsWith(1).at(-1)!, pads: 1, rover: 'without in_lane' as const },
  ...[1, 2].flatMap((pads) =>
    stepsWith(pads).map((step) => ({ ...step, pads, rover: 'example' as const })),
  ),
];

const scratch = scratchFolder();
// The steps mostly wait, but two cores cannot run more sites in real time.
vi.setConfig({ maxConcurrency: 8, testTimeout: 20 * 60_000 });

let lastBoot = Promise.resolve();

/** Starting all processes at once would starve the robots that already drive. */
function bootInTurn(site: Site): Promise<void> {
  lastBoot = lastBoot.then(() => site.boot()).then(() => untilOnline(site));
  return lastBoot;
}

async function perform(site: Site, instruction: Instruction): Promise<void> {
  try {
    await instruction.perform(site);
  } catch (cause) {
    const alarms = site.view?.alarms.map(({ code }) => code);
    throw new Error(`failed: ${instruction.text} (alarms: ${alarms})\n${site.logs()}`, { cause });
  }
}

/** The checks after an action run together, because their times count from that action. */
async function follow(site: Site, instructions: readonly Instruction[]): Promise<void> {
  const checks: Promise<void>[] = [];
  for (const instruction of instructions) {
    if (instruction.isCheck) checks.push(perform(site, instruction));
    else {
      await Promise.all(checks);
      await perform(site, instruction);
    }
  }
  await Promise.all(checks);
}

for (const { title, instructions, pads, rover } of RUNS)
  test.concurrent(`with ${plural(pads, 'dock')}, the rover (${rover}) passes step ${title}`, async ({
    onTestFinished,
  }) => {
    const options = { pads, rover, firstPercent: FIRST_PERCENT };
    const site = await Site.open(mkdtempSync(join(scratch, 'site')), options, onTestFinished);
    const { r1, r2, floor } = site;
    let hasSharedLane = false;
    const timer = setInterval(() => {
      hasSharedLane ||= r1.lanes.some((lane) => r2.lanes.includes(lane));
    }, 50);
    onTestFinished(() => clearInterval(timer));
    await bootInTurn(site);
    await follow(site, instructions);
    expect({ ...floor.judge.summary, hasSharedLane }).toMatchObject({
      failures: [],
      hasSharedLane: false,
    });
  });
