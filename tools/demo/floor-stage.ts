/** `roost demo --floor`: a program drives each robot in a room with physics. */

import { randomInt } from 'node:crypto';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { quoted } from '../../firmware/index.ts';
import type { SwarmView } from '../../monitor/view/view.ts';
import { Floor, type FloorSummary, type Intentions, usualLayout } from '../../sim/floor/index.ts';
import { FLOOR_LIMITS } from '../../sim/index.ts';
import { formatDuration, plural } from '../../src/common/format.ts';
import { median } from '../../src/common/median.ts';
import { codesWith, type GuardName } from '../../src/protocol/index.ts';
import { RECOMMENDED_CHARGING } from '../../src/roles/charging/index.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { PROGRAM_LEAVE_MS } from '../init/new-swarm.ts';
import { exampleFile } from '../init/own-program.ts';
import type { Epilogue } from '../up/run-swarm.ts';
import { shellProgram, tryProgram, unusableProgramText } from './own-program.ts';
import type { DemoCommand, Stage } from './stage.ts';

const MANUAL = 'see docs/start/floor.md';
const MAX_LISTED = 10;
/** The demo sees an exception in a program only by its alarm. */
const PROGRAM_ERRORS: ReadonlySet<unknown> = new Set([
  ...codesWith('program'),
  ...codesWith('crashed'),
  'cannot-make-way',
]);

export async function floorStage(demo: DemoCommand, folder: string): Promise<Stage> {
  const { robots, pads = 1, speed, guard } = demo;
  if (robots > FLOOR_LIMITS.robots)
    throw usageError(`the floor has room for ${FLOOR_LIMITS.robots} robots; lower --robots`);
  const command = demo.program ?? copyExampleRover(folder);
  const layout = usualLayout(robots, pads);
  const floor = await Floor.open({ layout, speed, seed: randomInt(2 ** 32) }, folder);
  const leaveMs = await tryProgram(
    command,
    floorProgram(floor, 'r1', command),
    PROGRAM_LEAVE_MS.real,
  );
  if (!floor.isUsed) {
    const fix = `it does not connect to the floor; drive with roost_floor.py or roost-floor.ts; ${MANUAL}`;
    throw new ExitError(unusableProgramText(command, [fix]), EXIT.unreachable);
  }
  let summary: FloorSummary | undefined;
  return {
    robots: [...layout.homes.keys()],
    pads: [...layout.docks.keys()],
    title: `${plural(robots, 'robot')} and ${plural(pads, 'dock')} on a floor, with batteries at ${speed}x speed`,
    ...(demo.http === undefined && { note: 'add --http 8080 to watch the robots on a map' }),
    swarmFile: (url) => floorSwarmFile(floor, { command, leaveMs, guard, url }),
    onView(view) {
      if (!summary) floor.start();
      floor.intentions = intentionsOf(view, floor.room);
      for (const { code, member, text } of view.alarms)
        if (member && PROGRAM_ERRORS.has(code)) floor.judge.fail('program-error', [member], text);
      // The shutdown is not judged, because it stops each robot wherever it is.
      summary = floor.judge.summary;
    },
    finish() {
      floor.close();
      return epilogueOf(summary ?? floor.judge.summary);
    },
  };
}

function epilogueOf(floor: FloorSummary): Epilogue {
  const { charges, contacts, blockedSeconds, emptySeconds, handovers, failures } = floor;
  const gapMs = median(handovers.map(({ gapMs }) => gapMs));
  const lines = [
    `floor: ${plural(charges, 'charge')}${gapMs === null ? '' : `, median handover ${formatDuration(gapMs)}`}`,
    `contacts: ${contacts.inLanes} in lanes, ${contacts.elsewhere} elsewhere, ${contacts.withWalls} with walls`,
    `while a robot waited: docks blocked for ${formatDuration(1000 * blockedSeconds)}, empty for ${formatDuration(1000 * emptySeconds)}`,
    ...failures
      .slice(0, MAX_LISTED)
      .map(({ atSeconds, text }) => `FAILURE at ${formatDuration(1000 * atSeconds)}: ${text}`),
  ];
  const problem = `the floor found ${plural(failures.length, 'failure')}; ${MANUAL}`;
  return {
    fields: { floor },
    text: `${lines.join('\n')}\n`,
    failure: failures.length > 0 ? new ExitError(problem, EXIT.promise) : null,
  };
}

interface FloorSwarm {
  /** The shell command of every robot's program. */
  readonly command: string;
  readonly leaveMs: number;
  readonly guard: GuardName;
  readonly url: string;
}

/** Returns the example's command. Node.js runs no TypeScript in node_modules, so it runs a copy. */
function copyExampleRover(folder: string): string {
  for (const name of ['rover.ts', 'roost-floor.ts'])
    copyFileSync(exampleFile(`floor/${name}`), join(folder, name));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }\n');
  return `node ${quoted(join(folder, 'rover.ts'))}`;
}

function floorProgram(floor: Floor, robot: string, command: string): string[] {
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
    pads: [...docks].map(([id, { at, lane, laneEnd }]) => ({
      id,
      board: 'virtual',
      guard,
      place: at,
      lane: { to: laneEnd, width: lane.width },
    })),
    charging: { ...RECOMMENDED_CHARGING, offDock: 'cable' },
    state: './state',
  });
}

export function intentionsOf({ robots, alarms }: SwarmView, { rovers }: Floor['room']): Intentions {
  const wants = Object.values(robots).flatMap(({ id, online, phase, pad, waiting }) => {
    const isSent = phase === 'approaching';
    const wanted = isSent ? pad : waiting?.pad;
    return online && wanted ? [[id, { pad: wanted, isSent }] as const] : [];
  });
  const subjects = alarms.flatMap(({ member, pad }) => [member, pad]).filter((id) => id !== null);
  // The view may be late, and a robot that has left the contacts has been told to.
  const charging = Object.values(robots).filter(
    ({ id, online, phase }) => online && phase === 'charging' && rovers.get(id)?.pad,
  );
  return {
    wants: new Map(wants),
    alarmed: new Set(subjects),
    resting: new Set(charging.map(({ id }) => id)),
  };
}
