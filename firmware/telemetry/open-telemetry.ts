/**
 * Opens all telemetry that the swarm file configures: Roost's own topics, Home Assistant discovery
 * and the VDA 5050 feed. Used by a member for itself, and by a gateway for each proxied member.
 */

import type { SwarmConfig } from '../config/swarm-config.ts';
import { fractionsOf, systemRandom } from '../platform/random.ts';
import { homeAssistantAnnouncer } from './home-assistant/announcer.ts';
import { discoveryOf } from './home-assistant/discovery.ts';
import {
  createTelemetry,
  type Telemetry,
  type TelemetryExtension,
  type TelemetryOptions,
} from './telemetry.ts';
import { createVdaFeed } from './vda5050/feed.ts';

interface OpenTelemetryOptions extends Omit<TelemetryOptions, 'companions'> {
  /** The version of Roost, if known. */
  readonly version?: string;
  /** For a proxied member: how long the gateway waits for its next report. */
  readonly expiryMs?: number;
  /** Listens for firmware updates (firmware/update). */
  readonly updates?: TelemetryExtension | undefined;
}

export function openTelemetry(config: SwarmConfig, options: OpenTelemetryOptions): Telemetry {
  const { updates } = options;
  const companions = [...companionsOf(config, options), ...(updates ? [updates] : [])];
  const own = createTelemetry({ ...options, companions });
  const version = config.telemetry?.vda5050 ?? null;
  // VDA 5050 covers only vehicles, so pads have no feed.
  if (version === null || options.kind !== 'robots') return own;
  const nobody = { pad: null, reason: null, by: null, transaction: null };
  const feed = createVdaFeed({
    ...options,
    version,
    serialTemplate: config.telemetry?.vda5050SerialNumber,
    onCommand: (verb) => options.onCommand({ ...nobody, verb }),
    wallMs: options.platform?.wallMs ?? Date.now,
  });
  return together([own, feed]);
}

function together(all: readonly Telemetry[]): Telemetry {
  return {
    state(state) {
      for (const each of all) each.state(state);
    },
    event(event) {
      for (const each of all) each.event(event);
    },
    async close() {
      await Promise.all(all.map((each) => each.close()));
    },
  };
}

function companionsOf(config: SwarmConfig, options: OpenTelemetryOptions): TelemetryExtension[] {
  const { telemetry } = config;
  if (!telemetry?.homeAssistant) return [];
  const { id, version = null, platform, expiryMs } = options;
  const via = telemetry.gateway === id ? null : telemetry.gateway;
  const discovery = discoveryOf({ member: options, via, version, expiryMs });
  const random = fractionsOf(platform?.random ?? systemRandom());
  return [homeAssistantAnnouncer({ discovery, random, timers: platform?.timers })];
}
