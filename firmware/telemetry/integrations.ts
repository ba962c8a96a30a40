/** The table of optional integrations. A new one is a folder with an extension.ts, and a row here. */

import type { SwarmConfig, TelemetryConfig } from '../settings/swarm-config.ts';
import type { Integration } from './open-telemetry.ts';

interface IntegrationRow {
  isEnabled(telemetry: TelemetryConfig): boolean;
  load(): Promise<Integration>;
}

/** In the order in which their hooks run. */
const INTEGRATIONS: readonly IntegrationRow[] = [
  {
    isEnabled: ({ homeAssistant }) => homeAssistant,
    load: () => import('./home-assistant/extension.ts'),
  },
  { isEnabled: ({ vda5050 }) => vda5050 !== null, load: () => import('./vda5050/extension.ts') },
  { isEnabled: ({ gateway }) => gateway !== null, load: () => import('./gateway/extension.ts') },
];

/**
 * Imports the configured integrations. `telemetry` changes only with a restart, so a member calls
 * this when it starts, and does not depend on files that an update may remove later.
 */
export function loadIntegrations({
  telemetry,
}: Pick<SwarmConfig, 'telemetry'>): Promise<Integration[]> {
  const enabled = INTEGRATIONS.filter(({ isEnabled }) => telemetry && isEnabled(telemetry));
  return Promise.all(enabled.map(({ load }) => load()));
}
