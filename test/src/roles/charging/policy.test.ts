/** Whose turn is next, as each policy sees it. */
import { describe, expect, it, test } from 'vitest';
import {
  addIdleSample,
  decayIdleness,
  idleShareOf,
  NEVER_IDLE,
  type Need,
  POLICIES,
  POLICY_NAMES,
  type PolicyName,
} from '../../../../src/roles/charging/policy.ts';

const HOUR_MS = 3_600_000;
const NEED: Need = { byLevel: 0, emptyMs: 20 * HOUR_MS, visitMs: HOUR_MS / 2, idleShare: 0 };

const urgency = (policy: PolicyName, need: Partial<Need>) =>
  POLICIES[policy].urgencyOf({ ...NEED, ...need });

it('fifo serves the earliest request, even if another robot is about to run empty', () => {
  expect(urgency('fifo', { byLevel: 3, emptyMs: 1, idleShare: 1 })).toBe(0);
});

it('level serves the lowest battery first, regardless of consumption', () => {
  expect(urgency('level', { byLevel: 1, emptyMs: 1 })).toBe(1);
});

describe('the urgency policy, which prefers the robot that would run empty first', () => {
  test.each([
    [1.4, 3],
    [1.5, 2],
    [2.9, 2],
    [3, 1],
    [6, 0],
  ])('with %s hours left, and half an hour for a visit: %s', (hours, expected) => {
    expect(urgency('urgency', { emptyMs: hours * HOUR_MS })).toBe(expected);
  });

  it('uses the battery level if there is no estimate, or if the robot has to park', () => {
    expect(urgency('urgency', { byLevel: 2, emptyMs: null })).toBe(2);
    expect(urgency('urgency', { byLevel: 2, visitMs: null })).toBe(2);
    expect(urgency('urgency', { byLevel: 3 })).toBe(3);
  });
});

describe('the fair policy, which prefers the robot that has been idle most', () => {
  test.each([
    [0.1, 0],
    [0.15, 1],
    [0.3, 2],
    [1, 2],
  ])('idle for %s of its time: %s', (idleShare, expected) => {
    expect(urgency('fair', { idleShare })).toBe(expected);
  });

  it('gives top priority to a robot that is about to run empty', () => {
    expect(urgency('fair', { emptyMs: HOUR_MS })).toBe(3);
  });
});

test('every policy has a name that is valid in a swarm file', () => {
  expect(POLICY_NAMES).toEqual(['level', 'fifo', 'urgency', 'fair']);
});

describe("a robot's share of idle time", () => {
  it('starts at 0, and then follows the samples', () => {
    expect(idleShareOf(NEVER_IDLE)).toBe(0);
    const known = addIdleSample(addIdleSample(NEVER_IDLE, 30, true), 90, false);
    expect(idleShareOf(known)).toBe(0.25);
  });

  it('forgets older visits', () => {
    const waited = decayIdleness(addIdleSample(NEVER_IDLE, 100, true));
    expect(idleShareOf(addIdleSample(waited, 50, false))).toBe(0.5);
    expect(idleShareOf(addIdleSample(decayIdleness(waited), 75, false))).toBe(0.25);
  });
});
