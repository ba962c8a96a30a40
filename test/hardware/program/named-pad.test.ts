/** The `pad` key, from programs that use it as documented and from those that do not. */

import { expect, test } from 'vitest';
import type { RobotFields } from '../../../hardware/program/messages.ts';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import { OFF_PAD_MEMORY } from '../../contracts/supervision/world.ts';
import { FakeClock } from '../../support/clock.ts';

/** Plays reports, and `approach` commands to p1. */
async function after(...steps: (RobotFields | 'approach')[]) {
  const time = new FakeClock();
  const warnings: string[] = [];
  const robot = new OwnRobot(
    {
      clock: time,
      makeTimer: time.makeTimer,
      onReport() {},
      onNotice: (text) => warnings.push(text),
      pads: ['p1', 'p2'],
      leaveMs: 5000,
      maxLeaveMs: 5000,
      memory: OFF_PAD_MEMORY,
      crossingMs: 0,
    },
    () => {},
    'no program yet',
  );
  for (const step of steps) {
    if (step === 'approach') robot.command({ do: 'approach', pad: 0 });
    else robot.hear(step);
    await time.pass(1);
  }
  const { pad, alarm } = robot.report();
  return { pad, alarm, warnings };
}

const away = (pad?: string | null): RobotFields => ({
  place: 'away',
  ...(pad !== undefined && { pad }),
});
const docked = (pad: string): RobotFields => ({ place: 'docked', pad });

test('a name that is not a pad ID gets one warning and no alarm', async () => {
  expect(await after(docked('dock-A'), docked('dock-B'))).toMatchInlineSnapshot(`
    {
      "alarm": null,
      "pad": undefined,
      "warnings": [
        "the program reports the unknown pad "dock-A", which Roost ignores; use one of p1, p2, or rename the key",
      ],
    }
  `);
});

test('a program that began with another name raises no alarm, and its pad IDs still count', async () => {
  expect(await after(away('none'), docked('p2'))).toMatchObject({ pad: 1, alarm: null });
  expect(await after(away('none'), docked('p2'), docked('none'))).toMatchObject({ alarm: null });
});

test('an unknown name raises an alarm if the program began with a pad ID', async () => {
  expect(await after(docked('p1'), { pad: 'dock' })).toMatchInlineSnapshot(`
    {
      "alarm": "the program reports an unknown pad "dock"; use one of: p1, p2",
      "pad": undefined,
      "warnings": [],
    }
  `);
});

test.each<[string, (RobotFields | 'approach')[], number | undefined]>([
  ['it named no pad while away', [away(null), 'approach', docked('p2')], 1],
  ['it named p1 while away', [away('p1'), 'approach', docked('p2')], 1],
  ['it named p2 only in its last visit', [docked('p2'), away(), 'approach', docked('p2')], 1],
  [
    'it named p2 before an earlier visit',
    [away('p2'), docked('p2'), away(), 'approach', docked('p2')],
    1,
  ],
  ['it docked without a turn', [away('p2'), 'approach', away('p2'), docked('p2')], 1],
  ['it also named p2 while away', [away('p2'), 'approach', docked('p2')], undefined],
  [
    'it named p2 separately while away',
    [away(), { pad: 'p2' }, away(), 'approach', docked('p2')],
    undefined,
  ],
])('the pad of a robot that was sent to p1 and names p2, if %s', async (_, steps, pad) => {
  expect((await after(...steps)).pad).toBe(pad);
});
