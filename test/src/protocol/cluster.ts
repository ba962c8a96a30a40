/** Several connected members on one clock, for behaviour that involves more than one member. */
import type { RosterChange } from '../../../src/protocol/changes.ts';
import type { Durable } from '../../../src/protocol/durable.ts';
import type { MemberEvent } from '../../../src/protocol/step.ts';
import { Actor, type StageOptions } from './stage.ts';

/** Time passes in steps as long as a frame takes. */
const FRAME_MS = 5;

export class Cluster {
  readonly actors: Actor[] = [];
  readonly events: (MemberEvent & { readonly by: number })[] = [];
  /** Who hears nobody, and is not heard. */
  readonly away = new Set<number>();
  private readonly options: StageOptions;
  private now = 10_000;

  /** All robots of the options, and the pads' controllers where they have some. */
  constructor(options: StageOptions = {}) {
    this.options = options;
    const { robots = 3, pads = 1, guard = 'controller' } = options;
    const members = guard === 'controller' ? robots + pads : robots;
    for (let self = 0; self < members; self += 1) this.enter(self, { disk: 100 + self });
  }

  /** A member starts, anew or for the first time. */
  enter(self: number, durable: Partial<Durable>): Actor {
    const actor = new Actor(self, { ...this.options, durable });
    actor.now = this.now;
    this.actors[self] = actor;
    return actor;
  }

  wait(forMs: number): this {
    for (const endMs = this.now + forMs; this.now < endMs;) {
      this.now += FRAME_MS;
      for (const actor of this.actors) {
        if (!actor) continue;
        actor.now = this.now;
        if ((actor.member.nextDeadlineMs() ?? Number.POSITIVE_INFINITY) <= this.now)
          actor.step({ type: 'tick' });
      }
      this.deliver();
    }
    return this;
  }

  /** The robot that leads, as it thinks itself; the last one to be elected, of several. */
  get leader(): Actor {
    const leading = this.actors.filter((actor) => actor?.state.election.phase === 'leading');
    const epoch = ({ state }: Actor) => state.election.leader!.epoch;
    return leading.sort((a, b) => epoch(b) - epoch(a))[0]!;
  }

  change(change: RosterChange): this {
    this.leader.step({ type: 'change', change });
    return this;
  }

  /** By member: the version of the roster that it goes by. */
  get versions(): number[] {
    return this.actors.map((actor) => actor.state.context.version);
  }

  private deliver(): void {
    for (const from of this.actors) {
      if (!from) continue;
      const said = from.outputs;
      from.outputs = [];
      for (const output of said) {
        if (output.do === 'event') this.events.push({ ...output.event, by: from.self });
        if (output.do !== 'send' || !output.air || this.away.has(from.self)) continue;
        for (const to of this.actors)
          if (to && to !== from && !this.away.has(to.self))
            to.hear(from.self, output.message, from.state.context.durable.boot);
      }
    }
  }
}
