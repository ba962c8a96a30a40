/** `openBoard`: gives a program an ordinary johnny-five Board on Roost's supervised link. */

import { once } from 'node:events';
import type { Level } from '../../hardware/board/board.ts';
import type {
  FirmataBoard,
  GuardedPin,
  LinkListener,
  LinkPlan,
} from '../../hardware/link/board-link.ts';
import type { LinkPorts } from '../../hardware/link/connection.ts';
import { MAX_GRANT_MS } from '../../hardware/link/dead-man-frames.ts';
import { BAUD, FirmataLink } from '../../hardware/link/firmata-link.ts';
import { motorGrantEveryMs } from '../../hardware/link/grants.ts';
import { devicePin } from '../../hardware/link/pins.ts';
import { matchingPort } from '../../hardware/serial/matching-port.ts';
import { openPort } from '../../hardware/serial/open-port.ts';
import { writeAtOnce } from '../../hardware/serial/write-at-once.ts';
import { monotonicClock } from '../platform/clock.ts';
import { clockTimer } from '../platform/timer.ts';
import { disturbances, inquiries } from './disturbances.ts';
import { DriveSupervisor } from './drive-supervisor.ts';
import { DriveWatch, type JohnnyFive, OPT_OUT } from './drive-watch.ts';
import { DRIVE_CLASSES } from './drives.ts';
import { virtualFloor } from './floor-link.ts';
import { beforeProcessEnds } from './process-end.ts';
import { background } from './scope.ts';

/** As in johnny-five: 5 for D5, or 'A0'. */
type PinName = number | string;

type MotorPin = PinName | { readonly pin: PinName; readonly safe: Level };

export interface BoardOptions {
  /** Prefer a name in /dev/serial/by-id, which survives a replug. A `*` must match exactly one port. */
  readonly port: string;
  /**
   * Further outputs that must be switched off if the program exits, crashes or hangs. Roost finds those
   * of each Motor, ESC and continuous Servo. Off means low, unless `safe` says otherwise.
   */
  readonly motorPins?: readonly MotorPin[];
  /** How long the motors can stay on without the program. The default is 500. */
  readonly timeoutMs?: number;
  /**
   * `optional` accepts firmware and drives that keep running if the program is killed. Roost still
   * guards what it can. The default is `required`.
   */
  readonly deadMan?: 'required' | 'optional';
}

const DEFAULT_TIMEOUT_MS = 500;
const MIN_TIMEOUT_MS = 100;
/** A board that has lost its USB connection is usually back by then. Later, the owner needs the reason. */
const CONNECT_WITHIN_MS = 10_000;

export async function openBoard<Board>(
  five: { readonly Board: new (options: never) => Board },
  options: BoardOptions,
): Promise<Board> {
  const classes = classesOf(five);
  const plan = planOf(options);
  // A test must not move a real robot.
  if (process.env.FLOOR_SOCKET && !virtualFloor())
    throw new Error(
      'openBoard: only roost test simulates the Arduino, and only if every robot has a program of the form [node, SCRIPT]',
    );
  let supervisor: DriveSupervisor | undefined;
  const live = await connect(options.port, plan, {
    onTrip: () => supervisor?.handleTrip(),
    onAllClear: () => supervisor?.handleAllClear(),
  });
  const watch = new DriveWatch(classes, live, {
    isDeadManOptional: plan.isDeadManOptional === true,
    hasMotorPins: options.motorPins !== undefined,
  });
  const motorPins = plan.guarded.map(({ pin }) => devicePin(pin));
  supervisor = new DriveSupervisor(live, watch, motorPins, { onDisturbance, onFatal });
  supervisor.renew();
  setInterval(() => supervisor.renew(), motorGrantEveryMs(plan.deadMan)).unref();
  inquiries.subscribe((answers) => (answers as Promise<void>[]).push(supervisor.confirm()));
  beforeProcessEnds(live.seal);
  if (live.board instanceof five.Board) return live.board as Board;
  // The project has its own johnny-five, whose components find only its own boards.
  const board = new five.Board({ io: live.io, repl: false, sigint: false, debug: false } as never);
  await once(board as NodeJS.EventEmitter, 'ready');
  return board;
}

function classesOf(five: object): JohnnyFive {
  const names = ['Board', 'Pin', ...DRIVE_CLASSES] as const;
  if (names.every((name) => typeof (five as JohnnyFive | undefined)?.[name] === 'function'))
    return five as JohnnyFive;
  throw new TypeError('openBoard: pass the johnny-five module first, as in openBoard(five, {...})');
}

function planOf(options: BoardOptions): LinkPlan {
  const {
    port,
    motorPins = [],
    timeoutMs = DEFAULT_TIMEOUT_MS,
    deadMan = 'required',
  } = options ?? {};
  if (typeof port !== 'string' || port === '')
    throw new TypeError(
      "openBoard: port is required, for example '/dev/serial/by-id/usb-Arduino*'",
    );
  if (!Array.isArray(motorPins))
    throw new TypeError('openBoard: motorPins must be a list of pins, for example [5, 6]');
  if (!Number.isInteger(timeoutMs) || timeoutMs < MIN_TIMEOUT_MS || timeoutMs > MAX_GRANT_MS)
    throw new RangeError(`openBoard: timeoutMs must be from ${MIN_TIMEOUT_MS} to ${MAX_GRANT_MS}`);
  if (deadMan !== 'required' && deadMan !== 'optional')
    throw new TypeError("openBoard: deadMan must be 'required' or 'optional'");
  const guarded = new Map(motorPins.map(guardedPin).map((one) => [devicePin(one.pin), one]));
  return {
    model: 'uno',
    deadMan: { kind: 'firmware', timeoutMs },
    isDeadManOptional: deadMan === 'optional',
    guarded: [...guarded.values()],
  };
}

function guardedPin(entry: MotorPin): GuardedPin {
  const { pin, safe } = typeof entry === 'object' && entry ? entry : { pin: entry, safe: 'low' };
  const name = String(pin).replace(/^(?=\d)/, 'D');
  if (/^(D([2-9]|[1-6]\d)|A[0-5])$/.test(name) && (safe === 'low' || safe === 'high'))
    return { pin: name, safe };
  throw new TypeError(
    `openBoard: invalid entry ${JSON.stringify(entry)} in motorPins; use for example 5, 'A0' or { pin: 5, safe: 'high' }`,
  );
}

/** The program's components cannot move to a new connection, so the link comes up only once. */
function connect(
  port: string,
  plan: LinkPlan,
  listener: Pick<LinkListener, 'onTrip' | 'onAllClear'>,
): Promise<FirmataBoard> {
  const { promise, resolve, reject } = Promise.withResolvers<FirmataBoard>();
  const clock = monotonicClock();
  const ports: LinkPorts = {
    clock,
    // A write may set a timer of the link, which must not end with the function that writes.
    makeTimer(fire) {
      const timer = clockTimer(clock, fire);
      return { set: (atMs) => background(() => timer.set(atMs)) };
    },
    onNotice() {},
    openPort: async (path) =>
      virtualFloor()?.openPort() ?? writeAtOnce(await openPort(matchingPort(path), BAUD)),
  };
  let isUp = false;
  const fail = (reason: string): void => {
    clearTimeout(deadline);
    reject(new Error(reason));
    void link.close();
  };
  const deadline = setTimeout(
    () => fail(link.downReason ?? `the board at ${port} is not responding`),
    CONNECT_WITHIN_MS,
  );
  const link = new FirmataLink(port, plan, ports, {
    ...listener,
    onUp(live) {
      isUp = true;
      clearTimeout(deadline);
      resolve(live);
    },
    onRefused: (reason) => fail(plan.isDeadManOptional ? reason : `${reason}\n${OPT_OUT}`),
    onDown(reason) {
      if (!isUp) return;
      void link.close();
      const error = new Error(reason);
      disturbances.publish(error);
      onFatal(error);
    },
  });
  return promise;
}

function onDisturbance(error: Error): void {
  // Without `runRobot`, nothing else would tell the owner.
  if (!disturbances.hasSubscribers) console.warn(error.message);
  disturbances.publish(error);
}

function onFatal(error: Error): void {
  process.nextTick(() => {
    throw error;
  });
}
