/** How the mistakes that the cases find are described, in terms of the interface that a program uses. */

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
  /** The fix for a robot that never gets clear of the pad. */
  readonly howToLeave: string;
}

/** For a program that reads and writes JSON lines. */
export const LINE_WORDING: Wording = {
  noFirstReport: 'it does not say where its robot is: answer {"do":"report"} with {"place":"away"}',
  noBattery:
    'it does not say how full its battery is, so it never asks for a pad: write "battery":61',
  noAnswer:
    'it does not answer {"do":"report"}: write the whole line then, though nothing has changed, or it is taken to have hung',
  drivesWhileWaiting:
    'it drives to the pad when it is told to wait: another robot is there; go only at {"do":"approach"}',
  awayOnApproach:
    'it says away when it has set out for the pad, which means that it has given up: say approaching as soon as it drives',
  stillApproaching: 'waiting for the program to report {"place":"docked"}',
  leavesEarly: 'it leaves the pad after {"do":"stop"}: stay docked until {"do":"leave"}',
  ignoresLeave:
    'it does not hear {"do":"leave"} on its way, and docks: never wait for the robot while you should listen; read stdin in a thread of its own',
  ignoresStop: 'it drives on after {"do":"stop"}: switch the motors off at once, and stay',
  keepsRunning: 'it goes on when Roost has gone: when stdin ends, stop the motors and end',
  howToLeave: 'drive clear of the pad, and then say away',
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
    'the program keeps running after SIGTERM: when robot.ended resolves, stop the motors and clear all timers',
  howToLeave:
    'drive clear of the pad and return from the turn handler, and pass getClear to joinSwarm for a restart on the pad',
};
