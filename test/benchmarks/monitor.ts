/**
 * Measures the real `roost monitor` with 2,000 robots and 500 pads in 100 zones, in three steps:
 *
 * 1. Record one zone of real member processes (monitor/record.ts).
 * 2. Meanwhile, fill a history of the default size with 30 days of such a swarm.
 * 3. Play the recording as 100 zones through Mosquitto to a monitor on that full history.
 */

import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, rmSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { FilledHistory } from '../monitor/history/fill.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';
import { measureMonitor, PLAY_MS } from './monitor/measure.ts';
import { recordZone } from './monitor/record.ts';
import { STAGGER_MS } from './monitor/replay.ts';
import { ROBOTS_PER_ZONE, ZONES } from './monitor/zones.ts';

const ROBOTS = ROBOTS_PER_ZONE * ZONES.length;
const DAYS = 30;
const RAM_DISK = '/dev/shm';
/** The default of `--max-mb`. */
const DEFAULT_MAX_MB = 512;

export async function monitor(): Promise<Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-monitor-'));
  // Waiting for a disk would double the time of the fill. The monitor gets a copy on disk.
  const inMemory = mkdtempSync(join(hasRoom(RAM_DISK) ? RAM_DISK : folder, 'roost-history-'));
  const path = join(inMemory, 'full.sqlite');
  const maxBytes = DEFAULT_MAX_MB * 2 ** 20;
  const filler = new Worker(join(import.meta.dirname, 'monitor/fill-worker.ts'), {
    workerData: { path, robots: ROBOTS, days: DAYS, maxBytes, endMs: Date.now() },
  });
  try {
    const [recording, [filled]] = await Promise.all([
      recordZone(PLAY_MS + STAGGER_MS, PLAY_MS),
      once(filler, 'message').finally(() => progress('monitor: finished filling the history')),
    ]);
    const onDisk = join(folder, 'full.sqlite');
    copyFileSync(path, onDisk);
    const figures = [...(await measureMonitor(recording, folder, onDisk)), ...fillFigures(filled)];
    return figures.map((one) => ({ ...one, name: `monitor, ${ROBOTS} robots: ${one.name}` }));
  } finally {
    await filler.terminate();
    for (const each of [inMemory, folder]) rmSync(each, { recursive: true, force: true });
  }
}

/** A container's RAM disk is often only 64 MB. */
function hasRoom(folder: string): boolean {
  if (!existsSync(folder)) return false;
  const { bavail, bsize } = statfsSync(folder);
  return bavail * bsize > 2 * DEFAULT_MAX_MB * 2 ** 20;
}

function fillFigures({ written, kept, peakBytes }: FilledHistory): Figure[] {
  const name = `${DAYS} days of history`;
  return [
    figure(`${name}, charges written`, '', [written.charges]),
    figure(`${name}, charges kept`, '', [kept.charges]),
    figure(`${name}, alarms written`, '', [written.alarms]),
    figure(`${name}, alarms kept`, '', [kept.alarms]),
    figure(`${name}, peak size on disk`, 'MiB', [peakBytes / 2 ** 20]),
  ];
}
