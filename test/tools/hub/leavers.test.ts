import { expect, test } from 'vitest';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import type { ShownState } from '../../../tools/client/zone-states.ts';
import { awaitDepartures } from '../../../tools/hub/leavers.ts';

const CONFIG = {
  leaveMs: 20_000,
  roster: {
    robots: [
      { id: 'r1', rank: 1 },
      { id: 'r2', rank: 2, unlisted: true },
    ],
    pads: [{ id: 'p1', guard: 'controller' }],
  },
} as unknown as SwarmConfig;
const BEFORE = { leader: 'r1', epoch: 1, phase: 'working' } as const;
const AFTER = { ...BEFORE, roster: { version: 1, robots: { r1: 1 }, removed: ['r2'] } };

async function watch(statesAt: (nowMs: number) => Record<string, ShownState>) {
  const states = new Map<string, ShownState>();
  let nowMs = 0;
  const sleep = async (ms: number) => {
    nowMs += ms;
    for (const [id, state] of Object.entries(statesAt(nowMs))) states.set(id, state);
  };
  const clock = { nowMs: () => nowMs, sleep };
  return { ...(await awaitDepartures({ states, clock }, CONFIG, ['r2'])), nowMs };
}

test('a removed robot keeps its credentials until it has left the pad', async () => {
  const result = await watch((nowMs) => ({
    r1: AFTER,
    r2: { ...AFTER, member: false, phase: nowMs < 25_000 ? 'leaving' : 'working' },
  }));
  expect(result).toEqual({ removed: ['r2'], unaware: [], busy: [], nowMs: 25_000 });
});

test('a robot that the swarm still counts is not locked out', async () => {
  expect((await watch(() => ({ r1: BEFORE, r2: BEFORE }))).removed).toEqual([]);
});

test('no robot is locked out while no other robot reports', async () => {
  expect((await watch(() => ({ r2: AFTER }))).removed).toEqual([]);
});

test('a robot that was removed while it was off is unaware of it', async () => {
  expect(await watch(() => ({ r1: AFTER }))).toMatchObject({ removed: ['r2'], unaware: ['r2'] });
});

test('a removed robot cannot prevent its lockout with a false state', async () => {
  const r2 = {
    ...BEFORE,
    phase: 'charging' as const,
    roster: { version: 9, robots: { r1: 1, r2: 2 } },
  };
  expect(await watch(() => ({ r1: AFTER, r2 }))).toMatchObject({ removed: ['r2'], busy: ['r2'] });
});
