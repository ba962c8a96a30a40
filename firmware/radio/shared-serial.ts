/**
 * Lets the members of one process use one radio module. A module does not hear itself, so each frame
 * that a member sends is also handed to the others.
 */

import type { Timeline } from '../../src/radio/timeline.ts';
import type { Priority, ReportPoll } from '../../src/radio/transmit.ts';
import type { RadioListener } from '../../src/runtime/ports.ts';
import type { SerialRadio } from './serial/open.ts';
import type { OpenRadioOptions } from './transport.ts';

/** A member, as its radio module sees it. */
export type ModuleUser = Pick<OpenRadioOptions, 'listener' | 'onNotice' | 'onUnsent' | 'repeats'>;

interface Attached extends ModuleUser {
  reports: ReportPoll | null;
}

export class SharedModule {
  private readonly timeline: Timeline;
  /** The first one is told what concerns the module itself. */
  private readonly users: Attached[] = [];
  private radio: SerialRadio | null = null;
  private link: { readonly up: boolean; readonly reason: string } | null = null;
  private reportTurn = 0;

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  /** The first member opens the module with `open`, and the last one to leave closes it. */
  attach(member: ModuleUser, open: (user: ModuleUser) => SerialRadio): SerialRadio {
    const user: Attached = { ...member, reports: null };
    this.users.push(user);
    const radio = this.radio ?? this.open(open);
    const { link } = this;
    if (link)
      this.later(user, (listener) => link === this.link && listener.onLink(link.up, link.reason));
    return {
      mtuBytes: radio.mtuBytes,
      get unsent() {
        return radio.unsent;
      },
      send: (frame, hasSlot) => {
        if (!this.users.includes(user)) return;
        radio.send(frame, hasSlot);
        this.handOver(frame, user);
      },
      setReports(next) {
        user.reports = next;
        radio.wake();
      },
      wake: () => radio.wake(),
      close: async () => {
        if (!this.users.includes(user)) return;
        this.users.splice(this.users.indexOf(user), 1);
        if (this.users.length > 0) return;
        this.radio = this.link = null;
        await radio.close();
      },
    };
  }

  private open(open: (user: ModuleUser) => SerialRadio): SerialRadio {
    const { users } = this;
    this.radio = open({
      listener: {
        onFrame(frame) {
          for (const { listener } of [...users]) listener.onFrame(frame);
        },
        onDrop: (reason, bytes) => users[0]?.listener.onDrop(reason, bytes),
        onLink: (up, reason) => {
          this.link = { up, reason };
          for (const { listener } of [...users]) listener.onLink(up, reason);
        },
      },
      onNotice: (text) => users[0]?.onNotice(text),
      onUnsent: (reason, bytes) => users[0]?.onUnsent(reason, bytes),
      // One antenna repeats a frame once, however many of its pads are repeaters.
      repeats: (frame) => users.find(({ repeats }) => repeats)?.repeats?.(frame) ?? false,
    });
    this.radio.setReports((priority) => this.nextReport(priority));
    return this.radio;
  }

  /** The members take turns, so that a busy one cannot silence the others. */
  private nextReport(priority: Priority): Uint8Array | null {
    for (let asked = 0; asked < this.users.length; asked += 1) {
      this.reportTurn = (this.reportTurn + 1) % this.users.length;
      const user = this.users[this.reportTurn]!;
      const report = user.reports?.(priority);
      if (!report) continue;
      this.handOver(report, user);
      return report;
    }
    return null;
  }

  private handOver(frame: Uint8Array, from: Attached): void {
    if (!this.link?.up) return;
    const copy = Uint8Array.from(frame);
    for (const user of this.users)
      if (user !== from) this.later(user, (listener) => listener.onFrame(copy));
  }

  /** A member must not be called while it is being built, or within another member's step. */
  private later(user: Attached, call: (listener: RadioListener) => void): void {
    this.timeline.at(this.timeline.nowMs, () => {
      if (this.users.includes(user)) call(user.listener);
    });
  }
}
