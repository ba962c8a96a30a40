/**
 * Several links as one radio. Every frame is sent on all links, and its first copy is delivered.
 * There is no active link and no failover, so two members communicate while they share any link.
 */

import { ChannelSchedule } from '../../src/radio/channel-schedule.ts';
import { DuplicateFilter } from '../../src/radio/duplicate-filter.ts';
import type { ReportPoll } from '../../src/radio/transmit.ts';
import type { Radio } from '../../src/runtime/ports.ts';
import { headerOf } from '../../src/wire/frame.ts';
import { ADMINISTRATOR } from '../../src/wire/service-frames.ts';
import { fractionsOf, systemRandom } from '../platform/random.ts';
import type { LinkConfig } from '../settings/swarm-config.ts';
import { type LinkLabel, LinkWatch } from './link-watch.ts';
import type { SerialRadio } from './serial/open.ts';
import {
  type OpenedRadio,
  type OpenRadioOptions,
  type RadioOpener,
  removedMembers,
  type SharedChannel,
} from './transport.ts';
import { radioBrokerUrls, transportOf } from './transports.ts';

/** A stuck serial driver must not keep the process from stopping. */
const CLOSE_TIMEOUT_MS = 2000;
/** A broker that repeats a frame this soon is part of a cluster or a bridge. */
const BRIDGE_DELAY_MS = 1000;

interface Link {
  readonly name: string;
  readonly radio: Radio;
}

/** `openers` has one entry for each of `options.config.links`. */
export function openRedundantRadio(
  openers: readonly RadioOpener[],
  options: OpenRadioOptions,
): OpenedRadio {
  const radio = new RedundantRadio(openers, options);
  return { radio, serial: radio.serial, ...(radio.watch && { watch: radio.watch }) };
}

class RedundantRadio implements Radio {
  readonly serial: (SharedChannel & { readonly radio: ScheduledRadio }) | null;
  readonly watch: LinkWatch | null;
  private readonly options: OpenRadioOptions;
  private readonly links: readonly Link[];
  /** By link: whether it is connected. Undefined until its first attempt has ended. */
  private readonly connected: (boolean | undefined)[];
  /** Has one more entry than `links`, for sent frames, so that their echoes are duplicates too. */
  private readonly filter: DuplicateFilter;
  /** The brokers forward to each other, so each delivers one copy for every MQTT link. */
  private areBrokersBridged = false;
  private closing: Promise<void> | null = null;

  constructor(openers: readonly RadioOpener[], options: OpenRadioOptions) {
    const { config, timeline, redundancy } = options;
    const labels = config.links.map(labelOf);
    this.options = options;
    this.connected = openers.map(() => undefined);
    this.filter = new DuplicateFilter(openers.length + 1, (link, frame, ageMs) =>
      this.isMediumRepeat(link, frame, ageMs),
    );
    this.watch = redundancy
      ? new LinkWatch({
          links: labels,
          timing: config.timing,
          timeline,
          removed: removedMembers(config.roster),
          memory: redundancy.memory,
          onChange: (link) => redundancy.onChange(link),
        })
      : null;
    let shared: RedundantRadio['serial'] = null;
    this.links = openers.map((open, index) => {
      const { name } = labels[index]!;
      const { radio, serial } = open({
        ...options,
        onNotice: (text) => options.onNotice(withName(name, text)),
        onHeartbeat: (peer) => this.watch?.noteHeartbeat(index, peer),
        listener: {
          onFrame: (frame) => this.onFrame(index, frame),
          onDrop: (reason, bytes) => options.listener.onDrop(reason, bytes),
          onLink: (up, reason, isSilence = false) => this.onLink(index, up, reason, isSilence),
        },
      });
      if (serial === null) return { name, radio };
      shared = { ...serial, radio: new ScheduledRadio(serial, options) };
      return { name, radio: shared.radio };
    });
    this.serial = shared;
  }

  /** A longer frame still travels on the links that can carry it. */
  get mtuBytes(): number {
    return Math.min(...this.links.map(({ radio }) => radio.mtuBytes));
  }

  send(frame: Uint8Array): void {
    if (this.closing) return;
    const { links, filter, options } = this;
    if (links.some(({ radio }) => frame.length <= radio.mtuBytes))
      filter.isFirstCopy(links.length, frame, options.timeline.nowMs);
    for (const [index, { radio }] of links.entries())
      if (radio !== this.serial?.radio || this.connected[index]) radio.send(frame);
  }

  close(): Promise<void> {
    const { timeline } = this.options;
    this.watch?.stop();
    this.closing ??= new Promise((resolve) => {
      timeline.at(timeline.nowMs + CLOSE_TIMEOUT_MS, resolve);
      void Promise.allSettled(this.links.map(({ radio }) => radio.close())).then(() => resolve());
    });
    return this.closing;
  }

  private onFrame(index: number, frame: Uint8Array): void {
    const { timeline, listener, redundancy } = this.options;
    const { nowMs } = timeline;
    const isFirst = this.filter.isFirstCopy(index, frame, nowMs);
    // Noise, forgeries and replays must neither keep a link alive nor reserve air time.
    const header = redundancy?.authenticate(frame);
    const isFresh = header && this.watch!.delivered(index, header);
    if (!isFirst) return;
    const { serial } = this;
    if (isFresh) serial?.radio.heard(frame.length, this.links[index]!.radio !== serial.radio);
    listener.onFrame(frame);
  }

  /** Repeaters and bridged brokers deliver a frame several times on one link, which is no replay. */
  private isMediumRepeat(index: number, frame: Uint8Array, ageMs: number): boolean {
    const { links, relays } = this.options.config;
    const link = links[index];
    const header = headerOf(frame);
    // Only the administrator's frames are sent again with identical bytes.
    if (link === undefined || header === null || header.source === ADMINISTRATOR) return false;
    if (link.serial !== undefined) return relays.length > 0;
    if (link.mqtt === undefined) return false;
    this.areBrokersBridged ||= ageMs < BRIDGE_DELAY_MS && radioBrokerUrls(links).length > 1;
    return this.areBrokersBridged;
  }

  /** The radio is up while any link is connected, and down once all links have failed. */
  private onLink(index: number, up: boolean, reason: string, isSilence: boolean): void {
    const { listener, timeline, onNotice, redundancy } = this.options;
    const { connected } = this;
    const { name, radio } = this.links[index]!;
    const wasAnyUp = connected.includes(true);
    if (!up && connected[index]) this.filter.noteDisconnect(index, timeline.nowMs);
    connected[index] = up;
    if (isSilence) this.watch?.noteSilence(index, reason);
    else this.watch?.setConnection(index, up ? null : reason);
    if (up) {
      if (!wasAnyUp) listener.onLink(true, reason);
    } else if (connected.every((each) => each === false))
      listener.onLink(false, withName(name, reason));
    else {
      onNotice(withName(name, reason));
      if (wasAnyUp && !connected.includes(true)) listener.onLink(false, 'no link is connected');
    }
    redundancy?.onConnection(name, up, radio === this.serial?.radio);
  }
}

/** A broker's errors usually contain its URL already. */
function withName(name: string, text: string): string {
  return name.includes('://') && text.includes(name) ? text : `${name}: ${text}`;
}

/** A link is named after its transport, or after its broker if there may be several. */
function labelOf(link: LinkConfig): LinkLabel {
  const transport = transportOf(link);
  return {
    name: transport.isRepeatable ? transport.describe(link) : transport.name,
    transport: transport.name,
    isUnicast: transport.unicast !== undefined,
  };
}

/** A serial radio that takes turns with the frames that its member hears over a network. */
class ScheduledRadio implements SerialRadio {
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
