// The JSON Schemas of board files, and that of `board:` in swarm.yaml, must judge as the loader does.

import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import * as z from 'zod';
import { boardSchemaJson } from '../../../../firmware/config/file-schema.ts';
import { checkAgainst } from '../../../../firmware/config/shape.ts';
import { padBoardSchema, robotBoardSchema } from '../../../../hardware/board/schema.ts';
import { SHIPPED, shippedText } from './complaints.ts';

const editors = {
  robot: z.fromJSONSchema(JSON.parse(boardSchemaJson('robot'))),
  pad: z.fromJSONSchema(JSON.parse(boardSchemaJson('pad'))),
};
const loaders = { robot: robotBoardSchema, pad: padBoardSchema };

const judged = (role: 'robot' | 'pad', value: unknown) => ({
  loader: !Array.isArray(checkAgainst<z.ZodType>(loaders[role], value)),
  editor: editors[role].safeParse(value).success,
});

test.each(SHIPPED)('the loader and the JSON Schema both accept %s', (name) => {
  const role = name.startsWith('pad') ? 'pad' : 'robot';
  expect(judged(role, parse(shippedText(name)))).toEqual({ loader: true, editor: true });
});

const changed = (name: (typeof SHIPPED)[number], change: object) => ({
  ...parse(shippedText(name)),
  ...change,
});

test.each<[string, object]>([
  ['an unknown key', { colour: 'red' }],
  ['the board of a pad', { board: 'pad' }],
  ['another model', { model: 'mega' }],
  ['no dock', { dock: undefined }],
  ['an unknown key below', { dock: { pin: 'D2', close: 'low' } }],
  ['a number for a pin', { dock: { pin: 2 } }],
  ['an address beyond the chip', { battery: { volts: { ina219: { address: 3 } } } }],
  ['a dead-man of another kind', { deadMan: 'watchdog' }],
  ['a dead-man that waits too long', { deadMan: { firmware: { timeoutMs: 5000 } } }],
])('the loader and the JSON Schema both reject a robot with %s', (_what, change) => {
  expect(judged('robot', changed('robot-uno', change))).toEqual({ loader: false, editor: false });
});

test.each<[string, object]>([
  ['no dead-man', { deadMan: 'none' }],
  ['no word of a dead-man', { deadMan: undefined }],
  ['a relay without a pin', { relay: { closed: 'high' } }],
  ['less than no current', { minAmps: -1 }],
])('the loader and the JSON Schema both reject a pad with %s', (_what, change) => {
  expect(judged('pad', changed('pad-uno', change))).toEqual({ loader: false, editor: false });
});

interface Schema {
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: boolean;
  readonly maxProperties?: number;
  readonly anyOf?: readonly Schema[];
  readonly dependencies?: unknown;
}

describe.each(['robot', 'pad'] as const)('the schema of a %s', (role) => {
  const json: Schema = JSON.parse(boardSchemaJson(role));

  test('describes every setting, and allows no unknown keys', () => {
    const lacking: string[] = [];
    const look = (schema: Schema, path: string) => {
      if (schema.type === 'object' && schema.additionalProperties !== false) lacking.push(path);
      for (const [key, part] of Object.entries(schema.properties ?? {})) {
        const isDescribed = [part, ...(part.anyOf ?? [])].some(
          (each) => each.description !== undefined,
        );
        if (!isDescribed) lacking.push(`${path}.${key}`);
        look(part, `${path}.${key}`);
      }
      for (const branch of schema.anyOf ?? []) look(branch, path);
    };
    look(json, '');
    expect(lacking).toEqual([]);
    expect(json).toMatchObject({
      title: expect.stringContaining(role),
      $id: `urn:roost:schema:board-${role}:1`,
    });
  });
});

test('the JSON Schema requires exactly one voltage sensor', () => {
  const json = JSON.parse(boardSchemaJson('robot'));
  const { volts } = json.properties.battery.properties;
  expect(volts).toMatchObject({ minProperties: 1, maxProperties: 1 });
});
