import { expect, test } from 'vitest';
import { notifyFailureText } from '../../../monitor/notify/outbox.ts';

test('a failed delivery is logged with the target, the reason and the queue length', () => {
  expect(notifyFailureText('TARGET', 'REASON', 2)).toMatchInlineSnapshot(
    `"cannot notify TARGET: REASON (2 notifications queued)"`,
  );
});
