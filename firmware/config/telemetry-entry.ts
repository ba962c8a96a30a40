/** The key `telemetry` of the swarm file, and `update`, which uses its broker. */

import * as z from 'zod';
import { hasController } from '../../src/protocol/index.ts';
import { linksIn } from '../radio/transports.ts';
import { shownUrl } from '../settings/broker-url.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, valueAt } from '../settings/path.ts';
import { publicKeyBytes } from '../settings/public-key.ts';
import { described, optional, reject, rule } from '../settings/schema-kit.ts';
import { serialNumber } from '../settings/serial-number.ts';
import { type TelemetryConfig, VDA_VERSIONS } from '../settings/swarm-config.ts';
import { writtenGuard } from '../settings/written-members.ts';
import { brokerUrl } from './broker-entry.ts';
import { name } from './display-names.ts';
import { hasNetworkLink } from './radio-entry.ts';

const nodeUrls = z
  .array(brokerUrl('The URL of one node of the broker cluster.'))
  .min(1)
  .check((context) => {
    const shown = context.value.map(shownUrl);
    const repeated = shown.findIndex((url, index) => shown.indexOf(url) !== index);
    if (repeated < 0) return;
    const message = 'this node is listed twice; list each node of the cluster once';
    reject(context, message, [repeated]);
  });

/** The standard allows these characters in a serial number (2.1 section 6.3, 3.0 section 4.2). */
const NOT_IN_SERIAL_NUMBER = /[^A-Za-z0-9_.:-]/u;

function serialTemplateProblem(template: string): string | null {
  const [invalid] = NOT_IN_SERIAL_NUMBER.exec(serialNumber('swarm', 'id', template)) ?? [];
  if (invalid === '%') return 'use only the placeholders %swarm, %zone and %id';
  if (invalid !== undefined)
    return `VDA 5050 does not allow ${JSON.stringify(invalid)} in a serial number; use letters, digits, _ . : and -`;
  if (template.includes('%id')) return null;
  return 'all robots would have the same serial number; include %id, as in "%swarm_%id"';
}

export const telemetrySchema = optional(
  z
    .strictObject({
      mqtt: z.union([brokerUrl('The URL of the broker.'), nodeUrls]).meta({
        type: ['string', 'array'],
        description:
          'The URL of the MQTT broker that receives status and events. For a cluster, list the URLs of its nodes.',
        examples: ['mqtt://localhost:1883'],
      }),
      gateway: name(
        'The member that forwards telemetry for members that have only a serial radio. ' +
          'Without a network link, it defaults to the first pad with a controller.',
        'p1',
      ).optional(),
      homeAssistant: optional(
        z.boolean(),
        'Enables Home Assistant MQTT discovery. Defaults to true only with a bridge.',
        true,
      ),
      vda5050: optional(
        z.enum(VDA_VERSIONS),
        'The VDA 5050 version in which robots publish their status. Disabled by default.',
        '3.0',
      ),
      vda5050SerialNumber: optional(
        z.string().check(rule(serialTemplateProblem)),
        'The template for the VDA 5050 serial number of each robot, with the placeholders %swarm, %zone and %id. Defaults to "%swarm.%id".',
        '%swarm_%id',
      ),
    })
    .nullable(),
  'Where members publish their status and events, and receive commands. Disabled by default.',
  { mqtt: 'mqtt://localhost:1883' },
);

interface TelemetryFile {
  readonly telemetry?: z.output<typeof telemetrySchema>;
  readonly pads: readonly { readonly id: string; readonly guard?: string | undefined }[];
}

/**
 * Without a network link only the gateway reaches the broker, and it publishes for all members.
 * With both a serial and a network link, there is a gateway only if the file names one.
 */
export function resolveTelemetry(file: TelemetryFile): TelemetryConfig | null {
  const { telemetry, pads } = file;
  if (!telemetry) return null;
  const { mqtt, homeAssistant = false, vda5050 = null, vda5050SerialNumber } = telemetry;
  const pad = pads.find((one) => hasController(writtenGuard(one)));
  const hasSerialLink = linksIn(file).some(({ transport }) => transport.isSharedChannel);
  const named = hasSerialLink ? telemetry.gateway : undefined;
  const gateway = named ?? (hasNetworkLink(file) ? null : pad!.id);
  return {
    urls: [mqtt].flat(),
    gateway,
    homeAssistant,
    vda5050,
    ...(vda5050SerialNumber && { vda5050SerialNumber }),
  };
}

const EXAMPLE_KEY = 'ed25519:MFYMDspwGJYFxLmQtWMEm7kwz5c2ZHM0pEqUQg2MsOY=';

/** The public half of the release key that signs updates. Without it, members accept none. */
export const updateSchema = described(
  z.strictObject({
    publicKey: described(
      z.string().refine((text) => publicKeyBytes(text) !== null, {
        error: 'use the ed25519:... value that roost keygen --release printed',
      }),
      'The public release key, as printed by roost keygen --release.',
      EXAMPLE_KEY,
    ),
  }),
  'Enables signed updates over MQTT (roost flash --ota). Disabled by default.',
  { publicKey: EXAMPLE_KEY },
);

/** `value` may be invalid. */
export function validateUpdate(value: unknown): Finding[] {
  if (!isMapping(valueAt(value, ['update'])) || isMapping(valueAt(value, ['telemetry']))) return [];
  const what = 'updates over MQTT require a telemetry broker';
  const fix = 'add telemetry: { mqtt: ... }, or remove update';
  return [{ path: ['update'], atKey: true, what, fix }];
}
