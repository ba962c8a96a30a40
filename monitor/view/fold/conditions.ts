/**
 * Collects the current alarm conditions for the alarm board. In each, `text` states the problem and
 * `mend` suggests a fix.
 */
import type { BrokerView } from '../view.ts';
import type { Condition } from './alarm-board.ts';
import { memberConditions } from './member-conditions.ts';
import { padConditions } from './pad-conditions.ts';
import { ABOUT_NOTHING, type Situation } from './situation.ts';
import { zoneConditions } from './zone-conditions.ts';

export function conditionsOf(situation: Situation): Condition[] {
  const { roll, broker } = situation;
  // While the broker is down, the members' states are unknown.
  if (!broker.up) return [brokerDown(broker)];
  const found: Condition[] = [];
  if (situation.thrownAway.length > 0) found.push(hostileInput(situation.thrownAway));
  for (const zone of roll.zones.values()) found.push(...zoneConditions(zone, situation));
  for (const pad of roll.pads.values())
    found.push(...memberConditions(pad, situation), ...padConditions(pad, situation));
  for (const robot of roll.robots.values()) found.push(...memberConditions(robot, situation));
  return found;
}

function brokerDown({ reason, sinceMs }: BrokerView): Condition {
  return {
    ...ABOUT_NOTHING,
    id: 'broker-down',
    kind: 'broker-down',
    severity: 'critical',
    text:
      reason === null
        ? 'Nothing is heard of the swarm: the broker is not connected'
        : `Nothing is heard of the swarm: ${reason}`,
    mend: 'Start the broker, or look at the network between it and this monitor. What you see is old until then.',
    graceMs: 1000,
    holdMs: 0,
    sinceMs,
  };
}

function hostileInput(reasons: readonly string[]): Condition {
  return {
    ...ABOUT_NOTHING,
    id: 'hostile-input',
    kind: 'hostile-input',
    severity: 'warning',
    text: `Somebody sends messages in the name of this swarm that none of its robots and pads would send (${reasons.join(', ')})`,
    mend: 'After an update: give all robots, pads and this monitor the same version. Otherwise find out who may send at the broker (docs/run/broker.md).',
    graceMs: 0,
    holdMs: 0,
  };
}
