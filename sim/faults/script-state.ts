/**
 * Tracks which members are down, frozen, deaf, mute or slow as a script advances, and rejects
 * events that are impossible in that state.
 *
 * Random events pass through it too, so that every run can be written as a valid script.
 */

import { formatExactDuration } from './duration.ts';

interface StateSpan {
  readonly fromMs: number;
  /** Infinity when no end is known. */
  readonly untilMs: number;
}

interface StateChange {
  readonly member: string;
  readonly atMs: number;
  readonly forMs: number | null;
}

export class ScriptState {
  private readonly memberIds: readonly string[] | null;
  /** By member, then by the name of the state as it appears in messages. */
  private readonly stays = new Map<string, Map<string, StateSpan>>();

  /** `memberIds` is null if the members are unknown. */
  constructor(memberIds: readonly string[] | null) {
    this.memberIds = memberIds;
  }

  /** A permanent crash may replace a temporary one. */
  goDown(beginning: StateChange): string | null {
    const { member, forMs } = beginning;
    const stays = this.stays.get(member);
    const comesBack = Number.isFinite(stays?.get('down')?.untilMs ?? Number.POSITIVE_INFINITY);
    if (forMs === null && comesBack) stays?.delete('down');
    const problem = this.begin(beginning, 'down');
    if (problem === null) this.stays.get(member)?.delete('frozen');
    return problem;
  }

  /** Like `begin`, for a state that only a running member can enter. */
  beginAwake(beginning: StateChange, state: string): string | null {
    return this.standing(beginning, 'down') ?? this.begin(beginning, state);
  }

  /** Puts the member into `state`. Returns an error message if it is in that state already. */
  begin(beginning: StateChange, state: string): string | null {
    const problem = this.standing(beginning, state);
    if (problem !== null) return problem;
    const { member, atMs, forMs } = beginning;
    const untilMs = forMs === null ? Number.POSITIVE_INFINITY : atMs + forMs;
    this.stays.getOrInsert(member, new Map()).set(state, { fromMs: atMs, untilMs });
    return null;
  }

  private standing({ member, atMs }: StateChange, state: string): string | null {
    const stay = this.stays.get(member)?.get(state);
    if (stay === undefined || stay.untilMs <= atMs) return null;
    const { fromMs, untilMs } = stay;
    const until = Number.isFinite(untilMs) ? `to ${formatExactDuration(untilMs)}` : 'onward';
    return `${member} is already ${state} from ${formatExactDuration(fromMs)} ${until}`;
  }

  /** Validates one side of a partition. */
  separate(side: readonly string[]): string | null {
    if (side.length === 0) return 'the partition lists no members';
    const isAll = this.memberIds?.every((id) => side.includes(id)) ?? false;
    return isAll ? 'the partition lists every member' : null;
  }

  /** Ends every state except a permanent crash. */
  heal(): void {
    for (const stays of this.stays.values())
      for (const [state, { untilMs }] of stays)
        if (state !== 'down' || Number.isFinite(untilMs)) stays.delete(state);
  }
}
