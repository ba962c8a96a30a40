/** Works out from the swarm file what depends on the telemetry broker, besides the monitor. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { shownUrl } from '../../firmware/mqtt/index.ts';
import { radioBrokerUrl, radioBrokerUrls } from '../../firmware/radio/index.ts';
import { dockedLeaseOf } from '../../src/protocol/index.ts';
import { formatWholeSeconds } from '../view/format.ts';

/** How many of the zone's links run over the telemetry broker, or over nodes of its cluster. */
export function linksOnTelemetryBroker(config: SwarmConfig): number {
  return config.links.filter((link) => isTelemetryBroker(config, radioBrokerUrl(link))).length;
}

/** Whether a member can lose its telemetry connection and still take part in charging. */
export function outlastsTelemetry(config: SwarmConfig): boolean {
  return !config.telemetry?.gateway && (config.links.length > 1 || !needsBroker(config));
}

/** What an outage of the broker means for charging. The monitor cannot tell if there is one. */
export function brokerOutageEffect(zones: readonly SwarmConfig[]): string {
  const stopped = zones.filter(needsBroker);
  if (stopped.length === zones.length) {
    const lease = formatWholeSeconds(Math.max(...zones.map(({ timing }) => dockedLeaseOf(timing))));
    return `The robots have no other link: if the broker is down, no charge can start, and a running charge ends within ${lease}.`;
  }
  const others = zones.filter((zone) => !needsBroker(zone));
  const exceptions = [
    ...stopped.map(({ zone }) => `in zone ${zone}`),
    ...others.flatMap(padsWithPlugOnBroker).map((id) => `at pad ${id} (smart plug)`),
  ];
  const more = exceptions.length > MAX_NAMED ? ` and ${exceptions.length - MAX_NAMED} more` : '';
  const except =
    exceptions.length === 0 ? '' : `, except ${exceptions.slice(0, MAX_NAMED).join(', ')}${more}`;
  // Another URL may be another name of the same broker, so the promise is conditional.
  return zones.some(({ links }) => radioBrokerUrls(links).length > 0)
    ? `Charging continues while another link works${except}.`
    : `Charging continues without the broker${except}.`;
}

const MAX_NAMED = 3;

export function needsBroker(config: SwarmConfig): boolean {
  return linksOnTelemetryBroker(config) === config.links.length;
}

export function padsWithPlugOnBroker(config: SwarmConfig): string[] {
  const [fallback] = radioBrokerUrls(config.links);
  return [...config.boards].flatMap(([id, board]) =>
    board.kind === 'plug' && isTelemetryBroker(config, board.broker ?? fallback) ? [id] : [],
  );
}

function isTelemetryBroker({ telemetry }: SwarmConfig, url: string | undefined): boolean {
  return url !== undefined && (telemetry?.urls.map(shownUrl).includes(shownUrl(url)) ?? false);
}
