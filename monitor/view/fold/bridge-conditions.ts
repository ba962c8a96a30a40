/** The alarm for the hub's bridge, and what it means for the smart plugs behind it. */

import { advise, FLASH_ALL } from '../../../src/protocol/fix.ts';
import { alarmId } from '../alarm-records.ts';
import type { AlarmContext } from './alarm-context.ts';
import { type Condition, condition, type Finding } from './condition.ts';
import type { PadFacts } from './facts.ts';

const FIX = advise`Check that your other broker is running. If its address or login has changed, correct bridge in the swarm file, and run ${FLASH_ALL}.`;

export function bridgeDown({ bridge, isSnapshot }: AlarmContext): Condition | null {
  if (bridge === undefined || bridge.up) return null;
  return condition('bridge-down', null, {
    text: `The bridge to your other broker is down${bridge.reason === null ? '' : `: ${bridge.reason}`}`,
    fix: FIX,
    graceMs: isSnapshot && bridge.reason !== null ? 0 : undefined,
    effects: ['Home Assistant and smart plugs on that broker are cut off from the swarm'],
  });
}

/** Rewords the alarm of a pad whose plug does not respond. */
export function blameBridge(finding: Finding, pad: PadFacts, context: AlarmContext): Finding {
  if (context.bridge?.up !== false || context.unbridgedPlugs?.has(pad.id)) return finding;
  return {
    ...finding,
    text: `Pad ${pad.id} cannot reach its smart plug while the bridge is down`,
    fix: FIX,
    causes: [alarmId('bridge-down', null)],
  };
}
