/** `roost demo --floor`: a program drives each robot in a room with physics. */

import { randomInt } from 'node:crypto';
import { Floor, type FloorSummary, layOut } from '../../sim/floor/index.ts';
import { FLOOR_LIMITS } from '../../sim/index.ts';
import { formatDuration, plural } from '../../src/common/format.ts';
import { median } from '../../src/common/median.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { PROGRAM_LEAVE_MS } from '../init/new-swarm.ts';
import type { Epilogue } from '../up/run-swarm.ts';
import { copyExampleRover, floorProgram, floorSwarmFile, intentionsOf } from './floor-swarm.ts';
import { tryProgram, unusableProgramText } from './own-program.ts';
import type { DemoCommand, Stage } from './stage.ts';

const MANUAL = 'see docs/start/floor.md';
const MAX_LISTED = 10;

export async function floorStage(demo: DemoCommand, folder: string): Promise<Stage> {
  const { robots, pads = 1, speed, guard } = demo;
  if (robots > FLOOR_LIMITS.robots)
    throw new ExitError(
      `the floor has room for ${FLOOR_LIMITS.robots} robots; lower --robots`,
      EXIT.usage,
    );
  const command = demo.program ?? copyExampleRover(folder);
  const layout = layOut(robots, pads);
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
      floor.intentions = intentionsOf(view);
      // The shutdown is not judged, because it stops each robot wherever it is.
      summary = floor.judge.summary;
    },
    finish() {
      floor.close();
      return epilogueOf(summary ?? floor.judge.summary);
    },
  };
}

export function epilogueOf(floor: FloorSummary): Epilogue {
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
