/** Holds a robot's state, and checks and reports each change. Only the state machine changes it. */
import type { RestReason } from '../decisions/rest.ts';
import type { Step, View } from '../member/step.ts';
import type { Reasons } from '../role.ts';
import type { Phase } from '../status.ts';
import {
  isQueued,
  type Queued,
  type RobotState,
  shownOf,
  TRANSITIONS,
  type Turn,
} from './robot-state.ts';
import type { Sensors } from './sensors.ts';

/** `isRetry` reports a phase that begins again. */
export type Occasion = Reasons & { readonly isRetry?: boolean };

/** What all parts but the state machine see. */
export type StateView = Readonly<Omit<CurrentState, 'change' | 'rest' | 'stop' | 'finish'>>;

export class CurrentState {
  state: RobotState = { name: 'working' };
  /** Why a queued robot rests; null if it works. */
  restReason: RestReason | null = null;
  /** The reason for shutting down; null while running. */
  stopping: string | null = null;
  isFinished = false;
  private readonly step: Step;
  private readonly sensors: View<Sensors, 'filtered'>;

  constructor(step: Step, sensors: View<Sensors, 'filtered'>) {
    this.step = step;
    this.sensors = sensors;
  }

  get phase(): Phase {
    return shownOf(this.state).name;
  }

  /** The open request, if any. */
  get request(): Queued | null {
    const shown = shownOf(this.state);
    return isQueued(shown) ? shown : null;
  }

  get turn(): Turn | null {
    return 'turn' in this.state ? this.state.turn : null;
  }

  change(next: RobotState, { isRetry, ...reasons }: Occasion = {}): void {
    const { state, phase, step } = this;
    this.state = next;
    if (next.name !== state.name) {
      step.assert(
        TRANSITIONS[state.name].includes(next.name),
        `no robot goes from ${state.name} to ${next.name}`,
      );
      step.emit({ do: 'transition', transition: `${state.name}>${next.name}` });
    }
    if (this.phase === phase && !isRetry) return;
    const { batteryPercent: battery, isStarting } = this.sensors.filtered;
    const starting = isStarting && { isStarting };
    const event = { event: 'body', phase: this.phase, battery, ...starting, ...reasons } as const;
    step.emit({ do: 'role-event', event });
  }

  rest(restReason: RestReason | null): void {
    // The phase does not show that a robot stops working early.
    if (restReason !== this.restReason && (restReason === 'long-wait' || restReason === 'outage'))
      this.change(this.state, { isRetry: true, restReason });
    this.restReason = restReason;
  }

  stop(reason: string): void {
    this.stopping = reason;
  }

  finish(): void {
    this.step.assert(this.stopping !== null, 'a robot finishes only after it was told to stop');
    this.isFinished = true;
  }
}
