/**
 * Measures the browser's CPU time for the monitor page while the monitor sends ten updates a second.
 * With 50 robots, every update changes all of them; with 2,000, each changes every three seconds.
 *
 * It reports the page's main thread (script, style, layout, paint) and the whole renderer process,
 * and the time to sort the robot table and to redraw a crowded timeline after a key press.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { orderRobots } from '../../monitor/page/swarm/robot-order.ts';
import type { RobotView } from '../../monitor/view/view.ts';
import { launchChromium } from '../support/browser.ts';
import { crowdedAround, crowdedTimeline } from '../support/fake-history.ts';
import { type FakeMonitor, openFakeMonitor } from '../support/fake-monitor.ts';
import { fakeSwarm } from '../support/fake-swarm.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const RUNS = 3;
const WARM_UP_MS = 3000;
const MEASURED_MS = 20_000;
const EVERY_MS = 100;

interface Load {
  readonly robots: number;
  readonly pads: number;
  readonly zones: number;
  /** Of all robots, at each turn. */
  readonly changing: number;
}

const LOADS: readonly Load[] = [
  { robots: 50, pads: 4, zones: 1, changing: 1 },
  { robots: 2000, pads: 120, zones: 40, changing: EVERY_MS / 3000 },
];

export async function page(): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const load of LOADS) {
    const threads: number[] = [];
    const processes: number[] = [];
    for (let run = 1; run <= RUNS; run += 1) {
      const { thread, process, deltas } = await measure(load);
      threads.push(thread);
      processes.push(process);
      const shares = `thread ${thread.toFixed(1)} %, process ${process.toFixed(1)} %`;
      progress(`page, ${load.robots} robots, ${run}/${RUNS}: ${shares}, ${deltas} updates`);
    }
    const name = `page, ${load.robots} robots: CPU use`;
    figures.push(figure(`${name}, main thread`, '%', threads));
    figures.push(figure(`${name}, whole process`, '%', processes));
  }
  figures.push(figure('page, 2000 robots: sort by ID', 'ms', sortTimesMs()));
  figures.push(
    figure('page, timeline of 5000 charging sessions: redraw', 'ms', await redrawTimesMs()),
  );
  return figures;
}

function sortTimesMs(): number[] {
  const view = fakeSwarm({ robots: 2000, pads: 120, zones: 40 });
  return Array.from({ length: RUNS }, () => {
    const startMs = performance.now();
    orderRobots(view, { zone: null, text: '', phase: null }, { by: 'id', descending: true });
    return performance.now() - startMs;
  });
}

/** From a key press to the next frame, for five keys that zoom and pan. */
async function redrawTimesMs(): Promise<number[]> {
  const monitor = await openFakeMonitor({
    view: fakeSwarm({ robots: 6 }),
    history: (url) => (url.pathname.endsWith('/around') ? crowdedAround : crowdedTimeline)(url),
  });
  const browser = await launchChromium();
  try {
    const tab = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    await tab.goto(`${monitor.url}#timeline?at=${Date.now() - 60_000}&window=50000`);
    await tab.locator('.v-many').waitFor();
    return await tab.evaluate<number[]>(`(async () => {
      const stage = document.querySelector('.v-stage');
      const timesMs = [];
      for (const key of ['+', '+', 'ArrowLeft', '-', '-']) {
        const startMs = performance.now();
        stage.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
        await new Promise((resolve) => requestAnimationFrame(resolve));
        timesMs.push(performance.now() - startMs);
      }
      return timesMs;
    })()`);
  } finally {
    await browser.close();
    await monitor.close();
  }
}

interface Measured {
  readonly thread: number;
  readonly process: number;
  readonly deltas: number;
}

async function measure(load: Load): Promise<Measured> {
  const monitor = await openFakeMonitor({ view: fakeSwarm(load) });
  const browser = await launchChromium();
  try {
    const context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
    const tab = await context.newPage();
    await tab.goto(monitor.url);
    await tab.locator('.live[data-up="yes"]').waitFor();
    const debug = await context.newCDPSession(tab);
    const system = await browser.newBrowserCDPSession();
    // Processor time, so that other work on the machine does not count.
    await debug.send('Performance.enable', { timeDomain: 'threadTicks' });
    const spent = async () => {
      const { metrics } = await debug.send('Performance.getMetrics');
      const { processInfo } = await system.send('SystemInfo.getProcessInfo');
      const renderers = processInfo.filter(({ type }) => type === 'renderer');
      return {
        atMs: performance.now(),
        thread: metrics.find(({ name }) => name === 'TaskDuration')!.value,
        process: renderers.reduce((sum, { cpuTime }) => sum + cpuTime, 0),
        deltas: changes.count(),
      };
    };
    const changes = keepChanging(monitor, load.changing);
    await sleep(WARM_UP_MS);
    const before = await spent();
    await sleep(MEASURED_MS);
    const after = await spent();
    changes.stop();
    const seconds = (after.atMs - before.atMs) / 1000;
    const deltas = after.deltas - before.deltas;
    if (deltas < 8 * seconds)
      throw new Error(
        `the page received only ${deltas} updates in ${seconds} s, too few to measure`,
      );
    return {
      thread: (100 * (after.thread - before.thread)) / seconds,
      process: (100 * (after.process - before.process)) / seconds,
      deltas,
    };
  } finally {
    await browser.close();
    await monitor.close();
  }
}

function keepChanging(monitor: FakeMonitor, share: number): { stop(): void; count(): number } {
  const ids = Object.keys(monitor.view.robots);
  const each = Math.ceil(ids.length * share);
  let at = 0;
  let count = 0;
  const timer = setInterval(() => {
    const robots: Record<string, RobotView> = {};
    for (let i = 0; i < each; i += 1) {
      const id = ids[(at + i) % ids.length]!;
      robots[id] = changed(monitor.view.robots[id]!, count + i);
    }
    at += each;
    count += 1;
    monitor.emit({ robots, figures: { ...monitor.view.figures, entriesInAll: count } });
  }, EVERY_MS);
  return { stop: () => clearInterval(timer), count: () => count };
}

/** What a robot's state brings: another level, another phase now and then, and that it was heard. */
function changed(robot: RobotView, turn: number): RobotView {
  const nowMs = Date.now();
  const phase =
    turn % 10 === 0 ? (robot.phase === 'working' ? 'approaching' : 'working') : robot.phase;
  const battery = 5 + ((Math.round(robot.battery ?? 50) + 1) % 95);
  return { ...robot, battery, phase, heardAtMs: nowMs };
}
