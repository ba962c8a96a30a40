/** What people do to a robot with their hands, on emulated Arduinos with both firmwares. */

import { describe, expect, it, vi } from 'vitest';
import { FLICKER_MS } from '../../../../hardware/robot/motion.ts';
import { openRobot, RobotStage, shippedBoard } from '../../../hardware/robot/stage.ts';

vi.setConfig({ testTimeout: 300_000 });

const FIRMWARES = [
  { wire: 'StandardFirmata', board: shippedBoard('robot-uno') },
  { wire: 'RoostFirmata', board: shippedBoard('robot-uno-ina219') },
] as const;

describe.each(FIRMWARES)('a robot with $wire', (options) => {
  it('that is lifted off its pad drives only briefly, and reports a fault', async () => {
    const stage = await openRobot(options);
    await stage.dock();
    stage.fault({ do: 'miss', id: 'r1', times: 9 });
    const liftedMs = stage.time.nowMs();
    stage.fault({ do: 'take', id: 'r1' });
    await stage.until('a fault', () => stage.report.fault !== null, 2000);
    expect(stage.report.place).toBe('away');
    expect(stage.report.faultCode).toBe('lifted-off-pad');
    stage.openBodyOrFail.command({ do: 'stop' });
    await stage.pass(2000);
    expect(stage.motors).toBe('off');
    expect(stage.motorsSinceMs - liftedMs).toBeLessThan(FLICKER_MS + 600);
  });

  it('that is switched on in the dock reports docked, and leaves on command', async () => {
    const stage = await RobotStage.open({
      ...options,
      prepare: (fresh) => fresh.fault({ do: 'put', id: 'r1', pad: 'p1' }),
    });
    expect(stage.report).toMatchObject({ place: 'docked', fault: null });
    await stage.leave(2000);
    await stage.end();
  });
});
