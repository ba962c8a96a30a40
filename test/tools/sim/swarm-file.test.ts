/** `roost sim -c`: what a swarm file becomes, and what its run reports. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { timingNumbers } from '../../../sim/scenario/scenario.ts';
import { planOf } from '../../../tools/sim/plan.ts';
import { runPart } from '../../../tools/sim/run-seed.ts';
import type { ScenarioFlags } from '../../../tools/sim/scenario-options.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { pad, QUICK, robots, writeSwarm } from './swarm-files.ts';

const HOUR_MS = 3_600_000;
const folder = scratchFolder();
const roost = (line: string, ...more: string[]) =>
  roostHere([...line.split(' '), ...more], { cwd: folder });
const json = async (line: string, ...more: string[]) => {
  const { stdout, stderr, code } = await roost(`sim --json ${line}`, ...more);
  expect(code, stdout + stderr).toBe(0);
  return JSON.parse(stdout);
};
const plan = (settings: object, flags: ScenarioFlags = {}) =>
  planOf(null, { config: writeSwarm(folder, 'plan.yaml', settings), ...flags }, () => {});
const historyOf = (settings: object, flags: ScenarioFlags = {}) => {
  const { scenario } = plan(settings, flags);
  const task = { scenario, given: null, commit: null, command: '', historyMs: scenario.forMs };
  const { result, histories } = runPart(task, 1, null);
  expect(result.failure).toBeNull();
  return histories[0]!;
};

/** As many charges as a default day has, in a quarter of the time. */
const SHORT_DAY = { work: 2 * HOUR_MS, charge: 0.375 * HOUR_MS, drive: 15_000, for: 6 * HOUR_MS };
const SERIAL = { serial: { driver: 'transparent', module: 'hc12', path: '/dev/missing' } };
const MQTT = { mqtt: 'mqtt://localhost:1' };
const MIXED = {
  robots: [
    { id: 'porter', rank: 9, board: { program: ['./missing'] }, pads: ['dock'] },
    { id: 'p7', rank: 2, board: 'virtual', charging: { requestBelow: 60, chargeTo: 100 } },
    { id: 'guest', board: 'virtual', visitor: true },
    { id: 'late', rank: 4, board: 'virtual', added: true },
  ],
  pads: [pad('bare', { guard: 'robots' }), pad('dock'), pad('r1', { addedAfter: 'late' })],
};

test('the file of a new swarm can be simulated and reported without its key or program', async () => {
  expect((await roost('init farm --board program')).code).toBe(0);
  mkdirSync(join(folder, 'alone'));
  writeFileSync(join(folder, 'alone/swarm.yaml'), readFileSync(join(folder, 'farm/swarm.yaml')));
  const before = readdirSync(join(folder, 'farm'));
  const options = '--radio wifi --work 90min --charge 15min --drive 15s';
  const quick = `--set timing.beatMs=${QUICK.beatMs} --set timing.leaseMs=${QUICK.leaseMs}`;
  const { code, stdout } = await roost(
    `sim -c farm/swarm.yaml ${options} ${quick} --for 6h --report run.html`,
  );
  expect(code).toBe(0);
  expect(readdirSync(join(folder, 'farm'))).toEqual(before);
  // Six hours of work for each hour of charging, less the drives.
  expect(Number(/time at work +([\d.]+)/.exec(stdout)![1])).toBeCloseTo(85, -0.6);
  expect(stdout).not.toMatch(/problem:|advice:/);
  const html = readFileSync(join(folder, 'run.html'), 'utf8');
  const order = [
    'Charges interrupted',
    'Battery levels',
    'Pad occupancy',
    'Waiting for a pad',
    'id="board"',
  ];
  const places = order.map((text) => html.indexOf(text));
  expect(places[0]).toBeGreaterThan(0);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
  expect(html.match(/class="curve"/g)).toHaveLength(3);
  expect(html).not.toContain('Recommended changes');
  expect((await roost(`sim alone/swarm.yaml ${options} --for 1min`)).code).toBe(0);
  expect(readdirSync(join(folder, 'alone'))).toEqual(['swarm.yaml']);
});

describe('members', () => {
  test('keep their ids, ranks, levels and pads, and all of them charge', () => {
    const { scenario } = plan(MIXED);
    expect(scenario.roster).toMatchObject({
      robots: [{ id: 'porter', rank: 9 }, { id: 'p7' }, { id: 'late' }],
      later: [{ id: 'guest', visitor: true }],
    });
    const history = historyOf(MIXED, SHORT_DAY);
    const [porter, p7] = history.robots;
    expect(history.robots.map(({ dockings }) => dockings > 1)).toEqual([true, true, true, true]);
    expect(history.pads.map(({ id }) => id)).toEqual(['bare', 'dock', 'r1']);
    expect(Math.max(...p7!.battery.map(([, level]) => level))).toBe(100);
    expect(Math.min(...p7!.battery.slice(100).map(([, level]) => level))).toBeGreaterThan(50);
    const isAtDock = ([fromMs, toMs]: readonly [number, number]) =>
      history.pads[1]!.charging.some((span) => span[0] <= fromMs && toMs <= span[1]);
    expect(porter!.charging.every(isAtDock)).toBe(true);
  });

  test('identical robots all run', () => {
    const history = historyOf({ robots: 5 }, SHORT_DAY);
    expect(history.robots.filter(({ dockings }) => dockings > 0)).toHaveLength(5);
  });

  test('a corridor is used, and is not shown as a pad', () => {
    const settings = { pads: [pad('dock', { through: ['way'] })], corridors: [{ id: 'way' }] };
    expect(plan(settings).scenario).toMatchObject({ pads: 1, corridors: 1, guard: 'robots' });
    const { pads } = historyOf(settings, SHORT_DAY);
    expect(pads.map(({ id, charging }) => [id, charging.length > 3])).toEqual([['dock', true]]);
  });

  test('--robots and --pads add members with free ids, or drop the last ones', () => {
    const ids = (flags: ScenarioFlags) => {
      const { roster } = plan(
        { robots: robots(2, 'x'), pads: [pad('x3'), pad('dock')] },
        flags,
      ).scenario;
      return [...roster!.robots, ...roster!.pads].map(({ id }) => id).join(' ');
    };
    expect(ids({ robots: 4, pads: 4 })).toBe('x1 x2 x4 x5 x3 dock dock2 dock3');
    expect(ids({ robots: 1, pads: 1 })).toBe('x1 x3');
  });

  test('zones differ, and one zone gives the same result alone', async () => {
    const zones = {
      north: { robots: robots(2, 'n'), pads: [pad('np')] },
      south: { robots: robots(3, 's'), pads: [pad('sp')], charging: { requestBelow: 50 } },
    };
    writeSwarm(folder, 'zones.yaml', {
      zones,
      zone: undefined,
      robots: undefined,
      pads: undefined,
    });
    const all = await json('-c zones.yaml --for 20min --threads 1');
    expect(all.pads.map(({ zone, id }: Record<string, string>) => `${zone} ${id}`)).toEqual([
      'north np',
      'south sp',
    ]);
    expect((await json('-c zones.yaml --for 20min --set zone=south')).robots).toEqual(
      all.robots.slice(2),
    );
  });

  test('the trace and the report use their ids', async () => {
    writeSwarm(folder, 'mixed.yaml', MIXED);
    await json('mixed.yaml --for 4h --trace run.jsonl --report run.html');
    const lines = readFileSync(join(folder, 'run.jsonl'), 'utf8').trim().split('\n');
    const senders = new Set(lines.map((line) => JSON.parse(line).from));
    expect([...senders].sort()).toEqual(['dock', 'guest', 'late', 'p7', 'porter', 'r1', 'world']);
    expect(JSON.parse(lines.at(-1)!).mono).toBeGreaterThan(3.9 * HOUR_MS);
    const html = readFileSync(join(folder, 'run.html'), 'utf8');
    expect(html).toContain('<b>guest</b>');
    expect(html).toContain('<strong>Not checked:</strong> L1');
  });
});

describe('timing and links', () => {
  test('the lease follows from leaveMs', () => {
    const robot = { id: 'slow', board: { program: ['./missing'], leaveMs: 4000 } };
    const { scenario } = plan({ timing: 'lan', robots: [robot] }, { for: HOUR_MS });
    expect(scenario).toMatchObject({ leaveMs: 4000, timing: { leaseMs: 12_000, beatMs: 300 } });
  });

  test("fast virtual robots get a real robot's docked lease, unless the file sets one", () => {
    const fast = [{ id: 'fast', board: { virtual: { speed: 600 } } }];
    const timingOf = (timing: unknown) =>
      plan({ robots: fast, timing }, { for: HOUR_MS }).scenario.timing;
    expect(timingOf('lan')).not.toHaveProperty('dockedLeaseMs');
    expect(timingOf({ dockedLeaseMs: 2000 })).toMatchObject({ dockedLeaseMs: 2000 });
  });

  test.each([
    [MQTT, undefined, ['lan']],
    [MQTT, 'wifi', ['wifi']],
    [SERIAL, undefined, ['hc12']],
    [[SERIAL, MQTT], 'wifi', ['wifi', 'hc12']],
    [[MQTT, { mqtt: 'mqtt://localhost:2' }], undefined, ['lan', 'lan']],
  ] as const)('%j with --radio %s is %j', (radio, asked, expected) => {
    const { scenario } = plan({ radio, timing: undefined }, asked ? { radio: asked } : {});
    expect([scenario.radio, ...(scenario.links ?? [])]).toEqual(expected);
    expect(scenario.stalls !== null).toBe(asked === 'wifi');
  });

  test('only a large calm run gets slower heartbeats, and states that assumption', () => {
    const large = { robots: robots(64), timing: 'wifi', pads: [pad('a'), pad('b'), pad('c')] };
    const paceOf = (settings: object, flags: ScenarioFlags) => {
      const { scenario, assumptions } = plan(settings, { radio: 'wifi', ...flags });
      const { beatMs, leaseMs } = timingNumbers(scenario);
      return [
        beatMs > 300,
        leaseMs,
        assumptions!.some((text) => text.includes('timing.beatMs=300')),
      ];
    };
    expect(paceOf(large, {})).toEqual([true, expect.any(Number), true]);
    expect(paceOf(large, { stallFor: [20_000] })).toEqual([false, 30_000, false]);
    expect(paceOf({ timing: 'wifi' }, {})).toEqual([false, 30_000, false]);
    expect(paceOf(large, { faults: ['crash'] })).toEqual([false, 30_000, false]);
    expect(paceOf(large, { set: ['timing.beatMs=300'] })).toEqual([false, 30_000, false]);
  });
});

test('a day of a new swarm takes few events, and ends as it does with the exact timing', async () => {
  expect((await roost('init day --robots 3 --board program')).code).toBe(0);
  const dayOf = (flags: ScenarioFlags) => {
    const { scenario } = planOf(null, { config: join(folder, 'day/swarm.yaml'), ...flags });
    const task = { scenario, given: null, commit: null, command: '' };
    return runPart(task, 1, null).result;
  };
  const [paced, exact] = [dayOf({}), dayOf({ set: ['timing.beatMs=300'] })];
  expect(paced.eventCount).toBeLessThan(35_000);
  expect(exact.eventCount).toBeLessThan(320_000);
  expect(paced.outcomes).toEqual(exact.outcomes);
});

describe('robots', () => {
  test.each([{}, { requestBelow: 20, chargeTo: 60 }])(
    '--work and --charge are those of a full battery, with the levels %j',
    (charging) => {
      const flags = { work: 6 * HOUR_MS, charge: HOUR_MS, drive: 600_000 };
      const [robot] = historyOf({ robots: robots(1), charging }, flags).robots;
      const [first, second] = robot!.charging;
      const { requestBelow, chargeTo } = robot!.levels;
      // The reported level is rounded down, so the robot asks one point early.
      const used = (chargeTo - requestBelow - 1) / 100 + flags.drive / flags.work;
      expect((second![0] - first![1]) / flags.work).toBeCloseTo(used, 2);
      expect((second![1] - second![0]) / flags.charge).toBeCloseTo(used, 2);
    },
  );

  test('they mean the same without a file, at real speed for a day', () => {
    const flags = { work: 6 * HOUR_MS, charge: HOUR_MS };
    const { scenario } = planOf(null, flags);
    expect(scenario).toMatchObject({ speed: 1, forMs: 24 * HOUR_MS });
    expect(scenario.bodies).toEqual(plan({}, flags).scenario.bodies);
  });

  test("they override only their part of a scenario's bodies", () => {
    const path = join(folder, 'bodies.yaml');
    writeFileSync(path, 'speed: 30\nbodies: { work: 2h, charge: 10m, rest: 0.5 }');
    expect(planOf(path, { drive: 5000, set: ['robots=2'] }).scenario).toMatchObject({
      ...{ speed: 30, robots: 2 },
      bodies: { workMs: 2 * HOUR_MS, chargeMs: 600_000, driveMs: 5000, restShare: 0.5 },
    });
  });

  test('a schedule applies at the time that --start implies', () => {
    const schedule = [
      { from: '04:00', to: '06:00', days: ['fri'], requestBelow: 95, chargeTo: 100 },
    ];
    const start = { typed: 'fri 03:00', minuteOfWeek: 4 * 1440 + 180 };
    const peak = (flags: ScenarioFlags) => {
      const {
        robots: [robot],
        windows,
      } = historyOf({ robots: robots(1), charging: { schedule } }, flags);
      return [Math.max(...robot!.battery.map(([, level]) => level)), windows];
    };
    expect(peak({ start })).toEqual([100, [[HOUR_MS, 3 * HOUR_MS]]]);
    expect(peak({})).toEqual([90, []]);
  });

  test('jobs, idle time and a shift reduce the time at work', async () => {
    writeSwarm(folder, 'jobs.yaml');
    const { stdout } = await roost('sim -c jobs.yaml --job 20min --idle 20min --shift 06:00-18:00');
    expect(Number(/time at work +([\d.]+)/.exec(stdout)![1])).toBeCloseTo(25, -1);
    expect(stdout).toMatch(/jobs done +\d\d\njobs interrupted +\d+\nlevel at shift start +\d+ %/);
  });
});

test('the printed command repeats the run, and has no password', async () => {
  writeSwarm(folder, 'my swarm.yaml');
  const set = [
    '--set',
    'radio.mqtt=mqtt://me:hunter2@localhost',
    '--set',
    'charging={ chargeTo: 80 }',
  ];
  const more = ['-c', 'my swarm.yaml', '--start', 'tue 5:00', ...set];
  const first = await json(
    '--seed 4 --radio wifi --work 3h --job 9min --docked-lease 4min --for 20min --report r.html',
    ...more,
  );
  const html = readFileSync(join(folder, 'r.html'), 'utf8');
  expect(html).not.toContain('hunter2');
  const command = /<code id="command">roost sim (.*)<\/code>/
    .exec(html)![1]!
    .replaceAll('&#39;', "'");
  const args = command.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ''));
  expect((await json('--threads 1', ...args)).traceHash).toBe(first.traceHash);
});

test('--seeds and --faults keep the members of the file', async () => {
  writeSwarm(folder, 'faults.yaml', { ...MIXED, timing: { profile: 'wifi', beatMs: 3000 } });
  const summary = await json('-c faults.yaml --seeds 1..3 --faults all --for 10min --threads 1');
  expect(summary.seeds).toBe(3);
  expect(summary.robots.map(({ id }: { id: string }) => id)).toEqual([
    'guest',
    'late',
    'p7',
    'porter',
  ]);
});

test('a scenario given with -c runs as it does without', async () => {
  writeFileSync(join(folder, 'calm.yaml'), 'robots: 2\nfor: 30s');
  const { stdout, stderr } = await roost('sim --json -c calm.yaml');
  expect(JSON.parse(stdout).traceHash).toBe((await json('calm.yaml')).traceHash);
  expect(stderr).toMatchInlineSnapshot(`
    "roost: warning: calm.yaml has no swarm setting, so it is read as a scenario file; scenario files do not need -c
    "
  `);
});

test('what is not simulated is stated', () => {
  const settings = {
    ...MIXED,
    ...{ radio: [MQTT, SERIAL], timing: undefined },
    pads: [pad('dock', { relay: true, place: [0, 0] })],
    charging: {
      timeZone: 'Europe/Berlin',
      schedule: [{ from: '04:00', to: '06:00', chargeTo: 100 }],
    },
  };
  expect(plan(settings, { radio: 'wifi', pads: 2 }).assumptions).toMatchSnapshot();
});

test.each([
  ['-c a.yaml --speed 60', 2],
  ['-c a.yaml --guard robots', 2],
  ['-c a.yaml --zones 2', 2],
  ['-c a.yaml --radio hc12', 2],
  ['-c serial.yaml --radio wifi', 2],
  ['-c a.yaml --stall-for 5s', 2],
  ['-c a.yaml --shrink small.yaml', 2],
  ['-c a.yaml --faults change-members', 2],
  ['-c a.yaml --faults travel', 2],
  ['-c a.yaml --pads 1', 2],
  ['-c a.yaml --idle 5min', 2],
  ['-c a.yaml --job 5min --shift 6-22', 2],
  ['-c a.yaml --start 25:00', 2],
  ['-c a.yaml --report missing/day.html', 2],
  ['-c a.yaml a.yaml', 2],
  ['--set robots.r1.rank=3', 2],
  ['-c missing.yaml', 3],
  ['a.yaml --set charging.chargeTo=5', 3],
])('%s is refused', async (line, expected) => {
  const fussy = { id: 'fussy', board: 'virtual', pads: ['b'] };
  writeSwarm(folder, 'a.yaml', { robots: [fussy], pads: [pad('a'), pad('b')] });
  writeSwarm(folder, 'serial.yaml', { radio: SERIAL, timing: undefined });
  const { code, stdout, stderr } = await roost(`sim ${line}`);
  expect([code, stdout]).toEqual([expected, '']);
  expect(stderr).toMatchSnapshot();
});

test('--battery gives the robots of a swarm file a preset, whose times --work overrides', () => {
  const { scenario } = plan({}, { battery: 'turtlebot4,gauge=stepped', work: 2 * HOUR_MS });
  expect(scenario.battery).toEqual({
    ...{ chemistry: 'li-ion', gauge: 'stepped' },
    ...{ rest: 0.63, emptyAt: 12, sensor: true },
  });
  const { workMs, chargeMs } = plan({}, { work: 2 * HOUR_MS, charge: 132 * 60_000 }).scenario
    .bodies!;
  expect(scenario.bodies).toMatchObject({ workMs, chargeMs });
});

test('a run reports the levels at each deadline, and does not count the rest as waiting', async () => {
  const schedule = [{ by: '02:00', chargeTo: 80 }];
  const file = writeSwarm(folder, 'deadline.yaml', { robots: robots(2), charging: { schedule } });
  const { deadlines, problems } = await json(`-c ${file} --for 125min`);
  expect(deadlines).toMatchObject([
    { minute: 120, status: 'reached' },
    { minute: 120, status: 'reached' },
  ]);
  expect(
    Math.min(...deadlines.map(({ percent }: { percent: number }) => percent)),
  ).toBeGreaterThanOrEqual(80);
  expect(problems).toEqual([]);
});
