/**
 * Implements `Radio` for a module on a serial port. It combines the module's driver, the transmit
 * queue that paces frames, and the link that keeps the port open.
 */

import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import { type ReportPoll, TransmitQueue, type UnsentReason } from '../../../src/radio/transmit.ts';
import type { Radio, RadioListener } from '../../../src/runtime/ports.ts';
import { kindIn } from '../../../src/wire/frame.ts';
import type { ModuleDriver } from './driver.ts';
import { moduleOf, type SerialConfig } from './modules.ts';
import type { OpenPort } from './port.ts';
import { SerialLink } from './serial-link.ts';
import { openSerialPort } from './serialport-port.ts';
import { SilenceWatch } from './silence-watch.ts';

const FIRST_RETRY_MS = 100;
const LONGEST_RETRY_MS = 5000;

/** A radio that also sends telemetry reports when the channel has spare capacity. */
export interface SerialRadio extends Radio {
  /** `hasSlot`: the other members keep the channel free for this frame now. */
  send(frame: Uint8Array, hasSlot?: boolean): void;
  /**
   * Sets the source of reports. It is asked for one frame at a time, and only while the link is up.
   * After it returns null, it is not asked again until `wake`.
   */
  setReports(next: ReportPoll | null): void;
  /** Signals that a report may be available. */
  wake(): void;
  /** The number of frames waiting for the module. */
  readonly unsent: number;
}

interface SerialRadioOptions {
  readonly config: SerialConfig;
  /** The radio profile without the driver's framing overhead. */
  readonly profile: SharedProfile;
  readonly listener: RadioListener;
  readonly timeline: Timeline;
  /** A warning for the operator that does not take the link down. */
  readonly onNotice?: (text: string) => void;
  /** A frame was dropped before transmission. `bytes` is its size on the air. */
  readonly onUnsent?: (reason: UnsentReason, bytes: number) => void;
  /** The share of the channel that reports may use. The default is in src/radio/transmit.ts. */
  readonly reportShare?: number;
  /** How long to stay silent after a frame of this size, so that a repeater can forward it. */
  readonly holdOffMs?: (bytes: number) => number;
  /** Random numbers in [0, 1), for back-off jitter. */
  readonly fraction?: () => number;
  readonly openPort?: OpenPort | undefined;
  /** Warns, with a likely cause, after this long without a frame. Absent: no warning. */
  readonly deafAfterMs?: number;
  readonly firstRetryMs?: number;
  readonly longestRetryMs?: number;
}

/** Creates the driver of the configured module. Does no I/O. */
export function driverOf(
  config: SerialConfig,
  profile: SharedProfile,
  timeline: Timeline,
): ModuleDriver {
  return moduleOf(config).open(config, profile, timeline);
}

/**
 * Opens the port, and reopens it until the radio is closed. Never throws: a call of onLink(false)
 * before the first onLink(true) reports why there is no link yet.
 */
export function openSerialRadio(options: SerialRadioOptions): SerialRadio {
  return new ModuleRadio(options);
}

class ModuleRadio implements SerialRadio {
  readonly mtuBytes: number;
  private readonly options: SerialRadioOptions;
  private readonly driver: ModuleDriver;
  private readonly queue: TransmitQueue;
  private readonly link: SerialLink;
  private readonly silenceWatch: SilenceWatch | null;
  private reports: ReportPoll | null = null;

  constructor(options: SerialRadioOptions) {
    const { config, profile, timeline } = options;
    this.options = options;
    this.driver = driverOf(config, profile, timeline);
    this.mtuBytes = this.driver.mtuBytes;
    const { deafAfterMs, onNotice = () => {} } = options;
    this.silenceWatch =
      deafAfterMs === undefined
        ? null
        : new SilenceWatch({ timeline, afterMs: deafAfterMs, path: config.path, notify: onNotice });
    this.queue = this.makeQueue();
    this.link = this.makeLink();
  }

  get unsent(): number {
    return this.queue.unsent;
  }

  private makeQueue(): TransmitQueue {
    const { timeline, onUnsent, reportShare, holdOffMs, fraction = Math.random } = this.options;
    const { profile, completion } = this.driver;
    return new TransmitQueue({
      profile,
      timeline,
      completion,
      put: (packed) => this.link.put(packed),
      onUnsent: (packed, reason) => onUnsent?.(reason, packed.length),
      fraction,
      ...(reportShare === undefined ? {} : { reportShare }),
      ...(holdOffMs === undefined ? {} : { holdOffMs }),
    });
  }

  private makeLink(): SerialLink {
    const { config, listener, timeline, openPort = openSerialPort } = this.options;
    const { firstRetryMs = FIRST_RETRY_MS, longestRetryMs = LONGEST_RETRY_MS } = this.options;
    const { path, baud } = config;
    return new SerialLink({
      path,
      baud,
      driver: this.driver,
      timeline,
      openPort,
      firstRetryMs,
      longestRetryMs,
      fraction: this.options.fraction ?? Math.random,
      onFrame: (frame, packedBytes) => {
        this.silenceWatch?.begin();
        this.queue.heard(packedBytes);
        listener.onFrame(frame);
      },
      onDrop: (reason, bytes) => listener.onDrop(reason, bytes),
      onFinished: () => this.queue.finished(),
      onNotice: (text) => this.options.onNotice?.(text),
      onUp: () => {
        this.silenceWatch?.begin();
        listener.onLink(true, 'the module is ready');
        // The listener may have closed the radio.
        if (this.link.isUp) this.queue.setReports(this.reports);
      },
      onDown: (reason) => {
        this.silenceWatch?.end();
        this.queue.clear();
        listener.onLink(false, reason);
      },
    });
  }

  send(frame: Uint8Array, hasSlot?: boolean): void {
    if (this.link.isUp && this.fits(frame))
      this.queue.send(this.driver.pack(frame), { kind: kindIn(frame), hasSlot });
  }

  setReports(next: ReportPoll | null): void {
    this.reports = next && ((priority) => this.packedReport(next(priority)));
    // A report taken while the link is down would be lost.
    if (this.link.isUp) this.queue.setReports(this.reports);
  }

  wake(): void {
    if (this.link.isUp) this.queue.wake();
  }

  close(): Promise<void> {
    this.silenceWatch?.end();
    this.queue.flush();
    this.queue.clear();
    return this.link.close();
  }

  private fits(frame: Uint8Array): boolean {
    if (frame.length === 0) return false;
    if (frame.length <= this.mtuBytes) return true;
    this.options.onUnsent?.('too-long', frame.length);
    return false;
  }

  /** An oversized report is dropped, and the source rests until `wake`. */
  private packedReport(report: Uint8Array | null): Uint8Array | null {
    return report !== null && this.fits(report) ? this.driver.pack(report) : null;
  }
}
