/** The key `bridge` of the swarm file: an existing broker, which the hub connects to. */

import * as z from 'zod';
import { shownUrl } from '../settings/broker-url.ts';
import type { Finding } from '../settings/finding.ts';
import { valueAt } from '../settings/path.ts';
import { optional } from '../settings/schema-kit.ts';
import { brokerUrl, optionalText } from './broker-entry.ts';

const URL_EXAMPLE = 'mqtt://homeassistant.local:1883';

const url = brokerUrl('The URL of the existing broker.');

const mapping = z
  .strictObject({
    mqtt: url,
    user: optionalText("The hub's username at that broker.", 'roost'),
    passwordFile: optionalText(
      'The file that contains its password, with mode 0600.',
      './bridge.password',
    ),
    caFile: optionalText(
      "The CA certificate of that broker. Defaults to the system's trusted CAs.",
      './home.crt',
    ),
  })
  .meta({ examples: [{ mqtt: URL_EXAMPLE }] });

export const bridgeSchema = optional(
  z.union([url, mapping]),
  'An existing broker, to which the hub relays the topics of Home Assistant and of smart plugs.',
  URL_EXAMPLE,
);

/** `value` may be invalid: values of the wrong type are skipped. */
export function validateBridge(value: unknown): Finding[] {
  const at = (...path: string[]): unknown => valueAt(value, path);
  const finding = (what: string, fix: string): Finding[] => [{ path: ['bridge'], what, fix }];
  const other = at('bridge', 'mqtt') ?? at('bridge');
  if (typeof other !== 'string') return [];
  if (at('hub') === undefined)
    return finding(
      'bridge requires a hub',
      'add for example hub: p1, or use this broker in telemetry',
    );
  if ((at('bridge', 'user') === undefined) !== (at('bridge', 'passwordFile') === undefined))
    return finding(
      'bridge needs both user and passwordFile',
      'add the missing one, or remove both',
    );
  if (at('bridge', 'caFile') !== undefined && /^(mqtt|ws):/i.test(other))
    return finding(
      `bridge.caFile is set, but the connection to ${shownUrl(other)} does not use TLS`,
      'use an mqtts:// or wss:// URL, or remove caFile',
    );
  return [];
}
