/** Announces a member to Home Assistant, and again when its display name changes. */

import { fractionsOf, systemRandom } from '../../platform/random.ts';
import type { TelemetryExtension } from '../extension.ts';
import type { ExtensionContext } from '../open-telemetry.ts';
import { homeAssistantAnnouncer } from './announcer.ts';
import { type Discovery, discoveryOf } from './discovery.ts';

export function createExtension(context: ExtensionContext): TelemetryExtension | null {
  if (!context.hasConnection) return null;
  const { config, id, names, version = null, platform, expiryMs } = context;
  const gateway = config.telemetry?.gateway ?? null;
  const via = gateway === id ? null : gateway;
  const discovery = (): Discovery =>
    discoveryOf({ member: context, name: names.get(id), via, version, expiryMs });
  const announcer = homeAssistantAnnouncer({
    discovery: discovery(),
    random: fractionsOf(platform?.random ?? systemRandom()),
    timers: platform?.timers,
  });
  const stopWatching = names.watch(id, () => announcer.update(discovery()));
  return {
    ...announcer,
    close() {
      stopWatching();
      announcer.close();
    },
  };
}
