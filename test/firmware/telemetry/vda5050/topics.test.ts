import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { serialNumber } from '../../../../firmware/settings/serial-number.ts';
import { VDA_VERSIONS } from '../../../../firmware/settings/swarm-config.ts';
import {
  vdaOwnerOf,
  vdaRetainedTopics,
  vdaTopics,
} from '../../../../firmware/telemetry/vda5050/topics.ts';

const name = fc.stringMatching(/^[A-Za-z0-9_-]{1,32}$/);

test('topics follow the layout that the standard suggests', () => {
  expect(vdaTopics('2.1', 'orchard', 'r1')).toEqual({
    connection: 'uagv/v2/roost/orchard.r1/connection',
    state: 'uagv/v2/roost/orchard.r1/state',
    instantActions: 'uagv/v2/roost/orchard.r1/instantActions',
    order: 'uagv/v2/roost/orchard.r1/order',
  });
  expect(vdaTopics('3.0', 'orchard', 'r1').state).toBe('vda5050/v3/roost/orchard.r1/state');
  expect(vdaRetainedTopics('orchard', 'r1')).toEqual([
    'uagv/v2/roost/orchard.r1/connection',
    'vda5050/v3/roost/orchard.r1/connection',
  ]);
});

test('a template replaces the serial number, and the default topics still count as retained', () => {
  expect(vdaRetainedTopics('orchard', 'r1', '%swarm_%id')).toEqual([
    'uagv/v2/roost/orchard_r1/connection',
    'vda5050/v3/roost/orchard_r1/connection',
    ...vdaRetainedTopics('orchard', 'r1'),
  ]);
});

test('a serial number has allowed characters, and belongs to one robot', async () => {
  await fc.assert(
    fc.property(name, name, name, name, (swarm, id, otherSwarm, otherId) => {
      expect(serialNumber(swarm, id)).toMatch(/^[A-Za-z0-9_.:-]+$/);
      const isSame = swarm === otherSwarm && id === otherId;
      expect(serialNumber(swarm, id) === serialNumber(otherSwarm, otherId)).toBe(isSame);
    }),
  );
  expect(serialNumber('a_b', 'c')).not.toBe(serialNumber('a', 'b_c'));
});

test('the owner of a topic can be parsed from it', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...VDA_VERSIONS), name, name, (version, swarm, id) => {
      for (const topic of Object.values(vdaTopics(version, swarm, id))) {
        expect(vdaOwnerOf(topic)).toEqual({ swarm, id });
      }
    }),
  );
  for (const topic of [
    'uagv/v2/KIT/orchard.r1/state',
    'uagv/v3/roost/orchard.r1/state',
    'vda5050/v3/roost/orchard/state',
    'vda5050/v3/roost/orchard.r1.x/state',
    'vda5050/v3/roost/.r1/state',
    'vda5050/v3/roost/orchard.r1',
    'vda5050/v3/roost/orchard.r1/state/x',
    'roost/orchard/robots/r1/state',
  ]) {
    expect(vdaOwnerOf(topic), topic).toBeNull();
  }
});
