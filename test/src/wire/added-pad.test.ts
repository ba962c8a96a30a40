/** While a pad is being added, members read the frames of peers that know more or fewer pads. */
import { expect, test } from 'vitest';
import type { Message } from '../../../src/protocol/index.ts';
import { decodeBody, encodeBody } from '../../../src/wire/codec.ts';

function messagesAbout(count: number): Message[] {
  const fence = { epoch: 3, counter: 4 };
  const pads = [...Array(count).keys()];
  const beat = {
    kind: 'beat',
    epoch: 3,
    idle: false,
    pads: pads.map(() => ({ fence, holder: 1 })),
  } as const;
  const known = pads.map(() => ({ fence, holder: 1, holds: true, queue: [] }));
  const answers = [{ to: 1, nonce: 7, boot: 3, otherDisk: false }];
  return [
    beat,
    { ...beat, roster: { version: 1, agreed: 3 } },
    { kind: 'vote', epoch: 3, candidate: 2, pads: known },
    { kind: 'welcome', answers, leases: { version: 1, pads } },
    { kind: 'closed', at: fence, held: pads, draining: [] },
    { kind: 'present', pads },
  ];
}

test.each([
  [1, 2],
  [2, 1],
  [9, 1],
])('a message about %i pads is read by a member that knows %i', (sent, pads) => {
  const bounds = { robots: 64, served: 3, members: 64, pads };
  for (const message of messagesAbout(sent))
    expect(decodeBody(message.kind, encodeBody(message, bounds), 255, bounds)).toEqual(message);
});

test('a message about more pads than a zone can have is malformed', () => {
  const bounds = { robots: 64, served: 3, members: 64, pads: 12 };
  // PRESENT uses three more bits for its marks. A lease report cannot encode such a pad at all.
  const messages = messagesAbout(13).filter(({ kind }) => kind !== 'present' && kind !== 'welcome');
  for (const message of [...messages, messagesAbout(16).at(-1)!])
    expect(decodeBody(message.kind, encodeBody(message, bounds), 255, bounds)).toBeNull();
});
