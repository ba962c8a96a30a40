/** Separate repairs fork a swarm, whose members must notice that (docs/protocol.md, "Forks"). */
import { describe, expect, test } from 'vitest';
import { EpochUniqueness } from '../../sim/checks/epoch-uniqueness.ts';
import type { FaultContext } from '../../sim/faults/context.ts';
import { LinkCuts } from '../../sim/faults/cuts.ts';
import { mayLoseDisk } from '../../sim/faults/processes.ts';
import type { Host } from '../../sim/world/host.ts';
import { rollCallMs } from '../../src/protocol/index.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { timingOf } from '../../src/radio/timing.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { shownStateOf } from '../../tools/client/zone-states.ts';
import { makeStage, type StageOptions } from './stage.ts';

const DOCKED_MS = 180_000;

function swarmOf(profile: 'lan' | 'wifi' | 'hc12', options: StageOptions = {}) {
  const { robots = 2 } = options;
  const timing = {
    ...timingOf(profile, { robots, passive: true, relayed: false }),
    dockedLeaseMs: DOCKED_MS,
  };
  const radio = RADIO_PROFILES[profile];
  // Batteries hardly drain, so robots charge only on command.
  const { swarm, run } = makeStage({
    robots,
    guard: 'robots',
    radio,
    timing,
    speed: 1,
    ...options,
  });
  const callMs = rollCallMs(swarm.roster, timing);
  const host = (id: string): Host => swarm.hostOf(id)!;
  const stateOf = (id: string) => host(id).role!.describe();
  const rosterOf = (id: string) => shownStateOf(stateOf(id)).roster;
  const admitted: string[] = [];
  swarm.observers.push({
    onEvent: ({ name }, { event }) => event === 'enter' && admitted.push(name),
  });
  const force = (by: string, order: MemberOrder) => {
    host(by).command('member', undefined, { ...order, repairs: rosterOf(by)?.version ?? 0 });
    run(2 * callMs);
  };
  /** Switches off all other processes. */
  const runOnly = (...ids: string[]) => {
    for (const one of swarm.processes)
      if (!ids.includes(one.name)) one.crash('switched off', false);
    for (const id of ids) host(id).start();
    run(2 * callMs);
  };
  run(3 * callMs);
  return {
    swarm,
    run,
    callMs,
    host,
    stateOf,
    rosterOf,
    admitted,
    force,
    runOnly,
    alarmsOf: (id: string) => (stateOf(id).alarms ?? []).map(({ code }) => code),
    /** r1 and r2 each remove the other, which is switched off. */
    fork() {
      runOnly('r1');
      force('r1', { how: 'remove', id: 'r2' });
      run(DOCKED_MS + 1000);
      runOnly('r2');
      force('r2', { how: 'remove', id: 'r1' });
      run(DOCKED_MS + 1000);
    },
    isolate: (id: string) => {
      const { index } = host(id);
      return new LinkCuts(swarm.air, swarm.hosts.length).cut((a, b) => a === index || b === index);
    },
  };
}

describe.each(['lan', 'wifi', 'hc12'] as const)('a fork over %s', (profile) => {
  test('admits no robot and raises an alarm while both sides run', () => {
    const { swarm, fork, host, run, admitted, alarmsOf } = swarmOf(profile);
    fork();
    host('r1').start();
    host('r1').command('charge');
    run(10_000);
    host('r2').command('charge');
    run(5 * DOCKED_MS);
    expect(admitted).toEqual([]);
    expect([alarmsOf('r1'), alarmsOf('r2')]).toEqual([['members-disagree'], ['members-disagree']]);
    expect(swarm.failure).toBeNull();
  });

  test('is the reason that a waiting robot reports, without a countdown', () => {
    const { fork, host, run, runOnly, stateOf } = swarmOf(profile);
    fork();
    runOnly('r1', 'r2');
    host('r1').command('charge');
    run(DOCKED_MS);
    expect(stateOf('r1').waiting).toEqual({ pad: 'p1', reason: 'members-disagree', position: 1 });
  });

  test('lets a docked robot finish its charge', () => {
    const { swarm, fork, host, run, admitted, stateOf } = swarmOf(profile);
    fork();
    host('r2').command('charge');
    run(DOCKED_MS);
    host('r1').start();
    host('r1').command('charge');
    run(2 * DOCKED_MS);
    expect(stateOf('r2').phase).toBe('charging');
    expect(admitted).toEqual(['r2']);
    expect(swarm.failure).toBeNull();
  });

  test('sends a robot back that is still approaching when the sides come into range', () => {
    const { fork, host, run, isolate, admitted } = swarmOf(profile);
    fork();
    const heal = isolate('r1');
    host('r1').start();
    host('r2').command('charge');
    while (admitted.length === 0) run(100);
    heal();
    run(DOCKED_MS);
    expect([admitted, host('r2').body!.onPad]).toEqual([['r2'], null]);
  });

  test('ends a docked lease after one side is switched off', () => {
    const { swarm, fork, host, run, runOnly, admitted, alarmsOf } = swarmOf(profile);
    fork();
    runOnly('r1', 'r2');
    runOnly('r1');
    host('r1').command('charge');
    run(DOCKED_MS / 3);
    expect(admitted).toEqual([]);
    run(DOCKED_MS);
    expect([admitted, alarmsOf('r1'), swarm.failure]).toEqual([['r1'], [], null]);
  });

  test.each([
    ['r1', 'r2', 0],
    ['r2', 'r1', 0],
    ['r1', 'r2', 0.25],
  ])('is joined by %s, and %s returns (loss %d)', (by, other, loss) => {
    const { swarm, fork, host, run, runOnly, force, admitted, alarmsOf, rosterOf } =
      swarmOf(profile);
    fork();
    swarm.air.impairments.loss = loss;
    runOnly('r1', 'r2');
    run(DOCKED_MS);
    force(by, { how: 'join', id: by });
    run(DOCKED_MS);
    expect(rosterOf(other)).toEqual(rosterOf(by));
    expect(rosterOf(by)!.join!.out).toEqual([other]);
    const place = host(other).index;
    host(by).command('member', undefined, { how: 'add', id: other, place, rank: place + 1 });
    run(3 * DOCKED_MS);
    expect([alarmsOf('r1'), alarmsOf('r2')]).toEqual([[], []]);
    host(other).command('charge');
    run(DOCKED_MS);
    expect([admitted[0], swarm.failure]).toEqual([other, null]);
  });
});

test('a new disk that is accepted after a join votes once its robot has caught up', () => {
  const { swarm, host, run, runOnly, force, isolate, stateOf } = swarmOf('lan', { robots: 3 });
  const add = (id: string) => {
    const order = { how: 'add', id, place: host(id).index, rank: host(id).index + 1 } as const;
    for (const robot of swarm.robots) robot.command('member', undefined, order);
    run(3 * DOCKED_MS);
  };
  for (const [by, other] of [
    ['r1', 'r2'],
    ['r2', 'r1'],
  ] as const) {
    runOnly(by);
    for (const id of ['r3', other]) force(by, { how: 'remove', id });
    run(DOCKED_MS + 1000);
  }
  runOnly('r1', 'r2');
  run(DOCKED_MS);
  force('r1', { how: 'join', id: 'r1' });
  run(DOCKED_MS);
  add('r2');
  const late = host('r3');
  late.loseDisk();
  late.start();
  const knownDisk = () => host('r2').disk.stored(swarm.crypto)?.peers[late.index]?.bootDisk;
  const before = knownDisk();
  for (let step = 0; step < 10_000 && knownDisk() === before; step += 1) run(0.2);
  const heal = isolate('r3');
  add('r3');
  heal();
  run(DOCKED_MS);
  runOnly('r1', 'r3');
  run(DOCKED_MS);
  expect([swarm.failure, stateOf('r1').leader]).toEqual([null, 'r3']);
});

describe('members', () => {
  test('notice on a probe that a new SD card has started a second history without a repair', () => {
    const { swarm, run, host, runOnly, alarmsOf, rosterOf } = swarmOf('lan', {
      robots: 1,
      roster: {
        robots: [{ id: 'r1', rank: 1 }],
        pads: [
          { id: 'p1', guard: 'robots' },
          { id: 'p2', guard: 'controller', addedAt: 2 },
        ],
      },
    });
    // The new card has no witness, which is beyond these guarantees.
    swarm.fail = () => {};
    const giveRank = (rank: number): void => {
      host('r1').command('member', undefined, { how: 'rank', id: 'r1', rank });
      run(5000);
    };
    giveRank(5);
    host('r1').loseDisk();
    runOnly('r1');
    giveRank(6);
    expect(rosterOf('r1')).toMatchObject({ version: 1, robots: { r1: 6 } });
    runOnly('r1', 'p2');
    host('r1').command('member', undefined, { how: 'probe', id: 'r1' });
    run(2000);
    expect(alarmsOf('r1')).toContain('members-disagree');
  });

  test('notice a fork among so many that they answer in turn', () => {
    const { swarm, force, runOnly, run, host, alarmsOf } = swarmOf('lan', { robots: 9 });
    const ids = swarm.robots.map(({ name }) => name);
    for (const side of [['r1'], ['r2', 'r3']]) {
      runOnly(...side);
      for (const id of ids) if (!side.includes(id)) force(side[0]!, { how: 'remove', id });
    }
    runOnly();
    runOnly('r2', 'r3');
    host('r1').start();
    run(10_000);
    expect(['r1', 'r2', 'r3'].flatMap(alarmsOf)).toEqual(Array(3).fill('members-disagree'));
  });

  test('wait out the leases of an old majority that has run without a repair', () => {
    const { swarm, force, runOnly, run, host, admitted, isolate } = swarmOf('lan', { robots: 3 });
    runOnly('r1');
    for (const id of ['r2', 'r3']) force('r1', { how: 'remove', id });
    run(2 * DOCKED_MS);
    runOnly('r2', 'r3');
    host('r2').command('charge');
    run(DOCKED_MS);
    isolate('r2');
    host('r1').start();
    host('r1').command('charge');
    run(DOCKED_MS / 2);
    expect([admitted, host('r2').body!.onPad]).toEqual([['r2'], 0]);
    run(DOCKED_MS);
    expect([admitted, swarm.failure]).toEqual([['r2', 'r1'], null]);
  });

  test('refuse changes during a fork, and a join without one', () => {
    const { fork, force, host, runOnly, rosterOf } = swarmOf('lan');
    force('r1', { how: 'join', id: 'r1' });
    expect(rosterOf('r1')).toBeUndefined();
    fork();
    runOnly('r1', 'r2');
    force('r1', { how: 'rank', id: 'r1', rank: 7 });
    host('r1').command('member', undefined, { how: 'rank', id: 'r1', rank: 7 });
    force('r1', { how: 'join', id: 'r2' });
    expect([rosterOf('r1')!.version, rosterOf('r2')!.version]).toEqual([1, 1]);
  });

  test('do not extend their history with the changes of a longer one that conflicts', () => {
    const { fork, host, runOnly, run, rosterOf, alarmsOf } = swarmOf('lan');
    fork();
    host('r2').command('member', undefined, { how: 'rank', id: 'r2', rank: 8 });
    run(10_000);
    runOnly('r1', 'r2');
    run(DOCKED_MS);
    expect([rosterOf('r1')!.robots, rosterOf('r2')!.robots]).toEqual([{ r1: 1 }, { r2: 8 }]);
    expect([alarmsOf('r1'), alarmsOf('r2')]).toEqual([['members-disagree'], ['members-disagree']]);
  });

  test('notice that a repair conflicts with changes that a majority voted for', () => {
    const { swarm, host, force, runOnly, run, admitted, alarmsOf, rosterOf } = swarmOf('lan', {
      robots: 3,
    });
    runOnly('r2', 'r3');
    for (const rank of [7, 8, 9]) {
      host('r3').command('member', undefined, { how: 'rank', id: 'r3', rank });
      run(10_000);
    }
    runOnly('r1');
    force('r1', { how: 'remove', id: 'r2' });
    force('r1', { how: 'remove', id: 'r3' });
    run(2 * DOCKED_MS);
    runOnly('r1', 'r2', 'r3');
    for (const robot of swarm.robots) robot.command('charge');
    run(2 * DOCKED_MS);
    expect(admitted).toEqual([]);
    expect(['r1', 'r2', 'r3'].map((id) => [rosterOf(id)!.version, ...alarmsOf(id)])).toEqual([
      [2, 'members-disagree'],
      [3, 'members-disagree'],
      [3, 'members-disagree'],
    ]);
  });

  test('ask for the changes of a conflicting history no more often than they announce it', () => {
    const { swarm, fork, host, runOnly, run } = swarmOf('lan');
    fork();
    host('r2').command('member', undefined, { how: 'rank', id: 'r2', rank: 8 });
    run(10_000);
    runOnly('r1', 'r2');
    let requests = 0;
    swarm.observers.push({
      onSay(_, { kind }) {
        if (kind === 'have') requests += 1;
      },
    });
    run(DOCKED_MS);
    expect(requests).toBeLessThanOrEqual(2 * 12);
  });

  test('adopt a join that they missed, without an operator', () => {
    const { swarm, host, force, runOnly, run, alarmsOf, rosterOf } = swarmOf('lan', { robots: 3 });
    runOnly('r2', 'r3');
    host('r3').command('member', undefined, { how: 'remove', id: 'r1' });
    run(10_000);
    runOnly('r1');
    force('r1', { how: 'remove', id: 'r2' });
    runOnly('r1', 'r2');
    force('r1', { how: 'join', id: 'r1' });
    run(2 * DOCKED_MS);
    runOnly('r1', 'r2', 'r3');
    expect([rosterOf('r3'), alarmsOf('r3'), swarm.failure]).toEqual([rosterOf('r1'), [], null]);
  });

  test.each([
    ['is switched off', false],
    ['adopts a join', true],
  ])('admit a robot one docked lease after the other side %s', (_, isJoined) => {
    const { swarm, host, force, runOnly, run, admitted, alarmsOf } = swarmOf('lan', { robots: 3 });
    runOnly('r2', 'r3');
    host('r3').command('member', undefined, { how: 'remove', id: 'r1' });
    run(10_000);
    runOnly('r1');
    force('r1', { how: 'remove', id: 'r2' });
    runOnly('r1', 'r2', 'r3');
    if (isJoined) {
      runOnly('r2', 'r3');
      force('r3', { how: 'join', id: 'r3' });
      run(2 * DOCKED_MS);
      runOnly('r1', 'r2', 'r3');
    } else runOnly('r2', 'r3');
    host('r2').command('charge');
    run(0.7 * DOCKED_MS);
    expect(admitted).toEqual([]);
    run(0.4 * DOCKED_MS);
    expect([admitted, alarmsOf('r2'), alarmsOf('r3')]).toEqual([['r2'], [], []]);
    expect(swarm.failure).toBeNull();
  });

  test('cancel a repair when a pad controller knows a later change', () => {
    const { host, force, runOnly, run, isolate, rosterOf } = swarmOf('lan', {
      guard: 'controller',
    });
    runOnly('r1', 'p1');
    force('r1', { how: 'remove', id: 'r2' });
    runOnly('p1');
    const heal = isolate('r2');
    host('r2').start();
    run(10_000);
    heal();
    force('r2', { how: 'remove', id: 'r1' });
    expect(rosterOf('r2')).toEqual(rosterOf('p1'));
  });

  test('raise no alarm for a robot that is only behind', () => {
    const { force, runOnly, run, alarmsOf, rosterOf } = swarmOf('lan');
    runOnly('r1');
    force('r1', { how: 'remove', id: 'r2' });
    runOnly('r1', 'r2');
    run(DOCKED_MS);
    expect([rosterOf('r2'), alarmsOf('r1'), alarmsOf('r2')]).toEqual([rosterOf('r1'), [], []]);
  });
});

test("a join voids both sides' tokens for a pad with a controller", () => {
  const { swarm, fork, host, run, force, stateOf, admitted } = swarmOf('lan', {
    guard: 'controller',
  });
  fork();
  for (const id of ['r1', 'p1']) host(id).start();
  run(DOCKED_MS);
  force('r1', { how: 'join', id: 'r1' });
  host('r1').command('charge');
  run(DOCKED_MS);
  const { epoch } = host('r1').history.at(-1)!;
  expect(admitted).toEqual(['r1']);
  expect(stateOf('p1').pads[0]!.fence[0]).toBeGreaterThan(epoch);
  expect(swarm.failure).toBeNull();
});

test('two sides may repeat the fences of an epoch in which each has issued a token', () => {
  const { swarm, fork, host, runOnly } = swarmOf('lan');
  fork();
  runOnly('r1', 'r2');
  const [r1, r2] = [host('r1'), host('r2')];
  const sameSide = Object.create(r1, { name: { value: 'r3' } });
  const violationWith = (epoch: number, issuers: Host[]) => {
    const check = new EpochUniqueness(swarm);
    const fence = { epoch, counter: 1 };
    for (const issuer of issuers)
      check.onEvent(issuer, { event: 'mint', pad: 0, fence, reason: 'first-token' } as TraceEvent);
    for (const [attempt, user] of [r1, sameSide].entries())
      check.onSay(user, { kind: 'enter', pad: 0, fence, attempt, released: null });
    return swarm.failure?.promise;
  };
  expect([violationWith(9000, [r1, r2]), violationWith(9001, [r1])]).toEqual([undefined, 'S2']);
});

test('random faults do not let removed robots with empty disks outnumber the first roster', () => {
  const { swarm, host, runOnly, force } = swarmOf('lan', { robots: 5 });
  runOnly('r1');
  for (const id of ['r2', 'r3', 'r4', 'r5']) force('r1', { how: 'remove', id });
  const context = { swarm } as FaultContext;
  const allowed = ['r2', 'r3', 'r4'].map((id) => {
    const mayLose = mayLoseDisk(context, host(id));
    host(id).loseDisk();
    return mayLose;
  });
  expect(allowed).toEqual([true, true, false]);
});
