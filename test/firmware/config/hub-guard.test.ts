/** Pads with `guard: hub` in the swarm file. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { schemaJson } from '../../../firmware/config/file-schema.ts';
import { loadSwarm, numberingOf } from '../../../firmware/config/index.ts';
import { guardWarnings } from '../../../tools/doctor/checked-swarm.ts';
import { complaints, withLines } from './complaint.ts';

const { complaint, folder } = complaints();
const HUB = { hub: 'hub: p1', ssh: 'ssh: pi@%id.local' };
const PADS = { pads: 'pads: [{ id: p1, guard: hub }, { id: p2, guard: hub }]' };

function loaded(lines: Record<string, string>) {
  const file = join(folder, 'good.yaml');
  writeFileSync(file, withLines(lines));
  return loadSwarm(file, { env: {} });
}

test.each([
  ['{ id: p2, guard: hub }', [['p2', 'p1']]],
  ['{ id: p2, guard: hub, ssh: pi@shed }', undefined],
  ['{ id: p2, board: virtual }', undefined],
])('beside the hub p1, the pad %s gives the hosted pads %j', (line, hostedPads) => {
  const config = loaded({ ...HUB, pads: `pads: [{ id: p1, guard: hub }, ${line}]` });
  expect([config.hostedPads, config.boards.get('p2')?.kind]).toEqual([hostedPads, 'virtual']);
});

test('an editor requires the board of a pad unless it has guard: hub', () => {
  const accepts = new Ajv({ strict: false }).compile(JSON.parse(schemaJson()));
  const pads = ['guard: hub', 'guard: controller', 'name: Shed'].map((setting) =>
    accepts(parse(withLines({ pads: `pads: [{ id: p1, ${setting} }]` }))),
  );
  expect(pads).toEqual([true, false, false]);
});

test('the stored numbering has a guard that earlier releases can read', () => {
  expect(numberingOf(loaded(PADS).roster).at(-1)).toEqual({
    id: 'p2',
    kind: 'pad',
    guard: 'controller',
  });
});

test.each([
  [
    'a wired pad',
    { pads: 'pads: [{ id: p1, guard: hub, board: { plug: shelly, topic: barn } }]' },
    /pad p1 has hardware.*set guard: controller/,
  ],
  [
    'identical robots',
    { ...PADS, robots: 'robots: { count: 3, board: virtual }' },
    /pad p1 cannot have guard: hub, because identical robots/,
  ],
  [
    'a pad behind a corridor',
    {
      pads: 'pads: [{ id: p1, guard: hub, through: [way] }]',
      corridors: 'corridors: [{ id: way }]',
    },
    /robots cannot guard pad p1 because the zone has corridors/,
  ],
  [
    'a corridor',
    {
      pads: 'pads: [{ id: p1, board: virtual, through: [way] }]',
      corridors: 'corridors: [{ id: way, guard: hub }]',
    },
    /controller.*robots/,
  ],
])('guard: hub is rejected for %s', (_what, lines, error) => {
  expect(complaint(withLines(lines))).toMatch(error);
});

test.each([
  ['{ mqtt: "mqtts://%hub:8883" }', 1],
  ['[{ mqtt: "mqtts://%hub:8883" }, { udp: "%host:7440" }]', 0],
  ['{ mqtt: "mqtts://other:8883" }', 0],
])(
  'with the radio %s, there are %i warnings that the hub takes the link with it',
  (radio, count) => {
    const config = loaded({
      ...HUB,
      ...PADS,
      radio: `radio: ${radio}`,
      telemetry: 'telemetry: { mqtt: "mqtts://%hub:8883" }',
      broker: 'broker: { user: "%id", passwordFile: ./%id.password, caFile: ./ca.crt }',
    });
    expect(guardWarnings(config)).toHaveLength(count);
  },
);
