/**
 * Decodes the frames on the radio topic with the swarm key, for the hub: sender, kind, receiver and
 * pad.
 */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { nodeCrypto } from '../../firmware/index.ts';
import { loadKeyFile } from '../../firmware/member/index.ts';
import { memberCount, memberId, type Roster } from '../../src/protocol/index.ts';
import { errorMessage } from '../../src/runtime/format.ts';
import { FrameCodec } from '../../src/wire/frame.ts';
import { ADMINISTRATOR } from '../../src/wire/service-frames.ts';
import type { FrameDecoder } from '../hub/ports.ts';

/** The minimum time between two reloads of the key file. */
const LOOK_AGAIN_MS = 10_000;

/** Returns the decoder, or the reason why there is none. */
export function frameDecoder(config: SwarmConfig, wallMs: () => number): FrameDecoder | string {
  const { links, telemetry, swarm, zone, roster } = config;
  const radio = links[0]!;
  if (radio.mqtt === undefined) return 'the radio is no topic of a broker';
  if (radio.mqtt !== telemetry?.urls[0]) return 'the radio has another broker than telemetry';
  const ring = ringOf(config);
  if (typeof ring === 'string') return ring;
  const codec = new FrameCodec({ crypto: nodeCrypto, ring, swarm, zone, roster });
  let lookedAtMs = wallMs();
  /** If `roost rotate` ran on this machine, the key file already has the new key. */
  const adoptNewKey = (): void => {
    if (Math.abs(wallMs() - lookedAtMs) < LOOK_AGAIN_MS) return;
    lookedAtMs = wallMs();
    const newer = ringOf(config);
    if (typeof newer !== 'string') codec.adopt(newer);
  };
  return {
    topic: `roost/${swarm}/radio/${zone}`,
    zone,
    decode(bytes) {
      const frame = codec.open(bytes);
      if (frame === 'unknown-key') adoptNewKey();
      if (typeof frame === 'string') return null;
      const { kind } = frame.message;
      const { to, robot, pad } = frame.message as { to?: unknown; robot?: unknown; pad?: unknown };
      return {
        from: frame.source === ADMINISTRATOR ? 'administrator' : memberId(roster, frame.source),
        kind,
        to: nameOf(roster, to ?? robot),
        pad: typeof pad === 'number' ? (roster.pads[pad]?.id ?? null) : null,
      };
    },
  };
}

function ringOf(config: SwarmConfig) {
  try {
    return loadKeyFile(config).ring;
  } catch (error) {
    return `the key cannot be read: ${errorMessage(error)}`;
  }
}

function nameOf(roster: Roster, member: unknown): string | null {
  return typeof member === 'number' && member < memberCount(roster)
    ? memberId(roster, member)
    : null;
}
