/**
 * The waiting line of each pad, derived from the views. A robot uses the lines to choose a pad and
 * to report its position.
 */
import type { Context } from './context.ts';
import type { MemberIndex, PadIndex } from './roster.ts';
import type { View, Waiting } from './view.ts';

/** The cached line of one pad. */
interface Line {
  /** `Context.news` when the line was last checked, and what it was computed from. */
  readonly news: number;
  readonly padNews: number;
  readonly served: readonly (MemberIndex | null)[];
  /** All robots with an open request, and the others among them that compete with this robot. */
  readonly asking: readonly Waiting[];
  readonly waiting: readonly Waiting[];
  /** How many of `waiting` are ahead of this robot; null if it is not in the queue. */
  readonly before: number | null;
}

const NO_LINE: Pick<Line, 'waiting' | 'before'> = { waiting: [], before: null };

export class WaitingLines {
  private readonly context: Context;
  private readonly views: readonly View[];
  /** Indexed by pad, and computed on demand. */
  private readonly known: Line[] = [];

  constructor(context: Context, views: readonly View[]) {
    this.context = context;
    this.views = views;
  }

  private at(pad: PadIndex): Line {
    const { views, context } = this;
    const { news, self } = context;
    const known = this.known[pad];
    if (known?.news === news) return known;
    const view = views[pad]!;
    const { queue } = view;
    const served = views.map((each) => (each === view && each.inside ? each.holder : each.served));
    const padNews = view.news;
    const asking = known?.padNews === padNews ? known.asking : view.waiting();
    let { waiting, before } = known ?? NO_LINE;
    if (asking !== known?.asking || served.some((robot, each) => robot !== known.served[each])) {
      const others: Waiting[] = [];
      before = null;
      // `asking` begins with the queue.
      for (let index = 0; index < asking.length; index += 1) {
        const one = asking[index]!;
        if (one.robot === self) before = index < queue.length ? others.length : null;
        else if (views.length === 1 || !served.includes(one.robot)) others.push(one);
      }
      waiting = others;
    }
    const line = { news, padNews, served, asking, waiting, before };
    this.known[pad] = line;
    return line;
  }

  /**
   * The other robots that wait for the pad, in order. Excludes queued robots that are now on
   * another pad.
   */
  waitingAt(pad: PadIndex): readonly Waiting[] {
    return this.at(pad).waiting;
  }

  /** How many robots would be ahead of this one if it requested the pad now. */
  ahead(pad: PadIndex): number {
    return this.waitingAt(pad).length + this.onPad(pad);
  }

  /** The maximum of `ahead` over all pads. */
  get maxAhead(): number {
    let max = 0;
    for (let pad = 0; pad < this.views.length; pad += 1) max = Math.max(max, this.ahead(pad));
    return max;
  }

  /** How many robots are ahead of this one, which is already waiting for the pad. */
  before(pad: PadIndex): number {
    const { before } = this.at(pad);
    return before === null ? this.ahead(pad) : before + this.onPad(pad);
  }

  /** This robot's position among those that wait for the pad. The next robot has position 1. */
  position(pad: PadIndex): number {
    const { holder, inside, docked } = this.views[pad]!;
    const { self } = this.context;
    if (holder === self) return 1;
    const occupant = docked?.robot ?? (inside ? holder : null);
    let position = 1;
    for (const { robot } of this.at(pad).asking) {
      if (robot === occupant) continue;
      if (robot === self) break;
      position += 1;
    }
    return position;
  }

  private onPad(pad: PadIndex): number {
    const view = this.views[pad];
    const occupant = view?.docked?.robot ?? (view?.inside ? view.holder : this.context.self);
    return occupant === this.context.self ? 0 : 1;
  }
}
