/**
 * Renders the swarm as lines of text for a terminal of any size: alarms, then pads with their
 * queues, then as many robots as fit. On a small screen the robot list scrolls, and alarms keep
 * their space.
 */

import { plural } from '../../src/runtime/format.ts';
import { formatDuration, phaseLabel } from '../view/format.ts';
import { compareIds } from '../view/order.ts';
import type { MemberView, RobotView, SwarmView } from '../view/view.ts';
import { fitList, lineOf, type Paint, type Part, type Size, truncate } from './fit.ts';
import { alarmLine, padLine } from './pad-lines.ts';
import { headLine, robotLine } from './robot-lines.ts';
import type { Sort, TopState } from './state.ts';

export interface Screen {
  readonly lines: readonly string[];
  /** The number of robots that match the search, and how many fit on a page. */
  readonly robots: number;
  readonly page: number;
}

/** Maximum shares of the screen height for alarms and pads. Robots get the rest. */
const ALARM_SHARE = 0.25;
const PAD_SHARE = 0.4;
const MIN_NAME_CELLS = 5;
const MAX_NAME_CELLS = 16;

export interface Frame extends Size {
  /** A line below the title, or null. */
  readonly note: string | null;
}

export function screen(view: SwarmView, look: TopState, frame: Frame, paint: Paint): Screen {
  const { width, height, note } = frame;
  const robots = visibleRobots(view, look);
  if (look.help) return { lines: helpLines(frame, paint), robots: robots.length, page: 1 };
  const inZone = (zone: string | null) => look.zone === null || zone === look.zone;
  const alarms = fitList(
    view.alarms.filter(({ zone }) => zone === null || inZone(zone)),
    Math.max(1, Math.floor(height * ALARM_SHARE)),
    (alarm) => alarmLine(alarm, view.atMs, width, paint),
    (rest) => paint('bad', truncate(`  and ${rest} more alarms`, width)),
  );
  const pads = fitList(
    Object.values(view.pads).filter(({ zone, corridor }) => !corridor && inZone(zone)),
    Math.max(1, Math.floor(height * PAD_SHARE)),
    (pad) => padLine(pad, view.atMs, width, paint),
    (rest) => paint('faint', truncate(`  and ${rest} more pads`, width)),
  );
  const notes = [view.broker.effect, note].flatMap((text) =>
    text ? [paint('plain', truncate(` ${text}`, width))] : [],
  );
  const above = [titleLine(view, look, width, paint), ...notes, ...alarms, ...pads];
  const page = Math.max(1, height - above.length - 2);
  const scroll = Math.max(0, Math.min(look.scroll, robots.length - page));
  const nameCells = Math.min(
    MAX_NAME_CELLS,
    Math.max(MIN_NAME_CELLS, ...robots.map(({ id }) => id.length)),
  );
  const shown = robots.slice(scroll, scroll + page);
  const rows = shown.map((robot) => robotLine(robot, view.atMs, nameCells, width, paint));
  const blank = Array.from({ length: page - rows.length }, () => '');
  const lines = [...above, headLine(nameCells, width, paint), ...rows, ...blank];
  lines.push(
    footLine(look, { robots: robots.length, from: scroll, shown: rows.length }, width, paint),
  );
  return { lines: lines.slice(0, height), robots: robots.length, page };
}

function titleLine(view: SwarmView, look: TopState, width: number, paint: Paint): string {
  const { atMs, broker, swarm } = view;
  const name = ` roost ${swarm}${look.zone === null ? '' : `, zone ${look.zone}`}  `;
  const notLive = `NOT LIVE for ${formatDuration(atMs - broker.sinceMs)}: ${broker.reason ?? 'connecting to the broker'}`;
  const state: Part = broker.up
    ? ['plain', `live   ${countsText(view, look.zone)}`]
    : ['bad', notLive];
  return lineOf([['title', name], state], width, paint);
}

/** Counts robots, pads, zones and offline members. The leader is omitted: few users need it. */
function countsText({ robots, pads, zones }: SwarmView, zone: string | null): string {
  const inZone = <One extends MemberView>(all: Readonly<Record<string, One>>) =>
    Object.values(all).filter((one) => zone === null || one.zone === zone);
  const members = [...inZone(robots), ...inZone(pads)];
  const silent = members.filter(({ online, looked }) => online === false && !looked).length;
  const count = Object.keys(zones).length;
  return [
    plural(inZone(robots).length, 'robot'),
    plural(inZone(pads).filter(({ corridor }) => !corridor).length, 'pad'),
    ...(zone === null && count > 1 ? [plural(count, 'zone')] : []),
    ...(silent > 0 ? [`${silent} silent`] : []),
  ].join(', ');
}

const SORT_LABELS: Readonly<Record<TopState['sort'], string>> = {
  queue: 'turn',
  name: 'name',
  battery: 'battery',
  phase: 'what they do',
};

interface Shown {
  readonly robots: number;
  readonly from: number;
  readonly shown: number;
}

function footLine(
  look: TopState,
  { robots, from, shown }: Shown,
  width: number,
  paint: Paint,
): string {
  if (look.typing) return truncate(`search: ${look.search}_`, width);
  const range =
    shown < robots ? `${from + 1} to ${from + shown} of ${robots} robots` : plural(robots, 'robot');
  const search = look.search === '' ? '' : ` with "${look.search}"`;
  const text = ` ${range}${search}, by ${SORT_LABELS[look.sort]}   q ends  s sorts  / searches  z zones  ? helps`;
  return paint('faint', truncate(text, width));
}

const HELP = [
  ' q, Ctrl-C     ends',
  ' arrows, PgUp, PgDn, Home, End   other robots',
  ' s             another order: by turn, name, battery, what they do',
  ' /             search in all words of a line; Enter keeps it, Esc ends it',
  ' z             another zone, and all',
  ' ? or h        this page; any key leaves it',
  '',
  ' TURN          the pad that it is on, or whose turn it is there: 1. is next',
  ' WAITED        since it asked for a pad',
  ' TURN IN       what it takes yet, by how long robots charged there lately',
  '               or why the robot cannot go: "p1 unreachable", "no majority"',
  ' CHARGES       how often it charged since this began',
  ' a grey robot  this is old; nothing newer has come yet',
];

/** The keys of `roost top`, and what its columns mean. */
function helpLines({ width, height }: Size, paint: Paint): string[] {
  const lines = HELP.map((line) => truncate(line, width));
  return [paint('title', truncate(' roost top', width)), '', ...lines].slice(0, height);
}

/** The robots that match the search and the zone, in the selected order. */
function visibleRobots(view: SwarmView, look: TopState): RobotView[] {
  const wanted = look.search.toLowerCase();
  return Object.values(view.robots)
    .filter(({ zone }) => look.zone === null || zone === look.zone)
    .filter(({ id, phase, zone }) =>
      `${id} ${phaseLabel(phase)} ${zone ?? ''}`.toLowerCase().includes(wanted),
    )
    .sort((a, b) => compare(look.sort, a, b) || compareIds(a.id, b.id));
}

function compare(sort: Sort, a: RobotView, b: RobotView): number {
  switch (sort) {
    case 'name':
      return 0;
    case 'battery':
      return (a.battery ?? 101) - (b.battery ?? 101);
    case 'phase':
      return (a.phase ?? '~').localeCompare(b.phase ?? '~');
    case 'queue':
      return turn(a) - turn(b);
  }
}

/** Sort key: robots on a pad, then waiting robots in queue order, then the rest. */
function turn({ pad, wait }: RobotView): number {
  if (pad !== null) return 0;
  if (wait === null) return Number.MAX_SAFE_INTEGER;
  return wait.place ?? Number.MAX_SAFE_INTEGER - 1;
}
