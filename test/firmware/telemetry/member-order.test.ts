import { expect, test } from 'vitest';
import { memberOrderOf, memberOrderText } from '../../../firmware/telemetry/member-order.ts';

test.each(['add r13 15 13', 'remove r3', 'replace r3', 'rank r3 9'])('%s', (text) => {
  const order = memberOrderOf(text);
  expect(order).not.toBeNull();
  expect(memberOrderText(order!)).toBe(text);
});

test.each([
  '',
  'add',
  'add r13',
  'add r13 15',
  'remove r3 4',
  'rank r3',
  'rank r3 -1',
  'eat r3',
  'remove a/b',
  'remove  r3',
])('%j is rejected', (text) => {
  expect(memberOrderOf(text)).toBeNull();
});
