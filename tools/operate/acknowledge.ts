/** `roost acknowledge`: clears the alarm about a member that is off on purpose. It needs no monitor. */

import { loadZones } from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { defaultReplyTimeout } from '../../monitor/host/reply-timeout.ts';
import { type SwarmWatch, watchSwarm } from '../../monitor/host/watch-swarm.ts';
import { acknowledge } from '../../monitor/server/acknowledge.ts';
import type { SwarmView } from '../../monitor/view/view.ts';
import { withAdvice } from '../cli/advice.ts';
import { usageError } from '../cli/errors.ts';
import { pollUntil, REAL_TIME } from '../cli/polling.ts';
import { say } from '../cli/say.ts';
import { requesterName } from '../client/connection.ts';
import { printReply } from './action.ts';
import { type OperatorCommand, type Reply, whyNotReady } from './deliver.ts';
import { findTarget } from './targets.ts';

/** What the broker has delivered about the member. */
interface Seen {
  stateT?: number | undefined;
  acknowledgedAtMs?: number;
}

const VERB = 'acknowledge';
const ACCEPTED = 'is acknowledged, and raises no alarm until it has been online again';
const POLL_MS = 20;

export async function run(typed: string, command: Omit<OperatorCommand, 'verb'>): Promise<void> {
  const zones = loadZones(command.config, { set: command.set });
  const target = findTarget(zones, typed, command);
  const { id, kind } = target;
  if (kind === 'bare pad')
    throw usageError(
      `${id} has no controller that could be offline (guard: robots); specify the robot instead`,
    );
  const seen: Seen = {};
  const watch = watchSwarm(zones, VERB, {
    isSnapshot: true,
    onTelemetry(message) {
      if (message.id !== id) return;
      if (message.what === 'state') seen.stateT = message.state.t;
      if (message.what === 'looked') seen.acknowledgedAtMs = message.atMs;
    },
  });
  try {
    const timeoutMs = command.timeoutMs ?? defaultReplyTimeout(zones);
    const reply = (await whyNotReady(watch)) ?? (await publish(watch, id, seen, timeoutMs));
    for (const text of remainingAlarms(watch.view(), id, reply)) say(`still active: ${text}`);
    printReply(target, reply, { ...command, verb: VERB, accepted: ACCEPTED });
  } finally {
    await watch.link.close();
  }
}

/** A broker may drop a message silently, so only its echo confirms it. */
async function publish(
  { view, link }: SwarmWatch,
  id: string,
  seen: Seen,
  timeoutMs: number,
): Promise<Reply> {
  const atMs = Date.now();
  const { outcome, error } = acknowledge(
    view(),
    id,
    { atMs, by: requesterName(VERB), stateT: seen.stateT },
    link,
  );
  if (outcome === 'unknown')
    return { outcome: 'refused', error: `the broker has no status for ${id}, so it has no alarm` };
  if (outcome !== 'ok') return { outcome, error };
  await pollUntil(() => seen.acknowledgedAtMs === atMs, timeoutMs, REAL_TIME, POLL_MS);
  if (seen.acknowledgedAtMs === atMs) return { outcome, error };
  return {
    outcome: 'no-answer',
    error: `the broker did not confirm the acknowledgment; check that its user monitor may read and write roost/${view().swarm}/hub/#`,
  };
}

/** The alarms about the member that need another action, each with its fix. */
function remainingAlarms(
  { alarms, robots, pads }: SwarmView,
  id: string,
  { outcome }: Reply,
): string[] {
  if (outcome === 'refused')
    return alarms
      .filter(({ member }) => member === id)
      .map(withAdvice)
      .map(({ text, mend }) => `${text}. ${mend}`);
  return Object.values(pads)
    .filter(({ leftBehind }) => leftBehind === id)
    .map(
      (pad) =>
        `${robots[id]?.name ?? id} may be on ${pad.name ?? pad.id}. When the pad is clear, run "${commandFor('release', pad.id, `--moved ${id}`)}".`,
    );
}
