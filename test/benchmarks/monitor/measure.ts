/**
 * Plays a recording to the real `roost monitor --metrics`, with one open page and a Prometheus
 * scrape every 10 s. A full history does not grow, so a second monitor with an empty one measures
 * the growth.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { get as httpGet, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectAsync } from 'mqtt';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { until } from '../../support/until.ts';
import { cpuMs, progress } from '../contenders.ts';
import { type Figure, figure } from '../figures.ts';
import { type Recording, ROOST } from './record.ts';
import { Replay } from './replay.ts';
import { writeSwarm, ZONES } from './zones.ts';

const WARM_UP_MS = 10_000;
const RUN_MS = 20_000;
const RUNS = 3;
export const PLAY_MS = WARM_UP_MS + RUNS * RUN_MS;
const SCRAPE_EVERY_MS = 10_000;
const START_TIMEOUT_MS = 120_000;
/** The monitor's counts are updated once a second, and a gap counts as a loss after three. */
const SETTLE_MS = 4500;
const HOUR_MS = 3_600_000;

interface Monitor {
  readonly url: string;
  readonly pid: number;
}

/** Totals since the start. */
type Reading = Readonly<
  Record<
    keyof Replay['sent'] | 'messages' | 'bytes' | 'pageBytes' | 'historyBytes' | 'cpuMs' | 'atMs',
    number
  >
>;

export async function measureMonitor(
  recording: Recording,
  folder: string,
  fullHistory: string,
): Promise<Figure[]> {
  const broker = await startMosquitto();
  const client = await connectAsync(broker.url, { reconnectPeriod: 0 });
  try {
    const { path, zones } = writeSwarm(folder, broker.url, ZONES);
    const replay = new Replay(recording, client, zones, PLAY_MS);
    await replay.retain();
    return await withMonitor(path, join(folder, 'empty.sqlite'), (growing) =>
      withMonitor(path, fullHistory, (measured) => measure(measured, growing, replay)),
    );
  } finally {
    await client.endAsync(true);
    await broker.dispose();
  }
}

async function withMonitor<Result>(
  swarmFile: string,
  history: string,
  use: (monitor: Monitor) => Promise<Result>,
): Promise<Result> {
  const argv = ['monitor', '-c', swarmFile, '--http', '0', '--metrics', '--history', history];
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', ROOST, ...argv], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const exited = once(child, 'exit');
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => {
    log += chunk.toString();
  });
  const urlOf = () => /monitor: (http:\S+)/.exec(log)?.[1];
  const isReady = () => {
    if (child.exitCode !== null) throw new Error(`the monitor exited: ${log}`);
    return urlOf() !== undefined && log.includes('connected to the broker');
  };
  try {
    await until('the monitor is connected', isReady, START_TIMEOUT_MS);
    return await use({ url: urlOf()!, pid: child.pid! });
  } finally {
    child.kill('SIGTERM');
    await exited;
  }
}

async function measure(monitor: Monitor, growing: Monitor, replay: Replay): Promise<Figure[]> {
  await sleep(SETTLE_MS);
  const before = await viewOf(monitor);
  const fromMs = Date.now();
  const [readings] = await Promise.all([watch(monitor, growing, replay), replay.play()]);
  await sleep(SETTLE_MS);

  const peakBytes = peakResidentBytes(monitor.pid);
  const { hub, robots, pads, alarms, figures } = await viewOf(monitor);
  const trace = await get(monitor, `api/history/trace?from=${fromMs}&to=${Date.now()}`);
  const storedEvents = trace.split('\n').length - 1;
  const received = hub.messages - before.hub.messages;
  const rate = (key: keyof Reading, perMs: number) =>
    readings.slice(1).map((reading, run) => {
      const previous = readings[run]!;
      return (perMs * (reading[key] - previous[key])) / (reading.atMs - previous.atMs);
    });
  const count = (name: string, value: number) => figure(name, '', [value]);
  return [
    figure('messages', '/s', rate('messages', 1000)),
    figure('messages, states', '/s', rate('state', 1000)),
    figure('messages, events', '/s', rate('event', 1000)),
    figure('messages, radio frames', '/s', rate('frame', 1000)),
    figure('payloads', 'kB/s', rate('bytes', 1)),
    figure('CPU use', '%', rate('cpuMs', 100)),
    figure('peak memory', 'MB', [peakBytes / 1e6]),
    figure('traffic to the web page', 'kB/s', rate('pageBytes', 1)),
    figure('growth of an empty history', 'MB/h', rate('historyBytes', HOUR_MS / 1e6)),
    count('messages sent', sum(replay.sent)),
    count('messages sent and not received', sum(replay.sent) - received),
    count('events sent and not in the history', replay.sent.event - storedEvents),
    count('events that the monitor counts as lost', hub.lost!),
    count('messages rejected', sum(hub.dropped)),
    count('robots online', Object.values(robots).filter(({ online }) => online).length),
    count('robots waiting', Object.values(robots).filter(({ wait }) => wait !== null).length),
    count('pads occupied', Object.values(pads).filter(({ occupant }) => occupant !== null).length),
    count(`hand-overs in ${PLAY_MS / 1000} s`, figures.entriesInAll),
    count('alarms', alarms.length),
  ];
}

/** Acts as the page and as Prometheus. Returns a reading from before and after each run. */
async function watch(monitor: Monitor, growing: Monitor, replay: Replay): Promise<Reading[]> {
  const page = await new Promise<IncomingMessage>((resolve, reject) =>
    httpGet(`${monitor.url}api/live`, resolve).on('error', reject),
  );
  let pageBytes = 0;
  page.on('error', () => {}); // reported below
  page.on('data', (data: Buffer) => {
    pageBytes += data.length;
  });
  const startMs = performance.now();
  const readings: Reading[] = [];
  for (let dueMs = SCRAPE_EVERY_MS; dueMs <= PLAY_MS; dueMs += SCRAPE_EVERY_MS) {
    await get(monitor, 'metrics');
    await sleep(Math.max(0, startMs + dueMs - performance.now()));
    if ((dueMs - WARM_UP_MS) % RUN_MS !== 0) continue;
    readings.push({
      ...{ ...replay.sent, messages: sum(replay.sent), bytes: replay.sentBytes, pageBytes },
      ...{ cpuMs: cpuMs(monitor.pid), atMs: performance.now() },
      historyBytes: (await viewOf(growing)).hub.historyBytes!,
    });
    progress(`monitor: played ${dueMs / 1000} of ${PLAY_MS / 1000} s`);
  }
  if (page.destroyed) throw new Error('the monitor disconnected the page');
  page.destroy();
  return readings;
}

async function get({ url }: Monitor, path: string): Promise<string> {
  const response = await fetch(`${url}${path}`);
  const text = await response.text();
  if (!response.ok) throw new Error(`GET /${path}: ${response.status} ${text}`);
  return text;
}

async function viewOf(monitor: Monitor): Promise<SwarmView> {
  return JSON.parse(await get(monitor, 'api/state'));
}

function sum(counts: Readonly<Record<string, number>>): number {
  return Object.values(counts).reduce((total, count) => total + count, 0);
}

/** Since the process started. */
function peakResidentBytes(pid: number): number {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  return 1024 * Number(/VmHWM:\s+(\d+) kB/.exec(status)?.[1]);
}
