/** A member that was started so often that its number does not fit a frame any more says so, and is silent. */
import { expect, test } from 'vitest';
import { encodeDurable } from '../../src/runtime/durable-file.ts';
import { makeStage } from './stage.ts';

test.each([
  [60_000, true],
  [0xfffe, true],
  [0xffff, false],
])('after %i starts', (boot, speaks) => {
  const { swarm, run } = makeStage({ speed: 1 });
  const r1 = swarm.hostOf('r1')!;
  const said: string[] = [];
  swarm.observers.push({
    onEvent: (host, event) => {
      if (host === r1 && event.event === 'alarm') said.push(event.reason);
    },
  });
  run(10_000);
  r1.crash('fault', false);
  const durable = r1.disk.stored(swarm.crypto)!;
  r1.disk.bytes = encodeDurable(swarm.crypto, { ...durable, boot });
  r1.start();
  run(60_000);
  // The warning names the highest boot number.
  expect(said.filter((reason) => reason.includes('65,535'))).toHaveLength(1);
  r1.command('charge');
  run(60_000);
  expect(swarm.failure).toBeNull();
  expect(r1.body!.onPad === 0).toBe(speaks);
});
