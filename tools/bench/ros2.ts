/** `roost bench --check` for a ROS 2 robot. */

import { setTimeout as sleep } from 'node:timers/promises';
import { openPadMemory, openRobot, usablePads } from '../../firmware/body/index.ts';
import { findMember, shownPath } from '../../firmware/config/index.ts';
import { monotonicClock, onFile } from '../../firmware/index.ts';
import type { Ros2Board } from '../../hardware/ros2/board.ts';
import type { PadIndex } from '../../src/protocol/index.ts';
import type { BodyReport } from '../../src/roles/index.ts';
import type { Body, Clock } from '../../src/runtime/ports.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say as notify, withInvokedCommand } from '../cli/say.ts';
import { type CheckResult, drivingNotice, printVerdict } from './program.ts';
import type { TestContext } from './request.ts';
import { MISTAKES, type Verdict } from './trial/wording.ts';

/** The member must know if the bench has left the robot in a dock. */
export function openMemory({
  id,
  config,
  onEnd,
}: TestContext): NonNullable<ReturnType<typeof openPadMemory>> {
  const log = { info: notify, warn: notify, error: notify };
  const memory = openPadMemory(config, findMember(config, id), log, {}, () => {})!;
  onEnd(() => memory.store.close());
  return memory;
}

export async function benchRos2(options: TestContext): Promise<CheckResult> {
  const { id, config, json, operator, turns, onEnd } = options;
  const self = findMember(config, id);
  const clock = monotonicClock();
  const memory = openMemory(options);
  let isConnected = false;
  const report = ({ place, isPlaceGuessed, batteryPercent, fault }: BodyReport): void => {
    // Until it is connected, the driver assumes that the robot is docked.
    isConnected ||= fault === null;
    if (isConnected) turns.report({ place, isPlaceGuessed, batteryPercent });
  };
  const body = await openRobot({ config, self, clock, memory, onNotice: notify }, report);
  onEnd(() => body.close());
  const { fault } = body.report();
  if (fault !== null) throw new ExitError(`${id}: ${fault}`, EXIT.unreachable);
  report(body.report());
  const [padId] = usablePads(config, id);
  notify(drivingNotice(id, padId!));
  const pad = config.roster.pads.findIndex((one) => one.id === padId);
  const say = (text: string): void => void (json || operator.write(`${text}\n`));
  const board = config.boards.get(id) as Ros2Board;
  const usesDatabase = Object.hasOwn(board.docks, padId!);
  const record = `roost bench ${id} --record ${padId}${onFile(shownPath(config.file))}`;
  const recordCommand = usesDatabase ? null : withInvokedCommand(record);
  const takeTurn = (): Promise<void> => turns.take([padId!]);
  turns.onLost(() => body.command({ do: 'leave' }));
  const verdict = await checkRos2Robot({ body, pad, clock, sleep, say, recordCommand, takeTurn });
  report(body.report());
  return printVerdict(options, { subject: `the setup of ${id}`, leaveMs: body.undockMs }, verdict);
}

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

/** Drives a ROS 2 robot through one turn with the body that a member uses, and collects its problems. */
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
