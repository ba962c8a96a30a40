/** The commands available for each member, with the texts shown before the user confirms one. */
import type { PadView, RobotView } from '../../view/view.ts';
import type { CommandRequest } from '../../view/wire.ts';

export type Verb = CommandRequest['verb'];

export interface CommandText {
  readonly title: string;
  readonly button: string;
  readonly does: string;
  readonly needsReason?: boolean;
}

type CommandOption = readonly [Verb, CommandText];

export const SHORTEST_REASON = 3;
export const LONGEST_REASON = 200;

/** The commands that apply in a member's current state. An offline one can only be acknowledged. */
export function commandsTo(member: RobotView | PadView): readonly CommandOption[] {
  const isPad = 'queue' in member;
  if (member.online === false || member.unknown !== undefined)
    return member.looked ? [] : [isPad ? dismissCommand(member) : acknowledgeCommand(member)];
  return isPad ? padCommands(member) : robotCommands(member.id);
}

function acknowledgeCommand({ id }: RobotView): CommandOption {
  const does = `Clears the alarm that ${id} is not reporting, for all users. First check that ${id} is not on a pad, where another robot could collide with it.`;
  return ['looked', { title: 'Acknowledge', button: `Acknowledge ${id}`, does }];
}

function dismissCommand({ id }: PadView): CommandOption {
  const does = `Clears the alarm that ${id} is not reporting, for all users. Monitoring resumes automatically when ${id} reports again.`;
  return ['looked', { title: 'Dismiss', button: `Dismiss ${id}`, does }];
}

function robotCommands(id: string): readonly CommandOption[] {
  return [
    [
      'charge',
      {
        title: 'Charge',
        button: `Send ${id} to charge`,
        does: `${id} requests a pad now, even if its battery is not low, and docks when it is its turn.`,
      },
    ],
    [
      'release',
      {
        title: 'Release',
        button: `Send ${id} off the pad`,
        does: `${id} leaves its pad now, even if it has not finished charging. It refuses if it is not at a pad.`,
      },
    ],
    [
      'hold',
      {
        title: 'Hold',
        button: `Put ${id} on hold`,
        does: `${id} stops requesting pads until you resume it. It parks when its battery is nearly empty.`,
      },
    ],
    [
      'resume',
      {
        title: 'Resume',
        button: `Resume ${id}`,
        does: `Ends a hold and acknowledges a fault, so that ${id} requests a pad when it needs one.`,
      },
    ],
    [
      'lead',
      {
        title: 'Make leader',
        button: `Make ${id} the leader`,
        does: `${id} starts an election to become the leader. Robots elect a leader automatically, so this is only needed for tests.`,
      },
    ],
  ];
}

function padCommands(pad: PadView): readonly CommandOption[] {
  const { id, service } = pad;
  const power = powerCommands(pad);
  if (service !== 'open') {
    const does = `${id} admits robots again.`;
    return [...power, ['resume', { title: 'Resume', button: `Return ${id} to service`, does }]];
  }
  return [
    ...power,
    [
      'hold',
      {
        title: 'Hold',
        button: `Take ${id} out of service`,
        does: `${id} admits no robots until you resume it, even after a restart. A robot on it is told to leave now: check that it has left before you work on the pad.`,
      },
    ],
    [
      'drain',
      {
        title: 'Drain',
        button: `Drain ${id}`,
        does: `${id} serves its occupant and the robots in its queue, but accepts no new requests. It then goes out of service.`,
      },
    ],
  ];
}

/** The command that switches the pad's power off or on, if one applies now. */
function powerCommands(pad: PadView): readonly CommandOption[] {
  const { id, occupant, waking, guard, corridor, service } = pad;
  if (occupant) return [['release', releaseText(pad, occupant.robot)]];
  if (waking) {
    const does = `Switches ${id} off, so that it can admit the next robot. First check that the pad is clear.`;
    return [['release', { title: 'Stop waking', button: `Switch ${id} off`, does }]];
  }
  if (guard !== 'controller' || corridor || service === 'held') return [];
  const does = `Put the robot on the contacts of ${id} first. The pad switches its power on for up to 10 minutes so that the robot can boot, and admits no other robot meanwhile. Do not touch the contacts.`;
  return [['charge', { title: 'Wake a robot', button: `Switch ${id} on`, does }]];
}

function releaseText({ id, guard, corridor }: PadView, robot: string): CommandText {
  const power = guard === 'controller' && !corridor ? ' and switches the power off' : '';
  return {
    title: 'Release',
    button: `Release ${id} from ${robot}`,
    does: `Stops renewing the lease of ${robot}${power}. The next robot is admitted when ${robot} has left or its lease has expired. First check that ${robot} is out of the way, or the next robot could collide with it.`,
    needsReason: true,
  };
}
