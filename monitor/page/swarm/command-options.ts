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
  if (member.online === false)
    return member.looked ? [] : [isPad ? dismissCommand(member) : acknowledgeCommand(member)];
  return isPad ? padCommands(member) : robotCommands(member.id);
}

function acknowledgeCommand({ id }: RobotView): CommandOption {
  const does = `Nobody is warned of ${id} any more, until it speaks again. Make sure that it stands on no pad: the next robot would meet it there.`;
  return ['looked', { title: 'I have looked', button: `${id} is looked after`, does }];
}

function dismissCommand({ id }: PadView): CommandOption {
  const does = `Nobody is warned of ${id} any more. Robots charge at other pads; if ${id} is switched on again, it is back by itself.`;
  return ['looked', { title: 'Write off', button: `Write ${id} off`, does }];
}

function robotCommands(id: string): readonly CommandOption[] {
  return [
    [
      'charge',
      {
        title: 'Charge',
        button: `Send ${id} to charge`,
        does: `${id} asks for a pad now, however full it is, and goes there when it is its turn.`,
      },
    ],
    [
      'release',
      {
        title: 'Release',
        button: `Send ${id} off the pad`,
        does: `${id} leaves the pad now, however much it has charged. If it is on no pad, it refuses.`,
      },
    ],
    [
      'hold',
      {
        title: 'Keep off',
        button: `Keep ${id} off the pads`,
        does: `${id} asks for no pad any more, until you let it charge again. When its battery is nearly empty it parks where it is.`,
      },
    ],
    [
      'resume',
      {
        title: 'Go on',
        button: `Let ${id} go on`,
        does: `${id} asks for a pad again when its battery calls for it.`,
      },
    ],
    [
      'lead',
      {
        title: 'Lead',
        button: `Let ${id} lead`,
        does: `${id} calls the others to the pads from now on, until it stops or another robot is told to lead. Any robot can; you need this only for tests.`,
      },
    ],
  ];
}

function padCommands(pad: PadView): readonly CommandOption[] {
  const { id, service } = pad;
  const power = powerCommands(pad);
  if (service !== 'open') {
    const does = `Robots may charge at ${id} again.`;
    const button = `Put ${id} into service`;
    return [...power, ['resume', { title: 'Into service', button, does }]];
  }
  return [
    ...power,
    [
      'hold',
      {
        title: 'Out of service',
        button: `Take ${id} out of service`,
        does: `Nobody comes to ${id} any more, until you put it into service again; not after a power cut either. Whoever is on it leaves now: look first that it has gone.`,
      },
    ],
    [
      'drain',
      {
        title: 'Out of service later',
        button: `Let these charge, then nobody`,
        does: `${id} still serves the robots that are on it or wait for it now, and nobody new. Then it is out of service.`,
      },
    ],
  ];
}

/** The command that switches the pad's power off or on, if one applies now. */
function powerCommands(pad: PadView): readonly CommandOption[] {
  const { id, occupant, waking, guard, corridor, service } = pad;
  if (occupant) return [['release', takeFrom(id, occupant.robot)]];
  if (waking) {
    const does = `The power of ${id} goes off, and the next robot may be admitted. Check first that the pad is clear.`;
    return [['release', { title: 'Stop waking', button: `Switch ${id} off`, does }]];
  }
  if (guard !== 'controller' || corridor || service === 'held') return [];
  const does = `Put the robot on the contacts of ${id} first. The pad switches its power on for up to 10 minutes so that the robot can boot, and admits no other robot meanwhile. Do not touch the contacts.`;
  return [['charge', { title: 'Wake a flat robot', button: `Switch ${id} on`, does }]];
}

function takeFrom(id: string, who: string): CommandText {
  return {
    title: 'Free the pad...',
    button: `Take ${id} from ${who}`,
    does: `For a robot that hangs on the pad and does not leave: the power goes off, and the next robot is called. Look first whether ${who} still stands there: the next one would meet it. Your name and your reason stand in the history.`,
    needsReason: true,
  };
}
