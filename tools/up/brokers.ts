/**
 * Prepares the brokers that a swarm file names: starts a missing local one, and tests all others.
 */

import { connect } from 'node:net';
import { parseBrokerUrl } from '../../firmware/config/choices.ts';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { UserError } from '../../firmware/index.ts';
import type { BrokerAddress } from '../../firmware/mqtt/index.ts';
import { brokerCredentials, MONITOR_USER } from '../../firmware/mqtt/index.ts';
import { radioBrokerUrl } from '../../firmware/radio/index.ts';
import { brokerRow } from '../doctor/broker.ts';
import { type OwnBroker, startBroker } from './broker.ts';

/** Resolves with the brokers that it started. Rejects with UserError if one cannot be used. */
export async function readyBrokers(
  zones: readonly SwarmConfig[],
  report: (text: string) => void,
): Promise<readonly OwnBroker[]> {
  const brought: OwnBroker[] = [];
  const urls = new Map(
    zones.flatMap((config) =>
      [radioBrokerUrl(config.links[0]!), config.telemetry?.urls[0]].map(
        (url) => [url, config] as const,
      ),
    ),
  );
  for (const [url, config] of urls) {
    if (url === undefined) continue;
    const address = parseBrokerUrl(url);
    if (typeof address !== 'string' && isLoopback(address) && !(await isTaken(address))) {
      const { host, port, shown } = address;
      brought.push(await startBroker(host === '::1' ? host : '127.0.0.1', port));
      report(
        `no broker is running at ${shown}; started one that only this machine can use, until roost ends`,
      );
    } else await checkBroker(url, config, report);
  }
  return brought;
}

/** Only plain MQTT on loopback is started here, because TLS needs a certificate. */
function isLoopback({ scheme, host }: BrokerAddress): boolean {
  return scheme === 'mqtt' && ['localhost', '127.0.0.1', '::1'].includes(host);
}

function isTaken({ host, port }: BrokerAddress): Promise<boolean> {
  const socket = connect({ host, port });
  return new Promise<boolean>((resolve) => {
    socket.once('connect', () => resolve(true));
    socket.once('error', ({ code }: NodeJS.ErrnoException) => resolve(code !== 'ECONNREFUSED'));
  }).finally(() => socket.destroy());
}

async function checkBroker(url: string, config: SwarmConfig, report: (text: string) => void) {
  const { swarm, broker, timing } = config;
  const hasUsers = [broker.user, broker.passwordFile].some((text) => text?.includes('%id'));
  const credentials = brokerCredentials(config, MONITOR_USER);
  const asking = { swarm, id: hasUsers ? MONITOR_USER : null, credentials };
  const { status, detail, mend: hint } = await brokerRow('broker', url, asking, timing.slotMs);
  if (status === 'fail') throw new UserError(`${detail}; ${hint}`, 'unreachable');
  if (status === 'warn') report(`${detail}; ${hint}`);
}
