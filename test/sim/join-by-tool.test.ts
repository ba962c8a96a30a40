/** The decisions of `roost up` and `roost flash` end a fork among simulated members. */
import { expect, test } from 'vitest';
import { rollCallMs } from '../../src/protocol/index.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { timingOf } from '../../src/radio/timing.ts';
import { shownStateOf } from '../../tools/client/zone-states.ts';
import { differences, nextChange } from '../../tools/members/differences.ts';
import { disagreementOf } from '../../tools/members/histories.ts';
import { repairFor } from '../../tools/members/repair.ts';
import { makeStage } from './stage.ts';

const DOCKED_MS = 180_000;

/** Each robot has removed all others while they were switched off. */
function forkedSwarm(profile: 'lan' | 'hc12', robots: number, seed: number) {
  const timing = {
    ...timingOf(profile, { robots, passive: true, relayed: false }),
    dockedLeaseMs: DOCKED_MS,
  };
  const radio = RADIO_PROFILES[profile];
  const { swarm, run } = makeStage({ seed, robots, guard: 'robots', radio, timing, speed: 1 });
  const callMs = rollCallMs(swarm.roster, timing);
  run(3 * callMs);
  for (const robot of swarm.robots) {
    const others = swarm.robots.filter((other) => other !== robot);
    for (const other of others) other.crash('switched off', false);
    robot.start();
    for (const [repairs, { name: id }] of others.entries()) {
      run(2 * callMs);
      robot.command('member', undefined, { how: 'remove', id, repairs });
    }
    run(2 * callMs);
  }
  const statesNow = () =>
    new Map(
      swarm.robots.flatMap(({ name, role, alive }) =>
        alive ? [[name, shownStateOf(role!.describe())] as const] : [],
      ),
    );
  const wanted = { roster: swarm.roster, returning: [], leaving: [] };
  const joins = new Set<number>();
  /** Returns whether the swarm matches the file. */
  const step = (): boolean => {
    const states = statesNow();
    for (const { roster } of states.values()) if (roster?.join) joins.add(roster.join.epoch);
    const disagreement = disagreementOf(states, swarm.roster);
    const order = nextChange(wanted, states);
    const repair = order && repairFor(order, states, swarm.roster);
    for (const robot of swarm.robots) {
      if (disagreement || order?.id === robot.name)
        robot.command('member', undefined, { how: 'probe', id: robot.name });
      if (order && (order.how === 'join' || !disagreement) && !repair)
        robot.command('member', undefined, order);
    }
    if (repair?.by && !disagreement)
      swarm.hostOf(repair.by)!.command('member', undefined, repair.order);
    run(callMs);
    return disagreement === null && differences(wanted, states).length === 0;
  };
  const stepUntil = (isOver: (isDone: boolean) => boolean): void => {
    const endMs = swarm.schedule.nowMs + 20 * DOCKED_MS;
    while (!isOver(step())) {
      expect(swarm.failure).toBeNull();
      expect(swarm.schedule.nowMs).toBeLessThan(endMs);
    }
  };
  for (const robot of swarm.robots) if (!robot.alive) robot.start();
  run(2 * callMs);
  return { swarm, run, statesNow, joins, stepUntil };
}

const CASES = (['lan', 'hc12'] as const).flatMap((profile) =>
  [2, 3].flatMap((robots) =>
    [false, true].map((isInterrupted) => ({ profile, robots, isInterrupted })),
  ),
);

test.each(CASES)(
  'one join ends a fork of $robots robots over $profile (power cut after it: $isInterrupted)',
  ({ profile, robots, isInterrupted }) => {
    const { swarm, run, statesNow, joins, stepUntil } = forkedSwarm(profile, robots, 1);
    const names = [...statesNow().values()].map(({ roster }) => roster!.history);
    expect(new Set(names).size).toBe(robots);
    if (isInterrupted) {
      stepUntil(() => [...statesNow().values()].some(({ roster }) => roster!.join));
      for (const robot of swarm.robots) robot.crash('switched off', false);
      for (const robot of swarm.robots) robot.start();
    }
    stepUntil((isDone) => isDone);
    expect(joins.size).toBe(1);
    run(2 * DOCKED_MS);
    for (const robot of swarm.robots) {
      robot.command('charge');
      run(DOCKED_MS);
      expect(robot.role!.describe()).toMatchObject({ phase: 'charging', standing: 'member' });
      robot.command('release');
    }
    expect([disagreementOf(statesNow(), swarm.roster), swarm.failure]).toEqual([null, null]);
  },
);
