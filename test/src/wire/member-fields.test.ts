/** Fields that name members are validated before a quorum or a roster can rest on them. */
import { describe, expect, it } from 'vitest';
import type { Change } from '../../../src/protocol/index.ts';
import { decodeBody, encodeBody } from '../../../src/wire/codec.ts';
import { Malformed } from '../../../src/wire/fields.ts';
import { packMembers, unpackMembers } from '../../../src/wire/packing.ts';
import { BOUNDS } from './arbitraries.ts';

describe('a set of members of a swarm of five', () => {
  it('may name the last member', () => {
    expect(unpackMembers(packMembers([0, 4]), 5)).toEqual([0, 4]);
  });

  it.each([
    ['names a sixth member', packMembers([0, 5])],
    ['is longer than five members need', Uint8Array.of(1, 0)],
  ])('is malformed when it %s', (_, bytes) => {
    expect(() => unpackMembers(bytes, 5)).toThrow(Malformed);
  });
});

describe('a roster change that adds a robot', () => {
  const adding = (id: string): Change => ({
    ...{ kind: 'change', version: 1, epoch: 2, made: true },
    change: { do: 'add', place: 4, id, rank: 9, disk: 77 },
  });
  const received = (id: string) => decodeBody('change', encodeBody(adding(id), BOUNDS), 0, BOUNDS);

  it('is read when the id is a valid name', () => {
    expect(received('r-4')).toEqual(adding('r-4'));
  });

  it('keeps the mark of a repair', () => {
    const forced: Change = { ...adding('r4'), forced: true };
    expect(decodeBody('change', encodeBody(forced, BOUNDS), 0, BOUNDS)).toEqual(forced);
  });

  // The empty id marks a vacant slot in a roster.
  it.each(['', 'r/4', 'r'.repeat(33)])('is malformed with the id "%s"', (id) => {
    expect(received(id)).toBeNull();
  });
});
