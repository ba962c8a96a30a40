/** Asks a robot's body whether its sensors agree with a person's statement that it has been moved. */
import { BODY_ANSWER_MS, type MemberInput, type Whereabouts } from '../../protocol/index.ts';
import type { Step, View } from '../member/step.ts';
import type { DockDoubt } from './dock-doubt.ts';
import type { Perception } from './perception.ts';

const NEVER = Number.POSITIVE_INFINITY;

interface Parts {
  readonly step: Step;
  readonly perception: View<Perception, 'report'>;
  readonly doubt: Pick<DockDoubt, 'dismiss'>;
}

export class Inquiry {
  /** When the body has had its time to report `away`. */
  dueMs = NEVER;
  /** The statements that wait for the answer. */
  private ids: readonly number[] = [];
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  get isBodyAway(): boolean {
    const { place, isPlaceGuessed } = this.parts.perception.report;
    return place === 'away' && !isPlaceGuessed;
  }

  /** Returns false if the body is being asked already. */
  open(id: number): boolean {
    const isNew = this.ids.length === 0;
    if (!this.ids.includes(id)) this.ids = [...this.ids, id];
    if (isNew) this.dueMs = this.parts.step.nowMs + BODY_ANSWER_MS;
    return isNew;
  }

  /** Null without a statement, and while the body still has time. */
  get answer(): Whereabouts['answer'] | null {
    const { step, perception } = this.parts;
    if (this.ids.length === 0) return null;
    if (this.isBodyAway) return 'clear';
    if (step.nowMs < this.dueMs) return null;
    return perception.report.place === 'docked' ? 'contacts' : 'lane';
  }

  /** Returns the inputs that send the answer. */
  close(answer: Whereabouts['answer']): MemberInput[] {
    const { ids } = this;
    this.ids = [];
    this.dueMs = NEVER;
    // A person can tell a cable from a pad, which a current cannot.
    if (answer === 'clear') this.parts.doubt.dismiss();
    return ids.map((id) => ({ type: 'whereabouts', id, answer }));
  }
}
