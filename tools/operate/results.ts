/** `roost charge --wait`: follows a request in its robot's state until it has a result. */

import { STATE_REFRESH_MS } from '../../firmware/telemetry/index.ts';
import { parseTime } from '../../src/common/duration.ts';
import { requestText } from '../../src/runtime/request-text.ts';
import { pollUntil } from '../cli/polling.ts';
import { warn } from '../cli/say.ts';
import type { CommandConnection } from '../client/connection.ts';
import type { Reply } from './deliver.ts';
import type { Target } from './targets.ts';

/** Reads the state, which also has a result whose event was lost. `until` is as it was sent. */
export async function awaitResult(
  swarm: CommandConnection,
  { id, label }: Target,
  reply: Reply,
  { until = '', timeoutMs }: { readonly until?: string; readonly timeoutMs: number },
): Promise<Reply> {
  if (reply.outcome !== 'ok') return reply;
  const limitMs = (parseTime(until) ?? Number.POSITIVE_INFINITY) + timeoutMs + STATE_REFRESH_MS;
  let ended: Reply | undefined;
  let wasLate = false;
  await pollUntil(() => {
    const { requests = [] } = swarm.view().robots[id] ?? {};
    const result = requests.find(({ transaction }) => transaction === reply.transaction);
    if (!result) return false;
    const { status } = result;
    const text = `${label}: ${requestText(result)}`;
    if (status === 'reached') ended = { ...reply, result };
    if (status === 'missed' || status === 'canceled')
      ended = { ...reply, result, outcome: status, error: text };
    if (status === 'late' && !wasLate) warn(text);
    wasLate = status === 'late';
    return ended !== undefined;
  }, limitMs);
  const error = `${label} reported no result by the deadline`;
  return ended ?? { ...reply, outcome: 'no-answer', error };
}
