/**
 * Relays topics between the hub's broker and another one. Mosquitto's own bridge would run inside the
 * broker that the robots need, and would deliver a retained command at every reconnect.
 */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { type BrokerLink, openBrokerLink, type ProbeTarget } from '../../../firmware/mqtt/index.ts';
import { errorMessage } from '../../../src/runtime/format.ts';
import type { Route } from '../../broker/bridge-routes.ts';
import { BRIDGE_FILE, type BridgePlan, CONNECTED, STATUS_FILE } from './plan.ts';

/** All retained states arrive together, but a command that waits comes too late. */
const BACKLOG_BYTES = { states: 16 * 1024 * 1024, commands: 64 * 1024 };
/** A flood at the other broker must not load the hub's broker or the robots. */
const MAX_INCOMING = { bytes: 8192, perSecond: 200 };

const utf8 = new TextEncoder();

type Closable = Pick<BrokerLink, 'close'>;

/** Null unless `roost flash` has installed a bridge beside the swarm file. */
export function startBridge(
  config: SwarmConfig,
  log: Record<'info' | 'warn', (line: string) => void>,
): Closable | null {
  const folder = dirname(config.file);
  if (!existsSync(join(folder, BRIDGE_FILE))) return null;
  const { url, credentials, hubAccount, routes }: BridgePlan = JSON.parse(
    readFileSync(join(folder, BRIDGE_FILE), 'utf8'),
  );
  const caFile = credentials.caFile && join(folder, credentials.caFile);
  const other = { url, credentials: { ...credentials, caFile } };
  const hub = {
    url: config.telemetry!.urls[0]!,
    credentials: { ...hubAccount, caFile: config.broker.caFile },
  };
  const statuses = routes.map(() => '');
  const save = (): void => {
    try {
      const status = statuses.find((one) => one !== CONNECTED) ?? CONNECTED;
      writeFileSync(join(config.state, STATUS_FILE), status);
    } catch (error) {
      log.warn(`bridge: ${errorMessage(error)}`);
    }
  };
  save();
  const relays = routes.map((route, index) =>
    relay(route, { hub, other }, (status) => {
      statuses[index] = status;
      log[status === CONNECTED ? 'info' : 'warn'](`bridge: ${status}`);
      save();
    }),
  );
  return { close: async () => void (await Promise.all(relays.map((one) => one.close()))) };
}

/** Each connection to the other broker gets a new one to the hub, which repeats its retained states. */
function relay(
  { outgoing, incoming, availability }: Route,
  brokers: Readonly<Record<'hub' | 'other', ProbeTarget>>,
  onStatus: (status: string) => void,
): Closable {
  const hasStates = availability !== undefined;
  const admits = incomingLimit();
  const markOffline = (): void => void (hasStates && other.assure(availability, 'offline'));
  let hub: BrokerLink | undefined;
  const other = openBrokerLink({
    ...brokers.other,
    // The same ID makes the broker publish an earlier connection's will before any new state.
    clientName: `roost-bridge-${availability?.split('/')[1] ?? 'plugs'}`,
    isOnly: hasStates,
    topics: incoming,
    backlogBytes: BACKLOG_BYTES[hasStates ? 'states' : 'commands'],
    ...(hasStates && { will: { topic: availability, payload: 'offline' } }),
    onUp() {
      hub = openBrokerLink({
        ...brokers.hub,
        clientName: 'roost-bridge',
        topics: outgoing,
        backlogBytes: BACKLOG_BYTES.commands,
        onUp: () => onStatus(CONNECTED),
        onDown(reason) {
          markOffline();
          onStatus(reason);
        },
        onMessage(topic, payload, isRetained) {
          if (hasStates || !isRetained) other.publish(utf8.encode(topic), payload, hasStates);
        },
      });
    },
    onDown(reason) {
      void hub?.close();
      onStatus(reason);
    },
    onMessage(topic, payload, isRetained) {
      if (!isRetained && admits(payload)) hub?.publish(utf8.encode(topic), payload, false);
    },
  });
  return {
    async close() {
      await hub?.close();
      markOffline();
      await other.close();
    },
  };
}

function incomingLimit(): (payload: Uint8Array) => boolean {
  let second = 0;
  let count = 0;
  return ({ length }) => {
    const now = Math.floor(performance.now() / 1000);
    count = now === second ? count + 1 : 1;
    second = now;
    return length <= MAX_INCOMING.bytes && count <= MAX_INCOMING.perSecond;
  };
}
