/** L6 tells a robot that hops on and off a pad from one that gives way. */
import { expect, test } from 'vitest';
import { RealCharges } from '../../../sim/checks/real-charges.ts';
import { robotBodyOf } from '../../../sim/world/body.ts';
import type { Host } from '../../../sim/world/host.ts';
import { makeStage } from '../stage.ts';
import { at } from './scene.ts';

interface Visit {
  readonly gain: number;
  /** The pad that r2 has requested, and what it is doing now. r1 visits pad 0. */
  readonly pad?: number;
  readonly phase?: string;
  readonly isDenied?: boolean;
}

/** The guarantee that r1 violates with these visits, each of which starts at 10 %. */
function verdictOf(visits: readonly Visit[]): string | null {
  const { swarm, run } = makeStage({ robots: 2, pads: 2, speed: 1 });
  run(10);
  const check = new RealCharges(swarm);
  const [r1, r2] = swarm.robots as [Host, Host];
  const body = robotBodyOf(r1)!;
  for (const { gain, pad = 0, phase = 'waiting', isDenied = false } of visits) {
    const role = { describe: () => ({ phase }) };
    Object.defineProperty(r2, 'role', { value: role, configurable: true });
    check.onEvent(r2, { event: 'request', pad, epoch: 1, number: [1, 1], urgency: 0 });
    body.carryAway(10);
    check.onDock(r1);
    check.onEvent(r1, { event: 'body', phase: 'charging', battery: 10 });
    body.carryAway(10 + gain);
    body.wasDeniedCharge = isDenied;
    check.onEvent(r1, { event: 'body', phase: 'leaving', battery: 90 });
    check.onEvent(r1, { event: 'exit', pad: 0, fence: at(1), reason: 'done' });
  }
  return swarm.failure?.promise ?? null;
}

test.each<[string, string | null, Visit]>([
  ['gives way after a gain', null, { gain: 2 }],
  ['gives way because it gets no current', null, { gain: -1, isDenied: true }],
  ['gives way before it has gained anything', 'L6', { gain: 1 }],
  ['leaves while the other waits for another pad', 'L6', { gain: 5, pad: 1 }],
  ['leaves after the other has withdrawn', 'L6', { gain: 5, phase: 'working' }],
  ['takes a visit without current for done', 'L6', { gain: 0, isDenied: true, phase: 'working' }],
])('a low robot that four times %s violates %s', (_, verdict, visit) => {
  expect(verdictOf([visit, visit, visit])).toBeNull();
  expect(verdictOf([visit, visit, visit, visit])).toBe(verdict);
});

test('a full charge and giving way both reset the count of hops', () => {
  const hop = { gain: 0 };
  expect(verdictOf([hop, hop, { gain: 80 }, hop, hop])).toBeNull();
  expect(verdictOf([hop, hop, { gain: 5 }, hop, hop])).toBeNull();
});
