/** The late person of docs/inside/simulator.md, "Programs and people". */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { run } from '../../../sim/run/run.ts';
import type { Observer } from '../../../sim/world/observer.ts';

/** The person comes 12 to 600 s of body time after an alarm. */
function play(events: readonly object[], settings = {}) {
  const file = {
    robots: 2,
    speed: 10,
    timing: 'wifi',
    for: '2m',
    padSensors: false,
    padRelays: false,
    program: { sensors: ['contacts'] },
    help: '10m',
    ...settings,
    script: [{ at: '1s', 'set-batteries': 'all', to: 70 }, ...events],
  };
  const releases: (string | undefined)[] = [];
  const docked: string[] = [];
  const observer: Observer = {
    onCommand: (host, _verb, _pad, moved) => !host.isRobot && releases.push(moved),
    onDock: ({ name }) => docked.push(name),
  };
  const scenario = parseScenario(JSON.stringify(file), 'help.yaml');
  const result = run(scenario, { crypto: nodeCrypto, observe: () => [observer] });
  expect(result.failure).toBeNull();
  return { ...result, releases, docked };
}

const CHARGES = { at: '10s', 'charge-robot': 'r1' };
const NEXT = { at: '20s', 'charge-robot': 'r2' };

test('a robot that dies on the pad is carried away, with one press that names it', () => {
  const { releases, docked, outcomes } = play([CHARGES, { at: '19s', 'switch-off': 'r1' }, NEXT]);
  expect([releases, docked, outcomes.sentToOccupiedPad]).toEqual([['r1'], ['r1', 'r2'], 0]);
});

test.each([
  [['contacts'], ['r1']],
  [['lane'], []],
])(
  'a robot with the sensors %j that is jammed at work needs the presses %j',
  (sensors, presses) => {
    const events = [{ at: '5s', jam: 'r1' }, CHARGES, NEXT, { at: '30s', 'release-robot': 'r1' }];
    const { releases, docked, outcomes } = play(events, { program: { sensors } });
    expect([releases, docked]).toEqual([presses, ['r2']]);
    // The pad is empty and wanted from 20 s until r1 is released, or until the press.
    expect(outcomes.longestClosedPadMs).toBeGreaterThan(9000);
    expect(outcomes.closedPadMs! > 11_000).toBe(presses.length > 0);
  },
);

test.each([
  ['comes late', {}],
  ['watches a terminal', { help: undefined }],
])('a person who %s reopens a corridor in which a robot has died', (_, person) => {
  const stop = [
    { at: '12.5s', 'switch-off': 'r1' },
    NEXT,
    ...('help' in person ? [{ at: '50s', carry: 'r1' }] : []),
  ];
  const { releases, docked } = play([CHARGES, ...stop], { pads: 2, corridors: 1, ...person });
  expect([[...new Set(releases)], docked]).toEqual([['r1'], ['r2']]);
});

test('a robot that is woken in vain keeps the others away until it is declared moved', () => {
  const events = [
    { at: '5s', 'switch-off': 'r1' },
    { at: '6s', carry: 'r1', pad: 'p1' },
    { at: '7s', 'charge-pad': 'p1', for: '5s' },
    { at: '15s', crash: 'p1', for: '1s' },
  ];
  const { releases, docked, outcomes } = play([...events, NEXT], { for: '3m' });
  expect([releases.at(-1), docked, outcomes.sentToOccupiedPad]).toEqual(['r1', ['r1', 'r2'], 0]);
});

test('a robot that cannot dock is put on the free pad', () => {
  const { docked } = play([{ at: '5s', misalign: 'r1' }, CHARGES], { for: '8m' });
  expect(docked[0]).toBe('r1');
});

test('all approaches toward one robot that was put on the pad are one situation', () => {
  const events = [{ at: '5s', 'switch-off': 'r1' }, { at: '6s', carry: 'r1', pad: 'p1' }, NEXT];
  const { exceptions, situations } = play(events, { for: '1m' });
  expect(exceptions['placed-or-released']).toBeGreaterThan(1);
  expect(situations['placed-or-released']).toBe(1);
});
