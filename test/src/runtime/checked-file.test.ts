/** Files of earlier and later releases: upwards, and back again. */

import { describe, expect, it } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { ANY, fields, WHOLE } from '../../../src/common/shape.ts';
import { freshDurable } from '../../../src/protocol/index.ts';
import {
  decodeChecked,
  encodeChecked,
  type Format,
  type Step,
} from '../../../src/runtime/checked-file.ts';
import { decodeDurable } from '../../../src/runtime/durable-file.ts';

/** From version 1 to 2 a name changed, from 2 to 3 a count became a list. */
const STEPS: readonly Step[] = [
  {
    up: ({ starts, ...rest }: { starts: number }) => ({ ...rest, boots: starts }),
    down: ({ boots, ...rest }: { boots: number }) => ({ ...rest, starts: boots }),
  },
  {
    up: ({ boots }: { boots: number }) => ({ boots: { count: boots } }),
    down: ({ boots }: { boots: { count: number } }) => ({ boots: boots.count }),
  },
];
const format = (knows: number, writes: number): Format => ({
  ...{ name: 'roost-try', writes, steps: STEPS.slice(0, knows - 1) },
  shape: [
    fields({ starts: WHOLE }),
    fields({ boots: WHOLE }),
    fields({ boots: fields({ count: WHOLE }) }),
  ][knows - 1]!,
});
const read = (known: Format, bytes: Uint8Array) => decodeChecked(nodeCrypto, known, bytes);
const write = (known: Format, value: object) => encodeChecked(nodeCrypto, known, value);

describe('a format with a new version', () => {
  const first = write(format(1, 1), { starts: 7 });

  it('is migrated from any earlier version', () => {
    expect(read(format(2, 2), first)).toEqual({ state: 'intact', value: { boots: 7 } });
    expect(read(format(3, 3), first)).toEqual({ state: 'intact', value: { boots: { count: 7 } } });
  });

  it('is written in the old version until the previous release can read the new one', () => {
    // It brings version 2, and a guard may go back from it.
    const bringing = write(format(2, 1), { boots: 8 });
    expect(read(format(1, 1), bringing)).toEqual({ state: 'intact', value: { starts: 8 } });
    // The next one writes it, and the one before goes on with that.
    const next = write(format(2, 2), { boots: 9 });
    expect(read(format(2, 1), next)).toEqual({ state: 'intact', value: { boots: 9 } });
    expect(read(format(2, 1), write(format(3, 2), { boots: { count: 9 } }))).toEqual(
      read(format(2, 1), next),
    );
  });

  it('is not treated as damaged by a release that does not know it', () => {
    const loaded = read(format(1, 1), write(format(2, 2), { boots: 9 }));
    expect(loaded.state).toBe('newer');
    expect(loaded).toMatchInlineSnapshot(`
      {
        "reason": "format version 2; this release supports up to 1",
        "state": "newer",
      }
    `);
    const text = Buffer.from('roost-try 12 something else altogether');
    expect(read(format(3, 3), text)).toMatchObject({ state: 'newer' });
  });
});

describe('a state whose checksum fits', () => {
  const durable = {
    ...freshDurable(5),
    acceptors: { 0: { ceiling: { epoch: 1, counter: 2 }, leaseMs: 2000, floorEpoch: 0 } },
    changes: [{ epoch: 3, change: { do: 'rank', place: 0, rank: 2 } }],
    closures: { at: { epoch: 1, counter: 1 }, guests: { 1: 'who-waits', 0: [2] } },
  };
  const look = (value: object) => {
    const known: Format = { name: 'roost-state', writes: 1, steps: [], shape: ANY };
    const loaded = decodeDurable(nodeCrypto, write(known, value));
    return loaded.state === 'intact' ? 'intact' : `${loaded.state}: ${loaded.reason}`;
  };

  it('may contain fields that this version does not know', () => {
    expect(look({ ...durable, mood: 'fine' })).toBe('intact');
  });

  it.each(Object.keys(freshDurable(5)))('is damaged without %s', (field) => {
    expect(look({ ...durable, [field]: undefined })).toMatch(
      new RegExp(`^damaged: .*\\b${field}\\b`),
    );
  });

  it.each<[object]>([
    [{ boot: '3' }],
    [{ standing: 'king' }],
    [{ votedFor: -1 }],
    [{ acceptors: { 0: { leaseMs: 1, floorEpoch: 0 } } }],
    [{ peers: { r1: {} } }],
    [{ peers: [] }],
    [{ changes: [{ epoch: 1, change: { do: 'add', place: 1 } }] }],
    [{ closures: { at: { epoch: 1, counter: 1 }, guests: { 0: 'all' } } }],
  ])('is damaged with %j', (change) => {
    const verdict = look({ ...durable, ...change });
    expect(verdict).toMatch(/^damaged: /);
    expect(verdict).toMatchSnapshot();
  });
});
