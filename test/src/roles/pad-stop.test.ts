import { expect, it } from 'vitest';
import { padActor } from './stage.ts';

it('a pad that is stopping refuses the command to wake a robot, and stays off', () => {
  const wake = { type: 'command', verb: 'charge', ticket: 1 } as const;
  const powerOn = /^power on/;
  expect(padActor(true).wait(10_000).step(wake).take(powerOn)).toHaveLength(1);

  const pad = padActor(true)
    .wait(10_000)
    .step({ type: 'stop', reason: 'shutdown', now: true })
    .step(wake);
  expect(pad.outputs.find((output) => output.do === 'reply')?.error).toMatchInlineSnapshot(
    `"the pad is stopping"`,
  );
  expect(pad.take(powerOn)).toEqual([]);
});
