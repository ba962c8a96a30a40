import { expect, test } from 'vitest';
import { parseTypedCommand } from '../../../../bin/commands/bench/manual-test.ts';

const PADS = ['p1', 'p2'];
const WAIT = { do: 'wait', pad: 'p2', ahead: 1 };

test('next lets a robot that can make way line up, and wait does not', () => {
  const typed = (name: string) => parseTypedCommand([name, 'p2'], PADS, { roostWay: 'unmade' });
  expect(typed('next')).toEqual({ ...WAIT, makeWay: 'p2', next: true });
  expect(typed('wait')).toEqual({ ...WAIT, makeWay: 'p2' });
});

test('next is a plain wait for a robot that cannot make way', () => {
  expect(parseTypedCommand(['next', 'p2'], PADS, {})).toEqual(WAIT);
});

test('next rejects an unknown pad', () => {
  expect(parseTypedCommand(['next', 'p3'], PADS, {})).toBe('usage: next [p1|p2]');
});
