/** The changes that may improve a poor outcome, as options of `roost sim`. */
import type { Spans, ZoneHistory } from '../../../sim/history/index.ts';
import type { Scenario } from '../../../sim/index.ts';
import { timingNumbers } from '../../../sim/scenario/index.ts';
import { formatDuration } from '../../../src/common/format.ts';
import { allRobots } from '../../../src/protocol/index.ts';
import { WIFI_TIMING, withDockedLease } from '../../../src/radio/timing.ts';
import { RECOMMENDED_CHARGING } from '../../../src/roles/charging/index.ts';
import { fleetPlanFor } from '../capacity.ts';
import { measure, type Problem } from './problems.ts';

export interface Change {
  readonly text: string;
  readonly pads?: number;
  readonly set?: readonly string[];
}

export interface Remedy {
  readonly cause: Problem['cause'];
  /** What the remedy changes, for the list of what was tried. */
  readonly name: string;
  /** Ever larger changes of the same kind. */
  readonly steps: readonly Change[];
}

export interface Subject {
  readonly scenario: Scenario;
  /** --work, a log or a swarm file defines the battery. Otherwise new levels would change its size. */
  readonly hasFixedBattery: boolean;
  readonly history: ZoneHistory;
  /** The setting `radio` of a swarm file, as written. */
  readonly radio: unknown;
}

/** In order of preference: settings come before hardware. */
export function remediesFor(subject: Subject): Remedy[] {
  const { scenario, hasFixedBattery, history } = subject;
  const levelsMatter = !isSaturated(history) || measure(history).critical > 0;
  const approach = measure(history).tripsTimedOut > 0 ? approachTimeout(scenario) : null;
  const remedies: Remedy[] = [
    { cause: 'network', name: 'longer leases', steps: longerLeases(scenario) },
    { cause: 'network', name: 'a second link', steps: secondLink(subject) },
    {
      cause: 'capacity',
      name: 'a longer approachMs',
      steps: approach ? [setting(approach, 'so that robots have time to reach a pad')] : [],
    },
    { cause: 'capacity', name: 'top-ups', steps: levelsMatter ? topUps(scenario) : [] },
    {
      cause: 'capacity',
      name: 'a higher requestBelow',
      steps: levelsMatter && hasFixedBattery ? earlierRequests(scenario, approach) : [],
    },
    { cause: 'capacity', name: 'robots that fit every pad', steps: fitAllPads(scenario) },
    { cause: 'capacity', name: 'more pads', steps: morePads(scenario) },
  ];
  return remedies.filter(({ steps }) => steps.length > 0);
}

const SATURATED_SHARE = 0.97;

/** Pads that are always in use deliver the same charge at any levels. */
function isSaturated({ pads, endMs }: ZoneHistory): boolean {
  const lengthOf = (spans: Spans) => spans.reduce((sum, [fromMs, toMs]) => sum + toMs - fromMs, 0);
  return pads.every(
    ({ charging, reserved }) => lengthOf([...charging, ...reserved]) >= SATURATED_SHARE * endMs,
  );
}

function setting(values: Readonly<Record<string, number>>, purpose: string): Change {
  const entries = Object.entries(values);
  return {
    text: `set ${entries.map(([path, value]) => `${path} to ${value}`).join(' and ')}, ${purpose}`,
    set: entries.map(([path, value]) => `${path}=${value}`),
  };
}

/** A robot renews its lease after a third of it, and needs time to leave before it ends. */
const OUTAGES_PER_LEASE = 3;

function longerLeases(scenario: Scenario): Change[] {
  const timing = withDockedLease(timingNumbers(scenario), scenario.speed);
  const outageMs = scenario.stalls?.maxMs ?? 0;
  const neededMs = Math.max(
    WIFI_TIMING.leaseMs,
    OUTAGES_PER_LEASE * outageMs + (scenario.leaveMs ?? 0),
  );
  const leaseMs = 10_000 * Math.ceil(neededMs / 10_000);
  const usualMs = withDockedLease(WIFI_TIMING).dockedLeaseMs;
  const dockedLeaseMs = Math.max(leaseMs, usualMs);
  const values = {
    ...(timing.leaseMs < leaseMs && { 'timing.leaseMs': leaseMs }),
    ...(timing.dockedLeaseMs < dockedLeaseMs && { 'timing.dockedLeaseMs': dockedLeaseMs }),
  };
  if (Object.keys(values).length === 0) return [];
  const blockedMs = Math.max(dockedLeaseMs, timing.dockedLeaseMs);
  const price = `a crashed robot then blocks its pad for up to ${formatDuration(blockedMs)}`;
  return [setting(values, `so that leases outlast the outages (${price})`)];
}

function secondLink({ scenario, radio }: Subject): Change[] {
  if (scenario.links?.length) return [];
  const text = 'add a second link on a separate network to the radio setting';
  if (radio === undefined) return [{ text, set: [`links=[${scenario.stalls ? 'wifi' : 'lan'}]`] }];
  const links = [radio, { mqtt: 'mqtt://second-broker' }].flat();
  return [{ text, set: [`radio=${JSON.stringify(links)}`] }];
}

function topUps({ charging }: Scenario): Change[] {
  const { requestBelow, topUpBelow = requestBelow, chargeTo } = charging;
  const usual = RECOMMENDED_CHARGING.topUpBelow;
  const level =
    usual >= requestBelow + 10 && usual <= chargeTo - 10
      ? usual
      : Math.round((requestBelow + chargeTo) / 2);
  if (level < topUpBelow + 5) return [];
  return [setting({ 'charging.topUpBelow': level }, 'so that robots top up while a pad is free')];
}

/** Twice the drive. Null if the timeout is that long already. */
function approachTimeout({ bodies, charging, speed }: Scenario): Record<string, number> | null {
  const approachMs = Math.ceil((2 * (bodies?.driveMs ?? 0)) / speed);
  return approachMs > (charging.approachMs ?? 0) ? { 'charging.approachMs': approachMs } : null;
}

/** Asking earlier is of no use while trips time out, so `approach` is part of each step. */
function earlierRequests(
  { charging }: Scenario,
  approach: Record<string, number> | null,
): Change[] {
  const { requestBelow, topUpBelow, chargeTo } = charging;
  return [15, 30, 45]
    .map((more) => requestBelow + more)
    .filter((level) => level <= chargeTo - 20)
    .map((level) => {
      // The top-up level must stay above the request level.
      const topUp = topUpBelow !== undefined &&
        topUpBelow <= level && { 'charging.topUpBelow': level + 10 };
      const values = { 'charging.requestBelow': level, ...topUp, ...approach };
      return setting(values, 'so that robots request a pad earlier');
    });
}

function fitAllPads({ roster, fleet = {}, pads: count }: Scenario): Change[] {
  if (!roster) return [];
  const pads = roster.pads.filter(({ corridor }) => !corridor).map(({ id }) => id);
  const ids = allRobots(roster)
    .filter((_, position) => (fleet[`r${position + 1}`]?.pads?.length ?? count) < count)
    .map(({ id }) => id);
  if (ids.length === 0) return [];
  const who = ids.length > 4 ? `${ids.length} robots` : ids.join(', ');
  return [
    {
      text: `make ${who} fit every pad, and remove the pads setting from ${ids.length === 1 ? 'its entry' : 'their entries'}`,
      set: ids.map((id) => `robots.${id}.pads=${JSON.stringify(pads)}`),
    },
  ];
}

/** As many as `roost plan` advises. An added pad fits every robot, unlike some unused ones. */
function morePads(scenario: Scenario): Change[] {
  const missing = fleetPlanFor(scenario).groups.reduce(
    (sum, { pads, fewestPads }) => sum + Math.max(0, (fewestPads ?? pads) - pads),
    0,
  );
  const pads = scenario.pads + missing;
  return missing === 0 ? [] : [{ text: `use ${pads} pads instead of ${scenario.pads}`, pads }];
}
