/** A transmit queue in virtual time, with a module that notes what it is given and when. */
import { Schedule } from '../../../sim/world/schedule.ts';
import type { SharedProfile } from '../../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import {
  type Priority,
  type ReportPoll,
  type TransmitOptions,
  TransmitQueue,
  type UnsentReason,
} from '../../../src/radio/transmit.ts';

interface Put {
  readonly atMs: number;
  readonly frame: Uint8Array;
}

interface Unsent extends Put {
  readonly reason: UnsentReason;
}

export class TransmitStage {
  readonly schedule = new Schedule();
  readonly puts: Put[] = [];
  readonly unsent: Unsent[] = [];
  readonly profile: SharedProfile;
  readonly queue: TransmitQueue;
  /** Calls that the queue has asked for and not had yet. */
  pending = 0;
  maxPending = 0;
  /** What the module does besides taking the frame. */
  onPut: (frame: Uint8Array) => void = () => {};

  constructor(options: Partial<TransmitOptions> = {}) {
    this.profile = options.profile ?? RADIO_PROFILES.hc12;
    this.queue = new TransmitQueue({
      profile: this.profile,
      timeline: this.countingTimeline(),
      completion: 'computed',
      put: (frame) => {
        this.puts.push({ atMs: this.schedule.nowMs, frame: frame.slice() });
        this.onPut(frame);
      },
      onUnsent: (frame, reason) => {
        this.unsent.push({ atMs: this.schedule.nowMs, frame: frame.slice(), reason });
      },
      ...options,
    });
  }

  /** Queues a frame of 40 bytes for each name. */
  send(...names: number[]): this {
    for (const name of names) this.queue.send(frameOf(name, 40));
    return this;
  }

  run(forMs: number): this {
    this.schedule.run(this.schedule.nowMs + forMs);
    return this;
  }

  /** First bytes of all frames that the module got. */
  get names(): number[] {
    return this.puts.map(({ frame }) => frame[0]!);
  }

  /** When the module got them, in milliseconds rounded to two digits. */
  get times(): number[] {
    return this.puts.map(({ atMs }) => Math.round(atMs * 100) / 100);
  }

  get losses(): [name: number, reason: UnsentReason][] {
    return this.unsent.map(({ frame, reason }) => [frame[0]!, reason]);
  }

  private countingTimeline(): Timeline {
    const { schedule } = this;
    const stage = this;
    return {
      get nowMs() {
        return schedule.nowMs;
      },
      at(atMs, act) {
        stage.pending += 1;
        stage.maxPending = Math.max(stage.maxPending, stage.pending);
        schedule.at(atMs, () => {
          stage.pending -= 1;
          act();
        });
      },
    };
  }
}

/** A frame that is known by its first byte. */
export function frameOf(name: number, bytes: number): Uint8Array {
  return new Uint8Array(bytes).fill(name, 0, 1);
}

/** A source whose frames all have this priority. */
export function only(priority: Priority, next: () => Uint8Array | null): ReportPoll {
  return (asked) => (asked === priority ? next() : null);
}

/** A source that has these routine reports, and then nothing. */
export function sourceOf(...reports: Uint8Array[]): ReportPoll {
  return only('routine', () => reports.shift() ?? null);
}
