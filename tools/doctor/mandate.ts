/** Checks whether the running robots could admit each other if the hub went off now. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { swarmCommand } from '../../firmware/index.ts';
import { isJoint, listedPads, type Roster } from '../../src/protocol/index.ts';
import { readZoneStates } from '../client/zone-connection.ts';
import { needsController, newestRoster, type ZoneStates } from '../client/zone-states.ts';
import { ok, type Row, warn } from './row.ts';

const CHECK = 'without hub';

/** Empty without `guard: hub`, and if no robot reports. A gateway does not forward the field. */
export async function mandateRows(config: SwarmConfig): Promise<Row[]> {
  if (!listedPads(config.roster).some(isJoint) || config.telemetry?.gateway) return [];
  const { states } = await readZoneStates(config);
  return states.size === 0 ? [] : [mandateRow(config.roster, states)];
}

export function mandateRow(roster: Roster, states: ZoneStates): Row {
  const { robots, retired = [] } = newestRoster(states, roster);
  const pads = listedPads(roster).flatMap((pad) =>
    isJoint(pad) && !retired.includes(pad.id) ? pad.id : [],
  );
  const stops = (at: readonly string[], why: string): string =>
    `charging at ${at.join(', ')} would stop with the hub, because ${why}`;
  const off = Object.keys(robots).filter((id) => !states.has(id));
  if (off.length > 0)
    return warn(
      CHECK,
      stops(pads, `not all robots are running (${off.join(', ')})`),
      'switch on every robot, or remove those that are gone from the swarm',
    );
  const report = (answer: boolean | undefined) => {
    const answers = (robot: string, pad: string): boolean =>
      needsController(states.get(robot)!, pad) === answer;
    const who = Object.keys(robots).filter((robot) => pads.some((pad) => answers(robot, pad)));
    return { who, at: pads.filter((pad) => who.some((robot) => answers(robot, pad))) };
  };
  const unaware = report(undefined);
  if (unaware.who.length > 0)
    return warn(
      CHECK,
      stops(unaware.at, `guard: hub is not in effect on ${unaware.who.join(', ')}`),
      `run: ${swarmCommand('flash', '--all')}`,
    );
  const waiting = report(true);
  if (waiting.who.length > 0)
    return warn(
      CHECK,
      stops(waiting.at, `the hub has not given its mandate to ${waiting.who.join(', ')}`),
      `resume a pad that is on hold; otherwise wait a few minutes, and then run: ${swarmCommand('flash', '--all')}`,
    );
  return ok(CHECK, `all robots together can admit to ${pads.join(', ')}`);
}
