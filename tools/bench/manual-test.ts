/** Manual test of a robot's own program: sends it typed commands and shows its reports. */

import { createInterface } from 'node:readline';
import type { RobotFields, RobotOrder } from '../../hardware/program/messages.ts';
import { EXIT, type ExitCode } from '../cli/errors.ts';
import { measureWorkingVolts, WORKING_VOLTS_START } from './calibrate.ts';
import type { Operator } from './request.ts';
import { type HarnessOptions, ProgramHarness, START_MS } from './trial/harness.ts';
import { TurnCanceled, type Turns, TurnUnconfirmed, type Waiting } from './turn/turns.ts';

interface ManualTestOptions
  extends Omit<HarnessOptions, 'onNotice' | 'onStderr' | 'onLine' | 'onLost'> {
  /** Pad ids. The first is the default. */
  readonly pads: readonly string[];
  readonly operator: Operator;
  readonly turns: Turns;
  say(text: string): void;
}

const HELP = [
  'approach        wait for a turn, and dock (approach p2 selects another pad)',
  'leave           undock, or turn back if still approaching',
  'stop            stop the motors and stay in place',
  'wait            make way if the program can, then wait for a turn and save battery',
  'next            wait as the next robot, which may line up',
  'work            resume normal work',
  'ready           resume work, and confirm that the battery has reached the level that the program needs',
  'report          request a full status report',
  'calibrate work  resume work after a full charge, and measure the battery voltage',
  'quit            exit (or press Ctrl-C)',
];

/** A program reports its voltage after a few readings of its battery. */
const FIRST_VOLTAGE_MS = 10_000;

/** Runs until `quit` or the end of input. Rejects if the program can never be reached. */
export async function runManualTest(
  { pads, operator, say, ...options }: ManualTestOptions,
  onOpen: (close: () => Promise<unknown>) => void,
): Promise<ExitCode> {
  const trial = new ProgramHarness({
    ...options,
    onNotice: (text) => say(`! ${text}`),
    onStderr: (text) => say(`  ${text}`),
    onLine: (line) => say(`< ${line}`),
    onLost: (reason) => say(`! ${reason}`),
  });
  onOpen(() => trial.end());
  await trial.open();
  // Commands sent before the first report would be lost. A failed start is already shown.
  await trial.until(() => trial.dockState !== null, START_MS).catch(() => {});
  say(
    'type approach, leave, stop, wait, work or report to send it to the program, help for details, or quit to exit',
  );
  let code: ExitCode = EXIT.done;
  const lines = createInterface({ input: operator.input(), terminal: false });
  const typedAhead: string[] = [];
  lines.on('line', (line) => typedAhead.push(line.trim()));
  // A script's next commands are meant for after the approach.
  const isCanceled = (): boolean =>
    typedAhead.some((line) => line === 'stop' || (operator.isPresent && line !== ''));
  for await (const line of lines) {
    typedAhead.shift();
    const args = line.trim().split(/\s+/);
    if (args[0] === '') continue;
    if (args[0] === 'quit' || args[0] === 'exit') break;
    const order = parseTypedCommand(args, pads, trial.state);
    if (args[0] === 'help') for (const row of HELP) say(row);
    else if (args.join(' ') === 'calibrate work') {
      const result = await calibrateWork(trial, { say, isCanceled });
      if (result !== EXIT.done) code = result;
    } else if (typeof order === 'string') {
      say(`! ${order}`);
      code = EXIT.usage;
    } else if (
      order.do !== 'approach' ||
      (await getsTurn(trial, order.pad, operator, { say, isCanceled }))
    ) {
      say(`> ${JSON.stringify(order)}`);
      trial.sendAndEcho(order);
      // The turn lasts until the robot is clear again.
      if (order.do === 'leave') options.turns.finish();
    }
  }
  await trial.confirmClear().catch(() => {});
  return code;
}

/** Tells the program to work, and prints the `workingVolts` that its reports show. */
export async function calibrateWork(
  trial: Pick<ProgramHarness, 'state' | 'dockState' | 'send' | 'until'>,
  { say, isCanceled }: Pick<Waiting, 'say' | 'isCanceled'>,
): Promise<ExitCode> {
  const fail = (text: string, code: ExitCode): ExitCode => {
    say(`! ${text}`);
    return code;
  };
  const holds = (condition: () => boolean, ms: number): Promise<boolean> =>
    trial.until(condition, ms).catch(() => false);
  if (trial.dockState !== 'away')
    return fail('the robot is at a pad; charge it fully, and then type leave', EXIT.usage);
  if (!(await holds(() => !!trial.state.roostVolts, FIRST_VOLTAGE_MS)))
    return fail(
      'the program reports no voltage; return percent_of_volts() or percentOfVolts() from battery(), or report roostVolts',
      EXIT.usage,
    );
  say(WORKING_VOLTS_START);
  trial.send({ do: 'work' });
  const volts = await measureWorkingVolts({
    read: () => (trial.state.battery === null ? null : (trial.state.roostVolts ?? null)),
    wait: (ms) =>
      trial
        .until(() => false, ms)
        .then(
          () => !isCanceled(),
          () => false,
        ),
  });
  if (volts === 'canceled') return fail('stopped before the end of the measurement', EXIT.timeout);
  if (volts === 'no-reading') return fail('no reading from the battery sensor', EXIT.timeout);
  say(
    `pass working_volts=${volts} to percent_of_volts(), or ${volts} as the fourth argument of percentOfVolts()`,
  );
  return EXIT.done;
}

async function getsTurn(
  trial: ProgramHarness,
  pad: string,
  { isPresent }: Pick<Operator, 'isPresent'>,
  waiting: Pick<Waiting, 'say' | 'isCanceled'>,
): Promise<boolean> {
  try {
    await trial.takeTurn(pad, waiting);
    return true;
  } catch (error) {
    if (!(error instanceof TurnCanceled)) throw error;
    // A script's next commands would assume that the robot has docked.
    if (error instanceof TurnUnconfirmed && !isPresent) throw error;
    waiting.say(`! ${error.message}`);
    return false;
  }
}

/** Returns the command for the program, or an error message. */
export function parseTypedCommand(
  [verb, pad, ...rest]: readonly string[],
  pads: readonly string[],
  { need = null, roostWay }: RobotFields,
): RobotOrder | string {
  const [first] = pads;
  switch (verb) {
    case 'approach':
    case 'next':
    case 'wait': {
      const to = pad ?? first!;
      if (!pads.includes(to) || rest.length > 0) return `usage: ${verb} [${pads.join('|')}]`;
      if (verb === 'approach') return { do: verb, pad: to };
      const permit = { makeWay: to, ...(verb === 'next' && { next: true as const }) };
      return { do: 'wait', pad: to, ahead: 1, ...(roostWay && permit) };
    }
    case 'ready':
      if (pad !== undefined) return 'ready takes no arguments';
      if (need === null)
        return 'ready requires the program to report the battery level that it needs first, for example {"need":60}';
      return { do: 'work', ready: need };
    case 'leave':
    case 'stop':
    case 'work':
    case 'report':
      return pad === undefined ? { do: verb } : `${verb} takes no arguments`;
    default:
      return `unknown command '${verb}'; type help to list the commands`;
  }
}
