/**
 * Runs members on this machine until stopped, and shows their swarm on the screen or as plain
 * lines.
 */

import { fileURLToPath } from 'node:url';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { clockTimer, monotonicClock } from '../../firmware/index.ts';
import { watchSwarm } from '../../monitor/host/watch-swarm.ts';
import type { PadView, SwarmView } from '../../monitor/view/view.ts';
import { errorMessage, formatCount, formatDuration, plural } from '../../src/common/format.ts';
import { exitText, waitSentence } from '../../src/runtime/reason-text.ts';
import type { EventRecord } from '../../src/runtime/trace.ts';
import { EXIT, type ExitError, fail, onStopSignal } from '../cli/errors.ts';
import { isTerminal } from '../cli/full-screen.ts';
import { printJson, say, warn } from '../cli/say.ts';
import { TopScreen } from '../top/screen.ts';
import { type Launched, launcher, Supervisor } from './supervisor.ts';
import { type Summary, Tally } from './tally.ts';

interface SwarmRun {
  /** All zones of the swarm. They must have telemetry. */
  readonly zones: readonly SwarmConfig[];
  readonly members: readonly Launched[];
  /** The folder for one log file per member. */
  readonly logs: string;
  /** Stop after this time. Without it, run until interrupted. */
  readonly forMs?: number | undefined;
  /** Print only the summary. */
  readonly json?: boolean | undefined;
  /** Work that runs beside the members, and is abandoned when they stop. */
  readonly onStart?: (report: (text: string) => void, stop: () => void) => Promise<void>;
  /** Called at each redraw. */
  readonly onView?: ((view: SwarmView) => void) | undefined;
  /** Shown below the title of the screen. */
  readonly note?: string | undefined;
}

interface SwarmEnd extends Summary {
  /** How often each member was restarted. */
  readonly restarts: Readonly<Record<string, number>>;
}

/** What a command adds to the summary. */
export interface Epilogue {
  readonly fields?: object;
  readonly text?: string;
  readonly failure?: ExitError | null;
}

const MAIN = fileURLToPath(new URL('../../bin/member-main.ts', import.meta.url));
const REDRAW_MS = 200;
/** How long the latest notice stays on the screen. */
const NEWS_MS = 30_000;
/** How many of the latest notices are printed again after the screen closes. */
const MAX_NEWS = 20;

/** Resolves when all members have exited. */
export async function runSwarm(run: SwarmRun): Promise<SwarmEnd> {
  const { zones, members, json = false, note } = run;
  const isDrawn = !json && isTerminal();
  const { stdin, stdout } = process;
  const ended = Promise.withResolvers<void>();
  const onEnd = () => ended.resolve();
  onStopSignal(onEnd);
  if (isDrawn) {
    // A closed terminal stops the swarm gracefully instead of killing this process.
    stdout.removeAllListeners('error').on('error', onEnd);
    stdin.on('error', onEnd);
  }
  // Not setTimeout, which fires immediately for more than 24 days.
  const clock = monotonicClock();
  if (run.forMs !== undefined) clockTimer(clock, onEnd).set(clock.nowMs() + run.forMs);

  const robots = members.filter(({ role }) => role === 'robot').map(({ id }) => id);
  const tally = new Tally(zones, robots);
  let hasEvents = false;
  const watch = watchSwarm(zones, 'up', {
    onMeasurement(measurement) {
      if (measurement.of === 'wait') tally.admission(measurement);
    },
    onEvent(event) {
      hasEvents = true;
      tally.event(event);
      if (isDrawn || json) return;
      const line = plainLine(event, watch.view().pads[String(event.pad)]);
      if (line !== null) stdout.write(line);
    },
  });
  const news: string[] = [];
  let newsAtMs = Number.NEGATIVE_INFINITY;
  const report = (text: string): void => {
    if (!isDrawn) say(text);
    news.push(text);
    newsAtMs = performance.now();
  };
  const startedMs = performance.now();
  const launch = launcher(MAIN, run.logs, members);
  const supervisor = new Supervisor({ members, launch, report, onAllGone: onEnd });
  let isRunning = true;
  run
    .onStart?.((text) => isRunning && report(text), onEnd)
    .catch((error) => report(`warning: ${errorMessage(error)}`));
  const screen = isDrawn
    ? new TopScreen({
        stdin,
        stdout,
        onEnd,
        view: watch.view,
        note: () => (performance.now() - newsAtMs < NEWS_MS ? news.at(-1) : note),
      })
    : null;
  const waitLines = new WaitLines();
  const redraw = setInterval(() => {
    run.onView?.(watch.view());
    if (screen) screen.draw();
    else if (!json) for (const line of waitLines.take(watch.view())) stdout.write(line);
  }, REDRAW_MS);

  await ended.promise;
  isRunning = false;
  clearInterval(redraw);
  screen?.close();
  if (isDrawn) for (const text of news.slice(-MAX_NEWS)) say(text);
  const summary = tally.summary((performance.now() - startedMs) / 1000);
  const isBlind = !hasEvents && !watch.view().broker.up;
  if (isBlind) warn('no telemetry was received, so the summary is empty');
  const { robots: views } = watch.view();
  const exception = robots.some((id) => views[id]?.parkedBy)
    ? ', except parked robots that can stay docked'
    : '';
  say(
    `stopping after the robots have left their pads${exception} (press Ctrl-C to stop immediately)`,
  );
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => supervisor.hurry());
  await supervisor.stop();
  await watch.link.close();
  const overlaps = isBlind ? null : summary.overlaps;
  return { ...summary, overlaps, restarts: Object.fromEntries(supervisor.restarts) };
}

/** Prints the summary and exits. */
export function endWith(
  end: SwarmEnd,
  json = false,
  { fields, text = '', failure }: Epilogue = {},
): never {
  if (json) printJson({ schemaVersion: 1, ...end, ...fields });
  else process.stdout.write(`\n${summaryText(end)}${text}`);
  if (failure && !end.overlaps) fail(failure);
  process.exit(end.overlaps ? EXIT.promise : EXIT.done);
}

function summaryText(summary: Summary): string {
  const counts = Object.values(summary.entriesByRobot);
  const range = new Set([Math.min(...counts), Math.max(...counts)].map(formatCount));
  const share = counts.length > 1 ? ` (${[...range].join(' to ')} per robot)` : '';
  const wait =
    summary.waitP50Ms === null
      ? ''
      : `\nwait: median ${formatDuration(summary.waitP50Ms)}, ` +
        `maximum ${formatDuration(summary.waitMaxMs!)}`;
  const verdict =
    summary.overlaps === null
      ? ''
      : summary.overlaps === 0
        ? 'safety: no two robots had a turn on the same pad at the same time\n'
        : `SAFETY VIOLATION: two robots were on a pad at the same time (${plural(summary.overlaps, 'time')})\n`;
  const turns = `${plural(summary.entries, 'charging turn')} in ${formatDuration(1000 * summary.seconds)}`;
  return `${turns}${share}${wait}\n${verdict}`;
}

/**
 * The output of `roost up` without a terminal: a line for each arrival, departure and new reason to
 * wait.
 * `pad` is the pad's view after the event. Returns null for an event that is not printed.
 */
export function plainLine(record: EventRecord, pad: PadView | undefined): string | null {
  const message = messageOf(record);
  if (message === null) return null;
  const queue = (pad?.queue ?? []).map(({ robot }) => robot).filter((id) => id !== record.from);
  const next = record.event === 'enter' && queue.length > 0 ? `; next: ${queue.join(', ')}` : '';
  return lineOf(record.t, `${record.from} ${message}${next}`);
}

/**
 * Uses the view rather than events, because a robot's first events may precede its connection to
 * the broker.
 */
export class WaitLines {
  /** The pad and reason last printed for each robot. Queue positions follow from `next:`. */
  private readonly printed = new Map<string, string>();

  take({ robots, atMs }: SwarmView): string[] {
    const lines: string[] = [];
    for (const { id, waiting, stale } of Object.values(robots)) {
      const key = waiting && !stale ? `${waiting.pad} ${waiting.reason}` : '';
      if (waiting && key !== '' && key !== this.printed.get(id)) {
        lines.push(lineOf(atMs, `${id} is ${waitSentence(waiting)}`));
      }
      this.printed.set(id, key);
    }
    return lines;
  }
}

/** The time is local, as in `roost logs`. */
function lineOf(atMs: number, text: string): string {
  return `${new Date(atMs).toTimeString().slice(0, 8)}  ${text}\n`;
}

function messageOf({ event, reason, seconds }: EventRecord): string | null {
  switch (event) {
    case 'enter':
      return 'is cleared to charge';
    case 'exit':
      return reason === 'done'
        ? 'finished its turn'
        : `ended its turn: ${exitText(String(reason))}`;
    case 'wake':
      return seconds === 0
        ? 'stopped waking a robot with an empty battery'
        : 'is waking a robot with an empty battery';
    default:
      return null;
  }
}
