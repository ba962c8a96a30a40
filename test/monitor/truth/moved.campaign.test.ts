/** An owner carries a robot away and presses its button once. The monitor then agrees with the pads. */
import { describe, expect, test } from 'vitest';
import { answersTo } from '../../../monitor/page/swarm/command-options.ts';
import { leaderOf } from '../../../monitor/view/members.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { MonitoredRun } from './monitored-run.ts';

const CHARGE = 'at: 10s, charge-robot: r1';
const RETURN_MS = 420_000;
const BLOCKING = /blocking|left-on-pad|held-on-pad|--moved/;

/** Each has happened by 300 s, when the owner carries r1 away. */
const MISHAPS: Record<string, readonly string[]> = {
  'is jammed on its way': [CHARGE, 'at: 24s, jam: r1', 'at: 30s, release-robot: r1'],
  'dies on the pad': [CHARGE, 'at: 120s, switch-off: r1'],
  'dies on the pad, and returns': [CHARGE, 'at: 120s, switch-off: r1, for: 300s'],
  'is held, docked by hand, switched off, and returns': [
    'at: 10s, hold-robot: r1',
    'at: 100s, carry: r1, pad: p1',
    'at: 120s, switch-off: r1, for: 300s',
  ],
};

function start(site: string, events: readonly string[]): MonitoredRun {
  const script = [
    'at: 1s, set-batteries: all, to: 60',
    'at: 1s, ignore-alarms: all',
    ...events,
    'at: 300s, carry: r1',
  ];
  const text = [
    `${site}\nradio: wifi\ntiming: wifi\nspeed: 1\nfor: 20m`,
    'padSensors: false\npadRelays: false\nprogram: { sensors: [contacts] }',
    `script: [{ ${[...script, 'at: 320s, charge-robot: r2'].join(' }, { ')} }]`,
  ];
  return new MonitoredRun(parseScenario(text.join('\n'), 'moved.yaml'));
}

/** Presses the only button about r1, and returns the pad's refusal or null. */
async function press(run: MonitoredRun): Promise<string | null> {
  const view = run.fold.view();
  const requests = answersTo(view.alarms, view).flatMap(([, { request }]) =>
    request?.moved ? request : [],
  );
  expect(requests).toMatchObject([{ verb: 'release', moved: 'r1' }]);
  const pad = view.pads[requests[0]!.member!]!;
  const guard = pad.guard === 'robots' ? (pad.deputy ?? leaderOf(pad, view)) : pad.id;
  const host = run.swarm.hosts.find(({ name }) => name === guard)!;
  const index = run.swarm.roster.pads.findIndex(({ id }) => id === pad.id);
  let reply: string | null = 'no reply';
  const keep = (error: string | null = null): void => {
    reply = error;
  };
  host.command('release', index, { moved: 'r1' }, keep, keep);
  await run.advance(6000);
  return reply;
}

describe.for([
  ['controller', 1],
  ['robots', 1],
  ['controller', 2],
  ['robots', 2],
  ['hub', 1],
  ['hub', 2],
])('guard: %s, pads: %i', ([guard, pads]) => {
  const site = `robots: 3\nguard: ${guard}\npads: ${pads}`;
  test.for(Object.entries(MISHAPS))('one press frees the pads after r1 %s', async ([, events]) => {
    const run = start(site, events);
    await run.advance(310_000);
    expect(await press(run)).toBeNull();
    await run.advance(10_000);
    const notified = run.notifications.length;
    while (run.nowMs < 480_000) {
      const { pads, alarms } = run.fold.view();
      expect(
        Object.values(pads).flatMap(({ lost, leftBehind = [] }) => [lost, leftBehind].flat()),
      ).toEqual([]);
      // A robot that returns reports its memory until the statement has reached it.
      if (run.nowMs < RETURN_MS || run.nowMs > RETURN_MS + 4000)
        expect(alarms.filter(({ severity }) => severity === 'critical')).toEqual([]);
      await run.advance(2000);
    }
    expect(run.swarm.robots[1]!.body!.onPad).not.toBeNull();
    expect(run.notifications.slice(notified).filter(({ event }) => event === 'raised')).toEqual([]);
    run.startMonitor();
    await run.advance(30_000);
    expect(JSON.stringify(run.fold.allAlarms())).not.toMatch(BLOCKING);
  });
});

describe('r1 docks without the hub, and dies before it has renewed its lease there', () => {
  const diesAt = (time: string) =>
    start('robots: 3\nguard: hub', [
      'at: 70s, crash: p1, for: 80s',
      'at: 75s, charge-robot: r1',
      `at: ${time}, switch-off: r1`,
    ]);
  const isPadUsed = (run: MonitoredRun) => run.swarm.robots[1]!.body!.onPad !== null;

  test('one press frees the pad once the lease has ended', async () => {
    const run = diesAt('120s');
    await run.advance(310_000);
    expect(await press(run)).toBeNull();
    await run.advance(120_000);
    expect(isPadUsed(run)).toBe(true);
  });

  test('after an earlier press, the button stays until a second one frees the pad', async () => {
    const run = diesAt('151s');
    await run.advance(310_000);
    await press(run);
    await run.advance(60_000);
    expect(await press(run)).toBeNull();
    await run.advance(120_000);
    expect(isPadUsed(run)).toBe(true);
  });
});
