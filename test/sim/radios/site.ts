/** A swarm of `roost init` on a serial radio, as `roost sim -c` runs it. */

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { CALM } from '../../../sim/air/impairments.ts';
import type { TimedEvent } from '../../../sim/faults/faults.ts';
import { HistoryRecorder } from '../../../sim/history/index.ts';
import { Run } from '../../../sim/run/index.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { Observer } from '../../../sim/world/observer.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';
import { frameAirMs } from '../../../src/radio/profile.ts';
import { planOf } from '../../../tools/sim/plan.ts';
import { roostHere } from '../../bin/roost-here.ts';

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;

export interface SiteOptions {
  /** A module, or `mqtt`. */
  readonly radio: string;
  readonly robots: number;
  readonly pads?: number;
  /** Further keys of `radio.serial`. */
  readonly settings?: string | undefined;
  readonly guard?: string;
}

export async function radioSite(scratch: string, options: SiteOptions) {
  const { radio, robots, pads = 1, settings, guard = 'controller' } = options;
  const cwd = mkdtempSync(join(scratch, 'site-'));
  const init = `init --swarm yard --board typescript --radio ${radio} --robots ${robots} --pads ${pads} --guard ${guard}`;
  await roostHere([...init.split(' '), '--broker', 'mqtt://127.0.0.1:1883'], { cwd });
  const file = join(cwd, 'swarm.yaml');
  const text = readFileSync(file, 'utf8');
  if (settings) writeFileSync(file, text.replace(/path: \/dev\/\w+/, `$&, ${settings}`));
  return {
    cwd,
    config: loadSwarm(file),
    scenario: (flags: Parameters<typeof planOf>[1]): Scenario =>
      planOf(file, { ...(radio === 'mqtt' && { radio: 'wifi' }), ...flags }, () => {}).scenario,
  };
}

export function losing(loss: number): TimedEvent {
  return { do: 'weather', atMs: 0, weather: { ...CALM, loss }, forMs: null };
}

/** About every three hours, each robot is out of range for two to ten minutes. */
export function outings({ robots, seed, forMs }: Scenario): TimedEvent[] {
  return Array.from({ length: robots }, (_, index) => `r${index + 1}`).flatMap((id) => {
    const random = new RandomStream(seed, `outings of ${id}`);
    const events: TimedEvent[] = [];
    for (let atMs = random.between(1, 5) * HOUR_MS; atMs < forMs - HOUR_MS;) {
      events.push({ do: 'partition', side: [id], atMs, forMs: random.between(2, 10) * MINUTE_MS });
      atMs += random.between(1, 5) * HOUR_MS;
    }
    return events;
  });
}

/**
 * No person follows an alarm, and the docks have no sensors. `busiestShare` is the largest share of
 * any hour that a member transmits.
 */
export function play(
  scenario: Scenario,
  events: readonly TimedEvent[],
  observe: (swarm: Swarm) => readonly Observer[] = () => [],
) {
  const away: TimedEvent = { do: 'ignore-alarms', atMs: 0, forMs: null };
  const script = [away, ...events].sort((a, b) => a.atMs - b.atMs);
  let history!: HistoryRecorder;
  const run = new Run(
    { ...scenario, padSensors: false, padRelays: false, script },
    {
      crypto: nodeCrypto,
      observe(swarm) {
        history = new HistoryRecorder(swarm, scenario.forMs);
        return [history, ...observe(swarm)];
      },
    },
  );
  const meter = airMeter(run.zones[0]!.swarm);
  run.advance();
  const { robots } = history.end();
  const workedMs = robots.reduce((sum, { workedMs }) => sum + workedMs, 0);
  return {
    ...run.result(),
    robots,
    atWork: workedMs / robots.length / run.nowMs,
    busiestShare: meter.busiestMs / HOUR_MS,
  };
}

/** Sums what each member hands to its module, over every hour that ends with a frame. */
function airMeter({ air, options: { radio }, schedule }: Swarm) {
  const meter = { busiestMs: 0 };
  if (radio.medium !== 'shared') return meter;
  const stations: { sumMs: number; frames: [atMs: number, airMs: number][] }[] = [];
  const send = air.send.bind(air);
  air.send = (from, bytes) => {
    const station = stations[from] ?? { sumMs: 0, frames: [] };
    stations[from] = station;
    station.frames.push([schedule.nowMs, frameAirMs(radio, bytes.length)]);
    station.sumMs += station.frames.at(-1)![1];
    while (station.frames[0]![0] < schedule.nowMs - HOUR_MS)
      station.sumMs -= station.frames.shift()![1];
    meter.busiestMs = Math.max(meter.busiestMs, station.sumMs);
    return send(from, bytes);
  };
  return meter;
}
