/**
 * Delivers short PUBLISH packets with QoS 0 straight from the socket. They need no answer, and the
 * client's parser would cost more than the protocol does. The client still reads all other packets.
 */

import type { MqttClient } from 'mqtt';

const PUBLISH = 0x30;
/** A length up to this takes one byte. */
const MAX_SHORT_LENGTH = 127;
/** A larger chunk is a backlog, which the client delivers in turns. */
const MAX_CHUNK_BYTES = 1024;

/** Call before the client has received anything. The order of all packets is preserved. */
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
