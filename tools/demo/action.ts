/** `roost demo`: runs a temporary swarm of simulated robots on this machine. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadSwarm, writeNewKey } from '../../firmware/config/index.ts';
import { pathArgument } from '../../firmware/index.ts';
import { hasController } from '../../src/protocol/index.ts';
import { usageError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import { validateTraceOptions } from '../robot/trace-options.ts';
import { startBroker } from '../up/broker.ts';
import { openPage } from '../up/page.ts';
import { endWith, runSwarm } from '../up/run-swarm.ts';
import type { Launched } from '../up/supervisor.ts';
import type { DemoCommand, Stage } from './stage.ts';
import { virtualStage } from './virtual-stage.ts';

export async function run(command: DemoCommand): Promise<void> {
  validateTraceOptions(command);
  const { trace, http, forMs, json } = command;
  const folder = mkdtempSync(join(tmpdir(), 'roost-demo-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  const stage = await openStage(command, folder);
  if (trace) mkdirSync(trace, { recursive: true });
  const broker = await startBroker('127.0.0.1', 0);
  const config = join(folder, 'swarm.yaml');
  writeFileSync(config, stage.swarmFile(broker.url));
  writeNewKey(join(folder, 'swarm.key'));
  const zones = [loadSwarm(config)];
  const monitor = http === undefined ? null : await openPage(zones, http, 'demo');
  say(`simulating ${stage.title} (broker: ${broker.url})`);
  if (stage.note) say(stage.note);
  if (monitor) say(`monitor: ${monitor.address}`);

  const traced = (id: string): string[] => [
    ...(trace ? ['--trace', pathArgument(join(trace, `${id}.ndjson`))] : []),
    ...(command.traceFrames ? ['--trace-frames'] : []),
  ];
  const member = (role: Launched['role'], id: string): Launched => {
    return { id, role, args: [id, '-c', config, ...traced(id)] };
  };
  const end = await runSwarm({
    zones,
    members: [
      ...(hasController(command) ? stage.pads.map((id) => member('pad', id)) : []),
      ...stage.robots.map((id) => member('robot', id)),
    ],
    logs: join(folder, 'logs'),
    onView: stage.onView,
    note: monitor?.address,
    forMs,
    json,
  });
  await monitor?.close();
  await broker.close();
  endWith(end, json, stage.finish?.());
}

async function openStage(command: DemoCommand, folder: string): Promise<Stage> {
  // The plain demo starts faster without the physics.
  if (command.floor) return (await import('./floor-stage.ts')).floorStage(command, folder);
  if (command.pads === undefined) return virtualStage(command);
  throw usageError('--pads applies only to the floor; add --floor');
}
