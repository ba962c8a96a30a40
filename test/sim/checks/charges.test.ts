/** L4 fails a run whose charges do not finish, and the outcomes count what happened at the pads. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { ChargeCompletion } from '../../../sim/checks/charge-completion.ts';
import { Deliveries } from '../../../sim/checks/deliveries.ts';
import type { ScenarioEvent } from '../../../sim/faults/faults.ts';
import { run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import type { TraceEvent } from '../../../src/runtime/trace.ts';
import { Scene } from './scene.ts';

/** Everybody is hungry after 3 s; a robot docks 3 s later, and charges for three minutes. */
function runWith(...script: ScenarioEvent[]) {
  const heal = { do: 'heal', atMs: 3000 } as const;
  const parts = { robots: 1, speed: 10, forMs: 300_000, script: [heal, ...script] };
  return run(scenarioWith(parts), { crypto: nodeCrypto });
}

test('an outage within the docked lease interrupts nothing', () => {
  const { failure, outcomes } = runWith({ do: 'router-restart', atMs: 20_000, forMs: 8000 });
  expect(failure).toBeNull();
  expect(outcomes).toMatchObject({ dockings: 1, chargesCompleted: 1, chargesInterrupted: 0 });
});

// The prompt operator does not wait for a robot that has left during the outage to report that.
test.each([
  [{ do: 'router-restart', atMs: 20_000, forMs: 30_000 }, 'lease-over', 1],
  [{ do: 'crash', atMs: 20_000, member: 'r1', forMs: 1000, torn: false }, 'robot-down', 0],
] as const)(
  'an interruption is counted with its cause, and is no failure: %j',
  (event, cause, personNeeded) => {
    const { failure, outcomes } = runWith(event);
    expect(failure).toBeNull();
    const counts = { dockings: 2, chargesCompleted: 1, chargesInterrupted: 1, ranEmpty: 0 };
    const signals = { falseReady: 0, falseAlarms: 0, sentToOccupiedPad: 0, personNeeded };
    expect(outcomes).toMatchObject({ ...counts, ...signals });
    expect(outcomes.interruptions).toEqual({ [cause]: 1 });
  },
);

test('Wi-Fi without a docked lease fails, although no robot is ever in danger', () => {
  const timing = { ...LAN_TIMING, dockedLeaseMs: LAN_TIMING.leaseMs };
  const scenario = scenarioWith({ seed: 4, radio: 'wifi', timing, speed: 1, forMs: 3 * 3_600_000 });
  const { failure } = run(scenario, { crypto: nodeCrypto });
  expect(failure?.promise).toBe('L4');
  expect(failure?.what.replace(/r\d/, 'ROBOT')).toMatchInlineSnapshot(
    `"3 consecutive charges of ROBOT were interrupted (reason: lease-over)"`,
  );
});

const RENEW = { event: 'renew', pad: 0 } as TraceEvent;
const LEAVE = { event: 'body', phase: 'leaving' } as TraceEvent;

test.each([
  ['before it leaves covers the charge', [RENEW, LEAVE], 'L4'],
  ['while it leaves comes too late', [LEAVE, RENEW], null],
])('after an outage, a renewal that reaches a robot %s', (_, events, broken) => {
  const scene = new Scene({ timing: { ...LAN_TIMING, dockedLeaseMs: 180_000 } });
  const { swarm } = scene.stage;
  const deliveries = new Deliveries(swarm);
  swarm.observers.push(deliveries);
  const check = new ChargeCompletion(swarm, deliveries, false);
  const host = scene.robot(1);
  check.onDock(host);
  scene.stage.run(60_000);
  check.onHeal([host]);
  for (const event of events) check.onEvent(host, event);
  check.onChargeEnd(host, 'not-renewed');
  expect(scene.broken).toBe(broken);
});
