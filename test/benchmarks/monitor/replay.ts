/**
 * Plays a recorded zone as many zones at once. Each copy gets its own names, current times and
 * newly sealed frames, and plays its own stretch of the recording once, at the recorded pace.
 */

import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MqttClient } from 'mqtt';
import type { SwarmConfig } from '../../../firmware/settings/swarm-config.ts';
import { USUAL_PACE } from '../../../src/roles/virtual-body.ts';
import type { FrameCodec } from '../../../src/wire/frame.ts';
import type { RecordedMessage, Recording } from './record.ts';
import { codecOf, PADS_PER_ZONE, renamed } from './zones.ts';

/** The interval between two hand-overs in a zone whose pads are all busy. */
const HAND_OVER_EVERY_MS = USUAL_PACE.chargeMs / PADS_PER_ZONE;
/** The stretches of quiet zones start at different times, so that their refreshes do not coincide. */
export const STAGGER_MS = 30_000;

interface ZoneCopy {
  readonly zone: string;
  readonly codec: FrameCodec;
  /** Where its stretch starts, relative to the hand-over. */
  readonly fromMs: number;
}

export class Replay {
  /** What `play` has sent. */
  readonly sent = { availability: 0, state: 0, event: 0, frame: 0 };
  sentBytes = 0;
  private readonly recording: Recording;
  private readonly client: MqttClient;
  private readonly copies: readonly ZoneCopy[];
  private readonly durationMs: number;

  /** The recording must cover `durationMs` after its hand-over, and `STAGGER_MS` more before it. */
  constructor(
    recording: Recording,
    client: MqttClient,
    zones: readonly SwarmConfig[],
    durationMs: number,
  ) {
    this.recording = recording;
    this.client = client;
    this.durationMs = durationMs;
    // Each member has its own connection, so nothing would combine their messages.
    (client.stream as Socket).setNoDelay(true);
    // Only as many stretches include the hand-over as would have one in real life.
    const handOvers = Math.ceil((zones.length * durationMs) / HAND_OVER_EVERY_MS);
    this.copies = zones.map((config, index) => {
      const fromMs =
        index < handOvers
          ? -durationMs * ((index + 0.5) / handOvers)
          : -durationMs - STAGGER_MS * ((index + 1 - handOvers) / (zones.length - handOvers));
      return { zone: config.zone, codec: codecOf(config), fromMs };
    });
  }

  /** Publishes what the broker would have retained at the start of each stretch. */
  async retain(): Promise<void> {
    const nowMs = Date.now();
    for (const copy of this.copies) {
      const latest = new Map<string, RecordedMessage>();
      for (const message of this.recording.messages)
        if (message.atMs < copy.fromMs && isRetained(message)) latest.set(message.topic, message);
      for (const message of latest.values()) this.publish(message, copy, nowMs);
    }
    // The broker has stored everything when it acknowledges a later packet.
    await this.client.unsubscribeAsync('none');
  }

  async play(): Promise<void> {
    const schedule = this.copies
      .flatMap((copy) =>
        this.recording.messages
          .map((message) => ({ dueMs: message.atMs - copy.fromMs, message, copy }))
          .filter(({ dueMs }) => dueMs >= 0 && dueMs < this.durationMs),
      )
      .sort((one, other) => one.dueMs - other.dueMs);
    const startMs = Date.now();
    for (const { dueMs, message, copy } of schedule) {
      const earlyMs = startMs + dueMs - Date.now();
      if (earlyMs > 0) await sleep(earlyMs);
      this.sentBytes += this.publish(message, copy, startMs);
      this.sent[kindOf(message)] += 1;
    }
  }

  /** `startMs` is the wall clock at the start of the stretch. Returns the payload's size. */
  private publish(message: RecordedMessage, copy: ZoneCopy, startMs: number): number {
    const { topic, content } = message;
    const shiftMs = startMs - (this.recording.handOverMs + copy.fromMs);
    const payload =
      typeof content === 'string'
        ? Buffer.from(shifted(renamed(content, copy.zone), shiftMs))
        : Buffer.from(copy.codec.seal(content, content.message)!);
    this.client.publish(renamed(topic, copy.zone), payload, { retain: isRetained(message) });
    return payload.length;
  }
}

function kindOf({ topic, content }: RecordedMessage): keyof Replay['sent'] {
  if (typeof content !== 'string') return 'frame';
  return topic.slice(topic.lastIndexOf('/') + 1) as 'availability' | 'state' | 'event';
}

function isRetained(message: RecordedMessage): boolean {
  return ['availability', 'state'].includes(kindOf(message));
}

/** Moves the readings of a member's clocks in a JSON text. */
function shifted(text: string, byMs: number): string {
  return text.replace(/("(?:t|mono|until)":)([\d.]+)/g, (_, key, ms) => key + (Number(ms) + byMs));
}
