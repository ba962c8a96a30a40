/** Formats a member's state as one line for `systemctl status`. */

import type { MemberStatus } from '../../src/roles/index.ts';
import { readWait, waitText } from '../../src/runtime/reason-text.ts';
import type { ServiceHealth } from './health-file.ts';

/** An identical robot has no role until it has a slot. */
export type ServiceStatus = Partial<Omit<MemberStatus, 'phase'>> & {
  readonly phase?: MemberStatus['phase'] | 'waiting for a slot';
};

const RADIO: Readonly<Record<ServiceHealth['radio'], string>> = {
  down: 'radio disconnected',
  up: 'radio connected, no other members heard yet',
  joined: 'radio joined',
};

/**
 * For example `waiting; radio joined; leader r2`, followed by any problems. Values that change
 * constantly, such as the battery and countdowns, are left out.
 */
export function statusLine(
  health: Pick<ServiceHealth, 'radio' | 'store' | 'body'>,
  shown: ServiceStatus,
): string {
  const { phase, leader, fault, alarm } = shown;
  const wait = readWait(shown.waiting);
  const parts = [
    String(shown.isStarting ? 'waiting for the program to start' : (phase ?? 'starting')),
    ...(wait ? [waitText({ ...wait, secondsLeft: null }).label] : []),
    ...(shown.waking === true ? ['waking a robot with an empty battery'] : []),
    RADIO[health.radio],
    typeof leader === 'string' ? `leader ${leader}` : 'no leader',
    ...(health.store === 'trouble' ? ['cannot save state'] : []),
    ...(health.body === 'lost' && !fault && !shown.isStarting ? ['hardware not responding'] : []),
    ...[fault, alarm].filter((text) => typeof text === 'string'),
  ];
  return parts.join('; ');
}
