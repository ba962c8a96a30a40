/** `roost release` for a pad, which may state that a person has moved a robot out of the way. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { commandFor } from '../../../firmware/index.ts';
import { formatList } from '../../../monitor/view/format.ts';
import {
  guardOf,
  honorsMoved,
  isTakingTurn,
  offlineOccupants,
  whyPadInUse,
} from '../../../monitor/view/moved.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { confirmation } from '../../terminal/confirm.ts';
import type { CommandConnection } from './connection.ts';
import { deliver, type OperatorCommand, type Reply } from './deliver.ts';
import { findTarget, type Target, targetsOf } from './targets.ts';

type Release = OperatorCommand & { readonly timeoutMs: number };

/** The ID of the robot that `--moved` names. Throws if it is not a robot of the pad's zone. */
export function findMovedRobot(
  zones: readonly SwarmConfig[],
  target: Target,
  command: OperatorCommand,
): string | undefined {
  if (command.moved === undefined) return undefined;
  const membersWith = ({ id }: Target): Target[] =>
    zones
      .map(targetsOf)
      .filter((all) => all.some((one) => one.id === id))
      .flat();
  if (target.kind === 'robot') {
    const pad = membersWith(target).find(({ kind }) => kind !== 'robot')?.id ?? 'PAD';
    const example = commandFor('release', pad, `--moved ${target.id}`);
    throw new ExitError(
      `${target.id} is a robot, and --moved applies only to pads; specify the pad that it has blocked, as in: ${example}`,
      EXIT.usage,
    );
  }
  if (command.moved.trim() === '')
    throw new ExitError('--moved is empty; specify the robot that you have moved', EXIT.usage);
  const { id, kind } = findTarget(zones, command.moved, command);
  if (kind !== 'robot')
    throw new ExitError(
      `${id} is a pad; after --moved, specify the robot that you have moved`,
      EXIT.usage,
    );
  if (!membersWith(target).some((one) => one.id === id))
    throw new ExitError(
      `${id} is not in the zone of ${target.id}; specify a pad of its zone`,
      EXIT.usage,
    );
  return id;
}

/** The connection must be ready. Throws ExitError if the user declines. */
export function releasePad(
  swarm: CommandConnection,
  target: Target,
  command: Release,
): Promise<Reply> {
  return command.moved === undefined
    ? releasePlainly(swarm, target, command)
    : declareMoved(swarm, target, command.moved, command);
}

async function declareMoved(
  swarm: CommandConnection,
  target: Target,
  moved: string,
  command: Release,
): Promise<Reply> {
  const view = swarm.view();
  const pad = view.pads[target.id];
  const inUse = pad ? whyPadInUse(pad, moved, view) : null;
  if (inUse !== null) return { outcome: 'refused', error: inUse };
  // The command may be copied from an old notification.
  const doubt = `${moved} is taking a turn and reports no problem`;
  const statement = `${doubt}. It will stop where it is, and the next robot will be sent`;
  if (isTakingTurn(view, moved) && !(await isConfirmed(statement, command)))
    return { outcome: 'refused', error: `${doubt}; if it is really out of the way, add --yes` };
  const reply = await deliver(swarm, target, { ...command, moved });
  return reply.outcome === 'ok' ? { ...reply, moved: [moved] } : reply;
}

/** A plain release also states that the offline robots are gone, so a terminal asks first. */
async function releasePlainly(
  swarm: CommandConnection,
  target: Target,
  command: Release,
): Promise<Reply> {
  const view = swarm.view();
  const pad = view.pads[target.id];
  // Such a release only ends the wake-up, or cannot be delivered.
  if (!pad || pad.waking || pad.online === false) return deliver(swarm, target, command);
  const offline = offlineOccupants(pad, view);
  const statement = `${formatList(offline)} ${offline.length === 1 ? 'is' : 'are'} offline, and may be on ${target.label} or in its lane. A release states that you have moved ${offline.length === 1 ? 'it' : 'them'} out of the way, and sends the next robot`;
  if (offline.length === 0 || !(await isConfirmed(statement, command)))
    return deliver(swarm, target, command);
  // A guard of an earlier release clears all silent robots with one command.
  if (!honorsMoved(guardOf(pad, view))) {
    const isAlone = offline.length === 1 && whyPadInUse(pad, offline[0], view) === null;
    return deliver(swarm, target, { ...command, moved: isAlone ? offline[0] : undefined });
  }
  let reply: Reply = { outcome: 'ok', error: null };
  for (const robot of offline) {
    // The robot may have returned while the question was open.
    reply = await declareMoved(swarm, target, robot, command);
    if (reply.outcome !== 'ok') return reply;
  }
  const hasTurnToEnd = pad.occupant !== null && !offline.includes(pad.occupant.robot);
  return { ...(hasTurnToEnd ? await deliver(swarm, target, command) : reply), moved: offline };
}

/** False if there is no terminal to ask. */
async function isConfirmed(statement: string, { yes }: Release): Promise<boolean> {
  const consent = await confirmation(yes)(statement);
  if (consent === 'no') throw new ExitError('canceled; the pad was not released', EXIT.usage);
  return consent === 'yes';
}
