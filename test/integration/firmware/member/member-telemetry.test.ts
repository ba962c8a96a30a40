/** A member's own telemetry at a real broker, while its radio hears nothing. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { loadZones } from '../../../../firmware/config/load.ts';
import { MemberSettings } from '../../../../firmware/member/member-settings.ts';
import { MemberTelemetry } from '../../../../firmware/member/member-telemetry.ts';
import { systemPlatform } from '../../../../firmware/member/platform.ts';
import { memberCredentials } from '../../../../firmware/mqtt/broker-access.ts';
import { createLog } from '../../../../firmware/platform/log.ts';
import { Commands } from '../../../../firmware/telemetry/commands.ts';
import { Schedule } from '../../../../sim/world/schedule.ts';
import type { MemberStatus } from '../../../../src/roles/index.ts';
import { COUNTS, record } from '../../../firmware/telemetry/gateway/reports/stage.ts';
import { startMosquitto } from '../../../support/mosquitto.ts';
import { ONE_KEY } from '../../../support/one-key.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { STATUS } from '../../../support/states.ts';
import { until } from '../../../support/until.ts';

const folder = scratchFolder();

function swarmAt(url: string) {
  const file = join(folder, 'swarm.yaml');
  const [robots, pads] = ['r1', 'p1'].map((id) => [{ id, board: 'virtual' }]);
  const links = { radio: { mqtt: url }, telemetry: { mqtt: url } };
  const swarm = { swarm: 'orchard', zone: 'main', key: { env: 'K' }, ...links, robots, pads };
  writeFileSync(file, JSON.stringify(swarm));
  return loadZones(file, { env: {} })[0]!;
}

test('a new reason to wait is published without a frame or any other event', async () => {
  const broker = await startMosquitto();
  const watcher = await connectAsync(broker.url);
  const seen: Record<string, Record<string, unknown>> = {};
  watcher.on('message', (topic, payload) => {
    seen[topic.split('/').at(-1)!] = JSON.parse(String(payload));
  });
  await watcher.subscribeAsync(['state', 'event'].map((leaf) => `roost/orchard/robots/r1/${leaf}`));
  const config = swarmAt(broker.url);
  const timeline = new Schedule();
  let waiting: Required<MemberStatus>['waiting'] = { pad: 'p1', reason: 'queue', position: 1 };
  const telemetry = new MemberTelemetry({
    ...{ config, self: 0, version: '0', timeline, serial: null },
    integrations: [],
    credentials: memberCredentials(config, 'r1'),
    log: createLog({ level: 'silent' }),
    clock: { wallMs: () => 0, monoMs: () => 0 },
    commands: new Commands(config.roster, { feed() {}, end() {}, prepareTravel: async () => null }),
    settings: new MemberSettings({ ...systemPlatform(), config, self: 0, log: console }),
    ring: ONE_KEY.ring,
    seal: () => null,
    describe: () => ({ ...STATUS, phase: 'waiting', waiting }),
    counts: () => COUNTS,
    health: () => ({ retries: 0, roundTripMs: null, tokenAgeMs: {}, queueLengths: {}, unsent: 0 }),
    onDrop() {},
  });
  onTestFinished(async () => {
    await Promise.all([telemetry.close(), watcher.endAsync(true)]);
    await broker.dispose();
  });
  telemetry.changed();
  timeline.run(1000);
  await until('the first state is there', () => seen.state !== undefined);

  waiting = { ...waiting, reason: 'pad-unreachable' };
  telemetry.note(record('waiting', waiting));
  timeline.run(2000);
  await until('the state has it', () => JSON.stringify(seen.state).includes('pad-unreachable'));
  expect(seen.state!.waiting).toEqual(waiting);
  await until('the event arrives', () => seen.event !== undefined);
  expect(seen.event).toMatchObject({ event: 'waiting', ...waiting });
});
