/** A robot that loses its navigation at a pad, judged by its true position and charge. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { parseScenario } from '../../sim/file/read.ts';
import { Run } from '../../sim/run/run.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Observer } from '../../sim/world/observer.ts';
import { sampled } from '../support/campaign.ts';

/** At the default speed, a second is a minute for the batteries. */
const NIGHT_MS = 600_000;
/** r1 drives to a pad from 3 s to 7 s, and charges until 35 s. Unpowered, it lasts 300 s. */
const SITE = {
  seed: '1',
  robots: '3',
  for: '1h',
  bodies: '{ drive: 4m, rest: 0.5 }',
};
const ON_PAD = 'at: 15s, lose-navigation: r1';
const IN_FRONT = 'at: 5s, lose-navigation: r1, near: true';
/** The other robots get batteries that last the night. */
const IDLE = ['r2', 'r3'].map((id) => `at: 100ms, swap-battery: ${id}, size: 10`);
const R2_IS_LOW = 'at: 100s, swap-battery: r2, size: 10, to: 34';

function begin(events: readonly string[], settings: Record<string, string> = {}) {
  const script = [
    ...IDLE,
    'at: 100ms, swap-battery: r1, size: 1',
    'at: 3s, swap-battery: r1, size: 1, to: 30',
    ...events,
  ];
  const lines = Object.entries({ ...SITE, ...settings, script: `[{ ${script.join(' }, { ')} }]` });
  const alarms: string[] = [];
  const approaches: string[] = [];
  const levels: number[] = [];
  const observer: Observer = {
    onEvent: ({ name }, event) => event.event === 'alarm' && alarms.push(`${name} ${event.code}`),
    onDrive: ({ name }, command) => command.do === 'approach' && approaches.push(name),
    onReport: (host) =>
      host.name === 'r1' && host.nowMs > 5000 && levels.push(robotBodyOf(host)!.batteryPercent!),
  };
  const scenario = parseScenario(lines.map((line) => line.join(': ')).join('\n'), 'stranded.yaml');
  const run = new Run(scenario, { crypto: nodeCrypto, observe: () => [observer] });
  const { robots } = run.zones[0]!.swarm;
  run.advance(1000);
  const [r1, r2] = robots.map(robotBodyOf);
  const until = (atMs: number): void => {
    run.advance(atMs);
    expect(run.failure).toBeNull();
  };
  const codes = () => robots[0]!.role!.describe().alarms?.map(({ code }) => code) ?? [];
  const repair = () => r1!.setDefects({ navigationLoss: null });
  return { r1: r1!, r2: r2!, alarms, approaches, levels, until, codes, repair };
}

const NO_STANDBY_POWER = { charging: '{ standbyPower: false }' };
const VOLTAGE = { fleet: '[{ robot: r1, battery: { gauge: voltage } }]' };
const RESTART = 'at: 50s, crash: r1, for: 10s';

const NIGHTS: [string, string[], Record<string, string>?][] = [
  ['a restart', [RESTART]],
  ['a contact sensor', []],
  ['no sensor', [], { padSensors: 'false' }],
  ['a passive pad', [RESTART], { guard: 'robots' }],
  [
    'a restart and two pads without sensors',
    [RESTART, 'at: 80s, crash: r1, for: 1s'],
    { pads: '2', padSensors: 'false' },
  ],
  ['an update', ['at: 50s, update: r1, for: 2s']],
  ['a restart of the pad', ['at: 50s, crash: p1, for: 20s']],
  ['a shutdown', ['at: 50s, shut-down: all, for: 30s']],
  ['a released pad', ['at: 50s, release-pad: p1']],
  ['a hold and a lost lease', ['at: 45s, hold-robot: r1', 'at: 50s, partition: [r1], for: 20s']],
  ['a frozen gauge', ['at: 45s, freeze-gauge: r1, for: 500s', RESTART]],
  ['a voltage gauge', [RESTART], VOLTAGE],
  ['a voltage gauge and no standby power', [], { ...VOLTAGE, ...NO_STANDBY_POWER }],
];

sampled(test).for(NIGHTS)(
  'with %s, a stranded robot stays charged all night, and then works',
  ([, events, settings]) => {
    const { r1, alarms, levels, until, codes, repair } = begin([ON_PAD, ...events], settings);
    until(NIGHT_MS);
    expect([r1.dockState, codes()]).toEqual(['docked', ['navigation-unavailable']]);
    expect(Math.min(...levels)).toBeGreaterThan(20);
    expect(r1.batteryPercent).toBeGreaterThan(70);
    repair();
    until(NIGHT_MS + 40_000);
    expect(r1.workedMs).toBeGreaterThan(25_000);
    expect(codes()).toEqual([]);
    expect(alarms.filter((alarm) => /blocking|charge|dock/.test(alarm))).toEqual([]);
  },
);

test('without standby power, the level stays near chargeTo', () => {
  const { levels, until } = begin([ON_PAD], NO_STANDBY_POWER);
  until(120_000);
  expect(Math.max(...levels)).toBeLessThan(94);
  expect(Math.min(...levels.slice(levels.indexOf(90)))).toBeGreaterThan(80);
});

const PLACES: [string, string[]][] = [
  ['on a pad', [ON_PAD]],
  ['on a pad after a restart', [ON_PAD, RESTART]],
  ['in front of a pad', [IN_FRONT]],
  ['in front of a pad without a lease', [IN_FRONT, 'at: 50s, partition: [r1], for: 20s']],
];
const FRUGAL = { bodies: '{ drive: 4m }', padSensors: 'false' };

sampled(test).for(PLACES)(
  'a robot %s raises one alarm while another needs that pad',
  ([, events]) => {
    for (const guard of ['controller', 'robots']) {
      const site = begin([...events, R2_IS_LOW], { ...FRUGAL, guard });
      site.until(99_000);
      expect(site.codes()).toEqual(['navigation-unavailable']);
      site.until(200_000);
      expect(site.codes()).toEqual(['blocking-pad', 'navigation-unavailable']);
      expect(site.alarms.filter((alarm) => /blocking|dock/.test(alarm))).toEqual([
        'r1 blocking-pad',
      ]);
      expect(site.approaches).toEqual(['r1']);
      site.repair();
      site.until(208_000);
      expect([site.r2.dockState, site.codes()]).toEqual(['docked', []]);
    }
  },
);

test('a robot that may have been carried while it was off blocks both pads, with an alarm', () => {
  const { approaches, until, codes } = begin([ON_PAD, RESTART, R2_IS_LOW], {
    ...FRUGAL,
    pads: '2',
  });
  until(130_000);
  expect([approaches, codes()]).toEqual([['r1'], ['blocking-pad', 'navigation-unavailable']]);
});

sampled(test).for(PLACES.filter(([, events]) => !events.includes(RESTART)))(
  'a robot %s sends the others to the second pad, even to queue',
  ([, events]) => {
    const low = ['r2', 'r3'].map(
      (id, at) => `at: 10${5 * at}s, swap-battery: ${id}, size: 1, to: 34`,
    );
    const { alarms, approaches, until } = begin([...events, ...low], { ...FRUGAL, pads: '2' });
    until(180_000);
    expect(approaches).toEqual(['r1', 'r2', 'r3']);
    expect(alarms).not.toContain('r1 blocking-pad');
  },
);

test('a robot that only wants to top up raises no critical alarm', () => {
  const { r1, alarms, until } = begin(
    [
      'at: 4s, park-robot: r1',
      ON_PAD,
      'at: 45s, swap-battery: r2, size: 10, to: 60',
      'at: 45s, park-robot: r2',
    ],
    FRUGAL,
  );
  until(70_000);
  expect([r1.isStranded, alarms]).toEqual([true, ['r1 navigation-unavailable']]);
});

const DOCKINGS: [string, string[]][] = [
  ['in front of the pad', [`${IN_FRONT}, docks: true`]],
  ['in sight of the pad', ['at: 5s, lose-navigation: r1, docks: true']],
  ['after a restart', [`${IN_FRONT}, docks: true`, 'at: 5100ms, crash: r1, for: 10s']],
  ['after failed attempts', ['at: 4s, misalign: r1, for: 15s', `${IN_FRONT}, docks: true`]],
];

sampled(test).for(DOCKINGS)('a base docks unaided %s', ([, events]) => {
  const { r1, levels, until, codes } = begin(events, { bodies: FRUGAL.bodies });
  until(150_000);
  expect([r1.dockState, r1.batteryPercent]).toEqual(['docked', 100]);
  expect(Math.min(...levels)).toBeGreaterThan(5);
  expect(codes()).toEqual(['navigation-unavailable']);
});

const SWITCH_OFF = 'switch-off: r2, for: 70s';
const OCCUPANTS: [string, string[], Record<string, string>][] = [
  ['a sensor detects', [`at: 3s, ${SWITCH_OFF}`, 'at: 3s, carry: r2, pad: p1'], {}],
  [
    'the pad remembers',
    ['at: 3s, carry: r2, pad: p1', `at: 3.2s, ${SWITCH_OFF}`],
    { padSensors: 'false' },
  ],
];

test.for(OCCUPANTS)(
  'a base in front of the pad does not dock onto a switched-off robot that %s',
  ([, occupant, settings]) => {
    const arrival = ['at: 4s, self-dock: r1, pad: p1', `${IN_FRONT}, docks: true`];
    const events = [...occupant, ...arrival, 'at: 65s, carry: r2'];
    const { r1, r2, approaches, until } = begin(events, { bodies: FRUGAL.bodies, ...settings });
    until(60_000);
    expect([r1.isStranded, r2.onPad, approaches]).toEqual([true, 0, []]);
    until(150_000);
    expect(r1.dockState).toBe('docked');
  },
);

test('a robot that is stranded on its way frees the pad, and docks as soon as it can', () => {
  const events = ['at: 5s, lose-navigation: r1', 'at: 6s, swap-battery: r2, size: 1, to: 34'];
  const { r1, alarms, approaches, until, repair } = begin(events, FRUGAL);
  until(80_000);
  expect(approaches).toEqual(['r1', 'r2']);
  repair();
  until(85_000);
  expect([r1.dockState, alarms]).toEqual(['docked', ['r1 navigation-unavailable']]);
});
