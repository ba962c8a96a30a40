/** A serial radio that takes turns with the frames that its member hears over a network. */

import { ChannelSchedule } from '../../src/radio/channel-schedule.ts';
import type { ReportPoll } from '../../src/radio/transmit.ts';
import { fractionsOf, systemRandom } from '../platform/random.ts';
import type { SerialRadio } from './serial/open.ts';
import type { OpenRadioOptions, SharedChannel } from './transport.ts';

export class ScheduledRadio implements SerialRadio {
  readonly mtuBytes: number;
  private readonly radio: SerialRadio;
  private readonly options: OpenRadioOptions;
  private readonly schedule: ChannelSchedule;
  private readonly fraction: () => number;
  private isReportPostponed = false;

  constructor({ radio, profile }: SharedChannel, options: OpenRadioOptions) {
    this.radio = radio;
    this.mtuBytes = radio.mtuBytes;
    this.options = options;
    this.schedule = new ChannelSchedule(profile, options.config.relays.length > 0);
    this.fraction = fractionsOf(options.platform?.random ?? systemRandom());
  }

  get unsent(): number {
    return this.radio.unsent;
  }

  /** Called for the first copy of a peer's frame. */
  heard(bytes: number, isOverNetwork: boolean): void {
    this.schedule.heard(bytes, isOverNetwork, this.options.timeline.nowMs);
  }

  send(frame: Uint8Array): void {
    const { timeline, onUnsent } = this.options;
    const { nowMs } = timeline;
    const atMs = this.schedule.reserve(frame.length, nowMs);
    if (atMs === null) onUnsent('stale', frame.length);
    else if (atMs === nowMs) this.radio.send(frame, this.schedule.isAgreed);
    else {
      const copy = Uint8Array.from(frame);
      timeline.at(atMs, () => this.radio.send(copy, this.schedule.isAgreed));
    }
  }

  /** Reports travel only on this link, so peers cannot reserve time for them. They wait for a gap. */
  setReports(next: ReportPoll | null): void {
    this.radio.setReports(next && ((priority) => (this.mayReport() ? next(priority) : null)));
  }

  wake(): void {
    this.radio.wake();
  }

  close(): Promise<void> {
    return this.radio.close();
  }

  private mayReport(): boolean {
    const { timeline } = this.options;
    if (this.isReportPostponed) return false;
    const retryAtMs = this.schedule.retryAtMs(timeline.nowMs, this.fraction());
    if (retryAtMs === null) return true;
    this.isReportPostponed = true;
    timeline.at(retryAtMs, () => {
      this.isReportPostponed = false;
      this.radio.wake();
    });
    return false;
  }
}
