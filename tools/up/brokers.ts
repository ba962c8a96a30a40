/** Prepares the brokers that a swarm file names: starts missing local ones, and tests all others. */

import { connect } from 'node:net';
import { parseBrokerUrl } from '../../firmware/config/choices.ts';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { UserError } from '../../firmware/index.ts';
import { type BrokerAddress, brokerCredentials, MONITOR_USER } from '../../firmware/mqtt/index.ts';
import { radioBrokerUrls, transportOf } from '../../firmware/radio/index.ts';
import { brokerUrlsOf } from '../broker/hub-settings.ts';
import { brokerRow } from '../doctor/broker.ts';
import { mqtt5Finding } from '../doctor/broker-features.ts';
import { type OwnBroker, startBroker } from './broker.ts';

interface Broker {
  readonly url: string;
  readonly address: BrokerAddress;
  /** The address is local, and nothing listens there. */
  readonly isMissing: boolean;
  /** Why the broker cannot be used, or null. */
  readonly problem: string | null;
}

type Report = (text: string) => void;

/**
 * Resolves with the brokers that it started. Rejects with UserError if the swarm cannot do without
 * a broker that is down. `needBroker` are the zones in which some member has no other usable link.
 */
export async function readyBrokers(
  zones: readonly SwarmConfig[],
  needBroker: ReadonlySet<string>,
  report: Report,
): Promise<readonly OwnBroker[]> {
  const users = new Map(zones.flatMap((zone) => brokerUrlsOf(zone).map((url) => [url, zone])));
  const tested = await Promise.all([...users].map(([url, zone]) => testBroker(url, zone, report)));
  const nodeUrls = zones[0]!.telemetry?.urls ?? [];
  const isNode = ({ url }: Broker) => nodeUrls.includes(url);
  // A broker that is started here cannot join a running cluster, and would split the telemetry.
  const hasCluster = tested.some((broker) => isNode(broker) && broker.problem === null);
  const toStart = tested.filter((broker) => broker.isMissing && !(hasCluster && isNode(broker)));
  const down = tested.filter((broker) => broker.problem !== null && !toStart.includes(broker));
  const isAllDown = (urls: readonly string[]) =>
    urls.length > 0 && urls.every((url) => down.some((broker) => broker.url === url));
  const isBlind = isAllDown(nodeUrls);
  for (const { zone, links } of zones) {
    const urls = radioBrokerUrls(links);
    // A swarm with redundant or direct links is built to run without any one broker.
    const needsTelemetry = links.length === 1 && !transportOf(links[0]!).unicast;
    const lacking = [
      ...(needBroker.has(zone) && isAllDown(urls) ? urls : []),
      ...(needsTelemetry && isBlind ? nodeUrls : []),
    ];
    const problems = down.filter(({ url }) => lacking.includes(url)).map(({ problem }) => problem);
    if (problems.length > 0) throw new UserError(problems.join('\n'), 'unreachable');
  }
  for (const { problem } of down) report(`warning: starting without a broker: ${problem}`);
  if (isBlind)
    report('warning: status and statistics are unavailable until a telemetry broker is reachable');
  const groups = Map.groupBy(toStart, (broker) => (isNode(broker) ? 'cluster' : broker.url));
  const started: OwnBroker[] = [];
  for (const group of groups.values()) started.push(await startAt(group, report));
  const nodes = tested.filter((broker) => isNode(broker) && !down.includes(broker));
  if (zones.some(({ telemetry }) => telemetry?.homeAssistant))
    await Promise.all(nodes.map(({ url }) => warnWithoutMqtt5(url, zones[0]!, report)));
  return started;
}

async function warnWithoutMqtt5(url: string, config: SwarmConfig, report: Report): Promise<void> {
  const finding = await mqtt5Finding({ url, credentials: brokerCredentials(config, MONITOR_USER) });
  if (finding !== null && typeof finding !== 'string')
    report(`warning: ${finding.detail}; ${finding.mend}`);
}

/** One broker serves all the addresses. */
async function startAt(brokers: readonly Broker[], report: Report): Promise<OwnBroker> {
  const [first, ...more] = brokers.map(
    ({ address: { host, port } }) => [host === '::1' ? host : '127.0.0.1', port] as const,
  );
  const broker = await startBroker(...first!);
  for (const endpoint of more) await broker.listen(...endpoint);
  const shown = brokers.map(({ address }) => address.shown).join(' or ');
  report(
    `no broker is running at ${shown}; started a temporary one that accepts only local connections`,
  );
  return broker;
}

async function testBroker(url: string, config: SwarmConfig, report: Report): Promise<Broker> {
  const address = parseBrokerUrl(url) as BrokerAddress;
  if (isLoopback(address) && !(await isTaken(address)))
    return { url, address, isMissing: true, problem: `no broker is listening at ${address.shown}` };
  const { swarm, broker, timing } = config;
  const hasUsers = [broker.user, broker.passwordFile].some((text) => text?.includes('%id'));
  const credentials = brokerCredentials(config, MONITOR_USER);
  const login = { swarm, id: hasUsers ? MONITOR_USER : null, credentials };
  const { status, detail, mend: hint } = await brokerRow('broker', url, login, timing.slotMs);
  const text = `${detail}; ${hint}`;
  if (status === 'warn') report(text);
  return { url, address, isMissing: false, problem: status === 'fail' ? text : null };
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
