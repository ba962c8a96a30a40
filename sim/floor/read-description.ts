/** Reads floor.yaml, and checks that its room can hold the swarm. */

import {
  checkAgainst,
  type FileHints,
  type Finding,
  locate,
  readSource,
  withCause,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import { DESCRIPTION, type Description } from './description.ts';
import { distance, distanceToRectangle, type Point } from './geometry.ts';
import { type Layout, layOut, type PadPlace } from './layout.ts';

const FLOOR_FILE: FileHints = {
  missing: 'check the path of the floor file',
  folder: 'specify a floor file in it, for example floor.yaml',
  empty: 'add a setting, for example size: [6, 4]',
};

/** Throws a ConfigError that lists every problem. */
export function readDescription(
  path: string,
  robots: readonly string[],
  pads: readonly PadPlace[],
): Description {
  const source = readSource(path, FLOOR_FILE);
  const shape = checkAgainst(DESCRIPTION, source.value);
  const findings = Array.isArray(shape)
    ? shape
    : [...wiringFindings(shape), ...placeFindings(shape, layOut(robots, pads, shape), pads)];
  if (findings.length === 0) return shape as Description;
  throw new ConfigError(source.shown, withCause(locate(findings, source, []), source));
}

function wiringFindings({ pins }: Description): Finding[] {
  return (['left', 'right'] as const)
    .filter((side) => pins && (pins[side].pwm === undefined) === (pins[side].servo === undefined))
    .map((side) => ({
      path: ['pins', side],
      what: `pins.${side} needs either pwm or servo`,
      fix: 'write the pins of its Motor, for example { pwm: 5, dir: 4 }',
    }));
}

function placeFindings(given: Description, layout: Layout, pads: readonly PadPlace[]): Finding[] {
  const { homes, docks, radius } = layout;
  const findings: Finding[] = [];
  const add = (path: string[], what: string, fix: string): unknown =>
    findings.push({ path, what, fix });
  for (const id of Object.keys(given.starts ?? {}).filter((id) => !homes.has(id)))
    add(
      ['starts', id],
      `the swarm has no robot ${id}`,
      `use one of ${[...homes.keys()].join(', ')}`,
    );
  for (const [id, { at }] of homes) {
    const other = [...homes].find(
      ([name, home]) => name < id && distance(home.at, at) < 2 * radius,
    );
    const problem = other ? `on ${other[0]}` : obstructionAt(layout, at);
    const fix = `give it a free place, as in starts: { ${id}: { at: [1, 2] } }`;
    if (problem) add(given.starts?.[id] ? ['starts', id] : [], `${id} starts ${problem}`, fix);
  }
  for (const { id, place, lane } of pads) {
    const { at, laneEnd } = docks.get(id)!;
    const problem = obstructionAt(layout, at) ?? obstructionAt(layout, laneEnd);
    const fix = 'set its place and its lane in the swarm file, or change the room';
    if (given.size && place && !lane) add(['size'], `${id} has a place, but no lane`, fix);
    else if (problem) add([], `the lane of ${id} lies ${problem}`, fix);
  }
  return findings;
}

function obstructionAt({ room, obstacles, radius }: Layout, at: Point): string | null {
  const inside = { ...room, length: room.length - 2 * radius, width: room.width - 2 * radius };
  if (distanceToRectangle(inside, at) > 0) return 'outside the room';
  return obstacles.some((box) => distanceToRectangle(box, at) < radius) ? 'in an obstacle' : null;
}
