/**
 * The keys `broker`, which holds the members' credentials, and `bridge`, an existing broker that the
 * hub connects to: their schemas, and their validation against the broker URLs.
 */

import * as z from 'zod';
import { linksIn } from '../radio/transports.ts';
import { type BrokerAddress, isSecure, parseBrokerUrl, shownUrl } from '../settings/broker-url.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, type Path, valueAt } from '../settings/path.ts';
import { described, optional, reject } from '../settings/schema-kit.ts';

const OWN = "%id is replaced with the member's ID.";
const EXAMPLE = {
  user: '%id',
  passwordFile: './broker/%id.password',
  caFile: './broker/ca.crt',
};

/** The schema of a broker's URL. */
export function brokerUrl(description: string) {
  return described(
    z.string().check((context) => {
      const address = parseBrokerUrl(context.value);
      if (typeof address === 'string') reject(context, address);
    }),
    description,
    'mqtt://localhost:1883',
  );
}

export function optionalText(description: string, example: string): z.ZodOptional<z.ZodString> {
  return optional(z.string().min(1), description, example);
}

export const brokerSchema = described(
  z.strictObject({
    user: optionalText(
      `The username that members use to log in to the broker. ${OWN}`,
      EXAMPLE.user,
    ),
    passwordFile: optionalText(
      `The file that contains the member's broker password on one line, with mode 0600. ${OWN}`,
      EXAMPLE.passwordFile,
    ),
    caFile: optionalText(
      "The CA certificate that verifies the broker's certificate. Defaults to the system's trusted CAs.",
      EXAMPLE.caFile,
    ),
  }),
  'The credentials for the radio and telemetry brokers. roost init --mosquitto generates them.',
  EXAMPLE,
);

/** The settings that may hold the URL of a broker to which `broker` applies. */
export function brokerUrlPaths(value: unknown): Path[] {
  const radio = linksIn(value).filter(({ transport }) => transport.brokerUrl !== undefined);
  const telemetry = ['telemetry', 'mqtt'];
  const urls = valueAt(value, telemetry);
  return [
    ...radio.map(({ path }) => path),
    ...(Array.isArray(urls) ? urls.map((_, index) => [...telemetry, index]) : [telemetry]),
  ];
}

/** `value` may be invalid: values of the wrong type are skipped. */
export function validateBroker(value: unknown): Finding[] {
  const broker = valueAt(value, ['broker']);
  if (!isMapping(broker)) return [];
  const urls = brokerUrlPaths(value).flatMap((path) => addressAt(value, path));
  return [...twoUsers(broker, urls), ...passwordsOfOne(broker), ...idleAuthority(broker, urls)];
}

interface Url {
  readonly path: Path;
  readonly address: BrokerAddress;
}

function addressAt(value: unknown, path: Path): Url[] {
  const url = valueAt(value, path);
  const address = typeof url === 'string' ? parseBrokerUrl(url) : '';
  return typeof address === 'string' ? [] : [{ path, address }];
}

function twoUsers(broker: Record<string, unknown>, urls: readonly Url[]): Finding[] {
  const key = ['user', 'passwordFile'].find((name) => broker[name] !== undefined);
  if (key === undefined) return [];
  return urls
    .filter(({ address }) => address.userName !== null || address.password !== null)
    .map(({ path }) => ({
      path,
      also: [['broker', key]],
      what: `credentials are set both in the URL and in broker.${key}`,
      fix: 'remove USER:PASSWORD@ from the URL, or remove broker.user and broker.passwordFile',
    }));
}

/** A user has only one password, so a shared user cannot have a password file per member. */
function passwordsOfOne({ user, passwordFile }: Record<string, unknown>): Finding[] {
  const isShared = typeof user === 'string' && !user.includes('%id');
  const isOwn = typeof passwordFile === 'string' && passwordFile.includes('%id');
  if (!isShared || !isOwn) return [];
  const what = `all members log in as '${user}', but each has a separate password file`;
  const fix = 'add %id to broker.user, or remove it from broker.passwordFile';
  return [{ path: ['broker', 'user'], also: [['broker', 'passwordFile']], what, fix }];
}

/** A user who sets `caFile` expects an encrypted connection. */
function idleAuthority({ caFile }: Record<string, unknown>, urls: readonly Url[]): Finding[] {
  if (typeof caFile !== 'string' || urls.length === 0) return [];
  if (urls.some(({ address }) => isSecure(address))) return [];
  const what = `broker.caFile is set, but the connection to ${urls[0]!.address.shown} does not use TLS`;
  const fix = 'use an mqtts:// or wss:// URL, or remove caFile';
  return [{ path: ['broker', 'caFile'], also: [urls[0]!.path], what, fix }];
}

const BRIDGE_EXAMPLE = 'mqtt://homeassistant.local:1883';

const bridgeUrl = brokerUrl('The URL of the existing broker.');

const bridgeMapping = z
  .strictObject({
    mqtt: bridgeUrl,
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
  .meta({ examples: [{ mqtt: BRIDGE_EXAMPLE }] });

export const bridgeSchema = optional(
  z.union([bridgeUrl, bridgeMapping]),
  'An existing broker, to which the hub relays the topics of Home Assistant and of smart plugs.',
  BRIDGE_EXAMPLE,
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
