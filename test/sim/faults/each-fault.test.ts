/** Each kind of fault does something to a swarm, on every radio for which it is made. */
import { expect, test } from 'vitest';
import { CALM } from '../../../sim/air/weather.ts';
import { FAULT_NAMES, FAULTS, type FaultName } from '../../../sim/faults/faults.ts';
import { FaultInjector } from '../../../sim/faults/injector.ts';
import type { RadioName } from '../../../sim/scenario/scenario.ts';
import { Chance } from '../../../sim/world/chance.ts';
import { TraceDigest } from '../../../sim/world/digest.ts';
import type { SwarmOptions } from '../../../sim/world/swarm-options.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import { timingOf } from '../../../src/radio/timing.ts';
import { makeStage } from '../stage.ts';

const STRIKES_COUNT = 30;

/** What a swarm did and heard under these kinds of faults; nothing heals it. */
function deedsUnder(
  faults: readonly FaultName[],
  radio: RadioName = 'lan',
  more: Partial<SwarmOptions> = {},
): string {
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
    // A stream for each, so that one kind strikes alike with and without the others.
    const scene = injector.contextFor(new Chance(5, fault));
    for (let strike = 1; strike <= STRIKES_COUNT; strike += 1)
      schedule.at(strike * 7 * timing.beatMs, () => FAULTS[fault].trigger(scene));
  }
  schedule.run((STRIKES_COUNT + 1) * 7 * timing.beatMs);
  // A frame that came twice is noticed and dropped: it changes nothing but the count.
  return `${digest.text}, ${swarm.deliveries} heard`;
}

/** Tested with others than a calm swarm on a network. */
const APART: readonly FaultName[] = [
  'duty-cycle',
  'power-loss',
  'travel',
  'no-contact-sensor',
  'charging-rules',
];

test.each(FAULT_NAMES.filter((fault) => !APART.includes(fault)))('%s', (fault) => {
  expect(deedsUnder([fault])).not.toBe(deedsUnder([]));
});

test('travel, where there are visitors', () => {
  const more = { visitors: 2 };
  expect(deedsUnder(['travel'], 'lan', more)).not.toBe(deedsUnder([], 'lan', more));
});

test('charging-rules, where there is a schedule and the pad has time for it', () => {
  const more = { robots: 2, schedule: [{ from: '00:00', to: '12:00', chargeTo: 100 }] };
  expect(deedsUnder(['charging-rules'], 'lan', more)).not.toBe(deedsUnder([], 'lan', more));
});

test('power-loss, where something is written: beside crashes', () => {
  expect(deedsUnder(['crash', 'power-loss'])).not.toBe(deedsUnder(['crash']));
});

test('no-contact-sensor, where robots stop on the pad', () => {
  expect(deedsUnder(['crash', 'freeze', 'no-contact-sensor'])).not.toBe(
    deedsUnder(['crash', 'freeze']),
  );
});

test('duty-cycle, where the law gives a radio a share of the time', () => {
  expect(deedsUnder(['duty-cycle'], 'hc12')).not.toBe(deedsUnder([], 'hc12'));
  // A cable knows no such law.
  expect(deedsUnder(['duty-cycle'])).toBe(deedsUnder([]));
});
