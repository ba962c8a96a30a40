/** Finds the telemetry broker of a swarm with one or more zones. */

import type { SwarmConfig } from '../config/swarm-config.ts';
import { UserError } from '../platform/user-error.ts';

/** Throws a UserError unless all zones publish to the same broker. */
export function telemetryUrl(zones: readonly SwarmConfig[]): string {
  const { file } = zones[0]!;
  const urls = [...new Set(zones.map(({ telemetry }) => telemetry?.urls[0] ?? null))];
  const [url, other] = urls;
  if (other !== undefined)
    throw new UserError(
      `${file}: its zones tell different brokers, or none, and this looks at one: name a zone with --set zone=NAME, or the ` +
        'broker to which all others pass it on with --set telemetry.mqtt=mqtt://HOST',
      'config',
    );
  if (url) return url;
  throw new UserError(
    `${file}: the swarm has no telemetry, so there is nothing to see; write ` +
      'telemetry: { mqtt: "mqtt://localhost:1883" }',
    'config',
  );
}
