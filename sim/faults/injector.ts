/**
 * Injects the events of a script or a storm into a swarm. Every injected event is logged, so that
 * the run can be repeated from the list.
 */

import type { RandomStream } from '../world/random-stream.ts';
import type { Swarm } from '../world/swarm.ts';
import { FaultContext } from './context.ts';
import { type EffectsOptions, FaultEffects } from './effects.ts';
import { kindOf, noteOf, type TimedEvent } from './faults.ts';
import { ScriptState } from './script-state.ts';

interface InjectorOptions extends EffectsOptions {
  /** Receives each event as it is injected. */
  readonly log: ((event: TimedEvent) => void) | null;
}

export class FaultInjector {
  readonly swarm: Swarm;
  readonly effects: FaultEffects;
  /** The events so far, in order. */
  readonly injected: TimedEvent[] = [];
  private readonly log: InjectorOptions['log'];
  private readonly scriptState: ScriptState;

  constructor(swarm: Swarm, options: InjectorOptions) {
    this.swarm = swarm;
    this.effects = new FaultEffects(swarm, options);
    this.log = options.log;
    this.scriptState = new ScriptState(swarm.processes.map(({ name }) => name));
  }

  /** The context for triggering random faults that draw from `random`. */
  contextFor(random: RandomStream): FaultContext<TimedEvent> {
    return new FaultContext(this.effects, random, (event) => this.inject(event));
  }

  /** Schedules an event for its time. */
  schedule(event: TimedEvent): void {
    const { schedule } = this.swarm;
    schedule.at(event.atMs, () => this.inject({ ...event, atMs: schedule.nowMs }));
  }

  /** Injects an event now. Skips an impossible one, such as the crash of a member that is down. */
  inject(event: TimedEvent): void {
    const kind = kindOf(event.do);
    if (kind.validate?.(event, this.scriptState) ?? null) return;
    this.injected.push(event);
    this.log?.(event);
    this.swarm.notify('onFault', noteOf(event));
    kind.apply(event, this.effects);
  }
}
