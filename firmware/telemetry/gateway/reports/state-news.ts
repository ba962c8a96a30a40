/** Decides how urgent a member's state is, compared with the one that it has sent last. */

import type { Priority } from '../../../../src/radio/transmit.ts';
import type { MemberStatus } from '../../../../src/roles/index.ts';

export type ReportPriority = Exclude<Priority, 'command'>;

/** What an owner sees of a member at a glance. */
export interface Headline {
  /** By code, because a text may contain a live reading. */
  readonly alarms: readonly string[];
  readonly rest: string;
}

export function headlineOf(id: string, state: MemberStatus): Headline {
  const { phase, place, held, disabled, parkedBy, standby } = state;
  const { leader, fault, alarms = [], pads } = state;
  const requests = state.requests?.map(({ transaction, status }) => [transaction, status]);
  const activity = [phase, place, held, disabled, parkedBy, standby, state.available, requests];
  const isInCharge = (pad: string): boolean => pad === id || leader === id;
  const services = pads.map(({ pad, service }) => isInCharge(pad) && service);
  return {
    alarms: [...(fault ? ['fault'] : []), ...alarms.map(({ code, pad }) => `${code} ${pad}`)],
    rest: JSON.stringify([...activity, leader === id, services]),
  };
}

/** `sent` is null before the first state. Returns null if only details can differ. */
export function newsOf(now: Headline, sent: Headline | null): ReportPriority | null {
  if (now.alarms.some((alarm) => !sent?.alarms.includes(alarm))) return 'alarm';
  return now.rest === sent?.rest && now.alarms.length === sent.alarms.length ? null : 'change';
}
