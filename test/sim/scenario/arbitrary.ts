/** Scenarios of every kind that make sense, for property tests. */

import * as fc from 'fast-check';
import {
  EVENT_NAMES,
  FAULT_NAMES,
  faultsOf,
  isFrameFault,
  isFrameFaultName,
  type ScenarioEvent,
} from '../../../sim/faults/faults.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import {
  GUARANTEE_NAMES,
  LIMITS,
  type MemberCounts,
  memberIds,
  type Scenario,
} from '../../../sim/scenario/scenario.ts';
import {
  validateLinks,
  validateScriptMembers,
  validateScriptOrder,
} from '../../../sim/scenario/validation.ts';
import { PAUSE_SIGNALS } from '../../../sim/world/defects.ts';
import type { RobotOverrides } from '../../../sim/world/fleet.ts';
import { LAN_TIMING, TIMING_PROFILES } from '../../../src/radio/timing.ts';
import { POLICY_NAMES } from '../../../src/roles/charging/policy.ts';
import { MINUTES_PER_WEEK, WEEKDAYS } from '../../../src/roles/charging/schedule.ts';

function between(min: number, max: number): fc.Arbitrary<number> {
  // -0 and 0 are one number to YAML.
  return fc.double({ min, max, noNaN: true }).map((number) => number + 0);
}

const share = between(0, 1);
/** From the least positive number on: no time is too short to be written. */
const spanMs = fc.oneof(between(Number.MIN_VALUE, 1e9), fc.integer({ min: 1, max: 10_000_000 }));
const afterMs = fc.oneof(fc.constant(0), spanMs);
const forMs = fc.option(spanMs);

function anyEvent(members: MemberCounts, atMs: number): fc.Arbitrary<ScenarioEvent> {
  const ids = memberIds(members);
  const member = fc.constantFrom(...ids);
  const robot = fc.constantFrom(...ids.filter((id) => id.startsWith('r')));
  // Where pads have no controllers there is none to break, and what names one is left out (`sensible`).
  const pad = fc.constantFrom('p1', ...ids.filter((id) => id.startsWith('p')));
  const frame = fc
    .tuple(member, fc.integer({ min: 1, max: 2 ** 32 }), fc.nat())
    .map((parts) => parts.join('/'));
  const at = fc.constant(atMs);
  const link = fc.constant(1);
  const ofBody = { atMs: at, member: robot };
  const one = <Do extends string>(...verbs: Do[]) => fc.constantFrom(...verbs);
  return fc.oneof(
    fc.record({ do: one('crash'), atMs: at, member, forMs, torn: fc.boolean() }),
    fc.record({ do: one('lose-disk', 'freeze', 'mute', 'restore'), atMs: at, member, forMs }),
    fc.record({ do: one('lose-gauge', 'switch-off'), atMs: at, member: robot, forMs }),
    fc.record({
      do: one('lose-navigation'),
      ...ofBody,
      near: fc.boolean(),
      docks: fc.boolean(),
      forMs,
    }),
    fc.record({
      do: one('misalign', 'freeze-gauge', 'blank-gauge', 'drive-fault', 'jam'),
      ...ofBody,
      forMs,
    }),
    fc.record({ do: one('freeze-gauge'), ...ofBody, percent: fc.nat(100), forMs }),
    fc.record({ do: one('slip-off'), ...ofBody, afterMs }),
    fc.record({ do: one('loosen-contacts'), ...ofBody, afterMs, forMs }),
    fc.record({ do: one('stick'), ...ofBody, both: fc.boolean(), forMs }),
    fc.record({ do: one('ignore-leave'), ...ofBody, count: fc.integer({ min: 1, max: 1000 }) }),
    fc.record({ do: one('ignore-stop', 'drive-off'), ...ofBody }),
    fc.record({ do: one('self-dock', 'put-on-pad'), ...ofBody, pad, named: fc.boolean() }),
    fc.record({ do: one('flicker-dock', 'flicker-charging'), ...ofBody, forMs: spanMs }),
    fc.record({
      do: one('offset-gauge', 'jump-gauge'),
      ...ofBody,
      points: fc.integer({ min: -100, max: 100 }),
      forMs,
    }),
    fc.record({ do: one('pause-charge'), ...ofBody, how: one(...PAUSE_SIGNALS), forMs }),
    fc.record({ do: one('release-pad'), atMs: at, pad: fc.constant('p1') }),
    fc.record({ do: one('release-pad'), atMs: at, pad: fc.constant('p1'), moved: robot }),
    fc.record({ do: one('hold-pad', 'drain-pad'), atMs: at, pad: fc.constant('p1'), forMs }),
    fc.record({ do: one('slow-charger'), atMs: at, pad, share: between(0.01, 1), forMs }),
    fc.record({
      do: one('swap-battery'),
      atMs: at,
      robot,
      size: between(0.01, 10),
      percent: fc.integer({ min: 1, max: 100 }),
    }),
    fc.record({ do: one('lead', 'new-program'), atMs: at, robot }),
    fc.record({ do: one('travel'), atMs: at, robot, forMs }),
    fc.record({ do: one('shut-down', 'router-restart', 'pad-coverage'), atMs: at, forMs }),
    fc.record({ do: one('break-pad', 'remove-sensor'), atMs: at, member: pad, forMs }),
    fc.record({ do: one('slow', 'slow-disk'), atMs: at, member, byMs: spanMs, forMs }),
    fc.record({ do: one('link-down'), atMs: at, link, member: fc.option(member), forMs }),
    fc.record({ do: one('link-freeze'), atMs: at, link, forMs }),
    fc.record({ do: one('slow-air'), atMs: at, byMs: spanMs, forMs }),
    fc.record({ do: one('deafen'), atMs: at, member, to: fc.option(member), forMs }),
    fc.record({
      do: one('partition'),
      atMs: at,
      side: fc.uniqueArray(member, { minLength: 1 }),
      forMs,
    }),
    fc.record({ do: one('weather'), atMs: at, weather, forMs }),
    fc.record({
      do: one('replay'),
      atMs: at,
      recorded: fc.oneof(member, frame),
      to: fc.oneof(member, fc.constant('all')),
      count: fc.integer({ min: 1, max: LIMITS.replays }),
    }),
    fc.record({ do: one('drift'), atMs: at, member, rate: between(-LIMITS.drift, LIMITS.drift) }),
    fc.record({ do: one('step'), atMs: at, member, byMs: between(-1e9, 1e9) }),
    fc.record({ do: one('step-wall-clock'), atMs: at, robot, byMs: between(-1e9, 1e9) }),
    fc.record({ do: one('exhaust', 'back-up'), atMs: at, member }),
    fc.record({ do: one('miss-dock', 'die-on-pad'), atMs: at, robot }),
    fc.record({
      do: one('change-members'),
      atMs: at,
      robot,
      how: fc.constantFrom('add', 'remove', 'replace', 'rank'),
      rank: fc.option(fc.nat(1000)),
    }),
    fc.record({
      do: one('repair'),
      atMs: at,
      robot,
      how: fc.constantFrom('add', 'remove', 'replace', 'rank'),
      by: robot,
    }),
    fc.record({ do: one('reconcile'), atMs: at, robot }),
    fc.record({ do: one('heal', 'settle'), atMs: at }),
    fc.record({
      do: one(...EVENT_NAMES.filter(isFrameFaultName)),
      frame,
      to: member,
      copy: fc.integer({ min: 1, max: 9 }),
    }),
  );
}

const weather = fc
  .record({
    loss: share,
    duplication: share,
    late: share,
    lateMs: fc.oneof(fc.constant(0), spanMs),
    flips: share,
    cuts: share,
    merges: share,
    burst: fc.option(fc.record({ begin: share, end: share, loss: share })),
  })
  // What is late is late by something.
  .map((drawn) => ({ ...drawn, late: drawn.lateMs === 0 ? 0 : drawn.late }));

const hours = fc.record(
  {
    from: fc.constantFrom('00:00', '4:30', '22:00'),
    to: fc.constantFrom('06:00', '24:00'),
    days: fc.subarray([...WEEKDAYS], { minLength: 1 }),
  },
  { requiredKeys: ['from', 'to'] },
);

/** Short enough for every lease. */
const leaveMs = between(1, 500);

const jobs = fc.record(
  {
    jobMs: fc.oneof(fc.constant(0), spanMs),
    idleMs: fc.oneof(fc.constant(0), spanMs),
    reports: fc.boolean(),
    shift: hours,
    needPercent: between(0, 100),
  },
  { requiredKeys: ['jobMs', 'idleMs', 'reports'] },
);

function overrides({ pads }: MemberCounts): fc.Arbitrary<RobotOverrides> {
  const charging = fc.record({ topUpBelow: between(1, 61), chargeTo: between(61, 100) });
  const fitting = fc.uniqueArray(fc.nat(pads - 1), { minLength: 1 });
  return fc.record({ charging, pads: fitting, leaveMs, jobs }, { requiredKeys: [] });
}

const members: fc.Arbitrary<MemberCounts> = fc.record({
  robots: fc.integer({ min: 2, max: LIMITS.robots }),
  pads: fc.integer({ min: 1, max: LIMITS.pads }),
  guard: fc.constantFrom('controller', 'robots'),
  anonymous: fc.boolean(),
});

/** Leaves out what cannot happen after what stands before it. */
function sensible(
  script: readonly ScenarioEvent[],
  among: MemberCounts,
  forMs: number,
): ScenarioEvent[] {
  const kept: ScenarioEvent[] = [];
  for (const next of script) {
    const longer = [...kept, next];
    const found = [
      ...validateScriptOrder(longer, among, forMs),
      ...validateScriptMembers(longer, among),
    ];
    if (found.length === 0) kept.push(next);
  }
  return kept;
}

function timeOf(next: ScenarioEvent): number {
  return isFrameFault(next) ? 0 : next.atMs;
}

function parts(among: MemberCounts): fc.Arbitrary<Partial<Scenario>> {
  const member = fc.constantFrom(...memberIds(among));
  const script = fc
    .array(
      fc.oneof(between(0, 600_000), fc.nat(600_000)).chain((at) => anyEvent(among, at)),
      {
        maxLength: 12,
      },
    )
    .map((drawn) => drawn.sort((a, b) => timeOf(a) - timeOf(b)));
  return fc
    .record(
      {
        seed: fc.integer({ min: 0, max: LIMITS.seed }),
        radio: fc.constantFrom(...TIMING_PROFILES),
        links: fc.array(fc.constantFrom('lan', 'wifi'), { maxLength: 3 }),
        timing: fc.oneof(
          fc.constantFrom(...TIMING_PROFILES),
          between(3000, 1e9).map((leaseMs) => ({ ...LAN_TIMING, leaseMs })),
          fc.integer({ min: LAN_TIMING.leaseMs, max: 1e9 }).map((dockedLeaseMs) => ({
            ...LAN_TIMING,
            dockedLeaseMs,
          })),
        ),
        stalls: fc.option(
          fc.tuple(spanMs, spanMs, between(2e9, 3e9)).map(([one, other, everyMs]) => ({
            everyMs,
            minMs: Math.min(one, other),
            maxMs: Math.max(one, other),
          })),
        ),
        zones: fc.integer({ min: 1, max: LIMITS.zones }),
        forMs: spanMs,
        speed: between(1, LIMITS.speed),
        drift: between(0, LIMITS.drift),
        bodies: fc.option(
          fc.record(
            {
              workMs: spanMs,
              chargeMs: spanMs,
              driveMs: spanMs,
              nearMs: spanMs,
              restShare: share,
              differ: share,
            },
            { requiredKeys: ['workMs', 'chargeMs', 'driveMs', 'restShare', 'differ'] },
          ),
        ),
        charging: fc
          .tuple(
            fc.oneof(fc.constant(0), between(1, 30)),
            between(31, 60),
            between(61, 100),
            fc.option(fc.constantFrom(...POLICY_NAMES)),
          )
          .map(([criticalBelow, requestBelow, chargeTo, policy]) => ({
            requestBelow,
            chargeTo,
            criticalBelow,
            ...(policy === null ? {} : { policy }),
          })),
        startMinute: fc.nat(MINUTES_PER_WEEK - 1),
        schedule: fc.array(hours.map((window) => ({ ...window, chargeTo: 100 }))),
        leaveMs,
        jobs,
        fleet: fc.dictionary(fc.constantFrom('r1', 'r2'), overrides(among), { minKeys: 1 }),
        maxOvertakes: fc.integer({ min: 0, max: LIMITS.overtakes }),
        faults: fc.subarray([...FAULT_NAMES, 'all' as const]).map(faultsOf),
        hidden: fc.array(fc.uniqueArray(member, { minLength: 2 }), { maxLength: 3 }),
        gains: fc.array(fc.record({ from: member, to: member, gainDb: between(-200, 200) }), {
          maxLength: 4,
        }),
        script,
        expect: fc.option(fc.record({ promise: fc.constantFrom(...GUARANTEE_NAMES) })),
      },
      { requiredKeys: [] },
    )
    .map((drawn) => ({ ...among, ...drawn }));
}

export const scenarios: fc.Arbitrary<Scenario> = members
  .chain((among) => parts(among))
  .map((drawn) => {
    const scenario = scenarioWith(drawn);
    const { gains, hidden, zones } = scenario;
    const script = sensible(scenario.script, scenario, scenario.forMs);
    return {
      ...scenario,
      // Who draws a place is nobody whom a person could add, or who has a place elsewhere.
      anonymous: scenario.anonymous && scenario.late + scenario.visitors === 0,
      stalls: scenario.radio === 'wifi' ? scenario.stalls : null,
      gains: validateLinks({ gains, hidden }, scenario).length === 0 ? gains : [],
      zones: script.length === 0 ? zones : 1,
      script,
    };
  });
