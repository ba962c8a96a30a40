/** What host tools need to know about the pace of a zone's gateway. */

import { memberCount } from '../../../src/protocol/index.ts';
import { sharedProfile } from '../../radio/radio-fit.ts';
import type { SwarmConfig } from '../../settings/swarm-config.ts';
import { type ReportTimes, reportTimes } from './reports/times.ts';

/** Null if the zone has no gateway. */
export function gatewayTimes(config: SwarmConfig): ReportTimes | null {
  const profile = config.telemetry?.gateway ? sharedProfile(config) : null;
  return profile && reportTimes(profile, memberCount(config.roster), config.relays.length > 0);
}
