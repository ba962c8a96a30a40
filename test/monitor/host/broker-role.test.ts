/** What the monitor says about charging when it loses the broker, or a pad's telemetry. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadZones } from '../../../firmware/config/index.ts';
import { newFold } from '../../../monitor/host/new-fold.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const [A, B, C] = ['a', 'b', 'c'].map((node) => `{ mqtt: "mqtt://${node}:1883" }`);
const UDP = '{ udp: "%id.local:7440" }';
const SERIAL = '{ serial: { driver: transparent, module: hc12, path: /dev/ttyUSB0 } }';
const STOPS =
  'The robots have no other link: if the broker is down, no charge can start, and a running charge ends within 3 min.';

function foldOf(radio: string, { board = 'virtual', zones = 'east:' } = {}) {
  const file = join(folder, 'swarm.yaml');
  const lines = [
    ...['swarm: orchard', 'key: { file: ./swarm.key }', `radio: ${radio}`, `zones: { ${zones} }`],
    'telemetry: { mqtt: [mqtt://a, mqtt://b] }',
    'robots: [{ ids: "%zone-r1..2", board: virtual }]',
    `pads: [{ id: "%zone-p1", board: ${board} }]`,
  ];
  writeFileSync(file, lines.join('\n'));
  return newFold(loadZones(file)).fold;
}

function effectIn(fold: ReturnType<typeof foldOf>): string | undefined {
  fold.setBroker(false, 'no broker listens', Date.now());
  return fold.view().broker.effect;
}

test.each([
  [A, STOPS],
  [`[${A}, ${B}]`, STOPS],
  [C, 'Charging continues while another link works.'],
  [`[${A}, ${C}]`, 'Charging continues while another link works.'],
  [`[${A}, ${UDP}]`, 'Charging continues while another link works.'],
  [UDP, 'Charging continues without the broker.'],
  [SERIAL, 'Charging continues without the broker.'],
])('radio: %s', (radio, effect) => {
  const fold = foldOf(radio!);
  expect(effectIn(fold)).toBe(effect);
  fold.setBroker(true, null, Date.now());
  expect(fold.view().broker).not.toHaveProperty('effect');
});

test('zones without another link, and smart plugs on the broker, are exceptions', () => {
  const board = '{ plug: shelly, topic: "%id" }';
  const fold = foldOf(`[${A}, ${UDP}]`, { board, zones: `east: , west: { radio: ${A} }` });
  expect(effectIn(fold)).toBe(
    'Charging continues while another link works, except in zone west, at pad east-p1 (smart plug).',
  );
});
