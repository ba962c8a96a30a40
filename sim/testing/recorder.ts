/** Keeps the last minutes of a run for its report. */

import { DEGREE } from '../floor/geometry.ts';
import type { Simulation } from './simulation.ts';

export interface Frame {
  readonly seconds: number;
  readonly robots: readonly (readonly [
    x: number,
    y: number,
    degrees: number,
    battery: number,
    task: string,
  ])[];
}

const EVERY_MS = 200;
const MAX_FRAMES = (20 * 60_000) / EVERY_MS;

export class Recorder {
  private readonly floor: Simulation;
  private readonly frames: Frame[] = [];

  constructor(floor: Simulation) {
    this.floor = floor;
    floor.onStep.push(() => floor.nowMs % EVERY_MS === 0 && this.record());
  }

  finish(): Frame[] {
    this.record();
    return this.frames;
  }

  private record(): void {
    const { seconds, computers } = this.floor;
    const robots = computers.map(
      ({ rover: { at, heading, pack }, order, state }): Frame['robots'][number] => [
        Number(at[0].toFixed(3)),
        Number(at[1].toFixed(3)),
        Math.round(heading / DEGREE),
        Math.round(pack.percent),
        state ? (pack.isCharging ? 'charge' : order.do) : 'off',
      ],
    );
    if (this.frames.push({ seconds, robots }) > MAX_FRAMES) this.frames.shift();
  }
}
