/** Who is next, and whether any robot can charge. The page and the terminal show the same fields. */
import { describe, expect, test } from 'vitest';
import { outageOf } from '../../../monitor/view/outage.ts';
import type { PadView } from '../../../monitor/view/view.ts';
import { pad, robot, view } from '../../support/fake-swarm.ts';
import { Stage, THREE_AND_A_PAD } from './stage.ts';

const LED = { leader: 'r1', epoch: 2, boot: 1 };

/** r1 is on p1, and r2 and r3 wait for it. r2 still has the token of p2, which is out of service. */
function queued(): Stage {
  const p2 = { kind: 'pads', id: 'p2', zone: 'east', guard: 'controller' } as const;
  const stage = new Stage({ expected: [...THREE_AND_A_PAD, p2] });
  for (const id of ['r1', 'r2', 'r3', 'p1', 'p2']) stage.online(id).state(id, LED);
  stage.at(1).enter('r1', 'p1', [2, 1], 600);
  stage.event('r1', 'token', { pad: 'p2', fence: [2, 2], to: 'r2', queue: [] });
  for (const [index, id] of ['r2', 'r3'].entries()) {
    stage.event(id, 'body', { phase: 'requesting' }).event(id, 'request', { pad: 'p1' });
    waitsFor(stage, id, 'p1', index + 1);
  }
  return stage.at(19);
}

function waitsFor(stage: Stage, id: string, padId: string, position: number): Stage {
  const waiting = { pad: padId, reason: 'queue', position };
  return stage.state(id, { ...LED, phase: 'waiting', waiting });
}

function queues({ view: { pads, robots } }: Stage): string[] {
  const entries = Object.values(pads).flatMap(({ queue }) => queue);
  // The robot table shows `wait`, and the pad's card shows `queue`.
  for (const entry of entries) expect(robots[entry.robot]!.wait).toEqual(entry);
  return entries.map((entry) => `${entry.pad} #${entry.place} ${entry.robot}`);
}

test('a robot that also requests a second pad keeps its place in the queue that it names', () => {
  const stage = queued().event('r2', 'request', { pad: 'p2' }).at(20);
  expect(queues(stage)).toEqual(['p1 #1 r2', 'p1 #2 r3']);
  expect(stage.view.robots.r2!.wait!.sinceMs).toBe(stage.view.robots.r3!.wait!.sinceMs);
});

test('a robot moves to the other queue once it expects that pad first, and back again', () => {
  const stage = waitsFor(queued().event('r2', 'request', { pad: 'p2' }), 'r2', 'p2', 1);
  expect(queues(stage.at(20))).toEqual(['p1 #1 r3', 'p2 #1 r2']);
  expect(queues(waitsFor(stage, 'r2', 'p1', 1).at(21))).toEqual(['p1 #1 r2', 'p1 #2 r3']);
});

test('a terminal that has only the retained states shows the same queue', () => {
  const stage = new Stage();
  const pads = [
    { pad: 'p1', fence: [2, 1], holder: 'r1', queue: ['r2', 'r3'] },
    { pad: 'p2', fence: [2, 2], holder: 'r2', queue: ['r3'] },
  ] as const;
  for (const [index, id] of ['r2', 'r3'].entries()) {
    const waiting = { pad: 'p1', reason: 'queue', position: index + 1 };
    stage.online(id).state(id, { ...LED, zone: 'east', phase: 'waiting', waiting, pads }, true);
  }
  expect(queues(stage.at(1))).toEqual(['p1 #1 r2', 'p1 #2 r3']);
});

describe('the headline', () => {
  const held = { service: 'held' } as const;
  const occupant = { robot: 'r1', sinceMs: 0, fence: null };
  const withPads = (...changes: Partial<PadView>[]) =>
    view({ robots: [robot('r1')], pads: changes.map((one, at) => pad(`p${at + 1}`, one)) });

  test.each<[Partial<PadView>[], string]>([
    [[held, held], ': p1 and p2 are out of service'],
    [[{ ...held, occupant }, { service: 'draining' }], ': p1 and p2 are out of service'],
    [[held, { online: false, looked: true }], ': p1 is out of service, p2 is offline'],
    [[{ fault: 'relay stuck' }, { leftBehind: 'r1' }], ': p1 is faulty, p2 is blocked'],
    [
      [{ ...held, name: 'Barn' }, { retired: true }, { corridor: true }],
      ': Barn is out of service',
    ],
    [[{ retired: true }], ': all pads are retired'],
    [[{ zone: 'east' }, { ...held, zone: 'west' }], ' in zone west: p2 is out of service'],
  ])('says that no robot can charge with the pads %j', (pads, rest) => {
    expect(outageOf(withPads(...pads))).toBe(`No robot can charge${rest}`);
  });

  test.each<[Partial<PadView>[]]>([
    [[]],
    [[held, {}]],
    [[held, { service: 'draining', occupant }]],
    [[held, { online: false, occupant }]],
    [[held, { online: false, unknown: 'gateway' }]],
  ])('does not say so with the pads %j', (pads) => {
    expect(outageOf(withPads(...pads))).toBeNull();
  });

  test('covers only the zone that the terminal shows', () => {
    expect(outageOf(withPads({ zone: 'east' }, { ...held, zone: 'west' }), 'east')).toBeNull();
  });
});
