/** A logical ring, as one robot sees it. Suspected robots are skipped. */
export class Ring {
  private readonly self: number;
  private readonly order: readonly number[];
  private readonly seemsUp: (robot: number) => boolean;

  /** `order` lists all robots in ring order. */
  constructor(self: number, order: readonly number[], seemsUp: (robot: number) => boolean) {
    this.self = self;
    this.order = order;
    this.seemsUp = seemsUp;
  }

  /** The number of robots that seem to be up, including this one. */
  get size(): number {
    return this.members().length;
  }

  /** The successor; this robot itself if no other seems to be up. */
  get next(): number {
    return this.members()[1 % this.size]!;
  }

  /** The robot `steps` positions before this one. */
  back(steps: number): number {
    const members = this.members();
    return members.at(-steps % members.length)!;
  }

  /** The live robots in ring order, starting with this one. */
  private members(): number[] {
    const { order, self } = this;
    const index = order.indexOf(self);
    return [...order.slice(index), ...order.slice(0, index)].filter(
      (robot) => robot === self || this.seemsUp(robot),
    );
  }
}
