/** The page answers an owner's questions, and offers only the commands that apply. */
import { expect, test } from 'vitest';
import { commandsTo } from '../../../monitor/page/swarm/command-options.ts';
import { screen } from '../../../monitor/top/screen.ts';
import { INITIAL_STATE } from '../../../monitor/top/state.ts';
import type { PadView, RobotView, SwarmView } from '../../../monitor/view/view.ts';
import { fakeSwarm, pad, robot, view } from '../../support/fake-swarm.ts';
import { alarmOf } from './sample.ts';
import { NOW_MS, openMonitor } from './text-page.ts';

const alarms = (code: string) => [{ code, reason: code, text: code }];
const STRANDED: Partial<RobotView> = {
  phase: 'parked',
  place: 'docked',
  alarms: alarms('navigation-unavailable'),
};
const CABLE: Partial<RobotView> = {
  phase: 'parked',
  charging: true,
  alarms: alarms('charging-off-dock'),
};
const WAITING: Partial<RobotView> = {
  phase: 'waiting',
  waiting: { pad: 'p1', reason: 'pad-starting', position: 1, secondsLeft: 84 },
};

const verbsOf = (member: RobotView | PadView): string =>
  commandsTo(member, String)
    .map(([verb]) => verb)
    .join(' ');
const topOf = (swarm: SwarmView): string =>
  screen(
    swarm,
    INITIAL_STATE,
    { width: 180, height: 24, note: null },
    (_tone, text) => text,
  ).lines.join('\n');

test.each<[string, string, Partial<RobotView>]>([
  ['working', 'charge park hold disable', {}],
  ['waiting', 'park hold disable', WAITING],
  ['charging', 'release park hold disable', { phase: 'charging' }],
  ['undocking', 'park hold disable', { phase: 'leaving', place: 'docked' }],
  ['on hold', 'resume charge park disable', { held: true }],
  ['parked', 'resume charge hold disable', { phase: 'parked', parkedBy: 'operator' }],
  ['faulty', 'resume park hold disable', { phase: 'fault' }],
  ['stranded', 'park hold disable', STRANDED],
  ['on a cable', 'release park hold disable', CABLE],
  ['disabled', 'enable', { phase: 'parked', held: true, parkedBy: 'operator', disabled: true }],
  ['unheard', 'looked', { online: null, heardAtMs: null }],
])('a robot that is %s offers: %s', (_what, verbs, change) => {
  expect(verbsOf(robot('r1', change))).toBe(verbs);
});

test.each<[Partial<PadView>, string]>([
  [{ contact: false }, 'hold'],
  [{ contact: true }, 'charge hold'],
  [{ occupant: { robot: 'r1', sinceMs: 0, fence: null } }, 'release hold drain'],
  [{ service: 'draining', contact: false }, 'resume hold'],
  [{ service: 'held' }, 'resume'],
])('a pad with %j offers: %s', (change, verbs) => {
  expect(verbsOf(pad('p1', change))).toBe(verbs);
});

test('a working fleet can only be parked', async () => {
  const page = await openMonitor(view());
  await page.goTo('#token=t');
  expect(page.texts('.fleet-commands button')).toEqual(['Park all']);
});

test.each<[string, Parameters<typeof view>[0]]>([
  ['No member is reporting.', { robots: [], pads: [] }],
  ['No current data from r1.', { robots: [robot('r1', { online: null, heardAtMs: null })] }],
  ['A robot may be on p1.', { pads: [pad('p1', { contact: true })] }],
  ['No alarms.', { robots: [robot('r1', { online: false, looked: true })] }],
])('without an alarm, the summary can be: %s', async (text, change) => {
  expect((await openMonitor(view(change))).text('.summary')).toContain(text);
});

test('an occupant that has never reported is not shown as admitted', async () => {
  const robots = [robot('r1', { online: null, heardAtMs: null })];
  const pads = [pad('p1', { occupant: { robot: 'r1', sinceMs: NOW_MS, fence: null } })];
  expect((await openMonitor(view({ robots, pads }))).texts('.occupant')).toEqual([
    'r1 Not reporting, may be blocking the pad',
  ]);
});

test('a stranded robot is named on its pad, and its fix appears once', async () => {
  const cause = alarmOf({ mend: 'FIX' });
  const swarm = {
    ...view({
      robots: [robot('r1', STRANDED), robot('r2', WAITING)],
      pads: [pad('p1', { contact: null })],
    }),
    alarms: [cause, alarmOf({ id: 'blocking', mend: 'FIX', causedBy: cause.id })],
  };
  const page = await openMonitor(swarm);
  expect(page.text('.occupant')).toMatch(/^r1 Stranded .* Blocking the pad$/);
  expect(page.text('.alarm')!.match(/FIX/g)).toHaveLength(1);
  for (const text of [page.text('.robots'), topOf(swarm)])
    expect(text).toContain('p1 blocked by r1');
});

test('the page and the terminal show an outdated robot and its last error', async () => {
  const programError = { text: '<b>OSError', atMs: NOW_MS };
  const swarm = view({
    robots: [
      robot('r1', { software: { version: '0.7.0', deployment: 1 }, programError }),
      robot('r2', { software: { version: '9.0.0', deployment: 3 } }),
    ],
  });
  const page = await openMonitor(swarm);
  expect(page.text('.outdated')).toMatch(
    /^r1 runs Roost 0.7.0 instead of 9.0.0. Run "roost flash --all/,
  );
  expect(page.text('.robots')).toMatch(/r1 Outdated release .* 9.0.0, deployment 3$/);
  await page.goTo('#swarm/r1');
  expect(page.text('.software')).toContain('Last program error <b>OSError');
  expect(topOf(swarm)).toMatch(/1 outdated.*Outdated.*<b>OSError/s);
});

test('the timeline of 2,000 robots fetches one page of lanes, and clips them to its range', async () => {
  let members: string[] = [];
  const r1 = [
    { activity: 'working', fromMs: 0, untilMs: NOW_MS - 1_200_000 },
    { activity: 'charging', fromMs: NOW_MS - 1_200_000, untilMs: null },
  ];
  const history = ({ pathname, searchParams }: URL) => {
    if (!pathname.endsWith('/activities')) return undefined;
    members = searchParams.getAll('member');
    return { robots: { r1 } };
  };
  const page = await openMonitor(fakeSwarm({ robots: 2000, nowMs: NOW_MS }), { history });
  await page.goTo(`#timeline?from=${NOW_MS - 3_600_000}&to=${NOW_MS}`);
  expect(members).toHaveLength(20);
  expect(page.texts('.lane .muted').slice(0, 2)).toEqual([
    'Working 40 min · Charging 20 min',
    'No data in this range',
  ]);
  await page.fire('.filter-bar input', 'input', { value: 'r1999' });
  expect(members).toEqual(['r1999']);
});
