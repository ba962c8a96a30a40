/**
 * Collects the current alarm conditions for the alarm board. In each, `text` states the problem and
 * `mend` suggests a fix.
 */
import type { BrokerView } from '../view.ts';
import type { Condition } from './alarm-board.ts';
import { type AlarmContext, NO_SUBJECT } from './alarm-context.ts';
import { memberConditions } from './member-conditions.ts';
import { padConditions } from './pad-conditions.ts';
import { zoneConditions } from './zone-conditions.ts';

export function conditionsOf(context: AlarmContext): Condition[] {
  const { registry, broker } = context;
  // While the broker is down, the members' states are unknown.
  if (!broker.up) return [brokerDown(broker)];
  const found: Condition[] = [];
  if (context.thrownAway.length > 0) found.push(hostileInput(context.thrownAway));
  for (const zone of registry.zones.values()) found.push(...zoneConditions(zone, context));
  for (const pad of registry.pads.values())
    found.push(...memberConditions(pad, context), ...padConditions(pad, context));
  for (const robot of registry.robots.values()) found.push(...memberConditions(robot, context));
  return found;
}

function brokerDown({ reason, sinceMs, effect }: BrokerView): Condition {
  const fix =
    'Start the broker, or look at the network between it and this monitor. What you see is old until then.';
  return {
    ...NO_SUBJECT,
    id: 'broker-down',
    kind: 'broker-down',
    severity: 'critical',
    text:
      reason === null
        ? 'Nothing is heard of the swarm: the broker is not connected'
        : `Nothing is heard of the swarm: ${reason}`,
    mend: effect === undefined ? fix : `${effect} ${fix}`,
    graceMs: 1000,
    holdMs: 0,
    sinceMs,
  };
}

function hostileInput(reasons: readonly string[]): Condition {
  return {
    ...NO_SUBJECT,
    id: 'hostile-input',
    kind: 'hostile-input',
    severity: 'warning',
    text: `Somebody sends messages in the name of this swarm that none of its robots and pads would send (${reasons.join(', ')})`,
    mend: 'After an update: give all robots, pads and this monitor the same version. Otherwise find out who may send at the broker (docs/run/broker.md).',
    graceMs: 0,
    holdMs: 0,
  };
}
