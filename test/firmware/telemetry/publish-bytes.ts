/** The size of an MQTT 3.1.1 PUBLISH packet with QoS 0. */
export function publishBytes(topic: string, payload: string): number {
  const remaining = 2 + Buffer.byteLength(topic) + Buffer.byteLength(payload);
  const lengthBytes = remaining < 128 ? 1 : remaining < 16_384 ? 2 : 3;
  return 1 + lengthBytes + remaining;
}
