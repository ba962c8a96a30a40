/** A serial radio on a port in memory and virtual time, with all that it tells. */

import { onTestFinished } from 'vitest';
import {
  type ModuleName,
  type SerialConfig,
  selectorOf,
} from '../../../../firmware/radio/serial/modules.ts';
import { openSerialRadio, type SerialRadio } from '../../../../firmware/radio/serial/open.ts';
import { type SerialFile, serialConfigOf } from '../../../../firmware/radio/serial/schema.ts';
import type { SharedProfile } from '../../../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../../../src/radio/profiles.ts';
import { FakeClock } from '../../../support/clock.ts';
import type { FakeModule } from '../../../support/radio-modules.ts';
import { FakePlug } from './fake-port.ts';

interface Rig {
  readonly radio: SerialRadio;
  readonly plug: FakePlug;
  readonly time: FakeClock;
  /** Frames, in hex. */
  readonly heard: string[];
  readonly drops: string[];
  /** `up`, or the reason. */
  readonly links: string[];
  readonly notices: string[];
  readonly unsent: string[];
}

export const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
export const unhex = (text: string): Uint8Array =>
  Uint8Array.from(Buffer.from(text.replaceAll(' ', ''), 'hex'));

/** The configuration of a module with these settings, as a swarm file states them. */
export function configOf(name: ModuleName, settings: Partial<SerialFile> = {}): SerialConfig {
  return serialConfigOf({ ...selectorOf(name), path: '/dev/ttyFAKE', ...settings });
}

export function rigOn(
  config: SerialConfig,
  module: FakeModule | null,
  { time = FakeClock.withoutIo(), profile = RADIO_PROFILES.hc12 as SharedProfile } = {},
): Rig {
  const plug = new FakePlug(module);
  const reported = { heard: [], drops: [], links: [], notices: [], unsent: [] } as Pick<
    Rig,
    'heard' | 'drops' | 'links' | 'notices' | 'unsent'
  >;
  const radio = openSerialRadio({
    config,
    profile,
    timeline: time.timeline,
    openPort: plug.open,
    fraction: () => 0,
    listener: {
      onFrame: (frame) => reported.heard.push(hex(frame)),
      onDrop: (reason) => reported.drops.push(reason),
      onLink: (up, reason) => reported.links.push(up ? 'up' : reason),
    },
    onNotice: (text) => reported.notices.push(text),
    onUnsent: (reason) => reported.unsent.push(reason),
  });
  onTestFinished(() => time.resolve(radio.close()));
  return { radio, plug, time, ...reported };
}
