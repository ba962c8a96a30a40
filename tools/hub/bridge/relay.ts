/**
 * Relays topics between the hub's broker and another one. Mosquitto's own bridge would run inside the
 * broker that the robots need, and would deliver a retained command at every reconnect.
 */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { type BrokerLink, openBrokerLink, type ProbeTarget } from '../../../firmware/mqtt/index.ts';
import { parseCommand } from '../../../firmware/telemetry/index.ts';
import type { BridgeStatus } from '../../../src/runtime/member-state.ts';
import type { Route } from '../../broker/bridge-routes.ts';
import { BRIDGE_FILE, type BridgePlan } from './plan.ts';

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
  onChange: (state: BridgeStatus) => void,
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
  const states = routes.map((): BridgeStatus => ({ up: false, reason: null }));
  onChange({ up: false, reason: null });
  const relays = routes.map((route, index) =>
    relay(route, { hub, other }, (reason) => {
      states[index] = { up: reason === null, reason };
      log[reason === null ? 'info' : 'warn'](`bridge: ${reason ?? 'connected'}`);
      onChange(states.find((one) => one.reason) ?? states.find(({ up }) => !up) ?? states[0]!);
    }),
  );
  return { close: async () => void (await Promise.all(relays.map((one) => one.close()))) };
}

/** Each connection to the other broker gets a new one to the hub, which repeats its retained states. */
function relay(
  { outgoing, incoming, availability }: Route,
  brokers: Readonly<Record<'hub' | 'other', ProbeTarget>>,
  onStatus: (failure: string | null) => void,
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
        onUp: () => onStatus(null),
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
      if (isRetained || !admits(payload) || freesPad(topic, payload)) return;
      hub?.publish(utf8.encode(topic), payload, false);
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

/** A robot's `release` can also declare a pad clear, which no button does. A wrong one causes a collision. */
function freesPad(topic: string, payload: Uint8Array): boolean {
  if (!topic.endsWith('/cmd/release')) return false;
  const command = parseCommand('release', payload);
  return !('error' in command) && (command.pad !== null || command.moved !== undefined);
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
