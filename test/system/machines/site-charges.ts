/** Judges charging by the simulated batteries on a site's boards, without a broker or a monitor. */

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { poll } from './poll.ts';
import type { BoardId, Site } from './site.ts';

type Fleet = Pick<Site, 'append' | 'dataFolder'>;

/** One stay on the dock. The boards share this machine's clock. */
interface Visit {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly gainedPercent: number;
}

const RECORDER = `

import json, os, pathlib

_data = pathlib.Path(os.environ["ROOST_DATA"])
_simulate, _arrival = _advance, None


def _advance():
    global _arrival, charge
    with lock:
        before = charge
        _simulate()
        if at == 1.0 and _arrival is None:
            _arrival = (time.time() * 1000, charge, (_data / "slow").exists())
            if _arrival[2]:
                (_data / "staying").touch()
        elif at == 1.0 and _arrival[2]:
            charge = before + (charge - before) / 100
        elif at < 1.0 and _arrival:
            visit = dict(fromMs=_arrival[0], untilMs=time.time() * 1000, gainedPercent=charge - _arrival[1])
            with open(_data / "visits", "a") as file:
                file.write(json.dumps(visit) + "\\n")
            _arrival = None
`;

/** Makes the sample motors.py record each visit to the dock. */
export function recordCharges(site: Fleet): void {
  site.append('motors.py', RECORDER);
}

function dataFile(site: Fleet, id: BoardId, name: string): string {
  return join(site.dataFolder(id), name);
}

export function visitsOf(site: Fleet, id: BoardId): Visit[] {
  const file = dataFile(site, id, 'visits');
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return lines.slice(0, -1).map((line) => JSON.parse(line));
}

/** Waits until each robot has charged again, and checks that they have never shared the dock. */
export async function expectTurns(site: Fleet, ...robots: BoardId[]): Promise<void> {
  const sinceMs = Date.now();
  for (const id of robots) {
    await poll(`${id} charges`, () =>
      visitsOf(site, id).some(
        ({ fromMs, gainedPercent }) => fromMs > sinceMs && gainedPercent > 20,
      ),
    );
  }
  const visits = robots.flatMap((id) => visitsOf(site, id)).sort((a, b) => a.fromMs - b.fromMs);
  expect(visits.slice(1).filter(({ fromMs }, index) => fromMs < visits[index]!.untilMs)).toEqual(
    [],
  );
}

/** Waits until the robot has begun a charge that takes minutes instead of seconds. */
export async function beginSlowCharge(site: Fleet, id: BoardId): Promise<void> {
  writeFileSync(dataFile(site, id, 'slow'), '');
  await poll(`${id} docks`, () => existsSync(dataFile(site, id, 'staying')));
  for (const name of ['slow', 'staying']) rmSync(dataFile(site, id, name));
}
