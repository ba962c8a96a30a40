import { expect, test } from 'vitest';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import type { BodyReport } from '../../../src/roles/body.ts';
import type { Assembly } from '../../../src/roles/robot/assembly.ts';
import { TRANSITIONS } from '../../../src/roles/robot/robot-state.ts';
import { fence, LAN } from '../protocol/stage.ts';
import { RobotActor } from './stage.ts';

const REPORTS: readonly Partial<BodyReport>[] = [
  ...(['away', 'away', 'approaching', 'docked', 'docked', 'leaving'] as const).map((place) => ({
    place,
  })),
  ...[null, 5, 30, 30, 60, 95].map((batteryPercent) => ({ batteryPercent })),
  ...['jammed', null, null, null].map((fault) => ({ fault })),
  ...(['idle', 'busy', undefined] as const).map((activity) => ({ activity })),
  { pad: 0 },
  { pad: 1 },
];

const NAVIGATION: readonly Partial<BodyReport>[] = [
  { isStranded: true },
  { isStranded: false },
  { reachablePad: 0, place: 'leaving' },
  { reachablePad: undefined },
];

const KEPT = {
  pad: 0,
  fence: fence(5, 1),
  attempt: 2 ** 30,
  stoppedAtMs: 0,
  leaveAtMs: 1e9,
  isTopUp: false,
  isCommanded: false,
  batteryPercent: 50,
};

function transitionsOf({ outputs }: RobotActor): string[] {
  return outputs.flatMap((output) => (output.do === 'transition' ? output.transition : []));
}

/** Random reports, commands and grants. The actor throws if an assertion fails. */
function randomLife(seed: number): string[] {
  const random = new RandomStream(seed, 'life');
  const navigation = new RandomStream(seed, 'navigation');
  const person = new RandomStream(seed, 'person');
  const mechanic = new RandomStream(seed, 'mechanic');
  const notes = seed < 300 ? undefined : random.pick([{ held: true }, { charge: KEPT }] as const);
  const report = { ...(notes && { place: 'docked' as const }), ...random.pick(REPORTS) };
  const robot = new RobotActor(report, { pads: 1 + (seed % 2), notes });
  for (let step = 1; step <= (notes ? 10 : 150); step += 1) {
    if (seed % 4 === 0 && navigation.happens(0.2)) robot.body(navigation.pick(NAVIGATION));
    const held = { pad: 0, fence: fence(5, 10 * step) };
    const stay = { boot: 9, fence: fence(9, 0), sequence: 1, ageMs: 0 };
    if (seed % 3 === 0 && person.happens(0.1))
      robot.hear(3, { kind: 'moved', id: step, robot: 0, left: 0, ...stay });
    if (seed % 5 === 0 && mechanic.happens(0.1)) robot.command('disable');
    if (mechanic.happens(0.2) && robot.role.describe().disabled) robot.command('enable');
    random.pick<() => unknown>([
      ...Array(4).fill(() => robot.body(random.pick(REPORTS))),
      () => robot.command(random.pick(['charge', 'cancel', 'release', 'hold', 'resume', 'resume'])),
      () => robot.hear(1, { kind: 'hold', ...held, asking: [0] }),
      () => robot.offerToken(held.fence).renewIfAsked(),
      () => robot.wait(random.pick([100, 800, 2 * LAN.leaseMs])),
    ])();
  }
  return transitionsOf(robot);
}

test('arbitrary reports and commands break no assertion, and take every transition', () => {
  const taken = new Set(Array.from({ length: 500 }, (_, seed) => randomLife(seed)).flat());
  const recorded = new RobotActor({ isPlaceGuessed: true, batteryPercent: 5 });
  recorded.hear(3, {
    kind: 'docking',
    pad: 0,
    robot: 0,
    boot: 1,
    fence: fence(5, 1),
    hasLeft: false,
  });
  for (const transition of transitionsOf(recorded)) taken.add(transition);
  const legal = Object.entries(TRANSITIONS).flatMap(([from, next]) =>
    next.map((to) => `${from}>${to}`),
  );
  expect([...taken].sort()).toEqual(legal.sort());
});

test('a normal charge passes through five states', () => {
  const robot = new RobotActor({ batteryPercent: 30 }).admit();
  robot.body({ place: 'docked' }).body({ batteryPercent: 90 }).body({ place: 'away' });
  expect(transitionsOf(robot)).toEqual([
    'working>requesting',
    'requesting>approaching',
    'approaching>charging',
    'charging>leaving',
    'leaving>working',
  ]);
});

test('an illegal transition is reported, and the robot continues', () => {
  const next = TRANSITIONS.working as string[];
  next.shift();
  try {
    const { role, now, report } = new RobotActor();
    const outputs = role.step({ type: 'body', report: { ...report, batteryPercent: 30 } }, now);
    expect(outputs.filter((output) => output.do === 'assertion-failed')).toHaveLength(1);
    expect(role.describe().phase).toBe('requesting');
  } finally {
    next.unshift('requesting');
  }
});

test('a robot that is put on a pad keeps its public phase while it is stray', () => {
  const robot = new RobotActor({ batteryPercent: 95 }).body({ place: 'docked' });
  expect([transitionsOf(robot), robot.role.describe().phase]).toEqual([
    ['working>stray'],
    'working',
  ]);
});

test('cancel makes a robot on standby leave, because its charge is complete', () => {
  const robot = RobotActor.charging({ activity: 'idle' }).body({ batteryPercent: 90 });
  expect(robot.role.describe().standby).toBe(true);
  expect(robot.command('cancel').take(/reply|phase/)).toEqual(['phase leaving 90', 'reply 1 ok']);
});

test('a charge counts as a visit if it begins under the lease of a stranded robot', () => {
  const robot = new RobotActor({ batteryPercent: 60 }).body({ place: 'docked', fault: 'jammed' });
  robot.body({ isStranded: true }).body({ fault: null }).admit();
  robot.body({ fault: 'jammed' }).body({ fault: null, isStranded: false });
  robot.body({ batteryPercent: 90 }).body({ place: 'away' });
  expect(transitionsOf(robot).slice(-4)).toEqual([
    'stranded>fault',
    'fault>charging',
    'charging>leaving',
    'leaving>working',
  ]);
  const { situation } = (robot.role as unknown as { parts: Assembly }).parts;
  expect(situation.lastVisit).toMatchObject({ percent: 90, isComplete: true });
});
