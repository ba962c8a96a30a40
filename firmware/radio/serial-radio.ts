/** Opens the serial radio of a member, paced for the size, timing and repeaters of its swarm. */

import { memberCount } from '../../src/protocol/index.ts';
import { endToEndMs, type SharedProfile, USUAL_FRAME_BYTES } from '../../src/radio/profile.ts';
import { reportShareOf } from '../../src/radio/transmit.ts';
import { headerOf } from '../../src/wire/frame.ts';
import { fractionsOf, systemRandom } from '../platform/random.ts';
import { longestSilenceMs } from '../settings/defaults.ts';
import { sharedProfile } from './radio-fit.ts';
import type { SerialConfig } from './serial/modules.ts';
import { openSerialRadio, type SerialRadio } from './serial/open.ts';
import { SharedModule } from './shared-serial.ts';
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
  const module = modules.get(group) ?? new SharedModule(group.timeline);
  modules.set(group, module);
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
