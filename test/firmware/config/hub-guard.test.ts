/** Pads with `guard: hub` in the swarm file. */

import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { schemaJson } from '../../../firmware/config/file-schema.ts';
import { numberingOf, sshAddressOf } from '../../../firmware/config/index.ts';
import { guardWarnings } from '../../../tools/doctor/checked-swarm.ts';
import { complaints, withLines } from './complaint.ts';

const { errorOf, load } = complaints();
const HUB = { hub: 'hub: p1', ssh: 'ssh: pi@%id.local' };
const PADS = { pads: 'pads: [{ id: p1, guard: hub }, { id: p2, guard: hub }]' };

test.each([
  ['{ id: p2, guard: hub }', [['p2', 'p1']]],
  ['{ id: p2, guard: hub, ssh: pi@shed }', undefined],
  ['{ id: p2, board: virtual }', undefined],
])('beside the hub p1, the pad %s gives the hosted pads %j', (line, hostedPads) => {
  const config = load({ ...HUB, pads: `pads: [{ id: p1, guard: hub }, ${line}]` });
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
  expect(numberingOf(load(PADS).roster).at(-1)).toEqual({
    id: 'p2',
    kind: 'pad',
    guard: 'controller',
  });
});

test.each([
  [
    'hardware',
    { pads: 'pads: [{ id: p1, guard: hub, board: { plug: shelly, topic: barn } }]' },
    /nothing would operate its hardware/,
  ],
  [
    'identical robots',
    { pads: 'pads: [{ id: p1, guard: hub }]', robots: 'robots: { count: 3, board: virtual }' },
    /identical robots cannot tell/,
  ],
  [
    'a corridor',
    {
      pads: 'pads: [{ id: p1, guard: hub, through: [way] }]',
      corridors: 'corridors: [{ id: way }]',
    },
    /zone with corridors/,
  ],
])('with %s, a pad gets guard: controller instead of hub, and a warning', (_what, lines, why) => {
  const { roster, warnings } = load(lines);
  expect(roster.pads[0]!.guard).toBe('controller');
  expect(warnings).toContainEqual(expect.stringMatching(why));
});

test('a wired pad with guard: hub does not move to the hub', () => {
  const wired = '{ id: p2, guard: hub, board: { plug: shelly, topic: barn } }';
  const config = load({ ...HUB, pads: `pads: [{ id: p1, guard: hub }, ${wired}]` });
  expect(sshAddressOf(config, 'p2')).toBe('pi@p2.local');
});

test('guard: hub is rejected for a corridor', () => {
  const lines = {
    pads: 'pads: [{ id: p1, board: virtual, through: [way] }]',
    corridors: 'corridors: [{ id: way, guard: hub }]',
  };
  expect(errorOf(lines)).toMatch(/controller.*robots/);
});

test.each([
  ['{ mqtt: "mqtts://%hub:8883" }', 1],
  ['[{ mqtt: "mqtts://%hub:8883" }, { udp: "%host:7440" }]', 0],
  ['{ mqtt: "mqtts://other:8883" }', 0],
])(
  'with the radio %s, there are %i warnings that the hub takes the link with it',
  (radio, count) => {
    const config = load({
      ...HUB,
      ...PADS,
      radio: `radio: ${radio}`,
      telemetry: 'telemetry: { mqtt: "mqtts://%hub:8883" }',
      broker: 'broker: { user: "%id", passwordFile: ./%id.password, caFile: ./ca.crt }',
    });
    expect(guardWarnings(config)).toHaveLength(count);
  },
);
