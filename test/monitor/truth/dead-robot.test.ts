/** What the owner sees of a robot that dies during its turn. */
import { expect, test } from 'vitest';
import { answersTo } from '../../../monitor/page/swarm/command-options.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { MonitoredRun } from './monitored-run.ts';

const RELEASE = 'roost release p1';

/** r1 drives from 10 s on, and is docked after two minutes. r2 is next. */
function start(guard: string, ...events: string[]): MonitoredRun {
  const script = [
    'at: 1s, set-batteries: all, to: 60',
    'at: 10s, charge-robot: r1',
    'at: 20s, charge-robot: r2',
    ...events,
  ];
  const site = `robots: 3\nguard: ${guard}\nradio: wifi\ntiming: wifi\nspeed: 1\nfor: 20m`;
  const kit = 'padSensors: false\npadRelays: false\nminimalPrograms: true';
  const text = `${site}\n${kit}\nscript: [{ ${script.join(' }, { ')} }]`;
  return new MonitoredRun(parseScenario(text, 'dead-robot.yaml'));
}

const roots = ({ fold }: MonitoredRun) => fold.allAlarms().filter(({ causedBy }) => !causedBy);
const notified = ({ notifications }: MonitoredRun) =>
  notifications.map(({ event, severity }) => `${event} ${severity}`);

test.for([
  ['approaching', 'controller', 24],
  ['approaching', 'robots', 24],
  ['charging', 'controller', 120],
  ['charging', 'robots', 120],
] as const)(
  'a robot that dies while %s has one critical alarm until the release (guard: %s)',
  async ([phase, guard, atS]) => {
    const run = start(
      guard,
      `at: ${atS}s, switch-off: r1`,
      `at: ${atS + 51}s, carry: r1`,
      `at: ${atS + 51}s, release-pad: p1, moved: r1`,
    );
    await run.advance((atS + 16) * 1000);
    while (run.nowMs < (atS + 50) * 1000) {
      const { robots } = run.fold.view();
      expect(robots.r1!.phase).toBe(phase);
      expect(roots(run)).toMatchObject([
        { severity: 'critical', pad: 'p1', mend: expect.stringContaining(RELEASE) },
      ]);
      expect(JSON.stringify(run.fold.allAlarms())).not.toMatch(/expires|docked/);
      expect(robots.r2!.waiting).toMatchObject({ secondsLeft: null });
      const answers = answersTo(roots(run), run.fold.view());
      expect(answers).toMatchObject([['release', { title: 'I have moved r1 off the pad' }]]);
      await run.advance(2000);
    }

    const offline = [{ code: 'member-offline', severity: 'warning', member: 'r1', pad: null }];
    await run.advance(8000);
    expect(run.fold.view().pads.p1).toMatchObject({ occupant: { robot: 'r2' }, lost: [] });
    expect(run.fold.allAlarms()).toMatchObject(offline);

    run.startMonitor();
    await run.advance(30_000);
    expect(run.fold.allAlarms()).toMatchObject(offline);
    expect(notified(run)).toEqual(['raised critical']);
  },
);

test('a robot that reboots on its way clears its alarm without a release', async () => {
  const run = start('controller', 'at: 24s, switch-off: r1, for: 50s');
  await run.advance(70_000);
  expect(run.fold.view().pads.p1!.leftBehind).toBe('r1');
  await run.advance(60_000);
  expect(run.fold.allAlarms()).toEqual([]);
  expect(notified(run)).toEqual(['raised critical', 'cleared critical']);
});

/** Sends the command of the button "I have moved r1 off the pad". */
function confirmRemoval({ swarm, fold }: MonitoredRun): void {
  const { pads, zones } = fold.view();
  const recipient = pads.p1!.guard === 'robots' ? zones.z1!.leader : 'p1';
  const { driver } = swarm.hosts.find(({ name }) => name === recipient)!;
  driver!.feed({ type: 'command', verb: 'release', ticket: 0, pad: 0, moved: 'r1' });
}

const onPad = ({ swarm }: MonitoredRun): string[] =>
  swarm.robots.filter(({ body }) => body?.onPad != null).map(({ name }) => name);

test.for(
  [24, 120].flatMap((atS) =>
    ['controller', 'robots'].flatMap((guard) =>
      [4, 240].map((afterS) => [afterS, atS, guard] as const),
    ),
  ),
)(
  'one confirmation %i s after a death at %i s frees the pad, and a copy ends no later turn (guard: %s)',
  async ([afterS, atS, guard]) => {
    const run = start(guard, `at: ${atS}s, switch-off: r1`, `at: ${atS + 2}s, carry: r1`);
    await run.advance((atS + afterS) * 1000);
    confirmRemoval(run);
    await run.advance(90_000);
    expect(onPad(run)).toEqual(['r2']);
    confirmRemoval(run);
    await run.advance(60_000);
    expect(run.fold.view().robots.r2).toMatchObject({ phase: 'charging', entries: 1 });
  },
);

test('an early confirmation is void once the robot has started again', async () => {
  const run = start(
    'controller',
    'at: 120s, switch-off: r1, for: 6s',
    'at: 126.3s, switch-off: r1',
  );
  await run.advance(124_000);
  confirmRemoval(run);
  await run.advance(300_000);
  expect(run.fold.view().pads.p1).toMatchObject({ leftBehind: 'r1', occupant: null });
});
