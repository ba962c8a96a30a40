import { expect, test } from 'vitest';
import { AwaitedPrograms } from '../../../../bin/commands/up/awaited-programs.ts';
import type { SwarmView } from '../../../../monitor/view/view.ts';

const viewWith = (isPadOnline: boolean) => () =>
  ({
    robots: { r1: { online: true } },
    pads: { p1: { online: isPadOnline } },
  }) as unknown as SwarmView;

test('the note names the missing programs, and each is reported once when it joins', () => {
  const awaited = new AwaitedPrograms(['r1', 'p1']);
  expect(awaited.note).toMatchInlineSnapshot(
    `"waiting for you to start the program for r1, p1; other robots may not be able to charge yet, because a pad that has just started waits until all robots have responded or their leases have expired"`,
  );
  expect(awaited.take(viewWith(false))).toMatchInlineSnapshot(`
    [
      "the program for r1 has joined",
    ]
  `);
  expect(awaited.take(viewWith(false))).toEqual([]);
  expect(awaited.take(viewWith(true))).toEqual([expect.stringContaining('p1')]);
  expect(awaited.note).toBeNull();
});
