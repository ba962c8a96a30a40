/**
 * Lays out the map: pads with a configured position, their lanes, robots that report their position,
 * and lines from approaching robots to their pads.
 *
 * Metres are scaled into a drawing 100 units wide, with north up. A robot that is on a pad and
 * reports no position is drawn at the pad.
 */

import { compareIds } from '../../view/format.ts';
import { type NameOf, namesOf, statusOf } from '../../view/members.ts';
import type { Reported } from '../../view/telemetry.ts';
import type { PadView, RobotView, SwarmView } from '../../view/view.ts';
import { statusLabel, vacancyLabel } from './status.ts';

export interface MapItem {
  readonly id: string;
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly look: 'free' | 'taken' | 'robot' | 'lost';
  /** The text alternative for screen readers. */
  readonly text: string;
}

interface MapRoute {
  readonly robot: string;
  readonly from: Reported<'at'>;
  readonly to: Reported<'at'>;
}

interface MapLane extends Omit<MapRoute, 'robot'> {
  readonly pad: string;
  readonly width: number;
}

export interface MapScene {
  /** Two opposite corners of the area shown, in metres. */
  readonly corners: readonly Reported<'at'>[];
  readonly lanes: readonly MapLane[];
  readonly height: number;
  readonly pads: readonly MapItem[];
  readonly robots: readonly MapItem[];
  readonly ways: readonly MapRoute[];
  /** The scale bar, in metres and in drawing units. */
  readonly scale: { readonly metres: number; readonly length: number };
  /** The number of robots that are not on the map. */
  readonly elsewhere: number;
}

const WIDTH = 100;
const MARGIN = 8;
const HEIGHT = { min: 24, max: 70 } as const;
/** More would be unreadable. */
const MAX_ROBOTS = 300;
const ROUND = [0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 10_000, 100_000];

/** An earlier area is dropped once it is this many times too large, as after a false position. */
const MAX_SLACK = 4;

/** Null if no pad or robot has a position. Keeping earlier `corners` in view steadies the map. */
export function sceneOf(
  view: SwarmView,
  zone: string | null,
  corners: readonly Reported<'at'>[] = [],
): MapScene | null {
  const isHere = (one: PadView | RobotView) => zone === null || one.zone === zone;
  const allPads = Object.values(view.pads).filter(isHere);
  const pads = allPads.filter(({ at, retired }) => at !== null && !retired);
  const padSpots = new Map(pads.map(({ id, at }) => [id, at!]));
  const all = Object.values(view.robots).filter((robot) => isHere(robot) && robot.member);
  const robots = all
    .map((robot) => ({ robot, at: robot.at ?? padSpots.get(padOf(robot, allPads) ?? '') ?? null }))
    .filter((one): one is { robot: RobotView; at: Reported<'at'> } => one.at !== null)
    .sort((a, b) => compareIds(a.robot.id, b.robot.id))
    .slice(0, MAX_ROBOTS);
  const spots = [
    ...padSpots.values(),
    ...pads.flatMap(({ lane }) => (lane ? [lane.to] : [])),
    ...robots.map(({ at }) => at),
  ];
  if (spots.length === 0) return null;
  const [tight, steady] = [frameOf(spots), frameOf([...spots, ...corners])];
  const frame = tight.perMetre > MAX_SLACK * steady.perMetre ? tight : steady;
  const { project, height, perMetre } = frame;
  const line = (from: Reported<'at'>, to: Reported<'at'>): Pick<MapRoute, 'from' | 'to'> => {
    const [start, end] = [project(from), project(to)];
    return { from: [start.x, start.y], to: [end.x, end.y] };
  };
  const metres = ROUND.findLast((one) => one * perMetre <= WIDTH / 4) ?? ROUND[0]!;
  return {
    height,
    corners: frame.corners,
    lanes: pads.flatMap(({ id, at, lane }) =>
      lane ? { pad: id, ...line(at!, lane.to), width: lane.width * perMetre } : [],
    ),
    pads: pads.map((pad) => ({ ...project(pad.at!), ...padItem(pad, all, namesOf(view)) })),
    robots: robots.map(({ robot, at }) => ({ ...project(at), ...robotItem(robot, namesOf(view)) })),
    ways: robots.flatMap(({ robot, at }) => {
      const to = robot.phase === 'approaching' ? padSpots.get(robot.pad ?? '') : undefined;
      if (to === undefined || robot.at === null) return [];
      return [{ robot: robot.id, ...line(at, to) }];
    }),
    scale: { metres, length: metres * perMetre },
    elsewhere: all.length - robots.length,
  };
}

/** The pad that the robot is on, or may still be on after going offline. */
function padOf({ id, pad }: RobotView, pads: readonly PadView[]): string | null {
  return pad ?? pads.find(({ lost }) => lost.includes(id))?.id ?? null;
}

function padItem(pad: PadView, robots: readonly RobotView[], nameOf: NameOf) {
  const { id, occupant, lost, online } = pad;
  const look: MapItem['look'] =
    lost.length > 0 || online === false || pad.unknown ? 'lost' : occupant ? 'taken' : 'free';
  const who = occupant?.robot ?? lost[0];
  return {
    id,
    name: nameOf(id),
    look,
    text: `Pad ${nameOf(id)}: ${who ? nameOf(who) : vacancyLabel(pad, robots)}`,
  };
}

function robotItem(robot: RobotView, nameOf: NameOf) {
  const { id, pad } = robot;
  const look: MapItem['look'] = robot.online === false || robot.unknown ? 'lost' : 'robot';
  return {
    id,
    look,
    name: nameOf(id),
    text: `${nameOf(id)}: ${statusLabel(statusOf(robot))}${pad === null ? '' : ` at ${nameOf(pad)}`}`,
  };
}

/** Fits all positions into the drawing, with the same scale on both axes. */
function frameOf(spots: readonly Reported<'at'>[]) {
  const xs = spots.map(([x]) => x);
  const ys = spots.map(([, y]) => y);
  const [left, right] = [Math.min(...xs), Math.max(...xs)];
  const [bottom, top] = [Math.min(...ys), Math.max(...ys)];
  // At least a metre each way, so that a single pad has room around it.
  const [wide, high] = [Math.max(right - left, 1), Math.max(top - bottom, 1)];
  const perMetre = Math.min((WIDTH - 2 * MARGIN) / wide, (HEIGHT.max - 2 * MARGIN) / high);
  const height = Math.max(HEIGHT.min, high * perMetre + 2 * MARGIN);
  const round = (value: number) => Math.round(value * 10) / 10;
  return {
    height: round(height),
    perMetre,
    corners: [
      [left, bottom],
      [right, top],
    ] as const,
    project: ([x, y]: Reported<'at'>) => ({
      x: round(WIDTH / 2 + (x - (left + right) / 2) * perMetre),
      y: round(height / 2 - (y - (bottom + top) / 2) * perMetre),
    }),
  };
}
