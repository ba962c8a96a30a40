/**
 * The JSON Schemas of swarm.yaml and board files as users write them, for editors. Beyond the settings
 * of one zone, the first allows several zones and ranges of ids. Validation does not use it: it checks
 * each assembled zone separately (zones.ts).
 */

import * as z from 'zod';
import { padBoardSchema, robotBoardSchema } from '../../hardware/board/schema.ts';
import type { BoardRole } from '../settings/default-boards.ts';
import { described, optional } from '../settings/schema-kit.ts';
import { robotsEntry } from './identical-robots.ts';
import { robotBoard, robotSchema, swarmSchema } from './schema.ts';

const ids = described(
  z.string().regex(/\d\.\.\d+$/),
  'A range of IDs for members with the same settings. For example, r1..50 expands to r1 through r50.',
  'r1..50',
);

const { robots, pads, ...others } = swarmSchema.shape;
const { id } = robotSchema.shape;
const { board: padBoard } = pads.element.shape;

/** Rules that the zod shapes cannot express, written as JSON Schema. */
const NAMED = { anyOf: [{ required: ['id'] }, { required: ['ids'] }] };
const HAS_BOARD = {
  anyOf: [
    { required: ['board'] },
    { required: ['guard'], properties: { guard: { const: 'hub' } } },
  ],
};
const WHOLE = { anyOf: [{ required: ['zones'] }, { required: ['zone', 'robots', 'pads'] }] };
const WITHOUT_HUB = {
  if: { not: { required: ['hub'] } },
  // biome-ignore lint/suspicious/noThenProperty: this is a keyword of JSON Schema.
  then: { required: ['key', 'radio'], properties: { telemetry: { required: ['mqtt'] } } },
};

/** `schema` as an optional setting, with the description and the examples of `original`. */
function optionalLike(original: z.ZodType, schema: z.ZodType = original): z.ZodOptional {
  return schema.optional().meta({ ...original.meta() });
}

const naming = () => ({ id: optionalLike(id), ids: ids.optional() });
const pad = pads.element
  .extend({ ...naming(), board: optionalLike(padBoard) })
  .meta({ ...NAMED, allOf: [HAS_BOARD] });
const lists = {
  robots: optionalLike(robots, robotsEntry(robotSchema.extend(naming()).meta(NAMED), robotBoard)),
  pads: optionalLike(pads, z.array(pad).min(1)),
};

const { swarm, zone, hub, bridge, update, notify, ...rest } = others;
const { key, radio, telemetry } = rest;
const telemetryMapping = telemetry.unwrap().unwrap();
const mqtt = optionalLike(telemetryMapping.shape.mqtt);

/** A hub implies these. */
const ofZones = {
  ...rest,
  key: optionalLike(key),
  radio: optionalLike(radio),
  telemetry: optionalLike(telemetry, telemetryMapping.extend({ mqtt }).nullable()),
};

const fileSchema = z
  .strictObject({
    swarm,
    zone: optionalLike(zone),
    zones: optional(
      z.record(
        z.string(),
        z
          .strictObject({ ...ofZones, ...lists })
          .partial()
          .nullable(),
      ),
      'The zones of the swarm, by name. Use this instead of zone. The settings of a zone override the ' +
        'top-level settings, and %zone is replaced with the name of the zone.',
      { east: {}, west: {} },
    ),
    ...ofZones,
    ...lists,
    hub,
    bridge,
    update,
    notify,
  })
  .meta({ ...WHOLE, ...WITHOUT_HUB });

/** The JSON Schema of swarm.yaml, as text. */
export function schemaJson(): string {
  return jsonSchemaText('swarm', 'Roost swarm file', fileSchema);
}

/** Uses draft 7, which yaml-language-server supports best. `name` becomes part of the `$id`. */
export function jsonSchemaText(name: string, title: string, shape: z.ZodType): string {
  const { $schema, ...schema } = z.toJSONSchema(shape, { target: 'draft-7', io: 'input' });
  const head = { $schema, $id: `urn:roost:schema:${name}:1`, title };
  return `${JSON.stringify({ ...head, ...schema }, null, 2)}\n`;
}

/** The JSON Schemas of board files, for editors. */
export function boardSchemaJson(role: BoardRole): string {
  return role === 'robot'
    ? jsonSchemaText('board-robot', 'Roost robot board file', robotBoardSchema)
    : jsonSchemaText('board-pad', 'Roost pad board file', padBoardSchema);
}
