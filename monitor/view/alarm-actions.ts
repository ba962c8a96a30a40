/**
 * The commands that an alarm's card can send. A card may be old when its
 * button is pressed, so the monitor checks each such command against its own view.
 */

import { commandsIn, type FixCommand } from '../../src/protocol/fix.ts';
import { alarmKey } from './alarm-groups.ts';
import { memberOf, resumeVerbOf } from './members.ts';
import { isTakingTurn } from './moved.ts';
import type { AlarmView, SwarmView } from './view.ts';
import type { CommandRequest } from './wire.ts';

export type AlarmAction = Omit<CommandRequest, 'reason'>;

const VERBS: Partial<Record<FixCommand['command'], CommandRequest['verb']>> = {
  charge: 'charge',
  release: 'release',
  hold: 'hold',
  park: 'park',
  acknowledge: 'looked',
};

export function actionsOf(alarm: AlarmView, view: SwarmView): AlarmAction[] {
  return commandsIn(alarm.fix).flatMap(({ command, member: id = '', moved }) => {
    const member = memberOf(view, id);
    const verb = command === 'resume' ? resumeVerbOf(member) : VERBS[command];
    if (!verb || !member) return [];
    const action = { verb, member: id, alarm: alarmKey(alarm), ...(moved && { moved }) };
    if (verb !== 'release' || !('queue' in member)) return action;
    return moved && !isTakingTurn(view, moved) ? action : [];
  });
}

/** Null unless the request comes from an alarm that has ended or changed. */
export function whyOutdated(request: CommandRequest, view: SwarmView): string | null {
  const { verb, member, moved, alarm: key } = request;
  if (key === undefined) return null;
  const alarm = view.alarms.find((one) => alarmKey(one) === key);
  const isOffered = (alarm ? actionsOf(alarm, view) : []).some(
    (one) => one.verb === verb && one.member === member && one.moved === moved,
  );
  return isOffered ? null : 'the alarm has ended or changed, so the command was not sent';
}
