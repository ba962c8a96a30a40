/**
 * Follows a robot's events, so that its state can say when it was admitted. A reader that connects
 * later, such as `roost top`, has missed the `enter` event.
 */

import type { PublishedState } from '../../src/runtime/member-state.ts';
import type { Unchecked } from '../../src/runtime/received.ts';
import type { EventRecord } from '../../src/runtime/trace.ts';

/** A report over the radio may name any pad. */
const MAX_PADS = 64;

export class Admissions {
  /** By pad, on the monotonic clock, because a board sets its wall clock some time after it boots. */
  private readonly monos = new Map<string, number>();

  note(record: Unchecked<EventRecord> & { readonly mono: number }): void {
    const { event, pad, mono, resumed, stayMs } = record;
    if (event === 'boot') this.monos.clear();
    if (typeof pad !== 'string' || (event !== 'enter' && event !== 'exit')) return;
    this.monos.delete(pad);
    const agoMs = resumed ? stayMs : 0;
    if (event === 'enter' && typeof agoMs === 'number' && this.monos.size < MAX_PADS)
      this.monos.set(pad, mono - agoMs);
  }

  fields(clock: { wallMs(): number; monoMs(): number }): Pick<PublishedState, 'admittedAtMs'> {
    if (this.monos.size === 0) return {};
    const offsetMs = clock.wallMs() - clock.monoMs();
    const times = [...this.monos].map(([pad, mono]) => [pad, Math.round(mono + offsetMs)]);
    return { admittedAtMs: Object.fromEntries(times) };
  }
}
