/** Connects a pad to its smart plug, through the plug's own broker or the first MQTT link's. */

import { openPlugPad, type PlugPorts } from '../../hardware/plug/plug-pad.ts';
import { dockedLeaseOf, memberId } from '../../src/protocol/index.ts';
import type { PadReport } from '../../src/roles/index.ts';
import type { PadBody } from '../../src/runtime/ports.ts';
import { brokerCredentials, NO_CREDENTIALS } from '../mqtt/broker-access.ts';
import { openBrokerLink } from '../mqtt/broker-link.ts';
import { clockTimer } from '../platform/timer.ts';
import { radioBrokerUrls } from '../radio/transports.ts';
import type { PlugBoardConfig } from '../settings/swarm-config.ts';
import type { BodyContext } from './context.ts';

/** A few dozen messages. Anything queued behind them would arrive too late. */
const BACKLOG_BYTES = 8192;
const KEEPALIVE_SECONDS = 5;

/** Throws ConfigError if the broker's password file cannot be used. */
export function openPlug(
  board: PlugBoardConfig,
  { config, self, clock, onBoard }: BodyContext,
  onReport: (report: PadReport) => void,
): Promise<PadBody> {
  const id = memberId(config.roster, self);
  // Validation ensures that the plug or the radio has a broker.
  const url = board.broker ?? radioBrokerUrls(config.links)[0]!;
  const credentials = board.broker === null ? brokerCredentials(config, id) : NO_CREDENTIALS;
  const openBroker: PlugPorts['openBroker'] = (topics, listener) => {
    const link = openBrokerLink({
      url,
      credentials,
      topics,
      backlogBytes: BACKLOG_BYTES,
      clientName: `roost-${id}-plug`,
      timing: { keepaliveSeconds: KEEPALIVE_SECONDS },
      onUp: () => listener.onUp(),
      onDown: (reason) => listener.onDown(reason),
      onMessage: (_topic, payload, retained) => {
        // A retained message is old, or answers another client.
        if (!retained) listener.onMessage(new TextDecoder().decode(payload));
      },
    });
    const encoder = new TextEncoder();
    return {
      send: ({ topic, text }) =>
        void link.publish(encoder.encode(topic), encoder.encode(text), false),
      close: () => link.close(),
    };
  };
  onBoard?.(false);
  const makeTimer = (ring: () => void) => clockTimer(clock, ring);
  const maxTimerMs = dockedLeaseOf(config.timing);
  return openPlugPad(board, { clock, makeTimer, onReport, onBoard, openBroker, maxTimerMs });
}
