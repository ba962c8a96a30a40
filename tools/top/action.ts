/** `roost top`: shows the swarm on a terminal, directly from the broker and without a monitor. */

import { loadZones } from '../../firmware/config/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import { STATE_WITHIN_MS } from '../../monitor/host/new-fold.ts';
import { type SwarmWatch, watchSwarm } from '../../monitor/host/watch-swarm.ts';
import { formatList, formatWholeSeconds } from '../../monitor/view/format.ts';
import { onStopSignal, usageError } from '../cli/errors.ts';
import { isTerminal } from '../cli/full-screen.ts';
import { pollUntil, REAL_TIME } from '../cli/polling.ts';
import { printJson, say } from '../cli/say.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import { TopScreen } from './screen.ts';

const REDRAW_MS = 250;

export async function run(command: SwarmOptions): Promise<void> {
  const zones = loadZones(command.config, { set: command.set });
  // Missing telemetry is reported before a missing terminal.
  telemetryUrls(zones);
  if (!command.json && !isTerminal())
    throw usageError(
      'the live view requires a terminal; in a script or a pipe, use roost top --json',
    );
  const watch = watchSwarm(zones, 'top', { isSnapshot: command.json === true });
  if (command.json) await once(watch);
  else await live(watch);
}

async function once({ link, ready, view, awaitedMembers }: SwarmWatch): Promise<void> {
  try {
    await ready();
    await confirmOldStates(awaitedMembers);
    printJson(view());
  } finally {
    await link.close();
  }
}

/**
 * A retained state that looks old is from a dead member, or from one whose clock is wrong. Only
 * the member's next state tells which.
 */
async function confirmOldStates(awaitedMembers: SwarmWatch['awaitedMembers']): Promise<void> {
  const ids = awaitedMembers();
  if (ids.length === 0) return;
  say(
    `the last status of ${formatList(ids)} may be out of date; waiting up to ${formatWholeSeconds(STATE_WITHIN_MS)} for an update`,
  );
  // The margin lets the view be evaluated once more.
  const limitMs = STATE_WITHIN_MS + 2 * REDRAW_MS;
  await pollUntil(() => awaitedMembers().length === 0, limitMs, REAL_TIME, REDRAW_MS);
}

async function live({ link, view }: SwarmWatch): Promise<void> {
  const ended = Promise.withResolvers<void>();
  const screen = new TopScreen({
    stdin: process.stdin,
    stdout: process.stdout,
    view,
    onEnd: ended.resolve,
  });
  onStopSignal(() => ended.resolve());
  const redraw = setInterval(() => screen.draw(), REDRAW_MS);
  await ended.promise;
  clearInterval(redraw);
  screen.close();
  await link.close();
}
