/** Opens the serial radio of a member, paced for the size, timing and repeaters of its swarm. */

import { memberCount } from '../../src/protocol/index.ts';
import { endToEndMs, type SharedProfile, USUAL_FRAME_BYTES } from '../../src/radio/profile.ts';
import type { Timeline } from '../../src/radio/timeline.ts';
import { type Priority, type ReportPoll, reportShareOf } from '../../src/radio/transmit.ts';
import type { RadioListener } from '../../src/runtime/ports.ts';
import { headerOf } from '../../src/wire/frame.ts';
import { fractionsOf, systemRandom } from '../platform/random.ts';
import { longestSilenceMs } from '../settings/defaults.ts';
import { sharedProfile } from './radio-fit.ts';
import type { SerialConfig } from './serial/modules.ts';
import { openSerialRadio, type SerialRadio } from './serial/open.ts';
import {
  localMembers,
  type OpenedRadio,
  type OpenRadioOptions,
  type RadioGroup,
} from './transport.ts';

const WARN_EVERY_MS = 600_000;
/** Single frames get lost, so a radio counts as deaf only after missing this many in a row. */
const DEAF_FRAMES = 10;
const MIN_DEAF_MS = 60_000;

const modules = new WeakMap<RadioGroup, SharedModule>();

export function openSerialTransport(serial: SerialConfig, options: OpenRadioOptions): OpenedRadio {
  const { config, group } = options;
  const radio = group ? openShared(serial, options, group) : openModule(serial, options);
  return { radio, serial: { radio, profile: sharedProfile(config)! } };
}

function openShared(
  serial: SerialConfig,
  options: OpenRadioOptions,
  group: RadioGroup,
): SerialRadio {
  const local = localMembers(options.config.roster, group);
  const module = modules.getOrInsertComputed(group, () => new SharedModule(group.timeline));
  return module.attach(options, (user) =>
    openModule(serial, {
      ...options,
      ...user,
      timeline: group.timeline,
      // Another repeater returns the frames that this module has already sent.
      repeats: (frame) => !local.includes(headerOf(frame)?.source ?? -1) && user.repeats!(frame),
    }),
  );
}

function openModule(serial: SerialConfig, options: OpenRadioOptions): SerialRadio {
  const { config, listener, timeline, onNotice, platform, repeats } = options;
  const ids = options.group?.ids ?? [options.id];
  const profile = sharedProfile(config)!;
  // A repeater sends immediately. All other members wait for it.
  const waits = config.relays.length > 0 && !ids.some((id) => config.relays.includes(id));
  const fraction = fractionsOf(platform?.random ?? systemRandom());
  const radio: SerialRadio = openSerialRadio({
    config: { ...serial, path: serial.path.replaceAll('%id', ids[0]!) },
    profile,
    listener: {
      onFrame(frame) {
        if (repeats?.(frame)) radio.send(frame, true);
        listener.onFrame(frame);
      },
      onDrop: (reason, bytes) => listener.onDrop(reason, bytes),
      onLink: (up, reason) => listener.onLink(up, reason),
    },
    timeline,
    fraction,
    openPort: platform?.openPort,
    onNotice,
    onUnsent: warnOnDutyCycle(options),
    deafAfterMs: Math.max(MIN_DEAF_MS, DEAF_FRAMES * longestSilenceMs(config.timing)),
    // A repeater also repeats telemetry reports, which doubles their air time.
    reportShare:
      ids.length * reportShareOf((config.relays.length > 0 ? 2 : 1) * memberCount(config.roster)),
    ...(waits ? { holdOffMs: (bytes: number) => holdOffMs(profile, bytes, fraction()) } : {}),
  });
  return radio;
}

/** Wraps `onUnsent` with a rate-limited warning that the legal duty cycle is used up. */
export function warnOnDutyCycle({
  timeline,
  onNotice,
  onUnsent,
}: Pick<OpenRadioOptions, 'timeline' | 'onNotice' | 'onUnsent'>) {
  let warnedAtMs = Number.NEGATIVE_INFINITY;
  return (reason: string, bytes: number): void => {
    onUnsent(reason, bytes);
    if (reason !== 'duty-cycle' || timeline.nowMs < warnedAtMs + WARN_EVERY_MS) return;
    warnedAtMs = timeline.nowMs;
    onNotice(
      'duty cycle limit reached, so frames are being dropped; reduce the number of robots on this ' +
        'channel, or raise dutyPercent if your country has a higher limit',
    );
  };
}

/**
 * The time that a repeater needs for a frame of `bytes`, plus up to one frame of jitter. Without
 * the jitter, all members that heard the frame would send at the same moment.
 */
function holdOffMs(profile: SharedProfile, bytes: number, fraction: number): number {
  return endToEndMs(profile, bytes) + fraction * endToEndMs(profile, USUAL_FRAME_BYTES);
}

/** A member, as its radio module sees it. */
export type ModuleUser = Pick<OpenRadioOptions, 'listener' | 'onNotice' | 'onUnsent' | 'repeats'>;

interface Attached extends ModuleUser {
  reports: ReportPoll | null;
}

/**
 * Lets the members of one process use one radio module. A module does not hear itself, so each frame
 * that a member sends is also handed to the others.
 */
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
