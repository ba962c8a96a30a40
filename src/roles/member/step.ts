/** What the parts of a role share during a step: its time, and the list of its outputs. */
import type { RoleOutput } from '../role.ts';

/** The members of a part that another part reads. */
export type View<Part, Key extends keyof Part> = Readonly<Pick<Part, Key>>;

const NOTHING: readonly RoleOutput[] = [];

export class Steps {
  /** The time of the current or most recent step. */
  nowMs = Number.NEGATIVE_INFINITY;
  private outputs: RoleOutput[] = [];

  get hasOutputs(): boolean {
    return this.outputs.length > 0;
  }

  begin(nowMs: number): void {
    this.nowMs = nowMs;
  }

  emit(output: RoleOutput): void {
    this.outputs.push(output);
  }

  assert(holds: boolean, assumption: string): void {
    if (!holds) this.emit({ do: 'assertion-failed', assumption });
  }

  /** Returns the outputs, which the driver executes in order. */
  end(): readonly RoleOutput[] {
    const { outputs } = this;
    if (outputs.length === 0) return NOTHING;
    this.outputs = [];
    return outputs;
  }
}

/** Only the role itself begins and ends a step. */
export type Step = View<Steps, 'nowMs' | 'emit' | 'assert'>;
