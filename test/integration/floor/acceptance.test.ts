/** Follows each step of docs/start/acceptance.md on a separate floor. */

import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { FIRST_PERCENT, type Instruction, STEPS, untilOnline } from './instructions.ts';
import { Site } from './site.ts';

const scratch = scratchFolder();
// The steps mostly wait.
vi.setConfig({ maxConcurrency: STEPS.length, testTimeout: 20 * 60_000 });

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

for (const { title, instructions } of STEPS)
  test.concurrent(`the example rover passes step ${title}`, async ({ onTestFinished }) => {
    const site = await Site.open(mkdtempSync(join(scratch, 'site')), FIRST_PERCENT, onTestFinished);
    const { r1, r2, floor } = site;
    let hasSharedLane = false;
    const timer = setInterval(() => {
      hasSharedLane ||= r1.lanes.length > 0 && r2.lanes.length > 0;
    }, 50);
    onTestFinished(() => clearInterval(timer));
    await bootInTurn(site);
    await follow(site, instructions);
    expect({ ...floor.judge.summary, hasSharedLane }).toMatchObject({
      failures: [],
      hasSharedLane: false,
    });
  });
