/** Drives a ROS 2 robot through one turn with the body that a member uses, and collects its problems. */

import type { PadIndex } from '../../../src/protocol/index.ts';
import type { BodyReport } from '../../../src/roles/index.ts';
import type { Body, Clock } from '../../../src/runtime/ports.ts';
import type { Verdict } from './verdict.ts';
import { MISTAKES } from './wording.ts';

interface Trial {
  readonly body: Body;
  readonly pad: PadIndex;
  readonly clock: Clock;
  /** Records the pad's pose. Null if Nav2's dock database has it. */
  readonly recordCommand: string | null;
  /** Resolves when the robot may drive to the pad. */
  takeTurn?(): Promise<void>;
  sleep(ms: number): Promise<unknown>;
  say(text: string): void;
}

interface Step {
  readonly title: string;
  /** The next step can run even if this one fails. */
  readonly mayContinue?: true;
  /** Returns a problem, or null. */
  run(trial: Trial, noteLeave: (tookMs: number) => void): Promise<string | null>;
}

const POLL_MS = 100;
/** The slowest drivers publish their battery state once a minute. */
const BATTERY_MS = 65_000;
/** The body needs this long to confirm a missing server or a cable. */
const DIAGNOSIS_MS = 5000;
const DRIVE_MS = 600_000;
/** A battery at this level may accept no charge. */
const FULL_PERCENT = 95;

const STEPS: readonly Step[] = [
  {
    title: 'reports its battery and offers docking',
    async run(trial) {
      await until(trial, BATTERY_MS, ({ batteryPercent }) => batteryPercent !== null);
      const report = await until(trial, DIAGNOSIS_MS, (report) => report.alarm !== null);
      const noLevel = 'the battery state has no level: publish percentage, or charge and capacity';
      return problemOf(trial, report) ?? (report.batteryPercent === null ? noLevel : null);
    },
  },
  { title: 'starts clear of the pad', run: leave },
  {
    title: 'docks',
    async run(trial) {
      await trial.takeTurn?.();
      trial.body.command({ do: 'approach', pad: trial.pad });
      const report = await until(trial, DRIVE_MS, ({ place }) => place !== 'approaching');
      if (report.place === 'docked') return null;
      await leave(trial);
      return (
        problemOf(trial, report) ??
        'the robot did not reach the dock: check its path and its localization'
      );
    },
  },
  {
    title: 'charges, if its battery reports that',
    mayContinue: true,
    async run(trial) {
      const isPlausible = ({ charging, batteryPercent }: BodyReport): boolean =>
        charging !== false || (batteryPercent ?? 0) >= FULL_PERCENT;
      const report = await until(trial, BATTERY_MS, isPlausible);
      if (report.isStranded) return problemOf(trial, report);
      if (isPlausible(report)) return report.fault;
      return "the robot is docked but not charging: check the contacts and the pad's power";
    },
  },
  {
    title: 'clears the pad within leaveMs',
    async run(trial, noteLeave) {
      const { clock, body } = trial;
      const fromMs = clock.nowMs();
      const problem = await leave(trial);
      const tookMs = Math.ceil(clock.nowMs() - fromMs);
      if (problem === null) noteLeave(tookMs);
      if (problem !== null || tookMs <= body.undockMs) return problem;
      return MISTAKES.leavesSlowly('while docked', tookMs, body.undockMs);
    },
  },
];

export async function checkRos2Robot(trial: Trial): Promise<Verdict> {
  let measuredLeaveMs: number | null = null;
  const problems = new Set<string>();
  for (const [index, { title, run, mayContinue }] of STEPS.entries()) {
    const problem = await run(trial, (tookMs) => {
      measuredLeaveMs = tookMs;
    });
    trial.say(`${index + 1}/${STEPS.length} ${title}: ${problem === null ? 'ok' : 'FAILED'}`);
    if (problem === null) continue;
    problems.add(problem);
    if (!mayContinue) break;
  }
  return { mistakes: [...problems], warnings: [], measuredLeaveMs };
}

function problemOf(
  { recordCommand }: Trial,
  { fault, alarm, alarmCode }: BodyReport,
): string | null {
  const mayBePose = alarmCode === 'docking-failed' || alarmCode === 'charging-off-dock';
  if (fault !== null || !mayBePose || recordCommand === null) return fault ?? alarm;
  return `${alarm}. If the dock's pose is missing or wrong, dock the robot and run ${recordCommand}`;
}

async function leave(trial: Trial): Promise<string | null> {
  trial.body.command({ do: 'leave' });
  const hasEnded = ({ place, alarmCode = 'docking-failed' }: BodyReport): boolean =>
    place === 'away' || alarmCode !== 'docking-failed';
  const { place, fault, alarm } = await until(trial, DRIVE_MS, hasEnded);
  return place === 'away'
    ? fault
    : (fault ?? alarm ?? 'the robot did not leave the pad: check its path');
}

/** Returns the first report that meets the condition or shows that the robot cannot drive, or else the last one. */
async function until(
  { body, clock, sleep }: Trial,
  withinMs: number,
  holds: (report: BodyReport) => boolean,
): Promise<BodyReport> {
  const endMs = clock.nowMs() + withinMs;
  for (;;) {
    const report = body.report();
    const isHalted = report.fault !== null || report.isStranded;
    if (holds(report) || isHalted || clock.nowMs() >= endMs) return report;
    await sleep(POLL_MS);
  }
}
