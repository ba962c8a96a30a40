/** Whoever looks for a setting of the swarm file finds it: on the page of all settings, or on that of what it belongs to. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { schemaJson } from '../../firmware/config/file-schema.ts';

const docs = join(import.meta.dirname, '../../docs');
const pages = [
  'reference/settings',
  'reference/boards',
  'reference/radios',
  'reference/program',
  'reference/ros2',
  'start/smart-plugs',
  'reference/plugs',
];

function keysOf(schema: unknown): string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { properties = {} } = schema as { properties?: object };
  return [...Object.keys(properties), ...Object.values(schema).flatMap(keysOf)];
}

test('every setting is documented', () => {
  const text = pages.map((page) => readFileSync(join(docs, `${page}.md`), 'utf8')).join('\n');
  const labels = new Set(text.match(/[\w-]+/g));
  const keys = new Set(keysOf(JSON.parse(schemaJson())));
  expect(keys.size).toBeGreaterThan(70);
  expect([...keys].filter((key) => !labels.has(key))).toEqual([]);
});
