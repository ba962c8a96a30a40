/**
 * Conformance cases for a user's robot program. Each plays one situation that occurs in a swarm,
 * and reports the program's mistakes with a suggested fix.
 */

import type { RobotFields } from '../../../hardware/program/messages.ts';
import { forLog } from '../../../hardware/program/report-text.ts';
import { type HarnessOptions, ProgramHarness, ProgramLost, START_MS } from './harness.ts';
import { MISTAKES, type Verdict, WARNINGS, type Wording } from './wording.ts';

/** A move, and the program's report once the readings have settled after it. */
export interface ObservedMove {
  readonly tookMs: number;
  readonly state: RobotFields;
}

/** No robot covers its own length in less time. */
const SHORTEST_MOVE_MS = 300;

/** These are only warnings, because such a robot may still dock well. */
export function findDoubts(
  docking: ObservedMove,
  undocking: ObservedMove,
  wording: Wording,
): string[] {
  const { roostDockSensor, charging, at } = docking.state;
  const isInPlace = !!at && at.join() === undocking.state.at?.join();
  return [
    roostDockSensor === false && wording.noDockSensor,
    docking.tookMs < SHORTEST_MOVE_MS && WARNINGS.movedNothing('docking'),
    (undocking.tookMs < SHORTEST_MOVE_MS || isInPlace) && WARNINGS.movedNothing('undocking'),
    !roostDockSensor && charging === false && WARNINGS.noCurrent,
    undocking.state.charging === true && WARNINGS.currentAfterLeaving,
  ].filter((warning) => warning !== false);
}

interface Findings {
  fail(mistake: string): void;
  /** For anything that the check cannot prove. */
  warn(warning: string): void;
  /** The robot has cleared the pad, from its contacts or from an approach. */
  noteLeave(tookMs: number, wasOnPad: boolean): void;
}

interface ConformanceCase {
  readonly title: string;
  /** The case restarts the program, so it needs one that Roost launches. */
  readonly restarts?: boolean;
  play(harness: ProgramHarness, pad: string, findings: Findings): Promise<void>;
}

/** The robot cannot be brought to the next case's starting position. */
class CannotContinue extends Error {}

/** A responsive program answers within this time, even on a slow machine. */
const SOON_MS = 1000;
/** A report counts as the answer to a command only after this delay, as in a swarm. */
const HEARD_MS = 350;
/** Extra wait for a slow program, so that its actual time can be reported. */
const SLOW_MS = 5000;
/** A real robot may take far longer than the sample's `leaveMs`, and must still be measured. */
const MEASURE_LEAVE_MS = { unconfirmed: 20_000, moving: 180_000 };
/** The time for work to start, or to end. */
const WORK_CHANGE_MS = 5000;
/** Upper bound for driving to a pad and docking. */
const LONGEST_WAY_MS = 600_000;
/** After this time on the way, the user is told what the case is waiting for. */
const LONG_WAY_MS = 10_000;
/** Longer than the libraries allow. */
const MAKE_WAY_MS = 125_000;
/** Some gauges need a moment for their first reading. */
const MEASURED_MS = 3000;
const REPORTS = 5;
const REPORTED_MS = 1500;
/** How long to wait for docking after the program has reported that it gave up. */
const GAVE_UP_TIMEOUT_MS = 60_000;
/** Roost kills a program that takes longer than this to exit. */
const END_MS = 1800;

const CASES: readonly ConformanceCase[] = [
  {
    title: "starts and reports the robot's position",
    async play(harness, pad, findings) {
      const says = await harness.until(() => harness.dockState !== null, START_MS);
      if (!says) {
        findings.fail(harness.wording.noFirstReport);
        throw new CannotContinue();
      }
      await harness.until(() => typeof harness.state.battery === 'number', MEASURED_MS);
      const { battery = null, leaveMs, roostSimulated } = harness.state;
      if (battery === null) findings.fail(harness.wording.noBattery);
      else if (battery > 0 && battery <= 1) findings.fail(MISTAKES.fraction(battery));
      if (leaveMs) findings.warn(WARNINGS.ownLeaveMs(leaveMs));
      if (roostSimulated) findings.warn(WARNINGS.simulated);
      if (!harness.isClear) await leave(harness, findings, 'at startup');
      // A faulty program may drive to the pad on any command, so the turn covers all other cases.
      await harness.takeTurn(pad);
    },
  },
  {
    title: 'responds to status requests',
    async play(harness, _pad, findings) {
      harness.send({ do: 'work' });
      for (let time = 0; time < REPORTS; time += 1) harness.requestReport();
      // Unsolicited reports are rarer than answers, and do not repeat the previous line.
      const answers = ({ lines }: ProgramHarness) =>
        lines.length >= REPORTS || lines.some((line, index) => line === lines[index - 1]);
      if (!(await harness.until(() => answers(harness), REPORTED_MS)))
        findings.fail(harness.wording.noAnswer);
    },
  },
  {
    title: 'stays off the pad while waiting',
    async play(harness, pad, findings) {
      harness.send({ do: 'wait', pad, ahead: 1 });
      if (await harness.until(() => isAtPad(harness), SOON_MS)) {
        findings.fail(harness.wording.drivesWhileWaiting);
        await leave(harness, findings, 'after approaching without a turn');
      }
    },
  },
  {
    title: 'rests when told to wait or stop, and resumes its work',
    async play(harness, pad, findings) {
      if (typeof harness.state.roostWorking !== 'boolean')
        return findings.warn(harness.wording.mayNotRest);
      if (!(await startsWork(harness))) return findings.warn(WARNINGS.noWork);
      for (const order of [{ do: 'wait', pad, ahead: 1 }, { do: 'stop' }] as const) {
        harness.send(order);
        if (!(await rests(harness))) findings.fail(MISTAKES.keepsWorking(order.do));
        // A program with jobs may have run out of them.
        else if (!(await startsWork(harness)) && harness.state.activity !== 'idle')
          findings.fail(MISTAKES.neverResumes(order.do));
      }
    },
  },
  {
    title: 'docks, and undocks when its turn ends',
    async play(harness, pad, findings) {
      await approach(harness, pad, findings);
      if (harness.state.roostWorking) findings.fail(MISTAKES.keepsWorking('approach'));
      const named = harness.state.pad ?? pad;
      if (named !== pad) findings.fail(MISTAKES.otherPad(pad, forLog(named)));
      // A robot that docked on its own initiative gets `stop`, and charges where it is.
      harness.send({ do: 'stop', resume: true });
      if (await harness.until(() => harness.dockState !== 'docked', HEARD_MS))
        findings.fail(harness.wording.leavesEarly);
      const docking = await observeMove(harness, { charging: true });
      await leave(harness, findings, 'while docked');
      const undocking = await observeMove(harness, { charging: false });
      for (const doubt of findDoubts(docking, undocking, harness.wording)) findings.warn(doubt);
    },
  },
  {
    title: 'makes way, if it can',
    async play(harness, pad, findings) {
      if (harness.state.roostWay == null) return;
      harness.send({ do: 'wait', pad, ahead: 1, makeWay: pad });
      await harness.until(() => harness.state.roostWay !== 'unmade', MAKE_WAY_MS);
      if (harness.state.roostWay !== 'made') findings.fail(MISTAKES.makesNoWay);
      harness.send({ do: 'stop' });
    },
  },
  {
    title: 'turns back if it loses its turn while approaching',
    async play(harness, pad, findings) {
      await startApproach(harness, pad);
      if (harness.dockState === 'docked') {
        await leave(harness, findings, 'while docked');
        return;
      }
      await leave(harness, findings, 'while approaching');
    },
  },
  {
    title: 'stops when commanded',
    async play(harness, pad, findings) {
      await harness.takeTurn(pad);
      // Stop as early as possible: a robot near the pad could dock while `stop` is on its way.
      harness.send({ do: 'approach', pad });
      await harness.until(() => harness.confirmsApproach && isAtPad(harness), HEARD_MS);
      if (harness.dockState !== 'docked') {
        harness.send({ do: 'stop' });
        if (await harness.until(() => harness.dockState === 'docked', HEARD_MS + SOON_MS))
          findings.fail(harness.wording.ignoresStop);
      }
      await leave(harness, findings, 'after a stop');
    },
  },
  {
    title: 'recovers when Roost restarts while the robot is docked',
    restarts: true,
    async play(harness, pad, findings) {
      await approach(harness, pad, findings);
      if ((await harness.close()) > END_MS) findings.fail(harness.wording.keepsRunning);
      await harness.open();
      if (!(await harness.until(() => harness.dockState !== null, START_MS))) {
        findings.fail('the program sends no report after a restart while the robot is docked');
        throw new CannotContinue();
      }
      // The reply to the first poll may still be on its way, and would pass for an undocking.
      await harness.until(() => false, HEARD_MS);
      await leave(harness, findings, 'after a restart on the pad');
    },
  },
];

const isAway = ({ dockState }: ProgramHarness): boolean => dockState === 'away';
const isWorking = ({ state }: ProgramHarness): boolean => state.roostWorking === true;
const isAtPad = ({ dockState }: ProgramHarness): boolean =>
  dockState === 'approaching' || dockState === 'docked';

/** Gives a current sensor time to show the expected value. */
async function observeMove(
  harness: ProgramHarness,
  { charging }: { readonly charging: boolean },
): Promise<ObservedMove> {
  await harness.until(() => harness.state.charging !== !charging, MEASURED_MS);
  return { tookMs: harness.moveMs, state: { ...harness.state } };
}

async function startsWork(harness: ProgramHarness): Promise<boolean> {
  const { need } = harness.state;
  harness.send({ do: 'work', ...(need && { ready: need }) });
  harness.requestReport();
  return await harness.until(() => harness.hasWorked || isWorking(harness), WORK_CHANGE_MS);
}

/** The work must also stay off, because a gap between two of its steps is no rest. */
async function rests(harness: ProgramHarness): Promise<boolean> {
  await harness.until(() => false, HEARD_MS);
  await awaitFreshReport(harness);
  if (!(await harness.until(() => !isWorking(harness), WORK_CHANGE_MS))) return false;
  return !(await harness.until(() => isWorking(harness), SOON_MS));
}

/** Sends `approach` and waits until the robot is under way or docked. */
async function startApproach(harness: ProgramHarness, pad: string): Promise<void> {
  await harness.takeTurn(pad);
  harness.send({ do: 'approach', pad });
  await harness.until(() => false, HEARD_MS);
}

async function approach(harness: ProgramHarness, pad: string, findings: Findings): Promise<void> {
  await startApproach(harness, pad);
  if (isAway(harness)) await awaitFreshReport(harness);
  const gaveUp = isAway(harness);
  if (gaveUp) findings.fail(harness.wording.awayOnApproach);
  const isThere = () => harness.dockState === 'docked' || !!harness.state.fault;
  const hasEnded = () => isThere() || (!gaveUp && isAway(harness));
  if (!(await harness.until(hasEnded, LONG_WAY_MS)))
    harness.showProgress(harness.wording.stillApproaching);
  await harness.until(hasEnded, gaveUp ? GAVE_UP_TIMEOUT_MS : LONGEST_WAY_MS);
  if (harness.dockState === 'docked') return;
  findings.fail(
    `the robot did not dock: ${harness.state.fault ?? `the program reports ${harness.dockState}`}`,
  );
  if (harness.state.roostDockSensor && !harness.state.fault)
    findings.fail(MISTAKES.contactsStayOpen);
  if (!isAway(harness)) await leave(harness, findings, 'while approaching');
  throw new CannotContinue();
}

/** Sends `leave`, on the pad or during the approach, and reports mistakes in the reaction. */
async function leave(harness: ProgramHarness, findings: Findings, when: string): Promise<void> {
  const { leaveMs } = harness;
  const wasOnPad = harness.dockState === 'docked';
  const fromMs = performance.now();
  harness.send({ do: 'leave' });
  // Roost repeats the command until the robot is away.
  harness.send({ do: 'leave' });
  if (isAway(harness)) await awaitFreshReport(harness);
  const isClear = () => isAway(harness);
  const inTime = await harness.until(isClear, leaveMs + HEARD_MS);
  if (!inTime) await awaitSlowLeave(harness);
  const tookMs = Math.ceil(performance.now() - fromMs);
  if (!wasOnPad && harness.dockStates.includes('docked'))
    findings.fail(harness.wording.ignoresLeave);
  else if (isClear() && !inTime) findings.fail(MISTAKES.leavesSlowly(when, tookMs, leaveMs));
  if (isClear()) return findings.noteLeave(tookMs, wasOnPad);
  findings.fail(MISTAKES.neverLeaves(when, harness.dockState, harness.wording));
  const problem = harness.state.fault ?? harness.state.alarm;
  if (problem) findings.fail(`the robot did not leave: ${problem}`);
  throw new CannotContinue();
}

async function awaitSlowLeave(harness: ProgramHarness): Promise<void> {
  if (await harness.until(() => isAway(harness), 4 * harness.leaveMs + SLOW_MS)) return;
  harness.showProgress('waiting for the robot to clear the pad');
  const { moving, unconfirmed } = MEASURE_LEAVE_MS;
  const isMoving = harness.dockState === 'leaving' && !harness.state.alarm;
  const hasEnded = () => isAway(harness) || !!harness.state.fault;
  await harness.until(hasEnded, isMoving ? moving : unconfirmed);
}

/** Requests a new report, because the last one may predate the last command. */
async function awaitFreshReport(harness: ProgramHarness): Promise<void> {
  const before = harness.lines.length;
  harness.requestReport();
  await harness.until(() => harness.lines.length > before, START_MS);
}

interface CheckOptions extends Omit<HarnessOptions, 'onNotice'> {
  /** The pad that the robot is sent to. */
  readonly pad: string;
  say(text: string): void;
  /** Receives a function that stops the program, for an interruption. */
  onOpen?(close: () => Promise<unknown>): void;
}

/** Runs all cases. Rejects with a user-readable error if the program can never be reached. */
export async function checkProgram({
  pad,
  say,
  onOpen,
  ...options
}: CheckOptions): Promise<Verdict> {
  const mistakes = new Set<string>();
  const warnings: string[] = [];
  let measuredLeaveMs: number | null = null;
  const findings: Findings = {
    fail: (mistake) => void mistakes.add(mistake),
    warn: (warning) => void warnings.push(warning),
    noteLeave(tookMs, wasOnPad) {
      // Turning back may be much quicker than undocking, so it can only lengthen a measurement.
      if (wasOnPad || measuredLeaveMs !== null)
        measuredLeaveMs = Math.max(tookMs, measuredLeaveMs ?? 0);
    },
  };
  const harness = new ProgramHarness({
    ...options,
    onProgress: say,
    onNotice: findings.fail,
    onException: findings.fail,
  });
  onOpen?.(() => harness.end());
  await harness.open();
  const cases = CASES.filter(({ restarts }) => !restarts || harness.canRestart);
  try {
    for (const [index, { title, play }] of cases.entries()) {
      const before = { mistakes: mistakes.size, warnings: warnings.length };
      const end = await play(harness, pad, findings).catch((error: unknown) => error);
      if (end instanceof ProgramLost) mistakes.add(end.message);
      else if (end !== undefined && !(end instanceof CannotContinue)) throw end;
      const isRight = mistakes.size === before.mistakes && end === undefined;
      const passed = warnings.length === before.warnings ? 'ok' : 'warning';
      say(`${index + 1}/${cases.length} ${title}: ${isRight ? passed : 'FAILED'}`);
      if (end === undefined) continue;
      say('any remaining checks were skipped');
      break;
    }
    await harness.confirmClear().catch(() => {});
  } finally {
    await harness.close();
  }
  return { mistakes: [...mistakes], warnings, measuredLeaveMs };
}
