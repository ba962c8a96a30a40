/**
 * The gateway's proxy for one member. Each proxy has its own broker connection, so that the last
 * will marks every member `offline` if the gateway dies.
 *
 * The connection stays open while the member is heard. After a silence the proxy publishes
 * `offline` and disconnects.
 */
import type { Timeline } from '../../../src/radio/timeline.ts';
import type { Telemetry } from '../telemetry.ts';

/** A simulated connection closes at once. */
export type ProxyLink = Omit<Telemetry, 'close'> & { close(): Promise<void> | undefined };

interface MemberProxyOptions {
  readonly timeline: Timeline;
  /** A member that is silent for this long counts as offline. */
  readonly silenceMs: number;
  /** After this shorter silence, `onDoubt` is called once, because a few reports may be lost. */
  readonly doubtMs: number;
  readonly onDoubt: () => void;
  readonly open: () => ProxyLink;
  readonly onSilence: () => void;
  readonly onReturn: () => void;
}

export class MemberProxy {
  private readonly options: MemberProxyOptions;
  private link: ProxyLink | null;
  /** The state to publish once the previous connection has closed. */
  private newest: object | null = null;
  private heardAtMs: number;
  private leaving: Promise<void> | null = null;
  private closed = false;

  constructor(options: MemberProxyOptions) {
    this.options = options;
    this.heardAtMs = options.timeline.nowMs;
    this.link = options.open();
    this.watch();
  }

  /** An authenticated frame from the member was received. */
  heard(): void {
    this.heardAtMs = this.options.timeline.nowMs;
    // Wait for the old connection to close, so that its `offline` precedes the new `online`.
    if (!this.link && !this.closed && this.leaving === null) this.openAgain();
  }

  state(state: object): void {
    this.newest = state;
    this.link?.state(state);
  }

  event(event: object): void {
    this.link?.event(event);
  }

  async close(): Promise<void> {
    if (this.closed) return;
    this.closed = true;
    const { link } = this;
    this.link = null;
    await Promise.all([this.leaving, link?.close()]);
  }

  private watch(isInDoubt = false): void {
    const { silenceMs, doubtMs, onDoubt, timeline } = this.options;
    const { heardAtMs } = this;
    timeline.at(heardAtMs + (isInDoubt ? silenceMs : doubtMs), () => {
      if (this.closed || this.link === null) return;
      if (this.heardAtMs > heardAtMs) this.watch();
      else if (isInDoubt) this.leave(this.link);
      else {
        onDoubt();
        this.watch(true);
      }
    });
  }

  private leave(link: ProxyLink): void {
    this.link = null;
    this.newest = null;
    this.options.onSilence();
    const leftAtMs = this.heardAtMs;
    const left = () => {
      this.leaving = null;
      if (!this.closed && this.heardAtMs > leftAtMs) this.openAgain();
    };
    this.leaving = link.close()?.then(left, left) ?? null;
  }

  private openAgain(): void {
    this.link = this.options.open();
    if (this.newest !== null) this.link.state(this.newest);
    this.options.onReturn();
    this.watch();
  }
}
