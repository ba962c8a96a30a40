/** Counts frames, bytes and air time. */
import { frameAirMs, type RadioProfile } from '../../src/radio/profile.ts';

export interface Traffic {
  readonly frames: number;
  readonly bytes: number;
  /** Time on a shared channel; 0 on a switched medium. */
  readonly airMs: number;
}

export const NO_TRAFFIC: Traffic = { frames: 0, bytes: 0, airMs: 0 };

/** Adds one frame that is sent `copies` times. */
export function withFrame(
  { frames, bytes, airMs }: Traffic,
  radio: RadioProfile,
  length: number,
  copies = 1,
): Traffic {
  const frameMs = radio.medium === 'shared' ? frameAirMs(radio, length) : 0;
  return {
    frames: frames + copies,
    bytes: bytes + copies * length,
    airMs: airMs + copies * frameMs,
  };
}

export function trafficSince(now: Traffic, before: Traffic): Traffic {
  return {
    frames: now.frames - before.frames,
    bytes: now.bytes - before.bytes,
    airMs: now.airMs - before.airMs,
  };
}
