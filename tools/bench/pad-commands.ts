/** Bench commands that power a pad's contacts. Each asks for confirmation and is time-limited. */

import type { DeadManResult, PadBench } from './boards/pad-bench.ts';
import type { PadReadings } from './boards/readings.ts';
import { type BenchContext, confirm, DONE, failed, type Outcome, waitFor } from './context.ts';
import { padDocking } from './docking.ts';
import { MAX_ON_SECONDS } from './parse.ts';
import { runSteps, type StepAction, type StepDriver } from './steps.ts';

type PadContext = BenchContext<PadBench>;

const MAX_ON_MS = MAX_ON_SECONDS * 1000;
/** Allowance for the serial line, the relay, debouncing and a busy computer. */
export const LATE_MS = 500;

export async function closeRelay(context: PadContext, forMs: number): Promise<Outcome> {
  const { dialog } = context;
  const refusal = await confirm(
    context,
    `The charging contacts will be live for ${forMs / 1000} s. Is that safe?`,
  );
  if (refusal !== null) return refusal;
  const refused = await power(context, forMs);
  if (refused !== null) return refused;
  return (
    (await awaitFeedback(context, { closed: true })) ??
    succeed(dialog, `relay closed; it will open automatically within ${forMs / 1000} s`)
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
  if (!bench.readings().board.up) {
    return failed(
      bench.readings().board.reason ?? 'lost the connection to the board',
      'unreachable',
    );
  }
  const state = closed ? 'closed' : 'open';
  return failed(
    `the feedback contact at ${feedback.pin} did not confirm that the relay is ${state}`,
    'timeout',
  );
}

export async function dockPad(context: PadContext): Promise<Outcome> {
  const { bench } = context;
  const driver: StepDriver<PadReadings> = {
    readings: () => bench.readings(),
    act: (act) => runPadAction(context, act),
  };
  const outcome = await runSteps(padDocking(bench.board), driver, context);
  if (!outcome.ok && bench.readings().board.up) bench.openRelay();
  return outcome;
}

async function runPadAction(context: PadContext, act: StepAction): Promise<Outcome | null> {
  const { bench } = context;
  if (act.do === 'led') bench.led(act.pattern);
  if (act.do !== 'relay') return null;
  if (act.closed) return await power(context, MAX_ON_MS);
  bench.openRelay();
  return null;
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
  const refusal = await confirm(
    context,
    'The charging contacts will be live until the dead-man switch trips. Continue?',
  );
  if (refusal !== null) return refusal;
  const refused = await power(context, MAX_ON_MS);
  if (refused !== null) return refused;
  const failure = await awaitFeedback(context, { closed: true });
  if (failure !== null) {
    if (bench.readings().board.up) bench.openRelay();
    return failure;
  }
  dialog.print('relay closed; stopping heartbeats and waiting for the dead-man switch to trip');
  return evaluateDeadManTest(context, await bench.testDeadMan());
}

function evaluateDeadManTest(
  { bench, dialog, isStopped }: PadContext,
  { openedMs, reportedMs }: DeadManResult,
): Outcome {
  const { deadMan, relay } = bench.board;
  const { up, reason } = bench.readings().board;
  if (!up) return failed(reason ?? 'lost the connection to the board', 'unreachable');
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
