/**
 * Conformance cases for a user's robot program. Each plays one situation that occurs in a swarm,
 * and reports the program's mistakes with a suggested fix.
 */

import { forLog } from '../../../hardware/program/messages.ts';
import { type ProgramHarness, START_MS } from './harness.ts';
import { MISTAKES } from './wording.ts';

interface ConformanceCase {
  readonly title: string;
  /** The case restarts the program, so it needs one that Roost launches. */
  readonly restarts?: boolean;
  play(harness: ProgramHarness, pad: string, report: (mistake: string) => void): Promise<void>;
}

/** The robot cannot be brought to the next case's starting position. */
export class CannotContinue extends Error {}

/** A responsive program answers within this time, even on a slow machine. */
const SOON_MS = 1000;
/** A report counts as the answer to a command only after this delay, as in a swarm. */
const HEARD_MS = 350;
/** Extra wait for a slow program, so that its actual time can be reported. */
const SLOW_MS = 5000;
/** Upper bound for driving to a pad and docking. */
const LONGEST_WAY_MS = 600_000;
/** After this time on the way, the user is told what the case is waiting for. */
const LONG_WAY_MS = 10_000;
/** Some gauges need a moment for their first reading. */
const MEASURED_MS = 3000;
const REPORTS = 5;
const REPORTED_MS = 1500;
/** How long to wait for docking after the program has reported that it gave up. */
const GAVE_UP_TIMEOUT_MS = 60_000;
/** Roost kills a program that takes longer than this to exit. */
const END_MS = 1800;

export const CASES: readonly ConformanceCase[] = [
  {
    title: "starts and reports the robot's position",
    async play(harness, _pad, report) {
      const says = await harness.until(() => harness.dockState !== null, harness.startMs);
      if (!says) {
        report(harness.wording.noFirstReport);
        throw new CannotContinue();
      }
      await harness.until(() => typeof harness.state.battery === 'number', MEASURED_MS);
      const { battery = null } = harness.state;
      if (battery === null) report(harness.wording.noBattery);
      else if (battery > 0 && battery <= 1) report(MISTAKES.fraction(battery));
      if (!isAway(harness)) await leave(harness, report, 'at startup');
    },
  },
  {
    title: 'responds to status requests',
    async play(harness, _pad, report) {
      harness.send({ do: 'work' });
      for (let time = 0; time < REPORTS; time += 1) harness.requestReport();
      // Unsolicited reports are rarer than answers, and do not repeat the previous line.
      const answers = ({ lines }: ProgramHarness) =>
        lines.length >= REPORTS || lines.some((line, index) => line === lines[index - 1]);
      if (!(await harness.until(() => answers(harness), REPORTED_MS)))
        report(harness.wording.noAnswer);
    },
  },
  {
    title: 'stays off the pad while waiting',
    async play(harness, pad, report) {
      harness.send({ do: 'wait', pad, ahead: 1 });
      if (await harness.until(() => isAtPad(harness), SOON_MS)) {
        report(harness.wording.drivesWhileWaiting);
        await leave(harness, report, 'after approaching without a turn');
      }
    },
  },
  {
    title: 'docks, and undocks when its turn ends',
    async play(harness, pad, report) {
      await approach(harness, pad, report);
      const named = harness.state.pad ?? pad;
      if (named !== pad) report(MISTAKES.otherPad(pad, forLog(named)));
      // A robot that docked on its own initiative gets `stop`, and charges where it is.
      harness.send({ do: 'stop', resume: true });
      if (await harness.until(() => harness.dockState !== 'docked', HEARD_MS))
        report(harness.wording.leavesEarly);
      await leave(harness, report, 'while docked');
    },
  },
  {
    title: 'turns back if it loses its turn while approaching',
    async play(harness, pad, report) {
      await startApproach(harness, pad);
      if (harness.dockState === 'docked') {
        await leave(harness, report, 'while docked');
        return;
      }
      await leave(harness, report, 'while approaching');
    },
  },
  {
    title: 'stops when commanded',
    async play(harness, pad, report) {
      // Stop as early as possible: a robot near the pad could dock while `stop` is on its way.
      harness.send({ do: 'approach', pad });
      await harness.until(() => harness.confirmsApproach && isAtPad(harness), HEARD_MS);
      if (harness.dockState !== 'docked') {
        harness.send({ do: 'stop' });
        if (await harness.until(() => harness.dockState === 'docked', HEARD_MS + SOON_MS))
          report(harness.wording.ignoresStop);
      }
      await leave(harness, report, 'after a stop');
    },
  },
  {
    title: 'recovers when Roost restarts while the robot is docked',
    restarts: true,
    async play(harness, pad, report) {
      await approach(harness, pad, report);
      if ((await harness.close()) > END_MS) report(harness.wording.keepsRunning);
      await harness.open();
      if (!(await harness.until(() => harness.dockState !== null, START_MS))) {
        report('the program sends no report after a restart while the robot is docked');
        throw new CannotContinue();
      }
      await leave(harness, report, 'after a restart on the pad');
    },
  },
];

const isAway = ({ dockState }: ProgramHarness): boolean => dockState === 'away';
const isAtPad = ({ dockState }: ProgramHarness): boolean =>
  dockState === 'approaching' || dockState === 'docked';

/** Sends `approach` and waits until the robot is under way or docked. */
async function startApproach(harness: ProgramHarness, pad: string): Promise<void> {
  harness.send({ do: 'approach', pad });
  await harness.until(() => false, HEARD_MS);
}

async function approach(
  harness: ProgramHarness,
  pad: string,
  report: (mistake: string) => void,
): Promise<void> {
  await startApproach(harness, pad);
  if (isAway(harness)) await awaitFreshReport(harness);
  const gaveUp = isAway(harness);
  if (gaveUp) report(harness.wording.awayOnApproach);
  const isThere = () => harness.dockState === 'docked' || !!harness.state.fault;
  const hasEnded = () => isThere() || (!gaveUp && isAway(harness));
  if (!(await harness.until(hasEnded, LONG_WAY_MS)))
    harness.showProgress(harness.wording.stillApproaching);
  await harness.until(hasEnded, gaveUp ? GAVE_UP_TIMEOUT_MS : LONGEST_WAY_MS);
  if (harness.dockState === 'docked') return;
  report(
    `the robot did not dock: ${harness.state.fault ?? `the program reports ${harness.dockState}`}`,
  );
  if (!isAway(harness)) await leave(harness, report, 'while approaching');
  throw new CannotContinue();
}

/** Sends `leave`, on the pad or during the approach, and reports mistakes in the reaction. */
async function leave(
  harness: ProgramHarness,
  report: (mistake: string) => void,
  when: string,
): Promise<void> {
  const { leaveMs } = harness;
  const wasOnPad = harness.dockState === 'docked';
  const fromMs = performance.now();
  harness.send({ do: 'leave' });
  // Roost repeats the command until the robot is away.
  harness.send({ do: 'leave' });
  if (isAway(harness)) await awaitFreshReport(harness);
  const isClear = () => isAway(harness);
  const inTime = await harness.until(isClear, leaveMs + HEARD_MS);
  if (!inTime) await harness.until(isClear, 4 * leaveMs + SLOW_MS);
  const tookMs = Math.ceil(performance.now() - fromMs);
  if (!wasOnPad && harness.dockStates.includes('docked')) report(harness.wording.ignoresLeave);
  else if (isClear() && !inTime) report(MISTAKES.leavesSlowly(when, tookMs, leaveMs));
  if (isClear()) return;
  report(MISTAKES.neverLeaves(when, harness.dockState, harness.wording));
  throw new CannotContinue();
}

/** Requests a new report, because the last one may predate the last command. */
async function awaitFreshReport(harness: ProgramHarness): Promise<void> {
  const before = harness.lines.length;
  harness.requestReport();
  await harness.until(() => harness.lines.length > before, START_MS);
}
