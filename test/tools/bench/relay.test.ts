import { PassThrough } from 'node:stream';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  parseRelayLine,
  RelayedOperator,
  type RelayMessage,
  relayLine,
  SILENCE_MS,
} from '../../../tools/bench/remote.ts';
import { SEED } from '../../support/seed.ts';

function connect() {
  const stdin = new PassThrough();
  onTestFinished(() => void stdin.end());
  const operator = new RelayedOperator(true, { stdin, stdout: new PassThrough() });
  return { operator, stdin, send: (message: RelayMessage) => stdin.write(relayLine(message)) };
}

test('any typed text arrives unchanged as a command', async () => {
  const unit = fc.oneof(
    fc.constantFrom('\n', '\r', '\u2028', '\u2029', '"', '\\'),
    fc.string({ unit: 'grapheme' }),
  );
  const property = fc.property(fc.string({ unit }), async (text) => {
    const { operator, send } = connect();
    send({ bench: 'input', text });
    send({ bench: 'input-end' });
    expect((await operator.input().toArray()).join('')).toBe(`${text}\n`);
  });
  await fc.assert(property, { seed: SEED });
});

test('other text and incomplete messages are not parsed', async () => {
  const incomplete = fc.record({
    bench: fc.constantFrom('pose', 'leave', 'saved'),
    text: fc.jsonValue(),
  });
  const lines = fc.oneof(
    fc.string(),
    fc.json(),
    incomplete.map((value) => JSON.stringify(value)),
  );
  await fc.assert(
    fc.property(lines, (line) => parseRelayLine(line) === null),
    { seed: SEED },
  );
});

test('heartbeats keep a question open, and silence declines it', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const { operator, send } = connect();
  const answer = operator.confirm('drive');
  for (let beat = 0; beat < 3; beat += 1) {
    await vi.advanceTimersByTimeAsync(SILENCE_MS - 1);
    send({ bench: 'heartbeat' });
  }
  expect(operator.isPresent).toBe(true);
  await vi.advanceTimersByTimeAsync(SILENCE_MS);
  expect([await answer, operator.isPresent]).toEqual([false, false]);
});
