import { expect, test } from 'vitest';
import { ChargeCompletion } from '../../../sim/checks/charge-completion.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import type { Host } from '../../../sim/world/host.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import type { TraceEvent } from '../../../src/runtime/trace.ts';

const RENEW = { event: 'renew' } as TraceEvent;
const LEAVE = { event: 'body', phase: 'leaving' } as TraceEvent;

/** The violations of a robot that docks in an outage, has these events after it, and is interrupted. */
function violations(events: readonly TraceEvent[]): string[] {
  const found: string[] = [];
  const schedule = { nowMs: 0, after() {} };
  const options = scenarioWith({ timing: { ...LAN_TIMING, dockedLeaseMs: 180_000 } });
  const swarm = { options, schedule, fail: (code: string) => found.push(code) };
  const check = new ChargeCompletion(swarm as unknown as Swarm, false, true);
  const host = { name: 'r1' } as Host;
  check.onDock(host);
  schedule.nowMs = 60_000;
  check.onHeal([host]);
  for (const event of events) check.onEvent(host, event);
  check.onChargeEnd(host, 'not-renewed');
  return found;
}

test('a robot that has renewed its lease after an outage must not leave for lack of one', () => {
  expect(violations([RENEW, LEAVE])).toEqual(['L4']);
});

test('a renewal that reaches a robot while it leaves does not cover the outage before it', () => {
  expect(violations([LEAVE, RENEW])).toEqual([]);
});
