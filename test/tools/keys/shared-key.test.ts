import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { requirePerMemberKeys } from '../../../tools/keys/administrator.ts';
import { complaints } from '../../firmware/config/complaint.ts';
import { normalize, thrownBy } from '../../support/messages.ts';

const { errorOf, folder } = complaints();

test('the shared key of identical robots cannot be rotated, unlike the keys of other members', () => {
  expect(errorOf({ robots: 'robots: 3' })).toBe('nothing');
  const alike = loadSwarm(`${folder}/swarm.yaml`, { env: {} });
  expect(normalize(thrownBy(() => requirePerMemberKeys(alike, [2])))).toMatchInlineSnapshot(
    `"ConfigError: <scratch>/swarm.yaml: identical robots share one key file, so they cannot get individual keys or a new key while running; to change the key, generate a new one and reflash all members with empty state directories (docs/reference/large-sites.md)"`,
  );
  requirePerMemberKeys(alike, [3]);
  expect(errorOf({})).toBe('nothing');
  requirePerMemberKeys(loadSwarm(`${folder}/swarm.yaml`, { env: {} }), [0]);
});
