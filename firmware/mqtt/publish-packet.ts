/**
 * Encodes a PUBLISH packet with QoS 0 (MQTT 3.1.1, section 3.3).
 *
 * The packet is written to the stream immediately, in one piece. The client's own `publish` adds a
 * tenth to a round trip, and can queue a message, whereas a late frame must be dropped.
 */

const PUBLISH = 0x30;
const RETAIN = 0x01;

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
