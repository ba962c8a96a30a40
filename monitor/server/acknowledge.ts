/**
 * Publishes an operator's acknowledgement of an offline member. Every monitor and `roost top` receives
 * it, and the broker retains it for those that start later.
 */

import { acknowledgementTopic } from '../ingest/topic.ts';
import { memberOf } from '../view/members.ts';
import type { SwarmView } from '../view/view.ts';
import { type CommandResult, failed } from './commander.ts';

interface Acknowledgement {
  readonly atMs: number;
  readonly by: string;
  /** The `t` of the member's last state. A later state ends the acknowledgement. */
  readonly stateT: number | undefined;
}

export function acknowledge(
  view: SwarmView,
  id: string,
  acknowledgement: Acknowledgement,
  link: { publish(topic: Uint8Array, payload: Uint8Array, retain: boolean): boolean },
): CommandResult {
  const member = memberOf(view, id);
  if (member === undefined) return failed('unknown', `unknown member ${id}`);
  if (member.online === true)
    return failed('refused', `${id} is online, so there is nothing to acknowledge`);
  const utf8 = new TextEncoder();
  const topic = utf8.encode(acknowledgementTopic(view.swarm, id));
  return link.publish(topic, utf8.encode(JSON.stringify(acknowledgement)), true)
    ? { schemaVersion: 1, ok: true, error: null, outcome: 'ok' }
    : failed('no-answer', 'not connected to the broker; the command was not sent');
}
