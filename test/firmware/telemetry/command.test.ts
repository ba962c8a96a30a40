import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  describeCommand,
  MAX_COMMAND_BYTES,
  parseCommand,
  replyOf,
} from '../../../firmware/telemetry/command.ts';

const utf8 = (text: string) => new TextEncoder().encode(text);
const NOTHING = { pad: null, reason: null, by: null, transaction: null };

test.each(['charge', 'release', 'hold', 'resume'])('%s is a command', (verb) => {
  expect(parseCommand(verb, utf8('{}'))).toEqual({ verb, ...NOTHING });
  const longest = 'x'.repeat(64);
  expect(parseCommand(verb, utf8(JSON.stringify({ transaction: longest })))).toEqual({
    verb,
    ...NOTHING,
    transaction: longest,
  });
});

test.each([
  ['no payload', 'charge', ''],
  ['plain text', 'charge', 'PRESS'],
  ['an array', 'charge', '[]'],
  ['null', 'charge', 'null'],
  ['a number', 'charge', '7'],
  ['a numeric transaction', 'charge', '{"transaction":7}'],
  ['a long transaction', 'charge', `{"transaction":"${'x'.repeat(65)}"}`],
  ['an unexpected pad', 'lead', '{"pad":"p1"}'],
  ['a numeric pad', 'release', '{"pad":1}'],
  ['a numeric reason', 'charge', '{"reason":7}'],
  ['a long reason', 'charge', `{"reason":"${'x'.repeat(201)}"}`],
  ['a long sender', 'charge', `{"by":"${'x'.repeat(201)}"}`],
  ['a line break', 'charge', '{"reason":"a\\nb"}'],
  ['an escape sequence', 'charge', '{"by":"\\u001b[31m"}'],
  ['a direction override', 'charge', '{"by":"\\u202eecila"}'],
  ['a lone surrogate', 'charge', '{"by":"\\ud800"}'],
  ['the key __proto__', 'charge', '{"__proto__":{}}'],
  ['an unknown verb', 'dance', '{}'],
  ['the verb constructor', 'constructor', '{}'],
])('a command with %s is refused', (_what, verb, payload) => {
  const parsed = parseCommand(verb, utf8(payload));
  expect(parsed).toEqual({ error: expect.any(String), transaction: null });
  expect((parsed as { error: string }).error).toMatchSnapshot();
});

test('a refusal includes the transaction ID if that is valid', () => {
  expect(parseCommand('dance', utf8('{"transaction":"t1"}'))).toMatchObject({ transaction: 't1' });
  expect(parseCommand('hold', utf8('{"transaction":"t1","x":1}'))).toMatchObject({
    error: expect.stringContaining('"x"'),
    transaction: 't1',
  });
});

test('an oversized payload is rejected without being parsed', () => {
  const payload = utf8(`{"transaction":"t"${' '.repeat(MAX_COMMAND_BYTES)}}`);
  expect(parseCommand('hold', payload)).toMatchObject({
    error: expect.stringContaining('the limit is 4096'),
  });
  const fits = utf8(`{"transaction":"t"${' '.repeat(MAX_COMMAND_BYTES - 19)}}`);
  expect(fits).toHaveLength(MAX_COMMAND_BYTES);
  expect(parseCommand('hold', fits)).toEqual({ verb: 'hold', ...NOTHING, transaction: 't' });
});

test('the parser never throws, and accepts only well-formed payloads', async () => {
  const payloads = fc.oneof(
    fc.uint8Array({ maxLength: 300 }),
    fc.json().map(utf8),
    fc.dictionary(fc.string(), fc.jsonValue()).map((value) => utf8(JSON.stringify(value))),
  );
  await fc.assert(
    fc.property(payloads, (payload) => {
      const parsed = parseCommand('charge', payload);
      if ('error' in parsed) return;
      const value = JSON.parse(new TextDecoder().decode(payload));
      for (const key of Object.keys(value)) expect(['transaction', 'reason', 'by']).toContain(key);
    }),
    { numRuns: 500 },
  );
});

test('the sender, command and reason are described in one line', () => {
  const reported = (verb: string, payload: object) => {
    const parsed = parseCommand(verb, utf8(JSON.stringify(payload)));
    return 'error' in parsed ? parsed.error : describeCommand(parsed, null);
  };
  expect(reported('hold', {})).toMatchInlineSnapshot(`"put on hold"`);
  expect(
    reported('release', { pad: 'p1', by: 'alice', reason: 'it "hangs"' }),
  ).toMatchInlineSnapshot(`"p1: released by alice: it "hangs""`);
});

test('all replies have the same format', () => {
  expect(replyOf({ status: 'ok' }, 't1')).toEqual({
    status: 'ok',
    data: {},
    error: null,
    transaction: 't1',
  });
  expect(replyOf({ status: 'error', error: 'no pad is free' }, null)).toEqual({
    status: 'error',
    data: null,
    error: 'no pad is free',
    transaction: null,
  });
});
