/** How a scenario's fleet settings reach the roles and bodies of a run. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { mixScenario } from '../../../sim/campaign/mix.ts';
import { faultsOf } from '../../../sim/faults/faults.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { Run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { scenarioText } from '../../../sim/scenario/write.ts';
import { robotBodyOf } from '../../../sim/world/body.ts';
import type { Observer } from '../../../sim/world/observer.ts';
import { inCampaign } from '../../support/campaign.ts';

function runOf(scenario: string | Scenario, observer: Observer = {}) {
  const parsed = typeof scenario === 'string' ? parseScenario(scenario, 'test') : scenario;
  const run = new Run(parsed, { crypto: nodeCrypto, observe: () => [observer] });
  return { run, swarm: run.zones[0]!.swarm };
}

test('each robot gets the schedule by its own wall clock, again after a restart', () => {
  const fed: string[] = [];
  const { run } = runOf(
    `{ robots: 2, for: 3m, starts: "tue 03:00",
       charging: { schedule: [{ from: "04:00", to: "05:00", days: [tue], chargeTo: 100 }] },
       script: [{ at: 10s, step-wall-clock: r2, by: 30m }, { at: 70s, crash: r1, for: 5s }] }`,
    {
      onStart({ name, role, schedule }) {
        const step = role!.step.bind(role);
        role!.step = (input, nowMs) => {
          const second = Math.round(schedule.nowMs / 1000);
          if (input.type === 'levels') fed.push(`${name} ${second} ${input.levels?.chargeTo}`);
          return step(input, nowMs);
        };
      },
    },
  );
  run.advance();
  const of = (name: string) => fed.filter((line) => line.startsWith(name));
  expect(of('r1')).toEqual(['r1 0 undefined', 'r1 60 100', 'r1 75 100', 'r1 120 undefined']);
  expect(of('r2')).toEqual(['r2 0 undefined', 'r2 10 undefined', 'r2 30 100', 'r2 90 undefined']);
});

test('a robot charges to its own level, and takes its own time to leave', () => {
  const left = new Map<string, number>();
  const leaveMs = new Map<string, number>();
  const { run } = runOf(
    '{ robots: 2, for: 2m, leave: 12s, fleet: [{ robot: r2, charging: { chargeTo: 70 }, leave: 30s }] }',
    {
      onReport({ name, nowMs }, { place, batteryPercent }) {
        if (place === 'leaving' && !left.has(name)) {
          left.set(name, batteryPercent!);
          leaveMs.set(name, -nowMs);
        } else if (place === 'away' && leaveMs.get(name)! < 0)
          leaveMs.set(name, Math.round(leaveMs.get(name)! + nowMs));
      },
    },
  );
  run.advance();
  expect(run.failure).toBeNull();
  expect(Object.fromEntries(left)).toEqual({ r1: 90, r2: 70 });
  expect(Object.fromEntries(leaveMs)).toEqual({ r1: 200, r2: 500 });
});

test.each([
  [0, 'S9'],
  [1, undefined],
])('a robot that fits only p2 and is sent to pad index %i violates %s', (pad, promise) => {
  const { run, swarm } = runOf(
    '{ robots: 1, pads: 2, speed: 1, bodies: { work: 100h }, fleet: [{ robot: r1, pads: [p2] }] }',
  );
  run.advance(1000);
  const host = swarm.robots[0]!;
  // A frozen role cannot call the body back.
  host.freeze();
  robotBodyOf(host)!.command({ do: 'approach', pad });
  run.advance(32_000);
  expect([host.body!.onPad, run.failure?.promise]).toEqual([pad, promise]);
});

inCampaign(() => {
  test('a roster with its own ids and mixed guards survives faults', () => {
    const roster = {
      robots: ['alpha', 'pony', 'wasp'].map((id, at) => ({ id, rank: at + 1 })),
      pads: [
        { id: 'shed', guard: 'robots' },
        { id: 'dock', guard: 'controller' },
      ],
    } as const;
    const faults = faultsOf(['all', 'no-contact-sensor', 'upkeep']);
    const pads = new Set<number | null>();
    const { run, swarm } = runOf(
      scenarioWith({
        robots: 3,
        pads: 2,
        guard: 'robots',
        roster,
        faults,
        speed: 300,
        forMs: 180_000,
      }),
      { onDock: ({ body }) => pads.add(body!.onPad) },
    );
    run.advance();
    expect(run.failure).toBeNull();
    expect(swarm.processes.map(({ name }) => name)).toEqual(['alpha', 'pony', 'wasp', 'dock']);
    expect(pads).toEqual(new Set([0, 1]));
  });
});

inCampaign(() => {
  test('every mix of the charging rules is a valid scenario file', () => {
    const base = scenarioWith({ faults: faultsOf(['all', 'charging-rules']) });
    const mixes = Array.from({ length: 100 }, (_, seed) => mixScenario(base, seed, new Set()));
    for (const mix of mixes) expect(parseScenario(scenarioText(mix), 'mix')).toEqual(mix);
    const text = mixes.map((mix) => scenarioText(mix)).join('');
    for (const part of [
      'topUpBelow',
      'schedule',
      'pads: [',
      'work: 0s',
      'idle: 0s',
      'need',
      'shift',
    ])
      expect(text).toContain(part);
  });
});

const recording = (followsVoltage: boolean) =>
  `recording: { charges: [[[0, 0, 0], [3600, 100, 100]]], discharges: [[[0, 100, 100], [7200, 0, 0]]], followsVoltage: ${followsVoltage} }`;
const MEASURED = 'battery: { gauge: voltage, charge: 1h, measured: true }';

// biome-ignore format: one case per line
test.each([
  ['an unmeasured battery', 'battery: { gauge: voltage, charge: 1h }', undefined],
  ['a measured battery', MEASURED, { gauge: 'voltage', chargeMs: 60_000 }],
  ['its own fuel gauge', `${MEASURED}, fleet: [{ robot: r1, battery: { gauge: fuel } }]`, { gauge: 'fuel', chargeMs: 60_000 }],
  ['a recorded voltage', `battery: { ${recording(true)}, measured: true }`, { gauge: 'voltage', chargeMs: 60_000 }],
  ['a recorded fuel gauge', `battery: { ${recording(false)}, measured: true }`, { gauge: 'fuel', chargeMs: 60_000 }],
  ['a wrong time', `${MEASURED}, charging: { battery: { chargeMs: 42000 } }`, { gauge: 'voltage', chargeMs: 42_000 }],
  ['its own statement', 'fleet: [{ robot: r1, charging: { battery: { gauge: fuel } } }]', { gauge: 'fuel' }],
])('a robot with %s gets the stated values, also from a rewritten file', (_, settings, stated) => {
  const scenario = parseScenario(`{ speed: 60, bodies: { drive: 1m }, ${settings} }`, 'test');
  for (const one of [scenario, scenarioText(scenario)])
    expect(runOf(one).swarm.robots[0]!.charging.battery).toEqual(stated);
});
