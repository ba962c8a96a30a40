/** PRESENT's marks protect a lane in the largest zone too. */
import { expect, test } from 'vitest';
import { robotBodyOf } from '../../sim/world/body.ts';
import { DRIVE_MS, makeLab } from './lab.ts';

test.each([10, 11, 12])(
  'with %i pads, a robot that dies in an unknown lane closes them',
  (pads) => {
    const { r1, r2, run, moves, cutOff } = makeLab({ pads, hasSensor: true });
    const body = robotBodyOf(r1)!;
    const restore = cutOff(r1);
    body.putOnPad(0);
    for (let ms = 0; ms < DRIVE_MS && body.onPad !== null; ms += 100) run(100);
    body.setDefects({ stuck: 'both' });
    expect([body.dockState, body.onPad]).toEqual(['leaving', null]);
    restore();
    run(30_000);
    r1.crash('fault', false);
    r2.command('charge');
    run(DRIVE_MS);
    expect(moves).not.toContain('r2 approach');
  },
);
