/**
 * An MQTT topic as a radio: each subscriber receives each frame at most once.
 *
 * Frames use QoS 0, and are never retained or queued (docs: MQTT as a radio). An ordinary MQTT
 * client would deliver a frame minutes late when the broker returns, which a radio never does.
 * Members also receive their own frames, which MQTT 3.1.1 cannot prevent.
 */

import type { Radio, RadioListener } from '../../src/runtime/ports.ts';
import {
  type BrokerLinkOptions,
  type LinkTiming,
  type OpenLink,
  openBrokerLink,
} from '../mqtt/broker-link.ts';
import { Refusals } from '../mqtt/refusals.ts';

/** No frame on any radio is longer (docs: byte streams). */
export const MQTT_MTU_BYTES = 260;
/** A few dozen frames. Anything queued behind them would arrive too late. */
const BACKLOG_BYTES = 2048;
/** Shorter than for telemetry, because a dead link cuts a robot off from its swarm. */
const KEEPALIVE_SECONDS = 5;
/** Charging depends on frames, so those that the broker seemed to refuse are soon tried again. */
const MAX_WITHHOLD_MS = 30_000;

export interface MqttRadioOptions extends Pick<BrokerLinkOptions, 'url' | 'credentials'> {
  /** roost/<swarm>/radio/<zone> */
  readonly topic: string;
  readonly listener: RadioListener;
  readonly openLink?: OpenLink | undefined;
  readonly connect?: LinkTiming & {
    /** The prefix of the client id, for the broker's log. */
    readonly clientName?: string;
  };
}

/**
 * Connects, and reconnects until closed. Never throws: an `onLink(false)` before the first
 * `onLink(true)` gives the reason why there is no connection yet.
 */
export function openMqttRadio(options: MqttRadioOptions): Radio {
  const { url, credentials, topic, listener, connect = {}, openLink = openBrokerLink } = options;
  const topicBytes = new TextEncoder().encode(topic);
  const link = openLink({
    url,
    credentials,
    clientName: connect.clientName ?? 'roost-radio',
    topics: [topic],
    backlogBytes: BACKLOG_BYTES,
    timing: { keepaliveSeconds: KEEPALIVE_SECONDS, ...connect },
    refusals: new Refusals(MAX_WITHHOLD_MS),
    onUp: () => listener.onLink(true, 'connected'),
    onDown: (reason) => listener.onLink(false, reason),
    onMessage(heardOn, frame, retained) {
      if (heardOn !== topic) return;
      if (retained) listener.onDrop('retained', frame.length);
      else if (frame.length > MQTT_MTU_BYTES) listener.onDrop('oversized', frame.length);
      else listener.onFrame(frame);
    },
  });
  return {
    mtuBytes: MQTT_MTU_BYTES,
    send(frame) {
      if (frame.length <= MQTT_MTU_BYTES) link.publish(topicBytes, frame, false);
    },
    close: () => link.close(),
  };
}
