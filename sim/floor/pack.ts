/** The simulator's battery, loaded by a rover's motors and charged through its contacts. */
import { VirtualBody } from '../../src/roles/index.ts';
import { SimulatedBattery } from '../world/battery.ts';
import type { RandomStream } from '../world/random-stream.ts';

const HOUR_MS = 3_600_000;
/** For a whole battery. Drives do not get faster with `speed`, so it must outlast a real one. */
const PACE = { workMs: 100 * HOUR_MS, chargeMs: 4 * HOUR_MS, restShare: 0.05, driveMs: 0 } as const;

export class Pack {
  /** The true level. */
  percent: number;
  isCharging = false;
  private readonly level: VirtualBody;
  private readonly cells: SimulatedBattery;

  constructor(percent: number, speed: number, random: RandomStream) {
    this.percent = Math.floor(percent);
    const span = { requestBelow: 0, chargeTo: 100 };
    this.level = new VirtualBody({ ...span, speed, batteryPercent: percent, pace: PACE }, 0);
    const times = { workMs: PACE.workMs / speed, chargeMs: PACE.chargeMs / speed };
    this.cells = new SimulatedBattery(
      { chemistry: 'li-ion' },
      { ...PACE, ...times, speed },
      random,
    );
    this.update(false, false, 0);
  }

  get reading(): number | null {
    return this.cells.reading;
  }

  update(isDocked: boolean, isWorking: boolean, nowMs: number): void {
    const { level, cells } = this;
    this.percent = level.report(nowMs).batteryPercent!;
    const motors = { isWorking, isDriving: false, isStopped: !isWorking };
    cells.update({ percent: this.percent, supply: isDocked ? 1 : null, ...motors }, nowMs);
    level.setPlugged(isDocked, nowMs);
    level.setCurrent(cells.current, nowMs);
    level.setIdle(!isWorking, nowMs);
    this.isCharging = cells.current > 0 && this.percent < 100;
  }
}
