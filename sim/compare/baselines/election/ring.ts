/** Robots in a circle, each of which speaks to the next one. Whoever seems dead is passed over. */
export class Ring {
  private readonly self: number;
  private readonly order: readonly number[];
  private readonly seemsUp: (robot: number) => boolean;

  /** `order`: all robots, each followed by its neighbour, and the last one by the first. */
  constructor(self: number, order: readonly number[], seemsUp: (robot: number) => boolean) {
    this.self = self;
    this.order = order;
    this.seemsUp = seemsUp;
  }

  /** How many seem to be up, oneself included. */
  get size(): number {
    return this.members().length;
  }

  /** The neighbour; oneself when nobody else seems to be up. */
  get next(): number {
    return this.members()[1 % this.size]!;
  }

  /** Who is so many steps behind. */
  back(steps: number): number {
    const members = this.members();
    return members.at(-steps % members.length)!;
  }

  /** From oneself on. */
  private members(): number[] {
    const { order, self } = this;
    const place = order.indexOf(self);
    return [...order.slice(place), ...order.slice(0, place)].filter(
      (robot) => robot === self || this.seemsUp(robot),
    );
  }
}
