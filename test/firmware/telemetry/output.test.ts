import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  LIMITS,
  OutputBuffer,
  type OutputPage,
} from '../../../firmware/telemetry/output/buffer.ts';
import {
  MAX_PAGES_PER_SECOND,
  outputResponder,
  outputTopic,
  seal,
  unseal,
} from '../../../firmware/telemetry/output/messages.ts';
import { ANY } from '../../../src/common/shape.ts';
import { ringOfOne } from '../../../src/wire/keyring.ts';

const ringOf = (byte: number) => ringOfOne(new Uint8Array(2), new Uint8Array(32).fill(byte));
const OWNER = { swarm: 'lab', kind: 'robots', id: 'r1' } as const;
const CONTEXT = { topic: outputTopic(OWNER), transaction: 't' };
const START = { stream: '', after: 0 };
const REQUEST = seal(ringOf(1), CONTEXT, START);
const nowMs = () => 0;

function setUp() {
  const buffer = new OutputBuffer({ nowMs });
  const responder = outputResponder(OWNER, buffer, { ring: () => ringOf(1), nowMs });
  const sent: string[] = [];
  responder.onUp!((_topic, payload) => sent.push(payload) > 0);
  const send = (payload: string) => {
    responder.onMessage!(CONTEXT.topic, Buffer.from(payload), false);
    return sent.splice(0).map((text) => JSON.parse(text));
  };
  return {
    buffer,
    send,
    ask: (sealed: string) => send(JSON.stringify({ transaction: 't', sealed })),
  };
}

test.each([1, 60_000])(
  'endless lines of %i characters take bounded memory, and push out no traceback',
  (length) => {
    const { buffer } = setUp();
    buffer.add('OSError', 'error');
    for (let line = 0; line < 2000; line++) buffer.add('x'.repeat(length), 'print');
    const [first, ...prints] = buffer.read(START, 1e9).lines;
    expect([first!.text, prints.at(-1)!.number]).toEqual(['OSError', 2001]);
    expect(prints.length).toBeLessThanOrEqual(LIMITS.lines);
    expect(prints.map(({ text }) => text).join('').length).toBeLessThanOrEqual(LIMITS.characters);
  },
);

test('a cursor from before a restart of the member starts at the first line', () => {
  const { buffer } = setUp();
  buffer.add('a', 'print');
  expect(buffer.read({ stream: 'old', after: 9 }, 1).lines).toHaveLength(1);
  expect(buffer.read(buffer.read(START, 1), 1).lines).toEqual([]);
});

test('a reply has small parts, which decrypt only with the key and the request', () => {
  const { buffer, ask } = setUp();
  buffer.add('secret'.repeat(500), 'print');
  const replies = ask(REQUEST);
  expect(Math.max(...replies.map((one) => JSON.stringify(one).length))).toBeLessThan(900);
  const sealed = replies.map(({ data }) => data.sealed).join('');
  const open = (key: number, transaction: string) =>
    unseal<OutputPage>(ringOf(key), { topic: `${CONTEXT.topic}/reply`, transaction }, sealed, ANY);
  expect(atob(sealed)).not.toContain('secret');
  expect(open(1, 't')!.lines[0]!.text).toBe('secret'.repeat(500));
  expect([open(2, 't'), open(1, 'u')]).toEqual([null, null]);
});

test('no forged or malformed request gets output', async () => {
  const { send, ask } = setUp();
  const forged = fc.oneof(
    fc.string(),
    fc.nat(REQUEST.length - 4).map((end) => REQUEST.slice(0, end)),
    fc.constantFrom(
      seal(ringOf(2), CONTEXT, START),
      seal(ringOf(1), { ...CONTEXT, topic: 'r2' }, START),
      seal(ringOf(1), CONTEXT, []),
    ),
  );
  const property = fc.property(forged, fc.oneof(fc.json(), fc.string()), (sealed, payload) => {
    expect([...ask(sealed), ...send(payload)]).toMatchObject([{ data: null }]);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

test('a replayed request is answered at a limited rate', () => {
  const { ask } = setUp();
  expect(Array.from({ length: 200 }, () => ask(REQUEST)).flat()).toHaveLength(MAX_PAGES_PER_SECOND);
});
