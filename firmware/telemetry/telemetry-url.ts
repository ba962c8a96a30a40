/** Finds the telemetry broker of a swarm with one or more zones. */

import { UserError } from '../platform/errors.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';

/**
 * The URLs of the broker's nodes, in the first zone's order. Throws a UserError unless all zones
 * list the same nodes.
 */
export function telemetryUrls(zones: readonly SwarmConfig[]): readonly string[] {
  const { file, telemetry } = zones[0]!;
  const sets = new Set(zones.map((zone) => JSON.stringify(zone.telemetry?.urls.toSorted())));
  if (sets.size > 1)
    throw new UserError(
      `${file}: the zones use different telemetry brokers, but this command connects to only one; ` +
        'list the same URLs in every zone, select a zone with --set zone=NAME, or specify the ' +
        'broker that the others are bridged to with --set telemetry.mqtt=mqtt://HOST',
      'config',
    );
  if (telemetry) return telemetry.urls;
  throw new UserError(
    `${file}: this command requires telemetry, which is not configured; add ` +
      'telemetry: { mqtt: "mqtt://localhost:1883" }',
    'config',
  );
}
