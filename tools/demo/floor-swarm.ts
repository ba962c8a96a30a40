/** Connects a swarm to a floor: its file, its programs, and what the floor's judge is told. */

import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { SwarmView } from '../../monitor/view/view.ts';
import { DOCK, type Floor, type Intentions, LANE, ROBOT_RADIUS } from '../../sim/floor/index.ts';
import type { GuardName } from '../../src/protocol/index.ts';
import { RECOMMENDED_CHARGING } from '../../src/roles/charging/index.ts';
import { quoted } from '../cli/shell.ts';
import { exampleFile } from '../init/example-file.ts';
import { shellProgram } from './own-program.ts';

interface FloorSwarm {
  /** The shell command of every robot's program. */
  readonly command: string;
  readonly leaveMs: number;
  readonly guard: GuardName;
  readonly url: string;
}

/** Returns the example's command. Node.js runs no TypeScript in node_modules, so it runs a copy. */
export function copyExampleRover(folder: string): string {
  for (const name of ['rover.ts', 'roost-floor.ts'])
    copyFileSync(exampleFile(`floor/${name}`), join(folder, name));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }\n');
  return `node ${quoted(join(folder, 'rover.ts'))}`;
}

export function floorProgram(floor: Floor, robot: string, command: string): string[] {
  return shellProgram(command, [
    `FLOOR_SOCKET=${quoted(floor.socketOf(robot))}`,
    `PYTHONPATH="$PYTHONPATH":${quoted(exampleFile('floor'))}`,
    'PYTHONDONTWRITEBYTECODE=1',
  ]);
}

/** The timing and the levels are those that `roost init` writes. */
export function floorSwarmFile(floor: Floor, { command, leaveMs, guard, url }: FloorSwarm): string {
  const { homes, docks } = floor.room.layout;
  return stringify({
    swarm: 'demo',
    zone: 'main',
    key: { file: './swarm.key' },
    radio: { mqtt: url },
    telemetry: { mqtt: url },
    timing: 'wifi',
    robots: [...homes.keys()].map((id, at) => ({
      id,
      rank: at + 1,
      board: { program: floorProgram(floor, id, command), leaveMs },
    })),
    pads: [...docks].map(([id, x]) => ({
      id,
      board: 'virtual',
      guard,
      place: [x, DOCK.depth + ROBOT_RADIUS],
      lane: { to: [x, LANE.length], width: LANE.width },
    })),
    charging: { ...RECOMMENDED_CHARGING, offDock: 'cable' },
    state: './state',
  });
}

export function intentionsOf({ robots, alarms }: SwarmView): Intentions {
  const wants = Object.values(robots).flatMap(({ id, online, phase, pad, waiting }) => {
    const isSent = phase === 'approaching';
    const wanted = isSent ? pad : waiting?.pad;
    return online && wanted ? [[id, { pad: wanted, isSent }] as const] : [];
  });
  const subjects = alarms.flatMap(({ member, pad }) => [member, pad]).filter((id) => id !== null);
  return { wants: new Map(wants), alarmed: new Set(subjects) };
}
