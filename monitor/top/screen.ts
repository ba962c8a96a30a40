/**
 * Renders the swarm as lines of text for a terminal of any size: alarms, then pads with their
 * queues, then as many robots as fit. On a small screen the robot list scrolls, and alarms keep
 * their space.
 */

import { type AlarmGroup, groupAlarms } from '../view/alarm-groups.ts';
import { blockers } from '../view/blockers.ts';
import { compareIds, formatWholeSeconds, phaseLabel, plural } from '../view/format.ts';
import { isPassive } from '../view/guards.ts';
import { isRemoved, namesOf } from '../view/members.ts';
import { outageOf } from '../view/outage.ts';
import { outdatedMembers } from '../view/outdated.ts';
import type { AlarmView, MemberView, PadView, RobotView, SwarmView } from '../view/view.ts';
import {
  lineOf,
  nameCell,
  type Paint,
  type Part,
  padEnd,
  type RowFrame,
  type Size,
  truncate,
  widthOf,
} from './fit.ts';
import { headLine, robotLine, softwareParts, statusLabel } from './robot-lines.ts';
import type { Sort, TopState } from './state.ts';

export interface Screen {
  readonly lines: readonly string[];
  /** The number of robots that match the search, and how many fit on a page. */
  readonly robots: number;
  readonly page: number;
}

/** Maximum shares of the screen height for alarms and pads. Robots get the rest. */
const ALARM_SHARE = 1 / 3;
const PAD_SHARE = 0.4;
const MIN_NAME_CELLS = 5;
const MIN_PAD_CELLS = 6;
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
  const row = { view, nowMs: view.atMs, width, nameOf: namesOf(view) };
  const zonePads = Object.values(view.pads).filter(
    ({ zone, corridor }) => !corridor && inZone(zone),
  );
  const padFrame = { ...row, nameCells: nameCellsOf(zonePads, MIN_PAD_CELLS) };
  const padRoom = Math.max(1, Math.floor(height * PAD_SHARE));
  // If pads are omitted, the last line says how many.
  const listed = zonePads.length <= padRoom ? zonePads : zonePads.slice(0, padRoom - 1);
  const pads = listed.map((pad) => padLine(pad, padFrame, paint));
  const rest = zonePads.length - listed.length;
  if (rest > 0) pads.push(paint('faint', truncate(`  and ${rest} more pads`, width)));
  const outage = view.broker.up && outageOf(view, look.zone);
  const notes = [
    ...(outage ? [paint('bad', truncate(` ${outage}`, width))] : []),
    ...(note ? [paint('plain', truncate(` ${note}`, width))] : []),
  ];
  // Alarms also get the lines that the robots do not need. Three are the title, header and footer.
  const unused = height - 3 - notes.length - pads.length - robots.length;
  const room = Math.max(1, Math.floor(height * ALARM_SHARE), unused);
  const inView = view.alarms.filter(({ zone }) => zone === null || inZone(zone));
  const alarms = alarmLines(inView, view, { width, height: room }).map(([tone, text]) =>
    paint(tone, truncate(text, width)),
  );
  const above = [titleLine(view, look, width, paint), ...notes, ...alarms, ...pads];
  const page = Math.max(1, height - above.length - 2);
  const scroll = Math.max(0, Math.min(look.scroll, robots.length - page));
  const robotFrame = {
    ...row,
    nameCells: nameCellsOf(robots, MIN_NAME_CELLS),
    padCells: '#1 for '.length + nameCellsOf(zonePads, 2),
  };
  const shown = robots.slice(scroll, scroll + page);
  const rows = shown.map((robot) => robotLine(robot, robotFrame, paint));
  const blank = Array.from({ length: page - rows.length }, () => '');
  const lines = [...above, headLine(robotFrame, paint), ...rows, ...blank];
  const count = plural(robots.length, 'robot');
  const range =
    rows.length < robots.length
      ? `${scroll + 1} to ${scroll + rows.length} of ${robots.length} robots`
      : count;
  lines.push(footLine(look, range, width, paint));
  return { lines: lines.slice(0, height), robots: robots.length, page };
}

function nameCellsOf(members: readonly MemberView[], min: number): number {
  return Math.min(
    MAX_NAME_CELLS,
    Math.max(min, ...members.map(({ id, name = id }) => widthOf(name))),
  );
}

function titleLine(view: SwarmView, look: TopState, width: number, paint: Paint): string {
  const { atMs, broker, swarm } = view;
  const name = ` roost ${swarm}${look.zone === null ? '' : `, zone ${look.zone}`}  `;
  const notLive = `NOT LIVE for ${formatWholeSeconds(atMs - broker.sinceMs)}: ${broker.reason ?? 'connecting to the broker'}`;
  const state: Part = broker.up
    ? ['plain', `live   ${countsText(view, look.zone)}`]
    : ['bad', notLive];
  return lineOf([['title', name], state], width, paint);
}

/** Counts robots, pads, zones and offline members. The leader is omitted: few users need it. */
function countsText(view: SwarmView, zone: string | null): string {
  const { robots, pads, zones } = view;
  const inZone = <One extends RobotView | PadView>(all: Readonly<Record<string, One>>) =>
    Object.values(all).filter((one) => !isRemoved(one) && (zone === null || one.zone === zone));
  const members = [...inZone(robots), ...inZone(pads)];
  const offline = members.filter(
    (one) => one.online === false && !one.unknown && !one.looked,
  ).length;
  const unknown = members.filter((one) => one.unknown && !one.looked).length;
  const outdated = members.filter(({ id }) => outdatedMembers(view).has(id)).length;
  const count = Object.keys(zones).length;
  return [
    plural(inZone(robots).length, 'robot'),
    plural(inZone(pads).filter(({ corridor }) => !corridor).length, 'pad'),
    ...(zone === null && count > 1 ? [plural(count, 'zone')] : []),
    ...(offline > 0 ? [`${offline} offline`] : []),
    ...(unknown > 0 ? [`${unknown} unknown`] : []),
    ...(outdated > 0 ? [`${outdated} outdated`] : []),
  ].join(', ');
}

function footLine(look: TopState, range: string, width: number, paint: Paint): string {
  if (look.typing) return truncate(`search: ${look.search}_`, width);
  const search = look.search === '' ? '' : ` matching "${look.search}"`;
  const text = ` ${range}${search}, by ${look.sort === 'phase' ? 'status' : look.sort}   q quit  s sort  / search  z zone  ? help`;
  return paint('faint', truncate(text, width));
}

const HELP = [
  ' q, Ctrl-C     Quit',
  ' Arrows, PgUp, PgDn, Home, End   Scroll',
  ' s             Sort by queue, name, battery or status',
  ' /             Search by name, status or zone. Enter confirms, Esc clears',
  ' z             Show the next zone, or all zones',
  ' ? or h        Show this help. Any key closes it',
  '',
  ' PAD           The pad that the robot is on, or its queue position: #1 is next',
  ' WAITED        Time since the robot requested a pad',
  ' ETA           Estimated time until its turn, from recent charges at that pad,',
  '               or why it is delayed: "p1 unreachable", "no majority"',
  ' CHARGES       Charging sessions since roost top started',
  ' Outdated      The member has missed an update: run roost flash --all',
  ' Gray row      A retained state: no live message has arrived yet',
  ' No data       The broker lists the member as online, but its state is too old',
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
    .filter((robot) =>
      `${robot.id} ${robot.name ?? ''} ${statusLabel(robot)} ${robot.zone ?? ''}`
        .toLowerCase()
        .includes(wanted),
    )
    .sort((a, b) => ORDERS[look.sort](a, b) || compareIds(a.name ?? a.id, b.name ?? b.id));
}

const ORDERS: Readonly<Record<Sort, (a: RobotView, b: RobotView) => number>> = {
  name: () => 0,
  battery: (a, b) => (a.battery ?? 101) - (b.battery ?? 101),
  phase: (a, b) => (a.phase ?? '~').localeCompare(b.phase ?? '~'),
  queue: (a, b) => turn(a) - turn(b),
};

/** Sort key: robots on a pad, then waiting robots in queue order, then the rest. */
function turn({ pad, wait }: RobotView): number {
  if (pad !== null) return 0;
  if (wait === null) return Number.MAX_SAFE_INTEGER;
  return wait.place ?? Number.MAX_SAFE_INTEGER - 1;
}

const STATUS_CELLS = 18;

/** Formats one line per pad, with its occupant and its queue. */
function padLine(pad: PadView, frame: RowFrame, paint: Paint): string {
  const { id, fault, online } = pad;
  const [tone, status] = statusOf(pad, frame);
  const problem = online === false ? null : (fault ?? pad.alarms?.[0]?.text ?? null);
  return lineOf(
    [
      nameCell(id, frame),
      [tone, `${padEnd(status, STATUS_CELLS)} `],
      problem ? ['bad', problem] : ['waits', nextText(pad, frame)],
      ...softwareParts(pad, frame),
    ],
    frame.width,
    paint,
  );
}

function statusOf(pad: PadView, { view, nowMs, nameOf }: RowFrame): Part {
  const { occupant, lost, online, unknown, looked, guard, service, waking, fault, contact } = pad;
  if (pad.retired && !occupant) return ['faint', 'Retired'];
  if (unknown === 'gateway') return ['faint', 'Unknown'];
  if (unknown || online === false)
    return [looked ? 'faint' : 'bad', unknown ? 'No data' : 'Offline'];
  if (waking) return ['busy', 'Waking a robot'];
  if (lost.length > 0) return ['bad', `${lost.map(nameOf).join(', ')} (offline)`];
  if (occupant?.isSinceUnknown) return ['good', nameOf(occupant.robot)];
  if (occupant)
    return [
      'good',
      `${nameOf(occupant.robot)} for ${formatWholeSeconds(nowMs - occupant.sinceMs)}`,
    ];
  const blocker = blockers(view).get(pad.id);
  if (blocker?.isCertain) return ['bad', `Blocked by ${nameOf(blocker.robot)}`];
  if (blocker || pad.leftBehind !== undefined) return ['bad', 'May be occupied'];
  if (fault !== null) return ['bad', 'Fault'];
  if (pad.isStarting) return ['faint', 'Starting'];
  if (online === null && !isPassive({ guard })) return ['faint', 'Unknown'];
  if (service !== 'open') return ['faint', phaseLabel(service)];
  return contact ? ['waits', 'Occupied'] : ['faint', 'Free'];
}

function nextText({ queue }: PadView, { nameOf }: RowFrame): string {
  if (queue.length === 0) return '';
  const waiting = queue.map(
    ({ robot, expectedMs }) =>
      `${nameOf(robot)}${expectedMs === null ? '' : ` in ${formatWholeSeconds(expectedMs)}`}`,
  );
  return `Next: ${waiting.join(', ')}`;
}

const INDENT = '   ';

/** Each cause on one line, and beneath it as much detail as there is room for. */
function alarmLines(alarms: readonly AlarmView[], view: SwarmView, size: Size): Part[] {
  const { atMs: nowMs, omittedAlarms: omitted = 0 } = view;
  const { width, height: room } = size;
  const groups = groupAlarms(alarms);
  const fits = omitted === 0 && groups.length <= room;
  // The first cause is shown even if that leaves no line for the count of the others.
  const shown = fits ? groups : groups.slice(0, Math.max(1, room - 1));
  let spare = room - shown.length - (fits ? 0 : 1);
  const lines = shown.flatMap((group, at): Part[] => {
    const { severity, text, sinceMs, isSinceUnknown } = group.cause;
    const details = detailsOf(group, Math.ceil(spare / (shown.length - at)), width - INDENT.length);
    spare -= details.length;
    const mark = severity === 'critical' ? '!!' : ' !';
    const age = `${isSinceUnknown ? 'at least ' : ''}${formatWholeSeconds(nowMs - sinceMs)}`;
    return [
      ['bad', `${mark} ${text} (for ${age})`],
      ...details.map(([tone, detail]): Part => [tone, `${INDENT}${detail}`]),
    ];
  });
  const rest = groups
    .slice(shown.length)
    .reduce((sum, { consequences }) => sum + 1 + consequences.length, omitted);
  if (rest > 0) lines.push(['bad', `${INDENT}and ${plural(rest, 'more alarm')}`]);
  return lines.slice(0, room);
}

/** The consequences, then the fix. If they do not fit when wrapped, each gets one line. */
function detailsOf({ cause, consequences }: AlarmGroup, room: number, width: number): Part[] {
  if (room <= 0) return [];
  const effects: Part[] = [
    ...(cause.effects ?? []).map((effect): Part => ['plain', `- ${effect}`]),
    ...consequences.map(({ text }): Part => ['waits', `- ${text}`]),
  ];
  const fix: Part = ['faint', cause.mend];
  const wrapped = [...effects, fix].flatMap(([tone, text]) =>
    wrap(text, width).map((line): Part => [tone, line]),
  );
  if (wrapped.length <= room) return wrapped;
  if (effects.length < room) return [...effects, fix];
  if (room === 1) return [fix];
  const kept = effects.slice(0, room - 2);
  const count = plural(
    effects.length - kept.length,
    kept.length > 0 ? 'more consequence' : 'consequence',
  );
  return [...kept, ['plain', `- ${count}`], fix];
}

function wrap(text: string, width: number): string[] {
  const hanging = text.startsWith('- ') ? '  ' : '';
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last === undefined) lines.push(word);
    else if (widthOf(last) + 1 + widthOf(word) <= width)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(`${hanging}${word}`);
  }
  return lines;
}
