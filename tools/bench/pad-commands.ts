/** Bench commands that power a pad's contacts. Each asks for confirmation and is time-limited. */

import type { DeadManResult, PadBench } from './boards/pad-bench.ts';
import type { PadReadings } from './boards/readings.ts';
import {
  type BenchContext,
  CHARGE_WITHIN_MS,
  confirm,
  DONE,
  failed,
  lostLink,
  type Outcome,
  runSteps,
  SEEN_WITHIN_MS,
  type Step,
  waitFor,
} from './context.ts';
import { MAX_ON_SECONDS } from './parse.ts';
import { formatAmps } from './rows.ts';

type PadContext = BenchContext<PadBench>;

const MAX_ON_MS = MAX_ON_SECONDS * 1000;
const ROBOT_WITHIN_MS = 60_000;
/** Allowance for the serial line, the relay, debouncing and a busy computer. */
export const LATE_MS = 500;

export async function closeRelay(context: PadContext, forMs: number): Promise<Outcome> {
  const question = `The charging contacts will be live for ${forMs / 1000} s. Is that safe?`;
  return (
    (await confirm(context, question)) ??
    (await power(context, forMs)) ??
    (await awaitFeedback(context, { closed: true })) ??
    succeed(context.dialog, `relay closed; it will open automatically within ${forMs / 1000} s`)
  );
}

export async function openRelay(context: PadContext): Promise<Outcome> {
  context.bench.openRelay();
  return (await awaitFeedback(context, { closed: false })) ?? succeed(context.dialog, 'relay open');
}

/** Waits for the feedback contact. Returns a failure, or null if it follows or there is none. */
async function awaitFeedback(
  context: PadContext,
  { closed }: { readonly closed: boolean },
): Promise<Outcome | null> {
  const { bench } = context;
  const { feedback, settleMs } = bench.board.relay;
  if (feedback === null) return null;
  const withinMs = settleMs + LATE_MS;
  const follows = () => bench.readings().feedback?.closed === closed;
  if (await waitFor(context, follows, withinMs)) return null;
  if (!bench.readings().board.up) return lostLink(context);
  const state = closed ? 'closed' : 'open';
  return failed(
    `the feedback contact at ${feedback.pin} did not confirm that the relay is ${state}`,
    'timeout',
  );
}

export async function dockPad(context: PadContext): Promise<Outcome> {
  const { bench } = context;
  const outcome = await runSteps(dockingSteps(context), () => bench.readings(), context);
  if (!outcome.ok && bench.readings().board.up) bench.openRelay();
  return outcome;
}

/** Steps that need a missing sensor are omitted. */
function dockingSteps(context: PadContext): Step<PadReadings>[] {
  const { contact, relay, current, minAmps } = context.bench.board;
  const feedback = (closed: boolean): Pick<Step<PadReadings>, 'expect'> | null =>
    relay.feedback && {
      expect: {
        what: closed ? 'feedback contact closed' : 'feedback contact open',
        withinMs: relay.settleMs + SEEN_WITHIN_MS,
        isSeen: (readings) => readings.feedback?.closed === closed,
      },
    };
  const ampsOf = (readings: PadReadings): number | null => readings.current?.amps ?? null;
  const measured = {
    withinMs: CHARGE_WITHIN_MS,
    found: (readings: PadReadings) => formatAmps(ampsOf(readings) ?? 0),
  };
  const steps: (Step<PadReadings> | null)[] = [
    contact && {
      title: 'put a robot on the pad',
      expect: {
        what: `contact at ${contact.pin} closed`,
        withinMs: ROBOT_WITHIN_MS,
        isSeen: (readings) => readings.contact?.closed === true,
      },
    },
    {
      title: 'close the relay',
      confirm: 'The charging contacts will be live for up to 10 s. Continue?',
      act: () => power(context, MAX_ON_MS),
      ...feedback(true),
    },
    current && {
      title: 'check the charging current',
      expect: {
        ...measured,
        what: `at least ${minAmps} A`,
        otherwise: 'check that the battery is not full and that the robot touches both contacts',
        isSeen: (readings) => (ampsOf(readings) ?? 0) >= minAmps,
      },
    },
    { title: 'open the relay', act: () => context.bench.openRelay(), ...feedback(false) },
    current && {
      title: 'check that the current has stopped',
      expect: {
        ...measured,
        what: `less than ${minAmps} A`,
        otherwise: 'run zero to calibrate the sensor while no current is flowing',
        isSeen: (readings) => (ampsOf(readings) ?? Number.POSITIVE_INFINITY) < minAmps,
      },
    },
  ];
  return steps.filter((step) => step !== null);
}

/** Closes the relay. Retries briefly, because a relay that just opened must first be seen open. */
async function power(context: PadContext, forMs: number): Promise<Outcome | null> {
  let why: string | null = null;
  const isClosed = (): boolean => {
    why = context.bench.closeRelay(forMs);
    return why === null;
  };
  if (await waitFor(context, isClosed, LATE_MS)) return null;
  return failed(`cannot close the relay: ${why ?? 'stopped'}`, 'timeout');
}

export async function testPadDeadMan(context: PadContext): Promise<Outcome> {
  const { bench, dialog } = context;
  const question = 'The charging contacts will be live until the dead-man switch trips. Continue?';
  const refusal = (await confirm(context, question)) ?? (await power(context, MAX_ON_MS));
  if (refusal !== null) return refusal;
  const failure = await awaitFeedback(context, { closed: true });
  if (failure !== null) {
    if (bench.readings().board.up) bench.openRelay();
    return failure;
  }
  dialog.print('relay closed; stopping heartbeats and waiting for the dead-man switch to trip');
  return evaluateDeadManTest(context, await bench.testDeadMan());
}

function evaluateDeadManTest(
  context: PadContext,
  { openedMs, reportedMs }: DeadManResult,
): Outcome {
  const { bench, dialog, isStopped } = context;
  const { deadMan, relay } = bench.board;
  if (!bench.readings().board.up) return lostLink(context);
  if (isStopped()) return failed('stopped', 'timeout');
  const setMs = deadMan.kind === 'firmware' ? deadMan.timeoutMs : null;
  const set = setMs === null ? '' : ` (timeout: ${setMs} ms)`;
  const firmwareReport =
    reportedMs === null
      ? null
      : `the firmware reported the trip after ${Math.round(reportedMs)} ms`;
  if (relay.feedback === null) {
    if (firmwareReport === null)
      return failed(
        'cannot confirm that the relay opened, because it has no feedback contact; repeat the test and listen for the click',
        'timeout',
      );
    dialog.print(
      `${firmwareReport}${set}; there is no feedback contact to confirm that the relay opened`,
    );
    return DONE;
  }
  if (openedMs === null) {
    return failed(
      'the relay was STILL CLOSED long after the dead-man switch should have opened it; do not use this pad',
      'timeout',
    );
  }
  const text = `the relay opened ${Math.round(openedMs)} ms after the last heartbeat${set}`;
  dialog.print(firmwareReport === null ? text : `${text}; ${firmwareReport}`);
  if (setMs !== null && openedMs > setMs + LATE_MS)
    return failed('the dead-man switch opened the relay too late', 'timeout');
  return DONE;
}

function succeed(dialog: PadContext['dialog'], text: string): Outcome {
  dialog.print(text);
  return DONE;
}
