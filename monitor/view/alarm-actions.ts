/**
 * The commands that an alarm's card can send. A card may be old when its
 * button is pressed, so the monitor checks each such command against its own view.
 */

import { commandsIn, type FixCommand } from '../../src/protocol/fix.ts';
import { alarmKey } from './alarm-groups.ts';
import { memberOf } from './members.ts';
import { isTakingTurn, whyPadInUse } from './moved.ts';
import type { AlarmView, PadView, SwarmView } from './view.ts';
import type { CommandRequest } from './wire.ts';

export type AlarmAction = Omit<CommandRequest, 'reason'>;

const VERBS: Partial<Record<FixCommand['command'], CommandRequest['verb']>> = {
  charge: 'charge',
  release: 'release',
  hold: 'hold',
  park: 'park',
  resume: 'resume',
  acknowledge: 'looked',
};

export function actionsOf(alarm: AlarmView, view: SwarmView): AlarmAction[] {
  return commandsIn(alarm.fix).flatMap(({ command, member: id = '', moved: named }) => {
    const [verb, member] = [VERBS[command], memberOf(view, id)];
    if (!verb || !member) return [];
    const action = { verb, member: id, alarm: alarmKey(alarm), ...(named && { moved: named }) };
    if (verb !== 'release' || !('queue' in member)) return action;
    const moved = named ?? member.leftBehind ?? member.lost[0];
    if (whyNotMoved(member, moved, view) !== null) return [];
    if (moved !== undefined) return { ...action, moved };
    // The pad's guard reports a robot without naming it.
    return member.leftBehind === null ? action : [];
  });
}

/** Null unless the request rests on a situation that has ended. */
export function whyOutdated(request: CommandRequest, view: SwarmView): string | null {
  const { verb, member, moved, alarm: key } = request;
  if (key !== undefined) {
    const alarm = view.alarms.find((one) => alarmKey(one) === key);
    const isOffered = (alarm ? actionsOf(alarm, view) : []).some(
      (one) => one.verb === verb && one.member === member && one.moved === moved,
    );
    return isOffered ? null : 'the alarm has ended or changed, so the command was not sent';
  }
  const pad = memberOf(view, member);
  return moved === undefined || !pad || !('queue' in pad) ? null : whyNotMoved(pad, moved, view);
}

function whyNotMoved(pad: PadView, moved: string | undefined, view: SwarmView): string | null {
  return isTakingTurn(view, moved)
    ? `${moved} is taking a turn and reports no problem, so ${pad.id} was not released`
    : whyPadInUse(pad, moved, view);
}
