/** The commands available for each member, with the texts shown before the user confirms one. */

import { type AlarmAction, actionsOf } from '../../view/alarm-actions.ts';
import { formatList, plural } from '../../view/format.ts';
import { hasController } from '../../view/guards.ts';
import {
  isOnCable,
  isRemoved,
  isStranded,
  isUnheard,
  mayBeOnPad,
  memberOf,
  type NameOf,
  namesOf,
  reportedStatusOf,
} from '../../view/members.ts';
import type { AlarmView, PadView, RobotView, SwarmView } from '../../view/view.ts';
import type { CommandRequest } from '../../view/wire.ts';

export type PageCommandName = CommandRequest['verb'];

export interface CommandText {
  readonly title: string;
  readonly button: string;
  readonly does: string;
  readonly needsReason?: boolean;
  /** Replaces `accepted` as the outcome. */
  readonly done?: string;
  /** Further keys of the request. With a reason, the form asks for none. */
  readonly request?: Partial<CommandRequest>;
}

export type CommandOption = readonly [PageCommandName, CommandText];

export const SHORTEST_REASON = 3;
export const LONGEST_REASON = 200;

/** The commands that apply in a member's current state. An offline one can only be acknowledged. */
export function commandsTo(member: RobotView | PadView, nameOf: NameOf): readonly CommandOption[] {
  const isPad = 'queue' in member;
  if (member.online === false || member.unknown !== undefined || isUnheard(member))
    return member.looked || isRemoved(member)
      ? []
      : [isPad ? dismissCommand(member) : acknowledgeCommand(member)];
  if (isPad) return member.retired ? [] : padCommands(member, nameOf);
  const name = nameOf(member.id);
  if (member.disabled) return [enableCommand(name)];
  return [...robotCommands(member, name), disableCommand(name)];
}

/** The buttons for the fixes of these alarms, of which the first is the cause. */
export function answersTo(alarms: readonly AlarmView[], view: SwarmView): CommandOption[] {
  const subject = alarms[0]!.member ?? alarms[0]!.pad;
  return alarms
    .flatMap((alarm) => actionsOf(alarm, view))
    .filter((one, at, all) => all.findIndex((other) => isSameAction(one, other)) === at)
    .flatMap((action): CommandOption[] => {
      const text = actionText(action, subject, view);
      const reason = action.moved ? `moved ${action.moved} away` : 'advised by an alarm';
      return text ? [[action.verb, { ...text, request: { ...action, reason } }]] : [];
    });
}

/** One statement about a robot frees every pad that it blocks. */
function isSameAction(one: AlarmAction, other: AlarmAction): boolean {
  return (
    one.verb === other.verb &&
    (one.moved ?? one.member) === (other.moved ?? other.member) &&
    !one.moved === !other.moved
  );
}

/** Undefined if the member cannot take the command now. */
function actionText(
  { verb, member: id, moved }: AlarmAction,
  subject: string | null,
  view: SwarmView,
): CommandText | undefined {
  const nameOf = namesOf(view);
  const member = memberOf(view, id)!;
  if (moved) return member.online === false ? undefined : removalText(nameOf(moved), member);
  const text = commandsTo(member, nameOf).find(([one]) => one === verb)?.[1];
  return text && id !== subject ? { ...text, title: `${nameOf(id)}: ${text.title}` } : text;
}

function removalText(robot: string, from: RobotView | PadView): CommandText {
  const place = 'corridor' in from && from.corridor ? 'out of the corridor' : 'off the pad';
  return {
    title: `I have moved ${robot} ${place}`,
    button: 'Yes, the way is clear',
    does: `The next robot may drive there now. Are ${robot} and everything else out of its way?`,
    done: 'Confirmed.',
    needsReason: true,
  };
}

export interface FleetCommand extends CommandText {
  readonly verb: PageCommandName;
  readonly ids: readonly string[];
}

/** The commands for several robots at once. They never end a hold or acknowledge a fault. */
export function fleetCommands(listed: readonly RobotView[]): FleetCommand[] {
  const robots = listed.filter((robot) => !isRemoved(robot) && !robot.looked);
  const offline = robots.filter(({ online }) => online === false);
  const running = robots.filter(({ online }) => online !== false);
  const toPark = running.filter(canPark);
  const parked = running.filter(({ parkedBy }) => parkedBy);
  const inRepair = parked.filter(({ held, phase }) => held || phase === 'fault');
  const toResume = parked.filter((robot) => !inRepair.includes(robot));
  const note = (label: string, some: readonly RobotView[]) =>
    some.length === 0 ? '' : ` ${label}: ${formatList(some.map(({ id, name = id }) => name))}.`;
  const command = (
    verb: PageCommandName,
    label: string,
    some: readonly RobotView[],
    does: string,
  ) => ({
    verb,
    ids: some.map(({ id }) => id),
    title: verb === 'park' ? 'Park all' : 'Return all to work',
    button: `${label} ${plural(some.length, 'robot')}`,
    does: does + note('Skipped because offline', offline),
  });
  const held = note(
    'Not charged while on hold',
    toPark.filter((robot) => robot.held),
  );
  const skipped = note('Skipped because disabled, on hold or faulty', inRepair);
  return [
    command(
      'park',
      'Park',
      toPark,
      `The robots in this list stop working, and are kept charged until you resume them.${held}`,
    ),
    command(
      'resume',
      'Resume',
      toResume,
      `The parked robots in this list return to work.${skipped}`,
    ),
  ];
}

function acknowledgeCommand({ id, name = id }: RobotView): CommandOption {
  const does = `Clears the alarm that ${name} is not reporting, for all users. First check that ${name} is not on a pad, where another robot could collide with it.`;
  return ['looked', { title: 'Acknowledge', button: `Acknowledge ${name}`, does }];
}

function dismissCommand({ id, name = id }: PadView): CommandOption {
  const does = `Clears the alarm that ${name} is not reporting, for all users. Monitoring resumes automatically when ${name} reports again.`;
  return ['looked', { title: 'Dismiss', button: `Dismiss ${name}`, does }];
}

/** Offered only among the protocol diagnostics. */
export function protocolCommands(robot: RobotView): readonly CommandOption[] {
  const { id, name = id, leader, online, unknown } = robot;
  if (online === false || unknown || isUnheard(robot) || isRemoved(robot) || leader === id)
    return [];
  const does = `${name} starts an election to become the leader. Robots elect a leader automatically, so this is only needed for tests.`;
  return [['lead', { title: 'Make leader', button: `Make ${name} the leader`, does }]];
}

/** Keeps the commands that have a text. */
function offered(texts: Partial<Record<PageCommandName, CommandText | false>>): CommandOption[] {
  return Object.entries(texts).flatMap(([verb, text]) =>
    text ? [[verb as PageCommandName, text] as const] : [],
  );
}

function disableCommand(name: string): CommandOption {
  const does = `${name} stops where it is, and stands still until you return it to service, even after a restart. It keeps a pad closed while it may be in the way. This is no emergency stop.`;
  return ['disable', { title: 'Take out of service', button: `Disable ${name}`, does }];
}

function enableCommand(name: string): CommandOption {
  const does = `${name} may drive immediately. First check that it is on the floor and unplugged, and that its way is clear.`;
  return ['enable', { title: 'Return to service', button: `Return ${name} to service`, does }];
}

/** The answers to the alarm `may-be-on-pad`. */
function placeAnswers(robot: RobotView, name: string): readonly CommandOption[] {
  return offered({
    release: !robot.held &&
      robot.phase !== 'fault' && {
        title: 'Leave the pad',
        button: `Send ${name} off the pad`,
        does: `${name} undocks now. First check that its way is clear, and that nothing is plugged in.`,
      },
    resume: resumeText(robot, name),
  });
}

function robotCommands(robot: RobotView, name: string): readonly CommandOption[] {
  if (mayBeOnPad(robot)) return placeAnswers(robot, name);
  return offered({
    resume: resumeText(robot, name),
    charge: canRequest(robot) && {
      title: 'Charge now',
      button: `Send ${name} to charge`,
      does: `${name} requests a pad now, even if its battery is not low, and docks when it is its turn.`,
    },
    release: leaveText(robot, name),
    park: canPark(robot) && {
      title: robot.parkedBy ? 'Keep parked' : robot.held ? 'Park' : 'Park and keep charged',
      button: `Park ${name}`,
      does: robot.held
        ? `${name} stops working until you resume it. It is on hold, so it will not request a pad: to keep it charged, resume it first.`
        : `${name} stops working, and is kept charged until you resume it, even after a restart.`,
    },
    hold: !robot.held && {
      title: 'Stop automatic charging',
      button: `Put ${name} on hold`,
      does: `${name} stops requesting pads until you resume it, even after a restart. It keeps working, and parks when its battery is nearly empty.`,
    },
  });
}

function canRequest(robot: RobotView): boolean {
  const { battery, working, waiting, wait } = robot;
  const status = reportedStatusOf(robot);
  const isWaiting = !working && (waiting ?? wait) !== null;
  return (
    (status === 'working' || status === 'parked') &&
    !isWaiting &&
    battery !== 100 &&
    !isRemoved(robot)
  );
}

function canPark({ parkedBy }: RobotView): boolean {
  return parkedBy !== 'operator';
}

function resumeText(
  { phase, held, parkedBy, isStarting }: RobotView,
  name: string,
): CommandText | false {
  const ended = [held && 'the hold', parkedBy === 'operator' && 'parking']
    .filter(Boolean)
    .join(' and ');
  const button = `Resume ${name}`;
  if (phase === 'fault' && !isStarting) {
    const does = `${name} tries to continue, and may drive. Fix the cause of its fault first.${ended && ` This also ends ${ended}.`}`;
    return { title: 'Retry after the fault', button, does };
  }
  if (held && parkedBy !== 'operator') {
    const does = `Ends the hold, so that ${name} requests a pad when it needs one.`;
    return { title: 'Resume automatic charging', button, does };
  }
  const does = `Ends ${ended || 'parking'}, so that ${name} works and requests a pad when it needs one.`;
  return parkedBy !== undefined && { title: 'Return to work', button, does };
}

function leaveText(robot: RobotView, name: string): CommandText | false {
  const { phase, place, held } = robot;
  if (isOnCable(robot)) {
    const does = `Confirms that ${name} is not on a cable, so that it drives again. First check that nothing is plugged in.`;
    return !held && { title: 'Confirm unplugged', button: `Let ${name} drive`, does };
  }
  if (phase === 'fault' || phase === 'leaving' || isStranded(robot)) return false;
  if (phase === 'approaching') {
    const does = `${name} turns back, and gives up its turn.`;
    return { title: 'Stop docking', button: `Turn ${name} back`, does };
  }
  const does = `${name} leaves its pad now, even if it has not finished charging.`;
  // A robot that starts on hold stays where it is, even halfway onto a pad.
  const isDocked =
    phase === 'charging' || (held ? (place ?? 'away') !== 'away' : place === 'docked');
  return isDocked && { title: 'Leave the pad', button: `Send ${name} off the pad`, does };
}

function padCommands(pad: PadView, nameOf: NameOf): readonly CommandOption[] {
  const { id, name = id, service, occupant, queue } = pad;
  const isInUse = occupant !== null || queue.length > 0;
  const serviceCommands = offered({
    resume: service !== 'open' && {
      title: 'Return to service',
      button: `Return ${name} to service`,
      does: `${name} admits robots again.`,
    },
    hold: service !== 'held' && {
      title: 'Take out of service',
      button: `Take ${name} out of service`,
      does: `${name} admits no robots until you resume it, even after a restart. A robot on it is told to leave now: check that it has left before you work on the pad.`,
    },
    drain: service === 'open' &&
      isInUse && {
        title: 'Serve the queue, then stop',
        button: `Stop ${name} after its queue`,
        does: `${name} serves its occupant and the robots in its queue, but accepts no new requests. It then goes out of service.`,
      },
  });
  return [...powerCommands(pad, nameOf), ...serviceCommands];
}

/** The command that switches the pad's power off or on, if one applies now. */
function powerCommands(pad: PadView, nameOf: NameOf): readonly CommandOption[] {
  const { id, name = id, occupant, waking, guard, corridor, service } = pad;
  const removal = (moved: string): CommandOption => [
    'release',
    { ...removalText(nameOf(moved), pad), request: { moved } },
  ];
  if (occupant && pad.lost.includes(occupant.robot)) return [removal(occupant.robot)];
  if (occupant) return [['release', releaseText(pad, nameOf(occupant.robot))]];
  if (waking) {
    const does = `Switches ${name} off, so that it can admit the next robot. First check that the pad is clear.`;
    return [['release', { title: 'Stop waking', button: `Switch ${name} off`, does }]];
  }
  const release = pad.leftBehind ? [removal(pad.leftBehind)] : [];
  if (!hasController({ guard }) || corridor || service === 'held') return release;
  if (pad.fault !== null || pad.contact === false) return release;
  const does = `Put the robot on the contacts of ${name} first. The pad switches its power on for up to 10 minutes so that the robot can boot, and admits no other robot meanwhile. Do not touch the contacts.`;
  return [...release, ['charge', { title: 'Wake a robot', button: `Switch ${name} on`, does }]];
}

function releaseText({ id, name = id, guard, corridor }: PadView, robot: string): CommandText {
  const power = hasController({ guard }) && !corridor ? ' and switches the power off' : '';
  return {
    title: `End the turn of ${robot}`,
    button: `Release ${name} from ${robot}`,
    does: `Stops renewing the lease of ${robot}${power}. ${robot} drives off, and the next robot is admitted once it has left.`,
    needsReason: true,
  };
}
