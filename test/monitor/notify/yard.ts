import type { Notifier, NotifierState } from '../../../monitor/notify/notifier.ts';
import type { SentState } from '../../support/states.ts';
import { Stage, THREE_AND_A_PAD } from '../view/stage.ts';
import { FakeTarget, newNotifier } from './stage.ts';

const LED = { zone: 'east', leader: 'r3', epoch: 1, boot: 1 };

/** The real fold and notifier. Each running member publishes its state once a second. */
export class Yard {
  readonly stage: Stage;
  readonly target = new FakeTarget();
  readonly running = new Map<string, SentState>();
  private seconds = 0;
  private saved: NotifierState | null = null;
  notifier = this.open();

  constructor(guard: 'controller' | 'robots' = 'controller', { unheard = '' } = {}) {
    this.stage = new Stage({ expected: THREE_AND_A_PAD.map((one) => ({ ...one, guard })) });
    for (const id of ['r1', 'r2', 'r3', ...(guard === 'robots' ? [] : ['p1'])])
      if (id !== unheard) this.set({}, id);
  }

  open(): Notifier {
    return newNotifier(() => this.seconds * 1000, [this.target], {
      listed: THREE_AND_A_PAD.map(({ id }) => id),
      saved: this.saved,
      save: (state) => {
        this.saved = state;
      },
    });
  }

  set(state: SentState, ...ids: string[]): this {
    for (const id of ids) {
      this.running.set(id, state);
      this.stage.state(id, { ...LED, ...state });
    }
    return this;
  }

  kill(...ids: string[]): this {
    for (const id of ids) {
      this.running.delete(id);
      this.stage.offline(id);
    }
    return this;
  }

  stop(...ids: string[]): this {
    for (const id of ids) {
      this.notifier.onStopAccepted(id);
      this.stage.event(id, 'stop', { reason: 'command' });
    }
    return this.kill(...ids);
  }

  /** Returns all that the owner was sent so far, as `EVENT CODE SUBJECT`. */
  async run(seconds: number, act: (yard: Yard) => unknown = () => {}): Promise<string[]> {
    for (let second = 0; second < seconds; second += 1) {
      for (const [id, state] of this.running) this.set(state, id);
      act(this);
      this.seconds += 1;
      const { fold, view } = this.stage.at(this.seconds);
      this.notifier.update(fold.allAlarms(), view);
      await new Promise(setImmediate);
    }
    return this.target.received.flatMap(({ event, alarms }) =>
      alarms
        .flatMap((cause) => [cause, ...cause.consequences])
        .map(({ code, member, pad, zone }) => `${event} ${code} ${member ?? pad ?? zone}`),
    );
  }
}
