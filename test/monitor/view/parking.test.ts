/** What the monitor makes of parked robots, and of robots on a cable. */
import { expect, test } from 'vitest';
import { Metrics } from '../../../monitor/metrics/metrics.ts';
import { fleetCommands } from '../../../monitor/page/swarm/command-options.ts';
import { robotLine } from '../../../monitor/top/robot-lines.ts';
import { statusOf } from '../../../monitor/view/members.ts';
import type { SentState } from '../../support/states.ts';
import { LED, Stage } from './stage.ts';

const MEMBERS = ['r1', 'r2', 'r3', 'p1'];
const PARKED = { ...LED, phase: 'parked', battery: 85, parkedBy: 'operator' };
const ON_CABLE = {
  ...LED,
  phase: 'parked',
  battery: 4,
  charging: true,
  alarm: 'cable',
  alarms: [{ code: 'charging-off-dock', reason: 'cable' }],
};

function stageWith(r1: SentState): Stage {
  return new Stage()
    .online(...MEMBERS)
    .state('p1', LED)
    .state('r1', r1)
    .state('r2', PARKED)
    .state('r3', PARKED);
}

const codesOf = ({ view }: Stage) => view.alarms.map(({ code }) => code);

test('a parked robot raises an alarm only if its battery is critical', () => {
  expect(codesOf(stageWith(PARKED).at(60))).toEqual([]);
  expect(codesOf(stageWith({ ...PARKED, battery: 8 }).at(60))).toEqual(['battery-critical']);
});

test('a flat robot on a cable has only its own alarm, even while the pad is on hold', () => {
  const stage = stageWith(ON_CABLE).state('p1', {
    ...LED,
    phase: 'held',
    pads: [{ pad: 'p1', service: 'held', lease: null }],
  });
  expect(codesOf(stage.at(30))).toEqual(['charging-off-dock']);
  expect(statusOf(stage.view.robots.r1!)).toBe('cable');
  stage.state('r1', { ...ON_CABLE, charging: false });
  expect(codesOf(stage.at(60))).toEqual(
    expect.arrayContaining(['battery-critical', 'pad-out-of-service']),
  );
});

test.each([
  ['the whole swarm', MEMBERS, 'zone-shut-down', 'warning'],
  ['only that robot', ['r1'], 'member-stopped', 'critical'],
])('with a parked robot on the pad, stopping %s raises one alarm', (_what, ids, code, severity) => {
  const stage = stageWith(PARKED).enter('r1', 'p1', [2, 1], 180);
  stage.state('r1', { ...PARKED, phase: 'charging', place: 'docked' }).at(20);
  stage.event('r1', 'exit', { pad: 'p1', fence: [2, 1], reason: 'restart' });
  for (const id of ids) stage.event(id, 'stop', { reason: 'shutdown' }).offline(id);
  stage.at(60);
  for (const id of MEMBERS) if (!ids.includes(id)) stage.state(id, LED);
  expect(stage.at(120).view.alarms).toMatchObject([{ code, severity }]);
});

test('the statistics count a wait only from the end of parking', () => {
  const stage = stageWith(PARKED);
  for (const id of ['r1', 'r2'])
    stage.event(id, 'request', { pad: 'p1' }).state(id, { ...PARKED, phase: 'waiting' });
  stage.at(30).enter('r2', 'p1', [2, 1]);
  expect(stage.at(50).view.figures).toMatchObject({ entries: 1, waitP99Ms: null });
  stage
    .state('r1', { ...LED, phase: 'waiting' })
    .at(55)
    .enter('r1', 'p1', [2, 2])
    .state('r1', { ...LED, phase: 'charging' });
  expect(stage.at(70).view.figures.waitP99Ms).toBe(5000);
});

test('the metrics mark parked robots', async () => {
  const { view } = stageWith(LED).at(1);
  const metrics = new Metrics('orchard', {
    view: () => view,
    pages: () => 0,
    usage: () => ({ cpuMs: 0, memoryBytes: 0 }),
  });
  const { text } = await metrics.text();
  expect(text).toMatch(/^roost_robot_parked.*"r1".* 0\nroost_robot_parked.*"r2".* 1$/m);
});

test.each([
  [PARKED, /<plain>Parked/],
  [{ ...PARKED, phase: 'charging' }, /Charging.* Parked$/],
  [{ ...LED, phase: 'parked', battery: 4 }, /<bad>Parked/],
  [ON_CABLE, /<plain>On cable/],
  [{ ...PARKED, held: true, disabled: true }, /<plain>Disabled(?!.*(Held|Parked))/],
])('in 80 columns, roost top shows %j as %s', (state, pattern) => {
  const { view } = stageWith({ ...state, software: { version: '1.0.0' } }).at(1);
  const { robots, atMs } = view;
  const frame = {
    view,
    width: 80,
    nameCells: 5,
    padCells: 9,
    nowMs: atMs,
    nameOf: (id: string) => id,
  };
  expect(robotLine(robots.r1!, frame, (tone, text) => `<${tone}>${text}`)).toMatch(pattern);
});

test.each([{ held: true }, { phase: 'fault' }])(
  'Resume all on the page skips a robot with %j',
  (state) => {
    const [, resume] = fleetCommands(
      Object.values(stageWith({ ...PARKED, ...state }).at(1).view.robots),
    );
    expect(resume).toMatchObject({ ids: ['r2', 'r3'], does: expect.stringContaining('r1') });
  },
);

test('a robot is available as it reports, until it goes offline', () => {
  const stage = stageWith({ ...LED, phase: 'working', available: true, availableForSeconds: 600 });
  const { r1, r2 } = stage.view.robots;
  expect(r1).toMatchObject({ available: true, availabilityEndsAtMs: r1!.heardAtMs! + 600_000 });
  expect(r2).not.toHaveProperty('available');
  expect(stage.offline('r1').view.robots.r1).toMatchObject({
    available: false,
    unavailableReason: 'offline',
  });
});
