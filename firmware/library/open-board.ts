/** `openBoard`: gives a program an ordinary johnny-five Board on Roost's supervised link. */

import { once } from 'node:events';
import type { Level } from '../../hardware/board/board.ts';
import type { GuardedPin, LinkPlan, LiveBoard } from '../../hardware/link/board-link.ts';
import type { LinkPorts } from '../../hardware/link/connection.ts';
import { MAX_GRANT_MS } from '../../hardware/link/dead-man-frames.ts';
import { BAUD, FirmataLink } from '../../hardware/link/firmata-link.ts';
import { motorGrantEveryMs } from '../../hardware/link/grants.ts';
import { flashHint } from '../../hardware/link/identity.ts';
import { devicePin, levelValue } from '../../hardware/link/pins.ts';
import { openPort } from '../../hardware/serial/open-port.ts';
import { writeAtOnce } from '../../hardware/serial/write-at-once.ts';
import { monotonicClock } from '../platform/clock.ts';
import { clockTimer } from '../platform/timer.ts';

/** As in johnny-five: 5 for D5, or 'A0'. */
type PinName = number | string;

export interface BoardOptions {
  /** Such as /dev/ttyACM0. */
  readonly port: string;
  /**
   * The outputs that must be switched off if the program exits, crashes or hangs. Off means low, unless
   * `safe` says otherwise.
   */
  readonly motorPins: readonly (PinName | { readonly pin: PinName; readonly safe: Level })[];
  /** How long those outputs can stay on without the program. The default is 500. */
  readonly timeoutMs?: number;
}

const DEFAULT_TIMEOUT_MS = 500;
const MIN_TIMEOUT_MS = 100;
/** A board that has lost its USB connection is usually back by then. Later, the owner needs the reason. */
const CONNECT_WITHIN_MS = 10_000;

export async function openBoard<Board>(
  five: { readonly Board: new (options: never) => Board },
  options: BoardOptions,
): Promise<Board> {
  if (typeof five?.Board !== 'function')
    throw new TypeError(
      'openBoard: pass the johnny-five module first, as in openBoard(five, {...})',
    );
  const plan = planOf(options);
  const live = await connect(options.port, plan);
  keepGranting(live, plan);
  if (live.deadMan.kind === 'none')
    console.warn(
      `the board at ${options.port} runs ${live.firmware}, which leaves the motors on if this program is killed or hangs; ${flashHint(options.port)}`,
    );
  if (live.board instanceof five.Board) return live.board as Board;
  // The project has its own johnny-five, whose components find only its own boards.
  const board = new five.Board({ io: live.io, repl: false, sigint: false, debug: false } as never);
  await once(board as NodeJS.EventEmitter, 'ready');
  return board;
}

function planOf(options: BoardOptions): LinkPlan {
  const { port, motorPins, timeoutMs = DEFAULT_TIMEOUT_MS } = options ?? {};
  if (typeof port !== 'string' || port === '')
    throw new TypeError("openBoard: port is required, for example '/dev/ttyACM0'");
  if (!Array.isArray(motorPins) || motorPins.length === 0)
    throw new TypeError("openBoard: motorPins must list the motors' outputs, for example [5, 6]");
  if (!Number.isInteger(timeoutMs) || timeoutMs < MIN_TIMEOUT_MS || timeoutMs > MAX_GRANT_MS)
    throw new RangeError(`openBoard: timeoutMs must be from ${MIN_TIMEOUT_MS} to ${MAX_GRANT_MS}`);
  const guarded = new Map(motorPins.map(guardedPin).map((one) => [devicePin(one.pin), one]));
  return {
    model: 'uno',
    deadMan: { kind: 'firmware', timeoutMs },
    isDeadManOptional: true,
    guarded: [...guarded.values()],
  };
}

function guardedPin(entry: BoardOptions['motorPins'][number]): GuardedPin {
  const { pin, safe } = typeof entry === 'object' && entry ? entry : { pin: entry, safe: 'low' };
  const name = String(pin).replace(/^(?=\d)/, 'D');
  if (/^(D([2-9]|[1-6]\d)|A[0-5])$/.test(name) && (safe === 'low' || safe === 'high'))
    return { pin: name, safe };
  throw new TypeError(
    `openBoard: invalid entry ${JSON.stringify(entry)} in motorPins; use for example 5, 'A0' or { pin: 5, safe: 'high' }`,
  );
}

/** The program's components cannot move to a new connection, so the link comes up only once. */
function connect(port: string, plan: LinkPlan): Promise<LiveBoard> {
  const { promise, resolve, reject } = Promise.withResolvers<LiveBoard>();
  const clock = monotonicClock();
  const ports: LinkPorts = {
    clock,
    makeTimer: (fire) => clockTimer(clock, fire),
    onNotice() {},
    openPort: async (path) => writeAtOnce(await openPort(path, BAUD)),
  };
  let isUp = false;
  const deadline = setTimeout(() => {
    reject(new Error(link.downReason ?? `the board at ${port} is not responding`));
    void link.close();
  }, CONNECT_WITHIN_MS);
  const link = new FirmataLink(port, plan, ports, {
    onUp(live) {
      isUp = true;
      clearTimeout(deadline);
      resolve(live);
    },
    onDown(reason) {
      if (!isUp) return;
      void link.close();
      process.nextTick(() => {
        throw new Error(reason);
      });
    },
    onTrip() {
      // A program that stalls while it loads has switched nothing on.
      const isOn = ({ pin, safe }: GuardedPin): boolean =>
        (link.live?.io.pins[devicePin(pin)]?.value ?? 0) > 0 !== (safe === 'high');
      if (plan.guarded.some(isOn))
        console.warn('the board has switched the motors off, because the program stalled');
    },
  });
  return promise;
}

function keepGranting({ deadMan, io }: LiveBoard, plan: LinkPlan): void {
  const grant = (): void => deadMan.grant(MAX_GRANT_MS);
  grant();
  setInterval(grant, motorGrantEveryMs(plan.deadMan)).unref();
  process.on('exit', () => {
    deadMan.grant(0);
    if (deadMan.kind !== 'none') return;
    for (const { pin, safe } of plan.guarded) {
      const [number, level] = [devicePin(pin), levelValue(safe)];
      if (io.pins[number]?.mode === io.MODES.PWM) io.pwmWrite(number, 255 * level);
      else if (io.pins[number]?.mode === io.MODES.OUTPUT) io.digitalWrite(number, level);
    }
  });
}
