/** When a robot proposes a roster change, agrees to one, forgets one, or installs one. */
import { describe, expect, it } from 'vitest';
import type { RosterChange } from '../../../src/protocol/changes.ts';
import type { Beat, Change } from '../../../src/protocol/message.ts';
import { Cluster } from './cluster.ts';
import { Actor, fence, LAN } from './stage.ts';

const DOCKED_MS = 30_000;
const rank = (to: number): RosterChange => ({ do: 'rank', place: 2, rank: to });

const proposal = (version: number, epoch: number): Change => ({
  kind: 'change',
  ...{ version, epoch, made: false, change: rank(10 + version) },
});

describe('a robot that has agreed to a change', () => {
  const beat = (epoch: number, roster?: Beat['roster']): Beat => ({
    ...{ kind: 'beat', epoch, idle: true, pads: [] },
    ...(roster && { roster }),
  });
  const agreedAfter = (heard: Beat) =>
    Actor.ready(0).hear(2, proposal(1, 5)).hear(2, heard).disk.agreed;

  it('forgets it when a later leader has no change under way', () => {
    expect(agreedAfter(beat(6))).toBeUndefined();
  });

  it.each([
    ['a late heartbeat of the proposing leader', beat(5)],
    ['a later leader that continues the change', beat(6, { version: 0, agreed: 6 })],
    ['a later leader that has made a change', beat(6, { version: 1, agreed: 0 })],
  ])('keeps it after %s', (_, heard) => {
    expect(agreedAfter(heard)).toEqual({ epoch: 5, change: rank(11) });
  });
});

it('a robot does not agree to the proposal of a leader older than its last vote', () => {
  const robot = Actor.ready(0, { durable: { epoch: 6, votedFor: 1 } });
  robot.hear(2, proposal(1, 5)).wait(LAN.beatMs);
  expect(robot.disk.agreed).toBeUndefined();
  expect(robot.messages('answer')).toEqual([{ kind: 'answer', epoch: 6 }]);
});

it('a robot that has missed a roster version asks for it instead of skipping it', () => {
  const robot = Actor.ready(0).hear(2, { ...proposal(2, 5), made: true });
  expect(robot.wait(LAN.beatMs).messages('have')).toEqual([
    { kind: 'have', version: 0, agreed: 0 },
  ]);
  expect(robot.state.context.version).toBe(0);
});

describe('a robot that restarts while a docked lease of an earlier roster may be live', () => {
  const options = { guard: 'robots', timing: { ...LAN, dockedLeaseMs: DOCKED_MS } } as const;
  const changes = [{ epoch: 1, change: rank(10) }];
  const acceptors = { 0: { ceiling: fence(1, 64), leaseMs: DOCKED_MS, floorEpoch: 1 } };

  it('agrees to the next change only after its quarantine', () => {
    const robot = new Actor(0, { ...options, durable: { changes, acceptors } });
    robot.wait(DOCKED_MS - 1).hear(2, proposal(2, 500));
    expect(robot.disk.agreed).toBeUndefined();
    robot.wait(DOCKED_MS).hear(2, proposal(2, 1000));
    expect(robot.disk.agreed).toMatchObject({ epoch: 1000 });
  });

  it('proposes the next change, as the leader, only after its quarantine', () => {
    const company = new Cluster(options);
    // The quarantine would end early if every robot reported that it holds no lease.
    company.away.add(0);
    company.enter(1, { disk: 101, changes });
    company.enter(2, { disk: 102, changes, acceptors });
    expect(company.wait(3000).leader.self).toBe(2);
    company.change(rank(11)).wait(DOCKED_MS / 3);
    expect(company.versions.slice(1)).toEqual([1, 1]);
    expect(company.wait(DOCKED_MS).versions.slice(1)).toEqual([2, 2]);
  });
});
