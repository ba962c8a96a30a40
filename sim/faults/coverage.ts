/** Limits radio coverage to the area around the pads: working robots lose all their links. */
import { RobotBody } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { LinkCuts } from './cuts.ts';

export class Coverage {
  /** Number of active faults that limit the coverage. */
  private limits = 0;
  private isWatching = false;
  /** Robots that are out of range, each with the function that reconnects it. */
  private readonly away = new Map<Host, () => void>();
  private readonly swarm: Swarm;
  private readonly cuts: LinkCuts;

  constructor(swarm: Swarm, cuts: LinkCuts) {
    this.swarm = swarm;
    this.cuts = cuts;
  }

  get isLimited(): boolean {
    return this.limits > 0;
  }

  /** Returns the function that lifts the limit. */
  limit(): () => void {
    this.limits += 1;
    if (!this.isWatching) this.watch();
    return () => {
      this.limits -= 1;
      this.apply(this.isLimited);
    };
  }

  /** Calls `evaluate` with the links that robots have when they are near the pads. */
  nearPads<Result>(evaluate: () => Result): Result {
    this.apply(false);
    const result = evaluate();
    this.apply(this.isLimited);
    return result;
  }

  private watch(): void {
    const { schedule, options } = this.swarm;
    this.isWatching = this.isLimited;
    this.apply(this.isLimited);
    if (this.isWatching) schedule.after(options.timing.beatMs, () => this.watch());
  }

  private apply(isLimited: boolean): void {
    for (const host of this.swarm.robots) {
      const { body, station } = host;
      const isAway = isLimited && body instanceof RobotBody && !body.isNearPad;
      if (isAway === this.away.has(host)) continue;
      if (isAway)
        this.away.set(
          host,
          this.cuts.cut((from, to) => from === station || to === station),
        );
      else {
        this.away.get(host)!();
        this.away.delete(host);
      }
    }
  }
}
