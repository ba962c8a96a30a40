/** Feeds a simulated swarm's telemetry to a fold, and compares the fold with the simulator. */

import { expect } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { Ingest } from '../../../monitor/ingest/ingest.ts';
import { applyDelta } from '../../../monitor/view/apply.ts';
import type { ExpectedMember } from '../../../monitor/view/fold/facts.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import { ALL_FAULTS } from '../../../sim/faults/faults.ts';
import { Run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { memberIds, type Scenario } from '../../../sim/scenario/scenario.ts';
import { SimulatedTelemetry, type TelemetryOptions } from './simulated-telemetry.ts';
import { kindOf, OPTIONS } from './stage.ts';
import { Truth } from './truth.ts';

const LOOK_MS = 100;
/** For states that mend what was lost, and looks in between. */
const LATE_MS = 300;
/** A renewal may be late; without one the robot is believed to be there for so long. */
const RENEWAL_SLACK_MS = 1500;
/** Of an entry that was lost the next renewal tells, or the one after. */
const LOST_SLACK_MS = 2500;
/** After a start, or the end of a freeze, until it is told. */
const WAIT_MS = 1000;

function expectedOf(scenario: Scenario): ExpectedMember[] {
  const { guard, pads } = scenario;
  const robots = memberIds(scenario).filter((id) => kindOf(id) === 'robots');
  const padIds = Array.from({ length: pads }, (_, at) => `p${at + 1}`);
  return [
    ...robots.map((id): ExpectedMember => ({ kind: 'robots', id, zone: 'z1' })),
    ...padIds.map((id): ExpectedMember => ({ kind: 'pads', id, zone: 'z1', guard })),
  ];
}

/** Runs the scenario; each look at which the fold differed from the truth for too long is a line of `wrong`. */
export function watch(parts: Partial<Scenario>, telemetry: Omit<TelemetryOptions, 'send'>) {
  const scenario = scenarioWith({ forMs: 120_000, speed: 600, robots: 5, ...parts });
  const fold = new SwarmFold({ ...OPTIONS, startedAtMs: 0, expected: expectedOf(scenario) });
  fold.setBroker(true, null, 0);
  const ingest = new Ingest({ swarm: 'z1' });
  let view = fold.view();
  fold.changes();
  const mismatches: string[] = [];
  const alarms = new Set<string>();
  let occupied = 0;
  /** Since when the fold and the truth differ, by pad. */
  const differs = new Map<string, number>();
  const waitsNowhereMs = new Map<string, number>();

  const run = new Run(scenario, {
    crypto: nodeCrypto,
    observe: (swarm) => {
      const truth = new Truth(swarm);
      const { schedule } = swarm;
      const send = (topic: string, text: string) => {
        const telemetry = ingest.take(topic, new TextEncoder().encode(text), false);
        if (telemetry) fold.take(telemetry, schedule.nowMs);
      };
      const lookAt = (pad: string, shown: string | null) => {
        const { nowMs } = schedule;
        const real = truth.occupant(pad);
        if (real !== null) occupied += 1;
        // Whom the acceptors have not released is shown, though it may be dead.
        const isLeft = real === null && shown !== null && truth.leases(pad).includes(shown);
        if (shown === real || isLeft) differs.delete(pad);
        else if (!differs.has(pad)) differs.set(pad, nowMs);
        const forMs = nowMs - (differs.get(pad) ?? nowMs);
        const slackMs = telemetry.lost > 0 ? LOST_SLACK_MS : real === null ? RENEWAL_SLACK_MS : 0;
        if (forMs > LATE_MS + telemetry.delayMs + slackMs)
          mismatches.push(`${nowMs} ${pad}: shown ${shown}, really ${real}, for ${forMs} ms`);
      };
      const lookForWait = (id: string) => {
        const isShown = view.robots[id]?.wait != null;
        const forMs = isShown ? 0 : (waitsNowhereMs.get(id) ?? 0) + LOOK_MS;
        waitsNowhereMs.set(id, forMs);
        if (forMs > WAIT_MS) mismatches.push(`${schedule.nowMs} ${id} waits, and is shown nowhere`);
      };
      const look = () => {
        schedule.after(LOOK_MS, look);
        fold.tick(schedule.nowMs);
        const delta = fold.changes();
        if (delta) view = applyDelta(view, delta);
        for (const { id, severity } of view.alarms) alarms.add(`${severity} ${id}`);
        for (const { id, occupant } of Object.values(view.pads))
          lookAt(id, occupant?.robot ?? null);
        if (telemetry.lost === 0) for (const id of truth.waiting()) lookForWait(id);
      };
      look();
      return [truth, new SimulatedTelemetry(swarm, { ...telemetry, send })];
    },
  });
  run.advance();
  expect(run.failure).toBeNull();
  expect(ingest.dropped).toEqual({});
  const last = fold.changes();
  if (last) view = applyDelta(view, last);
  // While nothing changes there is no delta that would bring the time.
  expect(view).toEqual({ ...fold.view(), atMs: view.atMs });
  return { view, wrong: mismatches, alarms, occupied, swarm: run.zones[0]!.swarm, run };
}

export const FAST = { delayMs: 20, lost: 0 };
export const BAD_NETWORK = { delayMs: 200, lost: 0.2 };

export function expectAgreementUnderFaults(
  parts: Partial<Scenario>,
  telemetry: Omit<TelemetryOptions, 'send'>,
): void {
  // Whatever else the seed draws, one robot is off for long enough to be missed.
  const script = [{ do: 'crash', atMs: 20_000, member: 'r1', forMs: 3000, torn: false }] as const;
  const {
    wrong: mismatches,
    alarms,
    occupied,
  } = watch({ ...parts, script, faults: ALL_FAULTS }, telemetry);
  expect(mismatches).toEqual([]);
  expect(occupied).toBeGreaterThan(200);
  expect([...alarms].some((id) => id.includes('member-silent'))).toBe(true);
  // The guarantees held, so no alarm may report a violation.
  expect([...alarms].filter((id) => /^critical two/.test(id))).toEqual([]);
}
