/** Overloaded fleets in which nothing fails (docs/reference/capacity.md). */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { dispatch } from '../../../sim/plan/dispatcher.ts';
import { workLimitOf } from '../../../sim/plan/plan.ts';
import { batteryDay, HOUR_MS, MINUTE_MS } from '../battery-day.ts';
import {
  dispatcherShareOf,
  OVERLOADED_FLEETS,
  overloadedSiteOf,
  profileOfFleet,
  steadyStateOf,
} from './overload.ts';
import { site } from './sites.ts';

test.each(Object.entries(OVERLOADED_FLEETS))(
  'the fleet %s keeps its reserve, and works about as much as with a dispatcher',
  (_, fleet) => {
    const scenario = overloadedSiteOf(fleet, 1, 156);
    const state = steadyStateOf(nodeCrypto, scenario);
    expect(state).toMatchObject({ failure: null, criticalAlarms: 0, ranEmpty: 0 });
    expect(state.workShare).toBeGreaterThan(dispatcherShareOf(scenario) - 0.01);
    expect(state.workShare).toBeLessThan(
      workLimitOf(fleet.robots, fleet.pads, profileOfFleet(fleet)),
    );
  },
);

test('TurtleBots keep their reserve even if the file does not state their cut-off', () => {
  const fleet = { ...OVERLOADED_FLEETS['5 TurtleBots on 2'], levels: {} };
  expect(steadyStateOf(nodeCrypto, overloadedSiteOf(fleet, 1, 48))).toMatchObject({
    failure: null,
    ranEmpty: 0,
  });
});

test('a low replacement for an empty battery earns no work, in a swarm or with the dispatcher', () => {
  const script = [{ do: 'dead-charger', pad: 'p1', atMs: 0, forMs: null }] as const;
  const day = { ...site(1, 1, 'none', 20), script, rescueMs: 10 * MINUTE_MS };
  const low = { ...day, rescuePercent: 10 };
  expect(batteryDay(low).outcomes.ranEmpty).toBeGreaterThan(batteryDay(day).outcomes.ranEmpty);
  const rule = { callBelow: 50, reserve: 0, lead: 60 };
  expect(dispatch(low, rule).workShares[0]! * low.forMs).toBeLessThan(5 * HOUR_MS);
  expect(dispatch(day, rule).workShares[0]).toBeGreaterThan(dispatch(low, rule).workShares[0]!);
});
