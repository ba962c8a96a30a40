/**
 * Merges live events into the monitor's last timeline response.
 *
 * This only bridges the seconds until the next response replaces everything, so it draws what an
 * event states directly and infers nothing. An event may appear both live and in the response.
 */
import type { AlarmView } from '../../view/view.ts';
import type {
  HistoryAlarm,
  HistoryEvent,
  HistoryMark,
  HistoryStay,
  TimelineAnswer,
} from '../../view/wire.ts';

export function withEvents(
  answer: TimelineAnswer,
  events: readonly HistoryEvent[],
): TimelineAnswer {
  const stays = [...answer.stays];
  /** Indices into `stays`, by robot. */
  const ofRobot = Map.groupBy(stays.keys(), (index) => stays[index]!.robot);
  const marks = [...answer.marks];
  const known = new Set(marks.map(keyOf));
  for (const event of events) {
    const indices = ofRobot.get(event.from) ?? [];
    ofRobot.set(event.from, indices);
    if (event.event === 'enter') openStay(stays, indices, event);
    else if (event.event === 'exit' || event.event === 'stop') closeStays(stays, indices, event);
    const mark = markOf(event);
    if (mark === null || known.has(keyOf(mark))) continue;
    known.add(keyOf(mark));
    marks.push(mark);
  }
  return { ...answer, stays, marks };
}

function openStay(stays: HistoryStay[], indices: number[], event: HistoryEvent): void {
  const { atMs, from, pad, what } = event;
  if (pad === null) return;
  const open = indices.some((index) => {
    const stay = stays[index]!;
    return stay.pad === pad && (stay.untilMs ?? atMs) >= atMs;
  });
  if (open) return;
  indices.push(stays.length);
  stays.push({ pad, robot: from, fromMs: atMs, untilMs: null, fence: fenceIn(what) });
}

/** An `exit` closes the stay on its pad, and a `stop` closes all of the robot's stays. */
function closeStays(stays: HistoryStay[], indices: readonly number[], event: HistoryEvent): void {
  const { atMs, pad } = event;
  for (const index of indices) {
    const stay = stays[index]!;
    if (stay.untilMs !== null || stay.fromMs > atMs) continue;
    if (pad === null || stay.pad === pad) stays[index] = { ...stay, untilMs: atMs };
  }
}

/** Adds active alarms that the monitor has not yet written to its history. */
export function withAlarms(
  alarms: readonly HistoryAlarm[],
  live: readonly AlarmView[],
): readonly HistoryAlarm[] {
  // While the broker is away, the view keeps alarms whose end the history calls unknown.
  const isOpen = ({ id, sinceMs, untilMs }: HistoryAlarm) =>
    untilMs === null || live.some((one) => one.id === id && one.sinceMs === sinceMs);
  const open = new Set(alarms.filter(isOpen).map(({ id }) => id));
  return [
    ...alarms,
    ...live.filter(({ id }) => !open.has(id)).map((alarm) => ({ ...alarm, untilMs: null })),
  ];
}

/** Null for events that have no timeline mark. */
function markOf({ atMs, from, event, pad, what }: HistoryEvent): HistoryMark | null {
  const epoch = typeof what.epoch === 'number' ? what.epoch : null;
  const base = { atMs, from, pad, epoch };
  if (event === 'election')
    return { ...base, what: 'election', text: `${from} starts an election` };
  if (event === 'leader') {
    // Every member reports the new leader. Only the leader's own report becomes a mark.
    if (what.leader !== from) return null;
    return { ...base, what: 'leader', text: `${from} becomes the leader` };
  }
  if (event === 'mint') {
    const why = typeof what.reason === 'string' ? `: ${what.reason}` : '';
    return { ...base, what: 'mint', text: `${from} issues a new token${why}` };
  }
  if (event === 'body' && what.phase === 'fault' && !what.isStarting)
    return { ...base, what: 'fault', text: `${from} has a fault` };
  return null;
}

/** Omits the text, which the monitor words differently. */
function keyOf({ what, from, atMs }: HistoryMark): string {
  return `${what} ${atMs} ${from}`;
}

function fenceIn({ fence }: HistoryEvent['what']): readonly [number, number] | null {
  if (!Array.isArray(fence) || fence.length !== 2) return null;
  const [epoch, counter] = fence as unknown[];
  return typeof epoch === 'number' && typeof counter === 'number' ? [epoch, counter] : null;
}
