/**
 * The key `update` of the swarm file. It holds the public half of the release key that signs
 * updates over MQTT. Without it, members accept no updates.
 */

import * as z from 'zod';
import type { Finding } from '../settings/finding.ts';
import { isMapping, valueAt } from '../settings/path.ts';
import { publicKeyBytes } from '../settings/public-key.ts';
import { described } from '../settings/schema-kit.ts';

const EXAMPLE = 'ed25519:MFYMDspwGJYFxLmQtWMEm7kwz5c2ZHM0pEqUQg2MsOY=';

export const updateSchema = described(
  z.strictObject({
    publicKey: described(
      z.string().refine((text) => publicKeyBytes(text) !== null, {
        error: 'use the ed25519:... value that roost keygen --release printed',
      }),
      'The public release key, as printed by roost keygen --release.',
      EXAMPLE,
    ),
  }),
  'Enables signed updates over MQTT (roost flash --ota). Disabled by default.',
  { publicKey: EXAMPLE },
);

/** `value` may be invalid. */
export function validateUpdate(value: unknown): Finding[] {
  if (!isMapping(valueAt(value, ['update']))) return [];
  if (isMapping(valueAt(value, ['telemetry']))) return [];
  return [
    {
      path: ['update'],
      atKey: true,
      what: 'updates over MQTT require a telemetry broker',
      fix: 'add telemetry: { mqtt: ... }, or remove update',
    },
  ];
}
