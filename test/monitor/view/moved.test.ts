/** "I have moved it": which alarms offer it, who receives it, and what the monitor shows afterward. */

import { describe, expect, test } from 'vitest';
import { answersTo } from '../../../monitor/page/swarm/command-options.ts';
import { Commander } from '../../../monitor/server/commander.ts';
import { whyOutdated } from '../../../monitor/view/alarm-actions.ts';
import type { CommandRequest } from '../../../monitor/view/wire.ts';
import type { SentState } from '../../support/states.ts';
import { Stage, THREE_AND_A_BARE_PAD, THREE_AND_A_PAD } from './stage.ts';

const CURRENT = { leader: 'r3', epoch: 2, software: { version: '0.8.0' } };
const EARLIER = { software: { version: '0.7.0' } };
const WORKING = { ...CURRENT, phase: 'working', place: 'away', battery: 60 };
const FAULT = { phase: 'fault', fault: 'TEXT', place: 'leaving' };
const TWO_PADS = [...THREE_AND_A_PAD, { ...THREE_AND_A_PAD[3]!, id: 'p2' }];
const PRESS = { verb: 'release', member: 'p1', moved: 'r1', reason: null } as const;
const PLAIN = { verb: 'release', member: 'p1', reason: null } as const;

const alarm = (code: string, pad?: string): SentState => ({
  phase: 'parked',
  place: 'docked',
  alarm: 'TEXT',
  alarms: [{ code, ...(pad && { pad }) }],
});
const record = (pad: string, cleared: string[] = [], left?: string): SentState => ({
  ...CURRENT,
  pads: [{ pad, lease: null, cleared }],
  ...(left && { alarm: 'TEXT', alarms: [{ code: 'robot-left-on-pad', pad, robot: left }] }),
});

function running(expected = THREE_AND_A_PAD): Stage {
  const stage = new Stage({ expected, silentAfterMs: 1e9 });
  for (const { id, kind, guard } of expected)
    if (guard !== 'robots') stage.online(id).state(id, kind === 'pads' ? record(id) : WORKING);
  return stage.at(20);
}

/** The requests of the buttons "I have moved ...". */
function presses({ view }: Stage): CommandRequest[] {
  const requests = answersTo(view.alarms, view).map(([, text]) => text.request as CommandRequest);
  return requests.filter(({ moved }) => moved);
}

/** Returns the messages that a press publishes, as `RECIPIENT PAD MOVED`. Each is accepted. */
async function sentFor({ view }: Stage, request: CommandRequest = PRESS): Promise<string[]> {
  const sent: string[] = [];
  const commander: Commander = new Commander({
    swarm: 's',
    replyWithinMs: 0,
    ports: { after: () => () => {}, newTransaction: () => `t${sent.length}` },
    publish(topic, payload) {
      const { pad = '-', moved = '-', transaction } = JSON.parse(payload);
      sent.push(`${topic.split('/')[3]} ${pad} ${moved}`);
      const reply = Buffer.from(JSON.stringify({ status: 'ok', transaction }));
      return commander.take(`${topic}/reply`, reply);
    },
  });
  await commander.send(request, 'alice', view);
  return sent;
}

describe.each([
  ['one pad', THREE_AND_A_PAD],
  ['two pads', TWO_PADS],
])('with %s', (_, members) => {
  test.each<[string, SentState]>([
    ['has a fault in the lane', FAULT],
    ['has no program', { ...FAULT, faultCode: 'program-unavailable', place: 'docked' }],
    ['is stuck', { ...alarm('blocking-pad', 'p1'), phase: 'leaving' }],
    ['is stuck at a pad that it cannot name', alarm('blocking-pad')],
    ['is held', { ...alarm('held-on-pad', 'p1'), held: true }],
    ['may be on a pad', { ...alarm('may-be-on-pad'), place: 'away' }],
    ['cannot navigate', alarm('navigation-unavailable')],
  ])('a running robot that %s has one button, which is sent once', async (_, state) => {
    const stage = running(members)
      .state('r1', { ...WORKING, ...state })
      .at(65);
    expect(stage.view.alarms[0]!.mend).toContain('"roost release p1 --moved r1"');
    expect(presses(stage)).toMatchObject([{ verb: 'release', member: 'p1', moved: 'r1' }]);
    expect(whyOutdated(presses(stage)[0]!, stage.view)).toBeNull();
    expect(await sentFor(stage)).toEqual(['p1 - r1']);
  });
});

test('a robot with a fault away from the pads has no button', () => {
  expect(
    presses(
      running()
        .state('r1', { ...WORKING, ...FAULT, place: 'away' })
        .at(65),
    ),
  ).toEqual([]);
});

test.each<[string, (stage: Stage) => Stage]>([
  [
    'it holds the lease with a fault',
    (stage) => stage.enter('r1', 'p1', [2, 5]).state('r1', { ...WORKING, ...FAULT }),
  ],
  ['another robot has the pad', (stage) => stage.offline('r1').enter('r2', 'p1', [2, 5])],
  [
    'another robot was left there',
    (stage) => stage.offline('r1').state('p1', record('p1', [], 'r2')),
  ],
])(
  'the statement is sent although %s, but a plain release only to a current pad',
  async (_, change) => {
    const stage = change(running()).at(21);
    expect([await sentFor(stage), await sentFor(stage, PLAIN)]).toEqual([['p1 - r1'], ['p1 - -']]);
    const { leftBehind } = stage.view.pads.p1!;
    stage.state('p1', { ...record('p1', [], leftBehind ?? undefined), ...EARLIER });
    expect([await sentFor(stage), await sentFor(stage, PLAIN)]).toEqual([['p1 - r1'], []]);
  },
);

test.each(['approaching', 'charging', 'leaving'])(
  "an old alarm's button does not stop a healthy robot that is %s, but a new statement does",
  (phase) => {
    const stage = running()
      .state('p1', record('p1', [], 'r1'))
      .at(90);
    const [old] = presses(stage);
    stage.enter('r1', 'p1', [2, 5]).state('r1', { ...WORKING, phase, place: 'docked' });
    expect(whyOutdated(old!, stage.view)).not.toBeNull();
    expect(whyOutdated(PRESS, stage.view)).toBeNull();
  },
);

test('two offline robots in one record have a button each, until the pad has cleared them', () => {
  const stage = running().enter('r1', 'p1', [2, 5]).offline('r1');
  stage.state('r2', { ...WORKING, ...alarm('held-on-pad', 'p1'), held: true }).at(25);
  stage
    .offline('r2')
    .state('p1', record('p1', [], 'r1'))
    .at(65);
  const moved = () =>
    presses(stage)
      .map((request) => request.moved)
      .sort();
  expect(moved()).toEqual(['r1', 'r2']);
  stage.state('p1', record('p1', ['r1'], 'r2')).at(75);
  expect([moved(), stage.view.pads.p1!.lost]).toEqual([['r2'], ['r2']]);
  stage.state('p1', record('p1', ['r1', 'r2'])).at(85);
  expect(stage.view.pads.p1!.lost).toEqual([]);
  expect(stage.view.alarms.map(({ code, severity }) => `${code} ${severity}`)).toEqual([
    'member-offline warning',
    'member-offline warning',
  ]);
});

test('a press concerns one pad, and another that still waits gets its own button', async () => {
  const stage = running(TWO_PADS)
    .offline('r1')
    .state('p1', record('p1', [], 'r1'))
    .at(30);
  expect(await sentFor(stage)).toEqual(['p1 - r1']);
  stage.state('p2', record('p2', [], 'r1')).at(65);
  expect(presses(stage)).toHaveLength(1);
  expect(await sentFor(stage)).toEqual(['p1 - r1']);
  stage.state('p1', record('p1', ['r1'])).at(75);
  expect(presses(stage)).toMatchObject([{ member: 'p2', moved: 'r1' }]);
});

test('without a leader, only the statement goes to a guarding robot', async () => {
  const stage = running(THREE_AND_A_BARE_PAD);
  const guard = { ...WORKING, ...record('p1') };
  for (const id of ['r1', 'r2', 'r3']) stage.state(id, guard);
  expect(await sentFor(stage)).toEqual(['r3 p1 r1']);
  stage
    .offline('r1')
    .offline('r3')
    .state('r2', { ...guard, leader: null });
  expect(await sentFor(stage.at(30))).toEqual(['r2 p1 r1']);
  expect(await sentFor(stage, PLAIN)).toEqual([]);
  stage.state('r2', { ...guard, leader: null, pads: [{ pad: 'p1' }] });
  expect(await sentFor(stage)).toEqual([]);
});
