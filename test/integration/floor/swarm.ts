/** The swarm of `roost demo --floor`, with members that a test can switch off and disconnect. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { parse, stringify } from 'yaml';
import { loadSwarm, writeNewKey } from '../../../firmware/config/index.ts';
import { quoted } from '../../../firmware/index.ts';
import { watchSwarm } from '../../../monitor/host/watch-swarm.ts';
import { Floor, layOut } from '../../../sim/floor/index.ts';
import { floorSwarmFile, intentionsOf } from '../../../tools/demo/floor-stage.ts';
import { PROGRAM_LEAVE_MS } from '../../../tools/init/new-swarm.ts';
import { startBroker } from '../../../tools/up/broker.ts';
import { launcher } from '../../../tools/up/launch.ts';
import type { MemberProcess } from '../../../tools/up/supervisor.ts';
import { installMember } from '../../released/install-member.ts';
import { RELEASES } from '../../released/releases.ts';
import { startTcpProxy, type TcpProxy } from '../../support/tcp-proxy.ts';
import { type RoverVariant, roverSource } from './rovers.ts';
import { watcherOf } from './watch.ts';

export interface FloorOptions {
  readonly seed: number;
  readonly robots?: number;
  readonly pads?: number;
  readonly guard?: 'controller' | 'robots';
  readonly rover?: RoverVariant;
  /** The release that runs every member, instead of this checkout. */
  readonly release?: string;
}

export type FloorSwarm = Awaited<ReturnType<typeof startSwarm>>;

const ROOT = join(import.meta.dirname, '../../..');

export async function onFloor<Result>(
  options: FloorOptions,
  run: (swarm: FloorSwarm) => Promise<Result>,
): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-floor-'));
  const swarm = await startSwarm(options, folder);
  try {
    return await run(swarm);
  } finally {
    await swarm.close();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

function writeFiles(options: FloorOptions, floor: Floor, url: string, folder: string): string {
  const { guard = 'controller', rover = 'example', release } = options;
  const [program, config] = [join(folder, 'rover.py'), join(folder, 'swarm.yaml')];
  writeFileSync(program, roverSource(rover));
  // The bundle of a release has no Python module.
  const path = release ? `env PYTHONPATH=${quoted(join(ROOT, 'python/src'))}:"$PYTHONPATH" ` : '';
  const command = `${path}python3 ${quoted(program)}`;
  const file = parse(
    floorSwarmFile(floor, { command, guard, url, leaveMs: PROGRAM_LEAVE_MS.real }),
  );
  if (release) {
    for (const pad of file.pads) delete pad.lane;
    delete file.charging.offDock;
  }
  writeFileSync(config, stringify(file));
  writeNewKey(join(folder, 'swarm.key'));
  return config;
}

async function startSwarm(options: FloorOptions, folder: string) {
  const { seed, robots = 5, pads = 1, guard, release } = options;
  const layout = layOut(robots, pads);
  const floor = await Floor.open({ layout, seed, speed: 600 }, folder);
  const broker = await startBroker('127.0.0.1', 0);
  const config = writeFiles(options, floor, broker.url, folder);
  const ids = [...layout.homes.keys(), ...(guard === 'robots' ? [] : layout.docks.keys())];
  const links = new Map<string, TcpProxy>();
  for (const id of ids) links.set(id, await startTcpProxy(Number(new URL(broker.url).port)));
  const old = RELEASES.find(({ name }) => name === release);
  const main = release ? installMember(old!, folder) : join(ROOT, 'bin/member-main.ts');
  const launch = launcher(main, join(folder, 'logs'), []);
  const running = new Map<string, MemberProcess>();
  const operator = await connectAsync(broker.url);
  const { view, link } = watchSwarm([loadSwarm(config)], 'floor');
  const watching = setInterval(() => {
    floor.intentions = intentionsOf(view());
  }, 200);
  async function end(id: string, signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    running.get(id)!.kill(signal);
    await running.get(id)!.gone;
  }
  const swarm = {
    ...{ floor, view, links, folder },
    rovers: [...floor.room.rovers.values()],
    switchOn(id: string) {
      const url = `mqtt://127.0.0.1:${links.get(id)!.port}`;
      const args = [
        id,
        '-c',
        config,
        '--set',
        `radio.mqtt=${url}`,
        '--set',
        `telemetry.mqtt=${url}`,
      ];
      running.set(id, launch({ id, role: layout.homes.has(id) ? 'robot' : 'pad', args }));
    },
    switchOff: (id: string) => end(id, 'SIGKILL'),
    shutDown: (id: string) => end(id, 'SIGTERM'),
    order: (id: string, verb: string) =>
      operator.publish(
        `roost/demo/${layout.homes.has(id) ? 'robots' : 'pads'}/${id}/cmd/${verb}`,
        '{}',
      ),
    watch: watcherOf(floor),
    logs: () => ids.map((id) => readFileSync(join(folder, 'logs', `${id}.log`), 'utf8')).join(''),
    async close() {
      clearInterval(watching);
      await Promise.all([...ids.map(swarm.switchOff), link.close(), operator.endAsync()]);
      await Promise.all([broker, floor, ...links.values()].map((each) => each.close()));
    },
  };
  for (const id of ids) swarm.switchOn(id);
  floor.start();
  return swarm;
}
