/**
 * Opens all telemetry that the swarm file configures: Roost's own topics, Home Assistant discovery
 * and the VDA 5050 feed. Used by a member for itself, and by a gateway for each proxied member.
 */

import type { SwarmConfig } from '../config/swarm-config.ts';
import { fractionsOf, systemRandom } from '../platform/random.ts';
import { homeAssistantAnnouncer } from './home-assistant/announcer.ts';
import { type Discovery, discoveryOf } from './home-assistant/discovery.ts';
import { PublishedNames } from './published-names.ts';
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
  /** Names that can change at run time. Defaults to those of the configuration. */
  readonly names?: PublishedNames;
  /** Listens for firmware updates (firmware/update). */
  readonly updates?: TelemetryExtension | undefined;
}

export function openTelemetry(config: SwarmConfig, options: OpenTelemetryOptions): Telemetry {
  const own = namedTelemetry(config, options);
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

/** Roost's own topics and Home Assistant discovery, which both follow the display name. */
function namedTelemetry(config: SwarmConfig, options: OpenTelemetryOptions): Telemetry {
  const { id, version = null, platform, expiryMs, updates } = options;
  const { names = new PublishedNames(config.names) } = options;
  const { gateway = null, homeAssistant = false } = config.telemetry ?? {};
  const via = gateway === id ? null : gateway;
  const discovery = (): Discovery =>
    discoveryOf({ member: options, name: names.get(id), via, version, expiryMs });
  const announcer = homeAssistant
    ? homeAssistantAnnouncer({
        discovery: discovery(),
        random: fractionsOf(platform?.random ?? systemRandom()),
        timers: platform?.timers,
      })
    : undefined;
  const companions = [announcer, updates].filter((companion) => companion !== undefined);
  const telemetry = createTelemetry({ ...options, companions });
  let newest: object | null = null;
  const state = (next: object): void => {
    newest = next;
    telemetry.state({ ...next, name: names.get(id) });
  };
  const stopWatching = names.watch(id, () => {
    announcer?.update(discovery());
    if (newest !== null) state(newest);
  });
  return {
    state,
    event: telemetry.event,
    close() {
      stopWatching();
      return telemetry.close();
    },
  };
}
