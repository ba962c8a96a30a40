/**
 * The result of `roost bench --check`, the advice on `leaveMs` that follows from it, and the texts of
 * its mistakes, in terms of the interface that a program uses.
 */

export interface Verdict {
  readonly mistakes: readonly string[];
  /** A warning does not fail the check. */
  readonly warnings: readonly string[];
  /** The longest time to clear the pad; null if the robot never left the contacts. */
  readonly measuredLeaveMs: number | null;
}

/** Allows for a weaker battery and a worse floor than during the check. */
const LEAVE_FACTOR = 1.5;

export function recommendedLeaveMs(measuredMs: number): number {
  return 100 * Math.max(1, Math.ceil((LEAVE_FACTOR * measuredMs) / 100));
}

/** `configuredMs` is null if the swarm file has no `leaveMs` for this robot. */
export function leaveAdvice(id: string, measuredMs: number, configuredMs: number | null): string {
  const measured = `${id} cleared the pad in ${measuredMs} ms`;
  const recommended = `leaveMs: ${recommendedLeaveMs(measuredMs)}`;
  if (configuredMs !== null && configuredMs >= recommendedLeaveMs(measuredMs))
    return `${measured}, so it needs at least ${recommended}; the swarm file's ${configuredMs} is enough`;
  return `${measured}; to have a margin, set ${recommended} under its board in the swarm file (currently ${configuredMs ?? 'not set'})`;
}

export interface Wording {
  readonly noFirstReport: string;
  readonly noBattery: string;
  readonly noAnswer: string;
  readonly drivesWhileWaiting: string;
  readonly awayOnApproach: string;
  /** Not a mistake yet: shown during a long approach. */
  readonly stillApproaching: string;
  readonly leavesEarly: string;
  readonly ignoresLeave: string;
  readonly ignoresStop: string;
  readonly keepsRunning: string;
  /** A warning: the program gives no evidence that it rests. */
  readonly mayNotRest: string;
  /** A warning: the program only remembers its place. */
  readonly noDockSensor: string;
  /** The fix for a robot that never gets clear of the pad. */
  readonly howToLeave: string;
}

const UNSENSED =
  'no sensor confirmed the docking, so another robot may be sent onto this one if it is put on a pad or fails to leave';

/** For a program that reads and writes JSON lines. */
export const LINE_WORDING: Wording = {
  noFirstReport:
    'the program does not report the position of the robot: reply to {"do":"report"} with {"place":"away"}',
  noBattery:
    'the program reports no battery level, so the robot never requests a pad: include it in each report, for example "battery":61',
  noAnswer:
    'the program does not reply to {"do":"report"}, so Roost treats it as frozen: always reply with a full report, even if nothing has changed',
  drivesWhileWaiting:
    'the robot drives to the pad while it should wait for another robot: drive there only after {"do":"approach"}',
  awayOnApproach:
    'the program reports away after {"do":"approach"}, which gives up the turn: report approaching as soon as the robot starts driving',
  stillApproaching: 'waiting for the program to report {"place":"docked"}',
  leavesEarly: 'the robot leaves the pad after {"do":"stop"}: stay docked until {"do":"leave"}',
  ignoresLeave:
    'the robot ignores {"do":"leave"} while approaching, and docks: keep reading stdin while driving, for example in a separate thread',
  ignoresStop:
    'the robot keeps driving after {"do":"stop"}: switch the motors off immediately and stay in place',
  keepsRunning:
    'the program keeps running after Roost exits: when stdin closes, stop the motors and exit',
  mayNotRest:
    'the program does not show that it rests, and a robot that works while it waits can run empty: use the Python module with a work function, or pause on {"do":"wait"} and {"do":"stop"}, resume on {"do":"work"}, and report "roostWorking" as true or false',
  noDockSensor: `${UNSENSED}: read the contacts, with the Python module in docked()`,
  howToLeave: 'drive clear of the pad, then report away',
};

const NEVER_BLOCK = 'never block the event loop with a busy loop or a synchronous call';

/** For a program that calls `joinSwarm`. */
export const LIBRARY_WORDING: Wording = {
  noFirstReport: 'the program has not joined: call await joinSwarm() when it starts',
  noBattery:
    'the program reports no valid battery level, so the robot never requests a pad: call robot.report({ battery: 61 })',
  noAnswer: `the program is not responding: ${NEVER_BLOCK}`,
  drivesWhileWaiting:
    'the robot drives to the pad while it should wait for another robot: drive there only in robot.onTurn',
  awayOnApproach:
    'the turn handler ends before the robot has docked, which gives up the turn: await the drive, then call turn.docked()',
  stillApproaching: 'waiting for the program to call turn.docked()',
  leavesEarly: 'the robot leaves the pad before its turn is over: await turn.over first',
  ignoresLeave: `the robot docks although its turn was lost on the way: abort the drive on turn.signal, and ${NEVER_BLOCK}`,
  ignoresStop:
    'the robot keeps driving after a stop: abort the drive on turn.signal, and switch the motors off in robot.onStop',
  keepsRunning:
    'the program keeps running after Roost exits: when robot.ended resolves, stop the motors and clear all timers',
  mayNotRest:
    'the program does not show that it rests, and a robot that works while it waits can run empty: use runRobot, or pause and resume in robot.onTask and robot.onStop, and report roostWorking as true or false',
  noDockSensor: `${UNSENSED}: read the contacts in isDocked(), and check that its result changes`,
  howToLeave:
    'drive clear of the pad and return from the turn handler, and pass getClear to joinSwarm for a restart on the pad',
};

/** The mistakes that read the same for both interfaces. */
export const MISTAKES = {
  makesNoWay:
    'the robot did not make way, so it may wait in the lane; it must reach its resting place within 2 min',
  fraction: (battery: number): string =>
    `the program reports a battery level of ${battery} %, which looks like a fraction: report 61 for 61 %, not 0.61`,
  otherPad: (pad: string, reported: string): string =>
    `the robot was sent to ${pad}, but the program reports the pad "${reported}": use the pad ID from the swarm file`,
  leavesSlowly: (when: string, tookMs: number, leaveMs: number): string =>
    `when told to leave ${when}, the robot took ${tookMs} ms to clear the pad, but leaveMs is ${leaveMs}: set leaveMs to at least ${recommendedLeaveMs(tookMs)} under the robot's board in the swarm file`,
  contactsStayOpen:
    'the contacts never closed: if the robot did reach the pad, check its dock sensor, and docked() or isDocked()',
  keepsWorking: (command: string): string =>
    `the robot keeps working after the command ${command}: end the work as soon as it is interrupted`,
  neverResumes: (command: string): string =>
    `the robot rests after the command ${command}, but does not resume: start the work again on the command work`,
  neverLeaves: (when: string, place: string | null, { howToLeave }: Wording): string =>
    `when told to leave ${when}, the program keeps reporting ${place}: ${howToLeave}`,
};

export const WARNINGS = {
  noWork:
    'the program started no work, so resting and resuming were not tested: if the robot works between charges, do that in a work function',
  simulated:
    'the motors are marked as simulated, so Roost does not save what it learns about the battery: remove SIMULATED (the report key roostSimulated) once they are real',
  movedNothing: (move: string): string =>
    `the robot does not seem to have moved during its ${move}: wait until the move has ended before you return or report it`,
  noCurrent:
    'the robot reports docked, but no charging current: if the pad has power and the battery is not full, check that the robot reaches the contacts',
  currentAfterLeaving:
    'the charging current still flows after undocking: check that the robot leaves the contacts, or set charging.offDock to onboard if it has another source',
  ownLeaveMs: (leaveMs: number): string =>
    `the program reports a leaveMs of ${leaveMs}, which overrides the swarm file: remove it from the program`,
};
