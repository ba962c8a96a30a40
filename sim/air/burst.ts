/**
 * The burst state of every directed link: good or bad, updated per frame (`Burst` in weather.ts).
 */
import type { Burst } from './weather.ts';

export class BurstLinks {
  /** 1 for a bad link, indexed by `sender * stations + receiver`. All links start good. */
  private readonly bad: Uint8Array;

  constructor(stations: number) {
    this.bad = new Uint8Array(stations * stations);
  }

  /**
   * Advances the link's state and returns the probability that it loses its next frame. `fraction`
   * is the random draw for the transition, in [0, 1).
   */
  lossOfNext(link: number, burst: Burst, fraction: number): number {
    const wasBad = this.bad[link] === 1;
    const turns = fraction < (wasBad ? burst.end : burst.begin);
    const isBad = wasBad !== turns;
    this.bad[link] = isBad ? 1 : 0;
    return isBad ? burst.loss : 0;
  }
}
