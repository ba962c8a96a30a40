/**
 * Whether a simulated swarm has enough pads. `roost plan` decides that, because the waits of one
 * run depend on its length, and on the levels at which its batteries happened to start.
 */
import type { Scenario } from '../../sim/index.ts';
import { type FleetPlan, verdictTexts } from '../../sim/plan/index.ts';
import type { ZoneCapacity } from '../../sim/report/index.ts';
import { allRobots } from '../../src/protocol/index.ts';
import { USUAL_PACE } from '../../src/roles/index.ts';
import { zonePlanOf } from '../plan/zone-plan.ts';

export function fleetPlanFor(scenario: Scenario): FleetPlan {
  const { charging, schedule, roster, fleet = {} } = scenario;
  const { workMs, chargeMs, driveMs } = scenario.bodies ?? USUAL_PACE;
  const used = (charging.chargeTo - charging.requestBelow) / 100;
  const shared = { workMs: workMs / used, chargeMs: chargeMs / used, ...scenario.battery };
  const overrides = Array.from({ length: scenario.robots }, (_, at) => fleet[`r${at + 1}`]);
  const robots = overrides.map((own, at) => ({
    ...charging,
    ...(own?.charging as Partial<typeof charging>),
    ...(own?.pads && { pads: own.pads }),
    id: roster ? allRobots(roster)[at]!.id : `r${at + 1}`,
  }));
  const pads = Array.from({ length: scenario.pads }, (_, index) => ({
    id: roster?.pads[index]?.id ?? `p${index + 1}`,
    index,
  }));
  const batteries = overrides.map((own) => (own?.battery ? { ...shared, ...own.battery } : shared));
  const levels = { ...charging, ...(schedule && { schedule }) };
  return zonePlanOf({ robots, pads, charging: levels }, batteries, { drive: driveMs }).plan;
}

export function capacityOf(zones: readonly Scenario[]): ZoneCapacity[] {
  return zones.map((scenario) => {
    const plan = fleetPlanFor(scenario);
    const [verdict, ...reasons] = verdictTexts(plan);
    if (scenario.jobs) reasons.push('that estimate assumes that robots always have work');
    return {
      zone: zones.length > 1 ? scenario.zone! : null,
      isEnough: plan.isEnough,
      fewestPads: plan.fewestPads,
      verdict: `${zones.length > 1 ? `in zone ${scenario.zone}, ` : ''}${verdict}`,
      reasons,
    };
  });
}
