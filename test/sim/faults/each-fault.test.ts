/** Each kind of fault does something to a swarm, on every radio for which it is made. */
import { expect, test } from 'vitest';
import { CALM } from '../../../sim/air/impairments.ts';
import { FAULT_NAMES, FAULTS, type FaultName } from '../../../sim/faults/faults.ts';
import { FaultInjector } from '../../../sim/faults/injector.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { withDrawnFaults } from '../../../sim/scenario/everything.ts';
import { withRandomBatteries } from '../../../sim/scenario/random-batteries.ts';
import type { RadioName } from '../../../sim/scenario/scenario.ts';
import { GAUGES } from '../../../sim/world/battery-kinds.ts';
import { TraceDigest } from '../../../sim/world/digest.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import type { SwarmOptions } from '../../../sim/world/swarm-options.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import { timingOf } from '../../../src/radio/timing.ts';
import { makeStage } from '../stage.ts';

const INJECTIONS = 30;

/** A summary of the run after each round of these faults, which are never healed. */
function* tracesUnder(
  faults: readonly FaultName[],
  radio: RadioName,
  more: Partial<SwarmOptions>,
): Generator<string> {
  const timing = timingOf(radio, { robots: 5, passive: false, relayed: false });
  const stage = makeStage({
    seed: 5,
    radio: RADIO_PROFILES[radio],
    timing,
    drift: timing.drift,
    speed: radio === 'lan' ? 600 : 60,
    ...more,
  });
  const { swarm, schedule } = stage;
  const digest = new TraceDigest(schedule);
  swarm.observers.push(digest);
  const injector = new FaultInjector(swarm, { records: true, clearAir: CALM, log: null });
  for (const fault of faults) {
    // A stream for each, so that one kind occurs alike with and without the others.
    const scene = injector.contextFor(new RandomStream(5, fault));
    for (let injection = 1; injection <= INJECTIONS; injection += 1)
      schedule.at(injection * 7 * timing.beatMs, () => FAULTS[fault].trigger(scene));
  }
  for (let round = 1; round <= INJECTIONS; round += 1) {
    schedule.run((round + 1) * 7 * timing.beatMs);
    // A duplicate frame is dropped, so it changes only the count.
    yield `${digest.text}, ${swarm.deliveries} heard`;
  }
}

/** The runs without the fault under test, which many tests share. Each advances only on demand. */
const controls = new Map<string, { run: Generator<string>; traces: string[] }>();

/** Whether adding `fault` to `others` changes the run. Stops at the first difference. */
function hasEffect(
  fault: FaultName,
  {
    others = [],
    radio = 'lan',
    more = {},
  }: { others?: FaultName[]; radio?: RadioName; more?: Partial<SwarmOptions> } = {},
): boolean {
  const key = JSON.stringify([others, radio, more]);
  const control = controls.get(key) ?? { run: tracesUnder(others, radio, more), traces: [] };
  controls.set(key, control);
  let round = 0;
  for (const trace of tracesUnder([...others, fault], radio, more)) {
    control.traces[round] ??= control.run.next().value;
    if (trace !== control.traces[round]) return true;
    round += 1;
  }
  return false;
}

/** These have no effect on a calm swarm on a network, so each has a separate test. */
const APART: readonly FaultName[] = [
  'duty-cycle',
  'power-loss',
  'travel',
  'no-contact-sensor',
  'charging-rules',
  'batteries',
  'disks',
  'everything',
];

test.each(FAULT_NAMES.filter((fault) => !APART.includes(fault)))('%s changes the run', (fault) => {
  expect(hasEffect(fault)).toBe(true);
});

test('everything draws every tolerated fault for some seed, and keeps the given hardware', () => {
  const scenario = scenarioWith({ faults: ['everything'], padSensors: true });
  const mixes = Array.from({ length: 100 }, (_, seed) =>
    withDrawnFaults({ ...scenario, guard: seed % 2 ? 'hub' : 'controller' }, seed),
  );
  const drawn = mixes.flatMap(({ faults }) => faults);
  expect(FAULT_NAMES.filter((name) => !drawn.includes(name))).toEqual([
    'drift-beyond',
    'everything',
  ]);
  expect(new Set(mixes.map(({ padSensors }) => padSensors))).toEqual(new Set([true]));
  expect(new Set(mixes.map(({ padRelays }) => padRelays)).size).toBe(2);
});

test('batteries gives each robot its own battery, and keeps the given properties', () => {
  const scenario = scenarioWith({ robots: 20, faults: ['batteries'], battery: { sensor: true } });
  const kinds = Object.values(withRandomBatteries(scenario).fleet!).map(({ battery }) => battery!);
  expect(new Set(kinds.map(({ gauge }) => gauge))).toEqual(new Set(GAUGES));
  expect(kinds.filter(({ sensor }) => !sensor)).toEqual([]);
});

test('travel changes a run with visitors', () => {
  expect(hasEffect('travel', { more: { visitors: 2 } })).toBe(true);
});

test('charging-rules changes a run with a schedule and an idle pad', () => {
  const more = { robots: 2, schedule: [{ from: '00:00', to: '12:00', chargeTo: 100 }] };
  expect(hasEffect('charging-rules', { more })).toBe(true);
});

test.each(['power-loss', 'disks'] as const)(
  '%s changes a run in which crashes cause writes',
  (fault) => {
    expect(hasEffect(fault, { others: ['crash'] })).toBe(true);
  },
);

test('no-contact-sensor changes a run in which robots stop on the pad', () => {
  expect(hasEffect('no-contact-sensor', { others: ['crash', 'freeze'] })).toBe(true);
});

test('duty-cycle changes a run only on a radio with a legal limit', () => {
  expect(hasEffect('duty-cycle', { radio: 'hc12' })).toBe(true);
  expect(hasEffect('duty-cycle')).toBe(false);
});
