/** A monitor whose clock is set while it runs: what goes by time goes on, and what is shown has the time of the wall. */

import { beforeEach, expect, test } from 'vitest';
import { SteadyFold } from '../../../monitor/server/steady-fold.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import type { MemberKind } from '../../../monitor/view/telemetry.ts';
import { OPTIONS, START_MS } from '../view/stage.ts';

const HOUR_MS = 3_600_000;

let monoMs: number;
let wallMs: number;
let fold: SteadyFold;

beforeEach(() => {
  monoMs = 5000;
  wallMs = START_MS;
  fold = new SteadyFold(new SwarmFold(OPTIONS), () => monoMs);
  fold.setBroker(true, null, wallMs);
  for (const id of ['r1', 'r2', 'r3']) state(id);
  state('p1');
});

function pass(seconds: number): void {
  for (let passed = 0; passed < seconds * 4; passed += 1) {
    monoMs += 250;
    wallMs += 250;
    fold.tick(wallMs);
  }
}

function state(id: string): void {
  const kind: MemberKind = id.startsWith('p') ? 'pads' : 'robots';
  const said = { t: wallMs, mono: monoMs, boot: 1, leader: 'r1', epoch: 1 };
  fold.take({ what: 'state', kind, id, state: said, retained: false }, wallMs);
}

const silent = () =>
  fold
    .view()
    .alarms.filter(({ kind }) => kind === 'member-silent')
    .map(({ id }) => id);

test('setting the clock back by two hours does not hide a dead member', () => {
  pass(10);
  wallMs -= 2 * HOUR_MS;
  pass(60);
  expect(silent()).toEqual([]);
  pass(20);
  expect(silent()).toEqual(['all-silent:east']);
  expect(fold.view().atMs).toBe(wallMs);
});

test('setting the clock two days ahead marks no member as offline', () => {
  pass(10);
  wallMs += 48 * HOUR_MS;
  pass(60);
  expect(silent()).toEqual([]);
  const { r1 } = fold.view().robots;
  expect(r1!.heardAtMs).toBe(wallMs - 70_000);
});

test('after a clock step, the whole view is sent once with the new wall-clock times', () => {
  pass(10);
  fold.changes();
  wallMs += HOUR_MS;
  pass(1);
  const { robots = {}, broker, atMs } = fold.changes()!;
  expect(atMs).toBe(wallMs);
  expect(Object.keys(robots)).toEqual(['r1', 'r2', 'r3']);
  expect(broker!.sinceMs).toBe(START_MS + HOUR_MS);
  expect(fold.changes()).toBeNull();
  state('r2');
  expect(fold.changes()!.robots!.r2).toMatchObject({ heardAtMs: wallMs, clock: { offsetMs: 0 } });
});
