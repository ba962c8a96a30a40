/** Connects a member's telemetry over a serial radio to its process and to the broker. */

import { memberIds } from '../../../src/protocol/index.ts';
import type { TelemetryExtension } from '../extension.ts';
import { type ExtensionContext, openTelemetry } from '../open-telemetry.ts';
import { startRadioTelemetry } from './radio-telemetry.ts';

export function createExtension(context: ExtensionContext): TelemetryExtension | null {
  const { config, local, url, swarm, log } = context;
  const { roster, zone, relays, telemetry } = config;
  if (!local?.serial || !telemetry?.gateway) return null;
  // Proxied members get the same integrations, under the gateway's login and keys.
  const { integrations, credentials, version, platform, names, ring, nowMs, timeZone } = context;
  const inherited = { integrations, credentials, version, platform, names, ring, nowMs, timeZone };
  return startRadioTelemetry({
    ...local,
    ...local.serial,
    url,
    swarm,
    zone,
    roster,
    version,
    log,
    gateway: memberIds(roster).indexOf(telemetry.gateway),
    hasRepeater: relays.length > 0,
    open: (proxied) => openTelemetry(config, { ...proxied, ...inherited }),
    obey: (order, done) => local.commands.run(order, done),
  });
}
