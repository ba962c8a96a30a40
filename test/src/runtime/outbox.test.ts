import { expect, test } from 'vitest';
import { Outbox } from '../../../src/runtime/outbox.ts';

test('a HELLO that waits for the disk is not sent under the next boot number', () => {
  const outbox = new Outbox();
  for (const nonce of [1, 2]) {
    const needs = outbox.nextSave();
    outbox.startBoot();
    outbox.isReady({
      message: { kind: 'hello', nonce, disk: 7, offPad: true },
      air: true,
      self: false,
      needs,
    });
  }
  expect(outbox.noteSaved(2)).toMatchObject([{ message: { nonce: 2 } }]);
});

test.each(['claim', 'vote', 'admit'])(
  'a waiting %s is dropped when the boot number changes',
  (kind) => {
    const outbox = new Outbox();
    const needs = outbox.nextSave();
    for (const message of [{ kind }, { kind: 'exit' }])
      outbox.isReady({ message: message as never, air: true, self: false, needs });
    const save = outbox.nextSave();
    outbox.startBoot();
    expect(outbox.noteSaved(save)).toMatchObject([{ message: { kind: 'exit' } }]);
  },
);
