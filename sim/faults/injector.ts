/**
 * Injects the events of a script or a storm into a swarm. Every injected event is logged, so that
 * the run can be repeated from the list.
 */

import { Course } from '../scenario/course.ts';
import { memberIds } from '../scenario/scenario.ts';
import type { Chance } from '../world/chance.ts';
import type { Swarm } from '../world/swarm.ts';
import { type EffectsOptions, FaultEffects } from './effects.ts';
import { kindOf, noteOf, type TimedEvent } from './faults.ts';
import type { Scene } from './scene.ts';

export interface InjectorOptions extends EffectsOptions {
  /** Receives each event as it is injected. */
  readonly log: ((event: TimedEvent) => void) | null;
}

export class FaultInjector {
  readonly swarm: Swarm;
  readonly effects: FaultEffects;
  private readonly log: InjectorOptions['log'];
  private readonly course: Course;

  constructor(swarm: Swarm, options: InjectorOptions) {
    this.swarm = swarm;
    this.effects = new FaultEffects(swarm, options);
    this.log = options.log;
    this.course = new Course(memberIds(swarm.options));
  }

  /** The context for triggering random faults that draw from `chance`. */
  contextFor(chance: Chance): Scene<TimedEvent> {
    const { beatMs } = this.swarm.options.timing;
    return { injector: this.effects, chance, beatMs, inject: (event) => this.act(event) };
  }

  /** Schedules an event for its time. */
  plan(event: TimedEvent): void {
    this.swarm.schedule.at(event.atMs, () =>
      this.act({ ...event, atMs: this.swarm.schedule.nowMs }),
    );
  }

  /** Injects an event now. Skips an impossible one, such as the crash of a member that is down. */
  act(event: TimedEvent): void {
    const kind = kindOf(event.do);
    if (kind.follow?.(event, this.course) ?? null) return;
    this.log?.(event);
    this.swarm.onFault(noteOf(event));
    kind.does(event, this.effects);
  }
}
