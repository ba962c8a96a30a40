/**
 * The output of `roost up` without a terminal: a line for each arrival, departure and new reason to
 * wait.
 */

import type { PadView, SwarmView } from '../../monitor/view/view.ts';
import { exitText, waitSentence } from '../../src/runtime/reason-text.ts';
import type { EventRecord } from '../../src/runtime/trace.ts';

/** `pad` is the pad's view after the event. Returns null for an event that is not printed. */
export function plainLine(record: EventRecord, pad: PadView | undefined): string | null {
  const message = messageOf(record);
  if (message === null) return null;
  const queue = (pad?.queue ?? []).map(({ robot }) => robot).filter((id) => id !== record.from);
  const next = record.event === 'enter' && queue.length > 0 ? `; next: ${queue.join(', ')}` : '';
  return lineOf(record.t, `${record.from} ${message}${next}`);
}

/**
 * Uses the view rather than events, because a robot's first events may precede its connection to
 * the broker.
 */
export class WaitLines {
  /** The pad and reason last printed for each robot. Queue positions follow from `next:`. */
  private readonly printed = new Map<string, string>();

  take({ robots, atMs }: SwarmView): string[] {
    const lines: string[] = [];
    for (const { id, waiting, stale } of Object.values(robots)) {
      const key = waiting && !stale ? `${waiting.pad} ${waiting.reason}` : '';
      if (waiting && key !== '' && key !== this.printed.get(id)) {
        lines.push(lineOf(atMs, `${id} is ${waitSentence(waiting)}`));
      }
      this.printed.set(id, key);
    }
    return lines;
  }
}

/** The time is local, as in `roost logs`. */
function lineOf(atMs: number, text: string): string {
  return `${new Date(atMs).toTimeString().slice(0, 8)}  ${text}\n`;
}

function messageOf({ event, reason, seconds }: EventRecord): string | null {
  switch (event) {
    case 'enter':
      return 'is cleared to charge';
    case 'exit':
      return reason === 'done'
        ? 'finished its turn'
        : `ended its turn: ${exitText(String(reason))}`;
    case 'wake':
      return seconds === 0
        ? 'stopped waking a robot with an empty battery'
        : 'is waking a robot with an empty battery';
    default:
      return null;
  }
}
