/** Swarms with several links, and what their tests observe. */

import { expect } from 'vitest';
import { PORT } from '../radio/udp/network.ts';
import { SECOND_BROKER_URL } from './machine.ts';
import type { MemoryBroker } from './memory-broker.ts';
import { BROKER_URL, type VirtualSwarm } from './virtual-swarm.ts';

export const FIRST = `{ mqtt: "${BROKER_URL}" }`;
export const SECOND = `{ mqtt: "${SECOND_BROKER_URL}" }`;
export const HC12 = '{ serial: { driver: transparent, path: ./ports/%id } }';

/** A charge takes 30 minutes, so an outage outlasts the docked lease of 3 minutes. */
export const TWO_BROKERS = { batteries: [30, 31, 32], radio: `[${FIRST}, ${SECOND}]` };
/** HC-12 modules do not listen before they send, so badly timed frames collide. */
export const WITH_SERIAL = { batteries: [30, 31, 32], radio: `[${FIRST}, ${HC12}]` };
export const WITH_UDP = { ...TWO_BROKERS, radio: `[${FIRST}, { udp: "%id.test:${PORT}" }]` };
/** No robot needs the pad, so only the leader sends. */
export const IDLE = { batteries: [100, 100, 100] };

const RADIO_TOPIC = 'roost/virtual/radio/test';

export const warnings = ({ log }: VirtualSwarm) =>
  log.filter(({ message }) => /redundancy/.test(message));
export const each = <T>(ids: readonly string[], value: T) => ids.map(() => value);

/** The frames that members dropped for a reason. Needs `traceFrames`. */
export const drops = (swarm: VirtualSwarm, reason: string, since = 0) =>
  swarm.lines({ event: 'drop', reason }, since);

/** A client of a broker that records the radio topic and can publish to it. */
export function tap(broker: MemoryBroker) {
  const frames: Uint8Array[] = [];
  const link = broker.openLink('tap', {
    url: '',
    clientName: 'tap',
    backlogBytes: 0,
    topics: [RADIO_TOPIC],
    onUp() {},
    onDown() {},
    onMessage: (_topic, frame) => void frames.push(frame),
  });
  return {
    frames,
    send: (frame: Uint8Array) => link.publish(Buffer.from(RADIO_TOPIC), frame, false),
  };
}

/** Fails a link during a charge. That charge must finish, and the other robots must follow. */
export async function chargesThrough(swarm: VirtualSwarm, fail: () => void): Promise<void> {
  await swarm.startAll();
  const { from: robot } = await swarm.nextCharge();
  const failed = swarm.mark();
  fail();
  await swarm.line({ event: 'exit', from: robot }, failed);
  await swarm.eachEnters(
    swarm.robots.filter((id) => id !== robot),
    failed,
  );
  expect(swarm.lines(({ event, reason }) => event === 'exit' && reason !== 'done')).toEqual([]);
}
