import { describe, expect, test } from 'vitest';
import { encodeAscii, Inbox, linesOf, printable } from '../../../../firmware/radio/serial/inbox.ts';
import { FakeClock } from '../../../support/clock.ts';

const lineOf = (held: Uint8Array) => linesOf(held)[0] ?? null;

describe('waiting for an answer', () => {
  test('resolves with the answer, however it is split into chunks', async () => {
    const time = FakeClock.withoutIo();
    const inbox = new Inbox(time.timeline);
    const answer = inbox.wait(lineOf, 100);
    for (const part of ['\r\nO', 'K', '\r']) inbox.push(encodeAscii(part));
    expect(await answer).toBe('OK');
  });

  test('sees data that arrived before the wait', async () => {
    const inbox = new Inbox(FakeClock.withoutIo().timeline);
    inbox.push(encodeAscii('OK\n'));
    expect(await inbox.wait(lineOf, 100)).toBe('OK');
    inbox.clear();
    expect(inbox.size).toBe(0);
  });

  test('times out, and is not affected by the timeout of an earlier wait', async () => {
    const time = FakeClock.withoutIo();
    const inbox = new Inbox(time.timeline);
    inbox.push(encodeAscii('OK\n'));
    await inbox.wait(lineOf, 100);
    inbox.clear();
    const second = inbox.wait(lineOf, 1000);
    await time.pass(500);
    inbox.push(encodeAscii('late\n'));
    expect(await second).toBe('late');
    inbox.clear();
    expect(await time.resolve(inbox.wait(lineOf, 300))).toBeNull();
  });

  test('returns null when the inbox ends, and immediately after it has ended', async () => {
    const inbox = new Inbox(FakeClock.withoutIo().timeline);
    const waiting = inbox.wait(lineOf, 1e9);
    inbox.end();
    expect(await waiting).toBeNull();
    await inbox.pause(1e9);
    inbox.push(encodeAscii('OK\n'));
    expect(await inbox.wait(lineOf, 1e9)).toBeNull();
  });
});

test('the buffer is bounded, and keeps the newest bytes', () => {
  const inbox = new Inbox(FakeClock.withoutIo().timeline);
  for (let i = 0; i < 100; i++) inbox.push(new Uint8Array(500).fill(i));
  expect(inbox.size).toBe(1024);
  inbox.push(new Uint8Array(5000).fill(7));
  expect(inbox.size).toBe(1024);
});

test('text from a module is truncated and sanitized for display', () => {
  expect(printable('OK\x1b[31m\x00\xff!')).toBe('OK.[31m.!');
  expect(printable('x'.repeat(100))).toBe(`${'x'.repeat(60)}...`);
});
