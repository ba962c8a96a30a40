/** A robot whose radio works, but which has never reached the telemetry broker. */
import { expect, test } from 'vitest';
import { Yard } from './yard.ts';

const leasedTo = (lease: string | null) => ({ pads: [{ pad: 'p1', lease }] });

test('an unheard robot may be blocking its pad during each turn, and only the first is notified', async () => {
  const yard = new Yard('controller', { unheard: 'r1' });
  const { length: before } = await yard.run(200);
  for (let turn = 0; turn < 2; turn += 1) {
    await yard.set(leasedTo('r1'), 'p1').run(100);
    expect(yard.stage.view.alarms).toMatchObject([
      {
        member: 'r1',
        severity: 'critical',
        text: expect.stringContaining('may be blocking pad p1'),
      },
    ]);
    await yard.set(leasedTo(null), 'p1').run(100);
    expect(yard.stage.view.alarms).toMatchObject([{ member: 'r1', severity: 'warning' }]);
  }
  expect((await yard.run(1)).slice(before)).toEqual(['raised member-never-connected r1']);
});
