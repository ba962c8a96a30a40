/**
 * Conformance cases for a user's robot program. Each plays one situation that occurs in a swarm,
 * and reports the program's mistakes with a suggested fix.
 */

import { shown } from '../../../hardware/program/words.ts';
import { START_MS, type Trial } from './trial.ts';

export interface Case {
  readonly title: string;
  /** The case restarts the program, so it needs one that Roost launches. */
  readonly restarts?: boolean;
  play(trial: Trial, pad: string, tell: (mistake: string) => void): Promise<void>;
}

/** The robot cannot be brought to the next case's starting position. */
export class NoWayOn extends Error {}

/** A responsive program answers within this time, even on a slow machine. */
const SOON_MS = 1000;
/** A report counts as the answer to a command only after this delay, as in a swarm. */
const HEARD_MS = 350;
/** Extra wait for a slow program, so that its actual time can be reported. */
const SLOW_MS = 5000;
/** Upper bound for driving to a pad and docking. */
const LONGEST_WAY_MS = 600_000;
/** Some gauges need a moment for their first reading. */
const MEASURED_MS = 3000;
const REPORTS = 5;
const REPORTED_MS = 1500;
/** How long to wait for docking after the program has reported that it gave up. */
const PATIENCE_MS = 60_000;
/** Roost kills a program that takes longer than this to exit. */
const END_MS = 1800;

export const CASES: readonly Case[] = [
  {
    title: 'it starts, and says where its robot is',
    async play(trial, _pad, tell) {
      const says = await trial.until(() => trial.place !== null, START_MS);
      if (!says) {
        tell('it does not say where its robot is: answer {"do":"report"} with {"place":"away"}');
        throw new NoWayOn();
      }
      await trial.until(() => typeof trial.words.battery === 'number', MEASURED_MS);
      const { battery = null } = trial.words;
      if (battery === null)
        tell(
          'it does not say how full its battery is, so it never asks for a pad: write "battery":61',
        );
      else if (battery > 0 && battery <= 1)
        tell(`its battery is ${battery} percent: write 61 for 61 %, and not 0.61`);
      if (!isAway(trial)) await leave(trial, tell, 'at the start');
    },
  },
  {
    title: 'it answers when it is asked',
    async play(trial, _pad, tell) {
      trial.say({ do: 'work' });
      for (let time = 0; time < REPORTS; time += 1) trial.ask();
      // Unsolicited reports are rarer than answers, and do not repeat the previous line.
      const answers = ({ lines }: Trial) =>
        lines.length >= REPORTS || lines.some((line, index) => line === lines[index - 1]);
      if (!(await trial.until(() => answers(trial), REPORTED_MS)))
        tell(
          'it does not answer {"do":"report"}: write the whole line then, though nothing has changed, or it is taken to have hung',
        );
    },
  },
  {
    title: 'while it waits it keeps off the pad',
    async play(trial, pad, tell) {
      trial.say({ do: 'wait', pad, ahead: 1 });
      if (await trial.until(() => isAtPad(trial), SOON_MS)) {
        tell(
          'it drives to the pad when it is told to wait: another robot is there; go only at {"do":"approach"}',
        );
        await leave(trial, tell, 'after that');
      }
    },
  },
  {
    title: 'it approaches and docks, and leaves when its turn is over',
    async play(trial, pad, tell) {
      await approach(trial, pad, tell);
      const named = trial.words.pad ?? pad;
      if (named !== pad)
        tell(
          `it was sent to ${pad}, and reports the pad "${shown(named)}": write the id from the swarm file`,
        );
      // A robot that docked on its own initiative gets `stop`, and charges where it is.
      trial.say({ do: 'stop', resume: true });
      if (await trial.until(() => trial.place !== 'docked', HEARD_MS))
        tell('it leaves the pad after {"do":"stop"}: stay docked until {"do":"leave"}');
      await leave(trial, tell, 'on the pad');
    },
  },
  {
    title: 'its turn is lost on the way: it turns round',
    async play(trial, pad, tell) {
      await setOut(trial, pad);
      if (trial.place === 'docked') {
        await leave(trial, tell, 'on the pad');
        return;
      }
      await leave(trial, tell, 'on its way');
    },
  },
  {
    title: 'it stops where it is',
    async play(trial, pad, tell) {
      await setOut(trial, pad);
      if (trial.place !== 'docked') {
        trial.say({ do: 'stop' });
        if (await trial.until(() => trial.place === 'docked', SOON_MS))
          tell('it drives on after {"do":"stop"}: switch the motors off at once, and stay');
      }
      await leave(trial, tell, 'after it was stopped');
    },
  },
  {
    title: 'Roost ends and starts again while the robot is on the pad',
    restarts: true,
    async play(trial, pad, tell) {
      await approach(trial, pad, tell);
      if ((await trial.close()) > END_MS)
        tell('it goes on when Roost has gone: when stdin ends, stop the motors and end');
      await trial.open();
      if (!(await trial.until(() => trial.place !== null, START_MS))) {
        tell('started anew with its robot on the pad, it says nothing');
        throw new NoWayOn();
      }
      await leave(trial, tell, 'started anew with its robot on the pad');
    },
  },
];

const isAway = ({ place }: Trial): boolean => place === 'away';
const isAtPad = ({ place }: Trial): boolean => place === 'approaching' || place === 'docked';

/** Sends `approach` and waits until the robot is under way or docked. */
async function setOut(trial: Trial, pad: string): Promise<void> {
  trial.say({ do: 'approach', pad });
  await trial.until(() => false, HEARD_MS);
}

async function approach(trial: Trial, pad: string, tell: (mistake: string) => void): Promise<void> {
  await setOut(trial, pad);
  if (isAway(trial)) await freshWord(trial);
  const gaveUp = isAway(trial);
  if (gaveUp)
    tell(
      'it says away when it has set out for the pad, which means that it has given up: say approaching as soon as it drives',
    );
  const isThere = () => trial.place === 'docked' || !!trial.words.fault;
  const hasEnded = () => isThere() || (!gaveUp && isAway(trial));
  await trial.until(hasEnded, gaveUp ? PATIENCE_MS : LONGEST_WAY_MS);
  if (trial.place === 'docked') return;
  tell(`it does not come onto the pad: ${trial.words.fault ?? `it says ${trial.place}`}`);
  if (!isAway(trial)) await leave(trial, tell, 'on its way');
  throw new NoWayOn();
}

/** Sends `leave`, on the pad or during the approach, and reports mistakes in the reaction. */
async function leave(trial: Trial, tell: (mistake: string) => void, when: string): Promise<void> {
  const { leaveMs } = trial;
  const wasOnPad = trial.place === 'docked';
  const fromMs = performance.now();
  trial.say({ do: 'leave' });
  // Roost repeats the command until the robot is away.
  trial.say({ do: 'leave' });
  if (isAway(trial)) await freshWord(trial);
  const isClear = () => isAway(trial);
  const inTime = await trial.until(isClear, leaveMs + HEARD_MS);
  if (!inTime) await trial.until(isClear, 4 * leaveMs + SLOW_MS);
  const tookMs = Math.ceil(performance.now() - fromMs);
  if (!wasOnPad && trial.places.includes('docked'))
    tell(
      'it does not hear {"do":"leave"} on its way, and docks: never wait for the robot while you should listen; read stdin in a thread of its own',
    );
  else if (isClear() && !inTime)
    tell(
      `${when} it took ${tookMs} ms to be clear of the pad, and its leaveMs is ${leaveMs}: write a longer one, beside the program in the swarm file, too`,
    );
  if (isClear()) return;
  tell(
    `${when} it is told to leave, and still says ${trial.place}: drive clear of the pad, and then say away`,
  );
  throw new NoWayOn();
}

/** Requests a new report, because the last one may predate the last command. */
async function freshWord(trial: Trial): Promise<void> {
  const before = trial.lines.length;
  trial.ask();
  await trial.until(() => trial.lines.length > before, START_MS);
}
