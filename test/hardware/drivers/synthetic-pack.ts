/** Batteries with losses and a settling voltage, whose curves differ from those of the driver. */

import type { BatteryBoard } from '../../../hardware/board/board.ts';
import type { ChemistryName } from '../../../hardware/board/chemistry.ts';
import { robotBoardOf } from '../../../hardware/board/complete.ts';
import { robotBoardSchema } from '../../../hardware/board/schema.ts';
import { BatteryGauge } from '../../../hardware/drivers/battery-gauge.ts';

/** `curve` has a point for every 10 %. `drop` is in volts at 1 C, immediately and again slowly. */
export const PACKS = {
  'lithium-ion': {
    ends: { emptyVolts: 6.4, fullVolts: 8.3 },
    curve: [6.2, 7.15, 7.35, 7.5, 7.62, 7.72, 7.82, 7.94, 8.06, 8.2, 8.39],
    drop: 0.25,
    chargerVolts: 8.4,
    efficiency: 0.99,
  },
  lifepo4: {
    ends: { emptyVolts: 12, fullVolts: 13.6 },
    curve: [11, 12.8, 12.98, 13.1, 13.15, 13.17, 13.19, 13.25, 13.33, 13.38, 14.38],
    drop: 0.25,
    chargerVolts: 14.4,
    efficiency: 0.98,
  },
  nimh: {
    ends: { emptyVolts: 8.4, fullVolts: 11.2 },
    curve: [8.6, 9.5, 9.7, 9.85, 9.92, 9.98, 10.04, 10.1, 10.25, 10.55, 11.4],
    drop: 0.5,
    chargerVolts: 14,
    efficiency: 0.8,
  },
  'lead-acid': {
    ends: { emptyVolts: 11.6, fullVolts: 12.8 },
    curve: [11.5, 11.75, 11.92, 12.08, 12.22, 12.35, 12.48, 12.6, 12.71, 12.81, 12.9],
    drop: 0.6,
    chargerVolts: 14.8,
    efficiency: 0.87,
  },
};
const CAPACITY_AH = 2;
const STEP_S = 5;

/** Resolves the battery settings of a board file. */
export function batteryBoard(settings: object): BatteryBoard {
  const file = robotBoardSchema.parse({
    board: 'robot',
    model: 'uno',
    battery: {
      volts: { ina219: {} },
      current: { ina219: {} },
      capacityAh: CAPACITY_AH,
      ...settings,
    },
    dock: { pin: 'D2' },
    drive: { left: { pwm: 'D5', direction: 'D4' }, right: { pwm: 'D6', direction: 'D7' } },
  });
  return robotBoardOf(file).battery;
}

export class SyntheticPack {
  truth = 70;
  offsetAmps = 0;
  nowMs = 0;
  private settlingVolts = 0;
  private readonly name: ChemistryName;
  private readonly board: BatteryBoard;
  private readonly gauge: BatteryGauge;

  constructor(name: ChemistryName, settings: object = {}) {
    this.name = name;
    this.board = batteryBoard({ ...PACKS[name].ends, chemistry: name, ...settings });
    this.gauge = new BatteryGauge(this.board, 0);
  }

  get shown(): number {
    const { percent, alarm } = this.gauge.state();
    if (percent === null) throw new Error(`no level: ${alarm}`);
    return percent;
  }

  /** Works until the gauge shows 40 and charges until it shows 90. Returns the true levels. */
  cycle(): { from: number; to: number } {
    this.runUntil(-0.2, () => this.shown <= 40);
    const from = this.truth;
    this.runUntil(0.4, () => this.shown >= 90);
    return { from, to: this.truth };
  }

  run(cRate: number, seconds: number): void {
    const endMs = this.nowMs + seconds * 1000;
    this.runUntil(cRate, () => this.nowMs >= endMs);
  }

  /** A positive C-rate is the charger's limit. */
  runUntil(cRate: number, isDone: () => boolean): void {
    for (let seconds = 0; seconds < 12 * 3600; seconds += STEP_S) {
      this.step(cRate);
      if (isDone()) return;
    }
    throw new Error(`the gauge stays at ${this.shown} for a true ${this.truth}`);
  }

  private step(limit: number): void {
    const { curve, drop, chargerVolts, efficiency } = PACKS[this.name];
    const index = Math.min(9, Math.floor(this.truth / 10));
    const rise = (this.truth / 10 - index) * (curve[index + 1]! - curve[index]!);
    const inner = curve[index]! + rise + this.settlingVolts;
    const cRate = Math.min(limit, (chargerVolts - inner) / drop, this.truth < 100 ? 1 : 0.01);
    // Lead-acid resists a charge more and more as it fills.
    const slowDrop = this.name === 'lead-acid' && cRate > 0 ? 150 / (101 - this.truth) : drop;
    this.settlingVolts += ((cRate * slowDrop - this.settlingVolts) * STEP_S) / 600;
    const gain = (cRate * (cRate > 0 ? efficiency : 1) * STEP_S) / 36;
    this.truth = Math.max(0, Math.min(100, this.truth + gain));
    this.nowMs += STEP_S * 1000;
    const raw = Math.round((inner + cRate * drop) / 0.004);
    const amps = this.board.current && cRate * CAPACITY_AH + this.offsetAmps;
    this.gauge.note({ raw, volts: raw * 0.004, amps, atMs: this.nowMs }, null, this.nowMs);
  }
}
