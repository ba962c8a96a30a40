/** What the monitor says about charging when the hub may be off. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadZones, type SwarmConfig } from '../../../firmware/config/index.ts';
import { hubOutageEffect, isHubService } from '../../../monitor/host/hub-role.ts';
import { newFold } from '../../../monitor/host/new-fold.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const MQTT = { mqtt: 'mqtt://%hub' };
const UDP = { udp: '%host:7440' };
const SERIAL = { serial: { driver: 'transparent', module: 'hc12', path: '/dev/ttyUSB0' } };
const P1 = { id: 'p1', board: 'virtual' };
const P2 = { id: 'p2', board: 'virtual' };
const GUARDED = { id: 'p3', board: 'virtual', guard: 'robots' };
const PLUG = { plug: 'shelly', topic: 'dock' };
const LINK = 'another link works';
const MAJORITY = 'a majority of the robots is running';

function robots(ids: string): object[] {
  return [{ ids, board: 'virtual' }];
}

function zonesOf(changes: object = {}): readonly SwarmConfig[] {
  const file = join(folder, 'swarm.yaml');
  const settings = {
    ...{
      swarm: 'orchard',
      ...(!('zones' in changes) && { zone: 'east' }),
      key: { file: './swarm.key' },
      hub: 'p1',
      ssh: 'pi@%id.local',
    },
    ...{ radio: [MQTT, UDP], telemetry: MQTT, robots: robots('r1..3'), pads: [P1], ...changes },
  };
  writeFileSync(file, JSON.stringify(settings));
  return loadZones(file);
}

test.each<[string, object, string]>([
  ['the only pad on the hub', {}, 'no charge can start at p1'],
  [
    'two pads on the hub',
    { pads: [P1, { ...P2, ssh: 'pi@p1.local' }] },
    'no charge can start at p1 and p2',
  ],
  [
    'a pad on another computer',
    { pads: [P1, P2] },
    `no charge can start at p1, but charging continues at p2 while ${LINK}`,
  ],
  [
    'guard: hub',
    { pads: [{ ids: 'p1..2', guard: 'hub' }] },
    `charging continues at p1 and p2 while all robots are running and ${LINK}`,
  ],
  [
    'guard: hub on MQTT',
    { radio: MQTT, pads: [{ ...P1, guard: 'hub' }] },
    'no charge can start at p1',
  ],
  ['only MQTT', { radio: MQTT, pads: [P1, P2, GUARDED] }, 'no charge can start at p1, p2 and p3'],
  [
    'a serial radio',
    { radio: SERIAL, timing: 'hc12', pads: [P1, P2, GUARDED] },
    `no charge can start at p1, but charging continues at p2, and at p3 while ${MAJORITY}`,
  ],
  [
    "a plug on the hub's broker",
    { pads: [P1, { ...P2, board: PLUG }] },
    'no charge can start at p1 and p2',
  ],
  [
    'a plug on another broker',
    { hub: 'r1', pads: [{ ...P2, board: { ...PLUG, broker: 'mqtt://other' } }] },
    `charging continues at p2 while ${LINK}`,
  ],
  [
    'the hub on one of three robots',
    { hub: 'r1', pads: [GUARDED] },
    `charging continues at p3 while ${MAJORITY} and ${LINK}`,
  ],
  [
    'the hub on one of two robots',
    { hub: 'r1', robots: robots('r1..2'), pads: [P1, GUARDED] },
    `no charge can start at p3, but charging continues at p1 while ${LINK}`,
  ],
  [
    'a corridor that needs the vote of the hub',
    {
      hub: 'r1',
      robots: robots('r1..2'),
      corridors: [{ id: 'way', guard: 'robots' }],
      pads: [{ ...P1, through: ['way'] }],
    },
    'no charge can start at p1',
  ],
  [
    'several zones',
    {
      ...{ robots: robots('%zone-r1..2'), pads: [{ ...P1, id: '%zone-p1' }], hub: 'a-p1' },
      zones: { a: null, b: null, c: { radio: MQTT } },
    },
    `no charge can start at a-p1 and c-p1, but charging continues at b-p1 while ${LINK}`,
  ],
])('with %s', (_, changes, effect) => {
  const zones = zonesOf(changes);
  expect(hubOutageEffect(zones)).toBe(`If the hub ${zones[0]!.hub} is off, ${effect}.`);
});

function viewWithoutBroker(isOnHub: boolean): SwarmView {
  const { fold } = newFold(zonesOf(), { isOnHub });
  fold.setBroker(false, 'no reply', Date.now());
  fold.tick(Date.now());
  return fold.view();
}

test('another computer names both causes of a lost broker', () => {
  const { broker, hub } = viewWithoutBroker(false);
  expect(broker.effect).toBe(
    `If the hub p1 is off, no charge can start at p1. If only its broker is down, charging continues while ${LINK}.`,
  );
  expect(hub).not.toHaveProperty('outageEffect');
});

test("the hub's monitor knows that the hub is on, and prepares its page for its failure", () => {
  const { broker, hub } = viewWithoutBroker(true);
  expect(broker.effect).toBe(`Charging continues while ${LINK}.`);
  expect(hub.outageEffect).toBe('If the hub p1 is off, no charge can start at p1.');
});

test.each([
  [{ ROOST_ID: 'p1', ROOST_MONITOR: 'yes' }, true],
  [{ ROOST_ID: 'r1', ROOST_MONITOR: 'yes' }, false],
  [{ ROOST_ID: 'p1' }, false],
  [{}, false],
])("a monitor with the variables %j is the hub's service: %s", (env, isService) => {
  expect(isHubService(zonesOf()[0]!, env)).toBe(isService);
});
