/** Whether `check` and `doctor` find a target that would report a failed hub. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { hubAlarmRow } from '../../../tools/doctor/hub-rows.ts';
import type { Row } from '../../../tools/doctor/row.ts';
import { topicUrl } from '../../contracts/ntfy.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const NOTHING = 'warn: nothing would tell you if p1 fails';
const REPORTS = 'ok: target 1 (https://example.invalid) reports a failure of p1, if it';

function rowFor(changes: object): Row | null {
  const file = join(folder, 'swarm.yaml');
  const broker = { mqtt: 'mqtts://hub.invalid' };
  const settings = {
    ...{ swarm: 'orchard', zone: 'east', key: { file: './swarm.key' }, hub: 'p1' },
    ...{ robots: [{ id: 'r1', board: 'virtual' }], pads: [{ id: 'p1', board: 'virtual' }] },
    ...{ radio: broker, telemetry: broker },
    broker: { user: '%id', passwordFile: './%id.password', caFile: './ca.crt' },
  };
  writeFileSync(file, JSON.stringify({ ...settings, ...changes }));
  return hubAlarmRow(loadSwarm(file));
}

test.each([
  [null, NOTHING],
  ['https://example.invalid/hook', NOTHING],
  [{ command: 'true' }, NOTHING],
  [topicUrl('http://localhost'), NOTHING],
  [topicUrl('http://hub.invalid:8081'), NOTHING],
  [topicUrl('https://example.invalid'), `${REPORTS} runs ntfy 2.16 or later`],
  [{ url: 'https://example.invalid/a', format: 'ping' }, `${REPORTS} expects a ping every minute`],
  [{ urlFile: './missing.url' }, 'warn: not checked, because a URL in notify cannot be read'],
])('notify: %j', (notify, expected) => {
  const { status, detail } = rowFor({ notify })!;
  expect(`${status}: ${detail}`).toBe(expected);
});

test('a swarm without a hub gets no row', () => {
  expect(rowFor({ hub: undefined })).toBeNull();
});
