/**
 * The commands that an alarm's card can send. A card may be old when its
 * button is pressed, so the monitor checks each such command against its own view.
 */

import { commandsIn, type FixCommand } from '../../src/protocol/fix.ts';
import { alarmKey } from './alarm-groups.ts';
import { ON_PAD_CODES, UNREACHED_CODES } from './alarm-traits.ts';
import { isAtPadPhase, isCurrent, isStranded, memberOf, resumeVerbOf } from './members.ts';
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

/** A program reports a failed move as an alarm of its own, while its turn goes on. */
const STUCK_CODES = [...ON_PAD_CODES, ...UNREACHED_CODES, 'program-alarm'];

/**
 * A statement that it was moved would stop such a robot wherever it is, and send the next one there.
 * An old alarm's button is then more likely to be late or repeated than true.
 */
function isTakingTurn(view: SwarmView, id: string | undefined): boolean {
  const robot = memberOf(view, id ?? null);
  if (!robot || 'queue' in robot || !isCurrent(robot) || !isAtPadPhase(robot.phase)) return false;
  const isBlocking = robot.alarms?.some(({ code }) => STUCK_CODES.includes(code));
  return robot.fault === null && !robot.held && !isBlocking && !isStranded(robot);
}
