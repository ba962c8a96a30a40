/** Members of all releases hear each other: what they put on the air for a message is the same, to the byte. */

import { expect, test } from 'vitest';
import { FrameCodec } from '../../src/wire/frame.ts';
import { SERVICE_FRAME_CODECS } from '../../src/wire/service-frames.ts';
import { MESSAGES as KINDS } from '../src/wire/arbitraries.ts';
import { OPTIONS } from './frames.ts';
import { MESSAGES } from './messages.ts';
import { RELEASES } from './releases.ts';

const codec = new FrameCodec(OPTIONS);

test('each kind of message is among those that are tried', () => {
  const tried = Object.values(MESSAGES).map(([, { kind }]) => kind);
  expect([...new Set(tried)].sort()).toEqual(
    [...Object.keys(KINDS), ...Object.keys(SERVICE_FRAME_CODECS)].sort(),
  );
});

const said = RELEASES.flatMap((release) =>
  release
    .text('frames.txt')
    .trimEnd()
    .split('\n')
    .map((line) => {
      const at = line.lastIndexOf(': ');
      return { release: release.name, name: line.slice(0, at), hex: line.slice(at + 2) };
    }),
);

test.each(said)('$release: $name', ({ release, name, hex }) => {
  const [header, message] = MESSAGES[name]!;
  const now = Buffer.from(codec.seal(header, message)!).toString('hex');
  expect(now, `members of ${release} do not understand this version's ${name}`).toBe(hex);
  expect(codec.open(Uint8Array.from(Buffer.from(hex, 'hex')))).toMatchObject({
    ...header,
    message,
  });
});
