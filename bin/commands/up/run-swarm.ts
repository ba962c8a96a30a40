/** Members on this machine and their swarm on the screen, or a line whenever somebody comes or goes, until the end. */

import { fileURLToPath } from 'node:url';
import type { SwarmConfig } from '../../../firmware/config/swarm-config.ts';
import { clockAlarm } from '../../../firmware/platform/alarm.ts';
import { monotonicClock } from '../../../firmware/platform/clock.ts';
import { watchSwarm } from '../../../monitor/host/watch-swarm.ts';
import { formatSeconds, plural } from '../../../src/runtime/format.ts';
import { type Launched, launcher } from '../../../tools/up/launch.ts';
import { Supervisor } from '../../../tools/up/supervisor.ts';
import { type Summary, Tally } from '../../../tools/up/tally.ts';
import { EXIT } from '../../errors.ts';
import { isTerminal } from '../../terminal/full-screen.ts';
import { say } from '../../terminal/say.ts';
import { TopScreen } from '../top/screen.ts';
import { plainLine, WaitLines } from './plain-lines.ts';

export interface SwarmRun {
  /** All zones of the swarm; they have telemetry. */
  readonly zones: readonly SwarmConfig[];
  readonly members: readonly Launched[];
  /** Folder for one file a member. */
  readonly logs: string;
  /** End after this time; without it, when somebody says so. */
  readonly forMs?: number | undefined;
  /** Nothing but the summary is printed. */
  readonly json?: boolean | undefined;
  /** Stands below the title of the screen. */
  readonly note?: string | undefined;
}

export interface SwarmEnd extends Summary {
  /** How often each member was started again. */
  readonly restarts: Readonly<Record<string, number>>;
}

const MAIN = fileURLToPath(new URL('../../member-main.ts', import.meta.url));
const REDRAW_MS = 200;
/** So long the newest trouble stands on the screen. */
const NEWS_MS = 30_000;
/** Of all news that came while there was a screen, so many are told afterwards. */
const MOST_NEWS = 20;

/** Resolves when all members are gone. */
export async function runSwarm(run: SwarmRun): Promise<SwarmEnd> {
  const { zones, members, json = false, note } = run;
  const isDrawn = !json && isTerminal();
  const { stdin, stdout } = process;
  const ended = Promise.withResolvers<void>();
  const onEnd = () => ended.resolve();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, onEnd);
  if (isDrawn) {
    // A terminal that was closed ends the swarm in order, and not this process at once.
    stdout.removeAllListeners('error').on('error', onEnd);
    stdin.on('error', onEnd);
  }
  // Not setTimeout, which fires immediately for more than 24 days.
  const clock = monotonicClock();
  if (run.forMs !== undefined) clockAlarm(clock, onEnd).set(clock.nowMs() + run.forMs);

  const robots = members.filter(({ role }) => role === 'robot').map(({ id }) => id);
  const tally = new Tally(zones, robots);
  const watch = watchSwarm(zones, 'up', {
    onEvent(event) {
      tally.event(event);
      if (isDrawn || json) return;
      const line = plainLine(event, watch.view().pads[String(event.pad)]);
      if (line !== null) stdout.write(line);
    },
  });
  const news: string[] = [];
  let newsAtMs = Number.NEGATIVE_INFINITY;
  const tell = (text: string): void => {
    if (!isDrawn) say(text);
    news.push(text);
    newsAtMs = performance.now();
  };
  const startedMs = performance.now();
  const launch = launcher(MAIN, run.logs, members);
  const supervisor = new Supervisor({ members, launch, tell, onAllGone: onEnd });
  const screen = isDrawn
    ? new TopScreen({
        ...{ stdin, stdout, onEnd, view: watch.view },
        note: () => (performance.now() - newsAtMs < NEWS_MS ? news.at(-1) : note),
      })
    : null;
  const waitLines = new WaitLines();
  const redraw = setInterval(() => {
    if (screen) screen.draw();
    else if (!json) for (const line of waitLines.take(watch.view())) stdout.write(line);
  }, REDRAW_MS);

  await ended.promise;
  clearInterval(redraw);
  screen?.close();
  if (isDrawn) for (const text of news.slice(-MOST_NEWS)) say(text);
  const summary = tally.summary((performance.now() - startedMs) / 1000);
  say('stopping; robots leave their pads first (Ctrl-C stops them at once)');
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => supervisor.hurry());
  await supervisor.stop();
  await watch.link.close();
  return { ...summary, restarts: Object.fromEntries(supervisor.restarts) };
}

/** Prints how it was, and ends this process. `more` stands in the JSON alone. */
export function endWith(end: SwarmEnd, json = false, more: object = {}): never {
  process.stdout.write(
    json ? `${JSON.stringify({ schemaVersion: 1, ...end, ...more })}\n` : `\n${summaryText(end)}`,
  );
  process.exit(end.overlaps ? EXIT.promise : EXIT.done);
}

function summaryText(summary: Summary): string {
  const counts = Object.values(summary.entriesByRobot);
  const share = counts.length > 1 ? ` (${Math.min(...counts)} to ${Math.max(...counts)} each)` : '';
  const wait =
    summary.waitP50Ms === null
      ? ''
      : `\nwaiting: ${formatSeconds(summary.waitP50Ms, 1)} in the median, ` +
        `${formatSeconds(summary.waitMaxMs!, 1)} at most`;
  const verdict =
    summary.overlaps === null
      ? ''
      : summary.overlaps === 0
        ? 'never two robots on the pad at once; '
        : `BROKEN: two robots on the pad at once, ${summary.overlaps} times; `;
  return (
    `${summary.seconds} s: ${plural(summary.entries, 'charge')}` +
    `${share}${wait}\n` +
    `${verdict}${summary.leaders} elections won, ${summary.tokens} tokens minted\n`
  );
}
