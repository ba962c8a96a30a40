/** The plain demo: virtual robots, and perhaps one more that the user's program drives. */

import { scaledTimingText } from '../../firmware/config/choices.ts';
import { plural } from '../../src/common/format.ts';
import { robotsAccept } from '../../src/protocol/index.ts';
import { shellProgram, tryProgram } from './own-program.ts';
import type { DemoCommand, Stage } from './stage.ts';

const SWARM = 'demo';
const PAD = 'p1';
/** Id of the robot that the user's program drives. */
const OWN = 'own';
/** Default for a program that does not report how long its robot takes to leave a pad. */
const DEFAULT_LEAVE_MS = 900;

export async function virtualStage(command: DemoCommand): Promise<Stage> {
  const { robots: count, program, speed } = command;
  const own = program === undefined ? null : await programBoard(program);
  const robots = Array.from({ length: count }, (_, index) => `r${index + 1}`);
  // This robot starts last. It gets the lowest rank so that it does not take over as leader.
  if (own !== null) robots.unshift(OWN);
  return {
    robots,
    pads: [PAD],
    title: `${plural(count, 'robot')} and 1 pad at ${speed}x speed`,
    ...(own && { note: ownRobotText() }),
    swarmFile: (url) => swarmFile(command, robots, url, own),
  };
}

/** The text of the demo's swarm file. `own` is the user's program, if any. */
function swarmFile(
  command: DemoCommand,
  robots: readonly string[],
  url: string,
  own: OwnProgram | null,
): string {
  const { speed, guard } = command;
  const virtual = `{ virtual: { speed: ${speed} } }`;
  const sharers = { robots: robots.length, passive: robotsAccept(command), relayed: false };
  const timing = own
    ? scaledTimingText('lan', sharers, { speed, programLeaveMs: own.leaveMs })
    : 'lan';
  const lines = robots.map((id, index) => {
    return `  - { id: ${id}, rank: ${index + 1}, board: ${own && id === OWN ? own.board : virtual} }`;
  });
  return [
    `swarm: ${SWARM}`,
    'zone: main',
    'key: { file: ./swarm.key }',
    `radio: { mqtt: "${url}" }`,
    `telemetry: { mqtt: "${url}" }`,
    `timing: ${timing}`,
    'robots:',
    ...lines,
    'pads:',
    `  - { id: ${PAD}, board: virtual, guard: ${guard} }`,
    'state: ./state',
    '',
  ].join('\n');
}

interface OwnProgram {
  /** The value of `board` in the swarm file. */
  readonly board: string;
  readonly leaveMs: number;
}

async function programBoard(command: string): Promise<OwnProgram> {
  const program = shellProgram(command);
  const leaveMs = await tryProgram(command, program, DEFAULT_LEAVE_MS);
  return { board: `{ program: ${JSON.stringify(program)}, leaveMs: ${leaveMs} }`, leaveMs };
}

export function ownRobotText(): string {
  return `your program controls the robot "${OWN}"`;
}
