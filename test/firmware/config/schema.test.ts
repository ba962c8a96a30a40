// The JSON Schema must judge as the loader does, or an editor would praise what a robot refuses.

import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { schemaJson } from '../../../firmware/config/file-schema.ts';
import { checkShape } from '../../../firmware/config/shape.ts';

const json = JSON.parse(schemaJson());
const editor = new Ajv({ strict: false }).compile(json);

const GOOD = {
  swarm: 'orchard',
  zone: 'east',
  key: { file: './swarm.key' },
  radio: { mqtt: 'mqtt://localhost:1883' },
  robots: [{ id: 'r1', rank: 1, board: 'virtual' }],
  pads: [{ id: 'p1', board: { virtual: { speed: 600 } }, guard: 'robots' }],
};

const judged = (value: unknown) => ({
  loader: !Array.isArray(checkShape(value)),
  editor: editor(value),
});

test.each<[string, object]>([
  ['the least', {}],
  ['a key in the environment', { key: { env: 'ROOST_KEY' } }],
  ['a profile', { timing: 'lora-sf7' }],
  ['numbers', { timing: { profile: 'hc12', leaseMs: 20_000, drift: 0.01 } }],
  ['a robot without a rank', { robots: [{ id: 'r1', board: 'virtual' }] }],
  ['no telemetry', { telemetry: null }],
  ['a program', { robots: [{ id: 'r1', board: { program: ['./r.py', '-v'], leaveMs: 900 } }] }],
  ['a socket', { pads: [{ id: 'p1', board: { socket: './run/%id' } }] }],
  ['own with run', { robots: [{ id: 'r1', board: { own: true, run: ['r'], leaveMs: 900 } }] }],
  ['ROS 2', { robots: [{ id: 'r1', board: { ros2: 'ws://localhost:9090' } }] }],
  ['a smart plug', { pads: [{ id: 'p1', board: { plug: 'shelly', topic: 'barn' } }] }],
  ['a deadline and a settling time', { charging: { approachMs: 90_000, settleMs: 0 } }],
  ['all the rest', { charging: { chargeTo: 80 }, queue: { maxOvertakes: 1 }, state: '/s' }],
])('the loader and the JSON Schema both accept %s', (_what, change) => {
  expect(judged({ ...GOOD, ...change })).toEqual({ loader: true, editor: true });
});

test.each<[string, object]>([
  ['an unknown key', { colour: 'red' }],
  ['an unknown key below', { timing: { leasMs: 3 } }],
  ['no robots', { robots: [] }],
  ['an id with a slash', { pads: [{ id: 'p/1', board: 'virtual' }] }],
  ['a wrong profile', { timing: 'lna' }],
  ['a wrong guard', { pads: [{ id: 'p1', board: 'virtual', guard: 'nobody' }] }],
  ['drift beyond reason', { timing: { drift: 0.06 } }],
  ['a battery for a pad', { pads: [{ id: 'p1', board: { virtual: { battery: 1 } } }] }],
  ['an empty program', { robots: [{ id: 'r1', board: { program: [] } }] }],
  ['the shorthand own', { robots: [{ id: 'r1', board: 'own' }] }],
  ['two boards in one', { robots: [{ id: 'r1', board: { program: ['r'], socket: './r' } }] }],
  ['a port for a program', { robots: [{ id: 'r1', board: { program: ['r'], port: '/r' } }] }],
  ['a port for a virtual board', { robots: [{ id: 'r1', board: { virtual: {}, port: '/r' } }] }],
  ['a port by itself', { robots: [{ id: 'r1', board: { port: '/r' } }] }],
  ['a port for pins', { robots: [{ id: 'r1', board: { 'johnny-five': 'gpio', port: '/r' } }] }],
  ['an Arduino without a port', { robots: [{ id: 'r1', board: { 'johnny-five': 'firmata' } }] }],
  ['ROS 2 on a pad', { pads: [{ id: 'p1', board: { ros2: 'ws://localhost:9090' } }] }],
  ['a plug without a topic', { pads: [{ id: 'p1', board: { plug: 'shelly' } }] }],
  ['a board that is nothing', { robots: [{ id: 'r1', board: { leaveMs: 900 } }] }],
  ['no time to approach', { charging: { approachMs: 0 } }],
  ['a negative settling time', { charging: { settleMs: -1 } }],
  ['text for a number', { charging: { chargeTo: '80' } }],
])('the loader and the JSON Schema both reject %s', (_what, change) => {
  expect(judged({ ...GOOD, ...change })).toEqual({ loader: false, editor: false });
});

test.each<[string, object, boolean]>([
  ['many zones', { zones: { east: null, west: { timing: 'lan', pads: GOOD.pads } } }, true],
  ['ranges of members', { robots: [{ ids: 'r1..50', board: 'virtual' }] }, true],
  ['a zone with an unknown key', { zones: { east: { colour: 'red' } } }, false],
  ['a swarm in a zone', { zones: { east: { swarm: 'other' } } }, false],
  ['neither zone nor zones', { zone: undefined }, false],
  ['a robot without a name', { robots: [{ board: 'virtual' }] }, false],
  ['no range', { robots: [{ ids: 'r1', board: 'virtual' }] }, false],
])('the JSON Schema covers forms that the loader expands first: %s', (_what, change, good) => {
  expect(editor(JSON.parse(JSON.stringify({ ...GOOD, ...change })))).toBe(good);
});

test('the loader and the JSON Schema both require exactly one key source', () => {
  expect(Array.isArray(checkShape({ ...GOOD, key: { file: 'a', env: 'B' } }))).toBe(true);
  expect(Array.isArray(checkShape({ ...GOOD, key: {} }))).toBe(true);
  expect(json.properties.key).toMatchObject({ minProperties: 1, maxProperties: 1 });
});

interface Schema {
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: boolean | Schema;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
}

test('every setting has a description, and no mapping allows unknown keys', () => {
  const lacking: string[] = [];
  const look = (schema: Schema, path: string) => {
    const { additionalProperties: others } = schema;
    if (typeof others === 'object') look(others, `${path}.*`);
    else if (schema.type === 'object' && others !== false) lacking.push(path);
    for (const [key, part] of Object.entries(schema.properties ?? {})) {
      const isVirtual = key === 'virtual';
      if (!isVirtual && part.description === undefined) lacking.push(`${path}.${key}`);
      look(part, `${path}.${key}`);
    }
    if (schema.items !== undefined) look(schema.items, `${path}[]`);
    for (const branch of schema.anyOf ?? []) look(branch, path);
  };
  look(json, '');
  expect(lacking).toEqual([]);
  expect(json).toMatchObject({ title: expect.any(String), $id: 'urn:roost:schema:swarm:1' });
});
