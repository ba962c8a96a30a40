/** A cluster with one pad and new disks, in which each member has its own swarm file. */
import {
  type Durable,
  freshDurable,
  type GuardName,
  type Member,
  type MemberIndex,
  type MemberInput,
} from '../../../src/protocol/index.ts';
import { Cluster } from './cluster.ts';
import { Actor, LAN, type StageOptions } from './stage.ts';

/** The docked lease, which outlasts an election and the wait for the hub's own token. */
export const K = 60_000;
export const [R1, R2, R3] = [0, 1, 2];

type StartOptions = Pick<StageOptions, 'guard' | 'offPad' | 'unlisted'> & {
  readonly disk?: Durable;
};

export class HubSwarm extends Cluster {
  readonly hub: MemberIndex;
  protected override frameMs = 0;

  /** Starts all members, and waits until the swarm is idle. */
  constructor({ robots, guard = 'hub', visitors = 0 }: StageOptions & { readonly robots: number }) {
    super({ robots, visitors, timing: { ...LAN, dockedLeaseMs: K } }, 0);
    this.hub = robots;
    for (let self = 0; self <= robots + visitors; self += 1)
      if (self !== this.hub || guard !== 'robots')
        this.start(self, { guard, disk: freshDurable(100 + self) });
    this.wait(10_000).forget();
  }

  get disks(): Durable[] {
    return this.actors.map(({ disk }) => disk);
  }

  /** Starts or restarts a member. Its disk and its guard stay unless they are given. */
  start(self: MemberIndex, { disk = this.disks[self]!, ...options }: StartOptions = {}): this {
    const guard: GuardName = this.actors[self]?.roster.pads[0]?.guard ?? 'hub';
    this.add(new Actor(self, { ...this.options, guard, ...options, durable: disk }, this));
    return this;
  }

  member(self: MemberIndex): Member {
    return this.actors[self]!.member;
  }

  step(self: MemberIndex, input: MemberInput): this {
    this.actors[self]!.step(input);
    return this;
  }

  want(robot: MemberIndex): this {
    return this.step(robot, { type: 'want', pad: 0, urgency: 0 });
  }

  /** The robot requests the pad, and docks as soon as it is admitted. */
  dock(robot: MemberIndex): this {
    if (!this.admits(robot, 2 * K)) throw new Error(`member ${robot} was not admitted`);
    return this.step(robot, { type: 'docked', pad: 0 }).wait(100);
  }

  leave(robot: MemberIndex): this {
    const type = this.member(robot).isUnreleased(0) ? 'vacated' : 'leave';
    return this.step(robot, { type, pad: 0 }).wait(100);
  }

  /** The robot requests the pad. Returns whether it is admitted within that time. */
  admits(robot: MemberIndex, withinMs: number): boolean {
    return this.want(robot).admissionMs(robot, withinMs) !== null;
  }

  /** The robots that believe that they may occupy the pad. */
  get admitted(): MemberIndex[] {
    return this.running.flatMap((actor) =>
      (actor.pad().entry?.untilMs ?? 0) > this.now ? actor.self : [],
    );
  }

  /** Waits until the robot is admitted, and returns how long that took; null beyond `limitMs`. */
  admissionMs(robot: MemberIndex, limitMs: number): number | null {
    const startMs = this.now;
    while (!this.admitted.includes(robot)) {
      if (this.now - startMs >= limitMs) return null;
      this.wait(100);
    }
    return this.now - startMs;
  }
}
