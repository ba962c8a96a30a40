import { describe, expect, it } from 'vitest';
import { atNewSlot, type Durable, freshDurable } from '../../../src/protocol/durable.ts';

describe('a robot that is given a new slot', () => {
  it('votes immediately if its disk has never been used', () => {
    expect(atNewSlot(freshDurable(7)).standing).toBe('member');
  });

  it.each<[string, Partial<Durable>]>([
    ['has booted before', { boot: 1 }],
    ['has lost its state', { standing: 'outsider' }],
  ])('gains no vote if it %s', (_, state) => {
    const durable = { ...freshDurable(7), ...state };
    expect(atNewSlot(durable)).toEqual(durable);
  });
});
