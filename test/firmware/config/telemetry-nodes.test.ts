/** `telemetry.mqtt` as a list of the nodes of a cluster. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadZones } from '../../../firmware/config/index.ts';
import { telemetryUrls } from '../../../firmware/telemetry/index.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

function urls(east: string, west = east, set: string[] = []): readonly string[] {
  const file = join(folder, 'swarm.yaml');
  const lines = [
    ...['swarm: orchard', 'key: { file: ./swarm.key }', 'radio: { mqtt: "mqtt://a" }'],
    'robots: [{ ids: "%zone-r1..2", board: virtual }]',
    'pads: [{ id: "%zone-p1", board: virtual }]',
    `zones: { east: { telemetry: { mqtt: ${east} } }, west: { telemetry: { mqtt: ${west} } } }`,
  ];
  writeFileSync(file, lines.join('\n'));
  return telemetryUrls(loadZones(file, { set }));
}

test('zones may list the nodes in any order, and a list of one is a single broker', () => {
  expect(urls('[mqtt://b, mqtt://a]', '[mqtt://a, mqtt://b]')).toEqual(['mqtt://b', 'mqtt://a']);
  expect(urls('[mqtt://a]', 'mqtt://a')).toEqual(['mqtt://a']);
  expect(() => urls('[mqtt://a, mqtt://b]', 'mqtt://a')).toThrow('list the same URLs');
});

test('--set takes a list, or replaces one node', () => {
  const set = (text: string) => urls('[mqtt://a, mqtt://b]', undefined, [text]);
  expect(set('telemetry.mqtt=[mqtt://c:1,mqtt://d:2]')).toEqual(['mqtt://c:1', 'mqtt://d:2']);
  expect(set('telemetry.mqtt.1=mqtt://c')).toEqual(['mqtt://a', 'mqtt://c']);
});

test.each([
  ['[]', 'telemetry.mqtt must not be empty'],
  ['[mqtt://a, "mqtt://me:secret@a:1883"]', 'telemetry.mqtt.1: this node is listed twice'],
  ['[mqtt://a, "nats://me:secret@b"]', "telemetry.mqtt.1: unsupported broker URL scheme 'nats:'"],
  ['"mqtt://me:secret@a:1883,mqtt://b:1883"', 'use a list'],
  ['"mqtt://a, mqtts://b"', 'use a list'],
])('refuses %s', (mqtt, message) => {
  expect(() => urls(mqtt)).toThrow(message);
  expect(() => urls(mqtt)).not.toThrow('secret');
});
