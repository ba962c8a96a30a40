/** The packets that Roost sizes, encodes or reads itself: SUBSCRIBE and PUBLISH. */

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

/** A length up to this takes one byte. */
const MAX_SHORT_LENGTH = 127;
/** A larger chunk is a backlog, which the client delivers in turns. */
const MAX_CHUNK_BYTES = 1024;

/**
 * Delivers short PUBLISH packets with QoS 0 straight from the socket. They need no answer, and the
 * client's parser would cost more than the protocol does. The client still reads all other packets.
 * Call before the client has received anything. The order of all packets is preserved.
 */
export function deliverDirectly(
  client: MqttClient,
  onMessage: (topic: string, payload: Buffer) => void,
): void {
  const { stream } = client;
  const readers = stream.listeners('data');
  /** The bytes that the client was given but has not handled. At 0, a new packet begins. */
  let pendingBytes = 0;
  client.on('packetreceive', ({ length = 0 }) => {
    pendingBytes -= 2 + length;
    for (let rest = length; rest > MAX_SHORT_LENGTH; rest >>= 7) pendingBytes -= 1;
  });
  stream.removeAllListeners('data').on('data', (chunk: Buffer) => {
    const isIdle = pendingBytes === 0 && client.connected && chunk.length <= MAX_CHUNK_BYTES;
    const taken = isIdle ? readPublishes(chunk, onMessage) : 0;
    if (taken === chunk.length) return;
    pendingBytes += chunk.length - taken;
    for (const read of readers) read(chunk.subarray(taken));
  });
}

/** Returns the number of bytes before the first packet that is incomplete or of another kind. */
function readPublishes(chunk: Buffer, onMessage: (topic: string, payload: Buffer) => void): number {
  let at = 0;
  while (at + 4 <= chunk.length && chunk[at] === PUBLISH && chunk[at + 1]! <= MAX_SHORT_LENGTH) {
    const end = at + 2 + chunk[at + 1]!;
    const payloadAt = at + 4 + chunk.readUInt16BE(at + 2);
    if (end > chunk.length || payloadAt > end) break;
    onMessage(chunk.toString('utf8', at + 4, payloadAt), chunk.subarray(payloadAt, end));
    at = end;
  }
  return at;
}
