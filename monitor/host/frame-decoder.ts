/**
 * Decodes the frames on the radio topic with the swarm key, for the monitor: sender, kind, receiver and
 * pad.
 */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { nodeCrypto } from '../../firmware/index.ts';
import { loadKeyFile } from '../../firmware/member/index.ts';
import { radioBrokerUrls } from '../../firmware/radio/index.ts';
import { errorMessage } from '../../src/common/format.ts';
import { memberCount, memberId, type Roster } from '../../src/protocol/index.ts';
import { FrameCodec } from '../../src/wire/frame.ts';
import { ADMINISTRATOR } from '../../src/wire/service-frames.ts';
import type { FrameDecoder } from '../server/ports.ts';
import { linksOnTelemetryBroker } from './hub-role.ts';

/** The minimum time between two reloads of the key file. */
const LOOK_AGAIN_MS = 10_000;
/** More than a busy zone sends while a frozen node holds a copy and its clients have yet to notice. */
const REMEMBERED_FRAMES = 2048;

/** Returns the decoder, or the reason why there is none. */
export function frameDecoder(config: SwarmConfig, wallMs: () => number): FrameDecoder | string {
  const { links, swarm, zone, roster } = config;
  const brokers = radioBrokerUrls(links).length;
  if (brokers === 0) return 'the members do not communicate over MQTT';
  if (linksOnTelemetryBroker(config) === 0)
    return 'the members communicate through a different broker than the telemetry broker';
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
  // Members publish each frame to every broker, and a cluster delivers all those copies.
  const isRepeated = brokers > 1 ? repeatDetector() : () => false;
  return {
    topic: `roost/${swarm}/radio/${zone}`,
    zone,
    decode(bytes) {
      const frame = codec.open(bytes);
      if (frame === 'unknown-key') adoptNewKey();
      if (typeof frame === 'string') return null;
      if (isRepeated(bytes)) return 'copy';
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

/** Returns a function that reports whether it has recently been given the same bytes. */
function repeatDetector(): (bytes: Uint8Array) => boolean {
  let current = new Set<string>();
  let previous = new Set<string>();
  return (bytes) => {
    const key = Buffer.from(bytes).toString('latin1');
    if (current.has(key) || previous.has(key)) return true;
    if (current.size >= REMEMBERED_FRAMES) [previous, current] = [current, new Set()];
    current.add(key);
    return false;
  };
}

function ringOf(config: SwarmConfig) {
  try {
    return loadKeyFile(config).ring;
  } catch (error) {
    return `cannot read the key: ${errorMessage(error)}`;
  }
}

function nameOf(roster: Roster, member: unknown): string | null {
  return typeof member === 'number' && member < memberCount(roster)
    ? memberId(roster, member)
    : null;
}
