/**
 * The file that tells the hub's monitor what to relay. Only the hub's board has it, so no second
 * monitor repeats a command, and no robot learns the other broker's password.
 */

import { configError, type SwarmConfig, shownPath } from '../../../firmware/config/index.ts';
import {
  type BrokerCredentials,
  brokerCredentials,
  readAuthority,
  shownUrl,
} from '../../../firmware/mqtt/index.ts';
import { BRIDGE_USER, bridgeRoutes, type Route } from '../../broker/bridge-routes.ts';
import { mainBroker } from '../../broker/hub-settings.ts';
import type { EtcFile } from '../../shell/tar-stream.ts';

export const BRIDGE_FILE = 'roost-bridge.json';
const CA_FILE = 'roost-bridge.crt';

export interface BridgePlan {
  readonly url: string;
  /** For the other broker. `caFile` is relative to this file. */
  readonly credentials: BrokerCredentials;
  readonly hubAccount: Pick<BrokerCredentials, 'user' | 'password'>;
  readonly routes: readonly Route[];
}

/** `zones` must use the hub, and have a bridge. Throws ConfigError. */
export function bridgeFiles(zones: readonly SwarmConfig[]): EtcFile[] {
  const config = zones[0]!;
  const { url, ...broker } = config.bridge!;
  const where = shownPath(config.file);
  if (shownUrl(url) === mainBroker(config)!.shown)
    throw configError(
      where,
      "bridge names the hub's own broker",
      'name your other broker, or remove bridge',
    );
  const ca = readAuthority(broker.caFile);
  if (typeof ca === 'string')
    throw configError(
      shownPath(broker.caFile!),
      'not a readable CA certificate',
      'correct bridge.caFile',
    );
  const { user, password } = brokerCredentials(config, BRIDGE_USER, {});
  const plan: BridgePlan = {
    url,
    credentials: { ...brokerCredentials({ broker }, config.hub!, {}), caFile: ca && CA_FILE },
    hubAccount: { user, password },
    routes: bridgeRoutes(zones),
  };
  if (plan.routes.length === 0) return [];
  const file = { path: BRIDGE_FILE, content: Buffer.from(JSON.stringify(plan)), isSecret: true };
  return ca === null ? [file] : [file, { path: CA_FILE, content: ca, isSecret: false }];
}
