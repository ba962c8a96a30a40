/**
 * Robot programs that are sloppy but work with 0.2.0: `sloppy.ts ID HABIT`. They stand for programs
 * that users already have, so do not adapt them to later versions.
 *
 * As a process, the robot charges within seconds, and appends each command to ID.heard.
 */

import { appendFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

interface State {
  readonly place: 'away' | 'approaching' | 'docked' | 'leaving';
  readonly battery: number;
}

interface Command {
  readonly do: string;
  readonly pad?: string;
}

interface Habit {
  /** Keys that are added to every report. `undefined` leaves a key out. */
  readonly adds?: (state: State, reportNumber: number) => object;
  /** Replaces each reply to `report` but the first. The state is then sent only when it changes. */
  readonly acknowledges?: (command: Command) => object;
  /** The program also replies to every other command with this. */
  readonly confirms?: (command: Command) => object;
  readonly isSlow?: boolean;
}

const isBusy = ({ place }: State): boolean => place === 'away';

export const HABITS = {
  'unknown keys': { adds: (_, number) => ({ seq: number, motors: { left: 0, right: 0 } }) },
  'a dock name in pad': { adds: () => ({ pad: 'dock-A' }) },
  'a game controller in pad': { adds: (_, number) => ({ pad: { x: number % 3, y: 0 } }) },
  'its home pad in pad': { adds: () => ({ pad: 'p2' }) },
  'its mode in paused': { adds: (state) => ({ paused: isBusy(state) ? false : 'by Roost' }) },
  'a paused job in paused': { adds: (state) => ({ paused: !isBusy(state) }) },
  'its task in activity and need': { adds: () => ({ activity: 'mowing', need: ['water'] }) },
  'a count in need': { adds: () => ({ need: 3 }) },
  'acknowledges report': { acknowledges: () => ({ ok: true }) },
  'acknowledges with a time': { acknowledges: () => ({ ok: true, at: '12:00:00' }) },
  'acknowledges with its own pad': { acknowledges: () => ({ ok: true, pad: 7 }) },
  'echoes each command': { acknowledges: (command) => command, confirms: (command) => command },
  'a battery in every tenth report': {
    adds: (_, number) => (number % 10 === 0 ? {} : { battery: undefined }),
  },
  'a rare unreadable level': {
    adds: (_, number) => (number % 100 === 20 ? { battery: null } : {}),
  },
  'slow replies': { isSlow: true },
} as const satisfies Record<string, Habit>;

export type HabitName = keyof typeof HABITS;

export interface Pace {
  readonly driveMs: number;
  /** The time to charge one percent. */
  readonly percentMs: number;
  readonly slowReplyMs: number;
}

export interface Ports {
  after(ms: number, act: () => void): void;
  write(line: string): void;
  hasPower(): boolean;
}

export class SloppyRobot {
  state: State = { place: 'away', battery: 30 };
  /** The pad of the last approach. */
  pad: string | undefined;
  private readonly habit: Habit;
  private readonly pace: Pace;
  private readonly ports: Ports;
  private reports = 0;
  private moves = 0;

  constructor(habit: HabitName, pace: Pace, ports: Ports) {
    this.habit = HABITS[habit];
    this.pace = pace;
    this.ports = ports;
    this.charge();
  }

  obey(line: string): void {
    const command: Command = JSON.parse(line);
    const { acknowledges, confirms, isSlow } = this.habit;
    const { place } = this.state;
    if (command.do !== 'report') {
      if (confirms) this.send(confirms(command));
    } else if (this.reports === 0) this.report();
    else if (acknowledges) this.send(acknowledges(command));
    else if (isSlow) this.ports.after(this.pace.slowReplyMs, () => this.report());
    else this.report();

    if (command.do === 'approach' && place === 'away') {
      this.pad = command.pad;
      this.drive('approaching', 'docked');
    }
    if (command.do === 'leave' && (place === 'approaching' || place === 'docked'))
      this.drive('leaving', 'away');
  }

  private drive(during: State['place'], then: State['place']): void {
    const move = ++this.moves;
    this.change({ place: during });
    this.ports.after(this.pace.driveMs, () => move === this.moves && this.change({ place: then }));
  }

  private charge(): void {
    const { place, battery } = this.state;
    if (place === 'docked' && this.ports.hasPower() && battery < 100)
      this.change({ battery: battery + 1 });
    this.ports.after(this.pace.percentMs, () => this.charge());
  }

  private change(changes: Partial<State>): void {
    this.state = { ...this.state, ...changes };
    this.report();
  }

  private report(): void {
    this.send({ ...this.state, ...this.habit.adds?.(this.state, this.reports++) });
  }

  private send(object: object): void {
    this.ports.write(`${JSON.stringify(object)}\n`);
  }
}

if (import.meta.main) {
  const [id, habit] = process.argv.slice(2);
  const note = (line: string): void => appendFileSync(`${id}.heard`, `${line}\n`);
  note('{"do":"start"}');
  const robot = new SloppyRobot(
    habit as HabitName,
    { driveMs: 400, percentMs: 100, slowReplyMs: 1200 },
    {
      after: (ms, act) => setTimeout(act, ms).unref(),
      write: (line) => process.stdout.write(line),
      hasPower: () => true,
    },
  );
  for await (const line of createInterface({ input: process.stdin })) {
    note(line);
    robot.obey(line);
  }
}
