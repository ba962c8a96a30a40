/** The settings that `hub` implies. Boards receive them written out, as every release reads them. */

import { isMapping } from '../settings/path.ts';

type Settings = Readonly<Record<string, unknown>>;

export const BROKER_PORT = 8883;
export const UDP_PORT = 7440;
/** The value of `radio.udp` that follows each member's `ssh`. */
export const DERIVED_UDP = `%host:${UDP_PORT}`;
/** The other commands stay open to the accounts of Home Assistant and fleet managers, which cannot sign. */
export const ADMINISTRATIVE_COMMANDS = ['repair', 'member', 'lead', 'quiesce', 'stop'] as const;
export const HUB_CREDENTIALS = {
  user: '%id',
  passwordFile: './broker/passwords/%id.password',
  caFile: './broker/ca.crt',
} as const;
export const HUB_URL = `mqtts://%hub:${BROKER_PORT}`;

/**
 * Completes a zone as written, which may be invalid. `set` are the values of --set, which apply later.
 *
 * A zone with both `key` and `radio` gets only `signedCommands`. Its boards may still use another
 * broker, so only `flash --all` can move it to the hub (tools/flash/hub/move.ts).
 */
export function withHubDefaults(zone: Settings, set: readonly string[] = []): Settings {
  const isSet = (name: string): boolean =>
    set.some((one) => one.trim().split(/[.=\s]/)[0] === name);
  if (typeof zone.hub !== 'string') return zone;
  const signed = { signedCommands: [...ADMINISTRATIVE_COMMANDS], ...zone };
  if ('key' in zone && ('radio' in zone || isSet('radio'))) return { ...zone, ...signed };
  const { telemetry = {} } = zone;
  const url = isMapping(telemetry) && typeof telemetry.mqtt === 'string' ? telemetry.mqtt : HUB_URL;
  const defaults = {
    ...(!isSet('key') && { key: { file: './swarm.key' } }),
    radio: [{ mqtt: url }, { udp: DERIVED_UDP }],
    broker: { ...HUB_CREDENTIALS },
  };
  const completed = { ...zone, ...defaults, ...signed };
  return isMapping(telemetry)
    ? { ...completed, telemetry: { mqtt: url, ...telemetry } }
    : completed;
}
