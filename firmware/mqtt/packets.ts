/** The packets that Roost sizes or encodes itself: SUBSCRIBE and PUBLISH. */

import type { MqttClient } from 'mqtt';

/** The size of the filters in one packet: small enough for any limit that lets a state through. */
export const SUBSCRIBE_BYTES = 768;
/** Return code of SUBACK (MQTT 3.1.1, section 3.9.3). */
const REFUSED = 0x80;
/** The length and the QoS of a filter in a SUBSCRIBE. */
const FILTER_OVERHEAD_BYTES = 3;

/** Splits filters into packets of about `maxBytes`, evaluating `isWanted` as late as possible. */
export function* filterBatches(
  filters: readonly string[],
  maxBytes: number = SUBSCRIBE_BYTES,
  isWanted: (filter: string) => boolean = () => true,
): Generator<string[], void> {
  let batch: string[] = [];
  let bytes = 0;
  for (const filter of filters) {
    if (!isWanted(filter)) continue;
    const size = filter.length + FILTER_OVERHEAD_BYTES;
    if (batch.length > 0 && bytes + size > maxBytes) {
      yield batch;
      batch = [];
      bytes = 0;
    }
    batch.push(filter);
    bytes += size;
  }
  if (batch.length > 0) yield batch;
}

/** `done` receives the filters that the broker refused. It is not called if the connection ends. */
export function requestSubscription(
  client: MqttClient,
  filters: readonly string[],
  done: (refused: string[]) => void,
): void {
  client.subscribe([...filters], { qos: 0 }, (_error, _granted, answer) => {
    const codes = answer?.granted.map(Number);
    if (codes) done(filters.filter((_filter, index) => (codes[index] ?? 0) >= REFUSED));
  });
}

const PUBLISH = 0x30;
const RETAIN = 0x01;

/**
 * Encodes a PUBLISH packet with QoS 0 (MQTT 3.1.1, section 3.3), which is written to the stream
 * immediately, in one piece. The client's own `publish` adds a tenth to a round trip, and can queue a
 * message, whereas a late frame must be dropped.
 */
export function publishPacket(topic: Uint8Array, payload: Uint8Array, retain: boolean): Buffer {
  const length = 2 + topic.length + payload.length;
  let at = 1;
  // A fixed header has five bytes at most.
  const packet = Buffer.allocUnsafe(5 + length);
  packet[0] = retain ? PUBLISH | RETAIN : PUBLISH;
  for (let rest = length; ; rest = Math.floor(rest / 128)) {
    packet[at++] = rest >= 128 ? (rest % 128) | 0x80 : rest;
    if (rest < 128) break;
  }
  packet[at++] = topic.length >> 8;
  packet[at++] = topic.length & 0xff;
  packet.set(topic, at);
  packet.set(payload, at + topic.length);
  return packet.subarray(0, at + topic.length + payload.length);
}
