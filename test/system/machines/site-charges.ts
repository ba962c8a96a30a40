/** Judges charging by the simulated batteries on a site's boards, without a broker or a monitor. */

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { poll } from './poll.ts';
import type { BoardId, Site } from './site.ts';

type Fleet = Pick<Site, 'append' | 'dataFolder'>;

/** One stay on a dock. The boards share this machine's clock. */
interface Visit {
  readonly pad: string | null;
  readonly fromMs: number;
  readonly untilMs: number;
  readonly gainedPercent: number;
}

/** The stages that a test can prolong. An approach and a charge then take minutes. */
type Stage = 'approach' | 'charge' | 'work';

/** A stage is prolonged if its file `prolong-STAGE` exists at its start, until `in-STAGE` is deleted. */
const RECORDER = `

import json, os, pathlib

_data = pathlib.Path(os.environ["ROOST_DATA"])
_simulate, _drive_to, _real_switch, _arrival, _pad = _advance, drive_to, _switch, None, None


def _begin(stage):
    if (_data / f"prolong-{stage}").exists():
        (_data / f"prolong-{stage}").rename(_data / f"in-{stage}")


def _is_in(stage):
    return (_data / f"in-{stage}").exists()


def drive_to(pad):
    global _pad
    _pad = pad
    _begin("approach")
    _drive_to(pad)


def _switch(new_direction, new_load):
    if (new_direction, new_load) == (0, ACTIVE) and charge > 70:
        _begin("work")
    _real_switch(new_direction, new_load)


def _advance():
    global _arrival, charge, SPEED
    with lock:
        before = charge
        SPEED = 0.005 if direction > 0 and _is_in("approach") else 2.0
        _simulate()
        if _is_in("work"):
            charge = before
        if at == 1.0 and _arrival is None:
            _arrival = (time.time() * 1000, charge)
            _begin("charge")
        elif at == 1.0 and _is_in("charge"):
            charge = before + (charge - before) / 100
        elif at < 1.0 and _arrival:
            (_data / "in-charge").unlink(missing_ok=True)
            visit = dict(pad=_pad, fromMs=_arrival[0], untilMs=time.time() * 1000, gainedPercent=charge - _arrival[1])
            with open(_data / "visits", "a") as file:
                file.write(json.dumps(visit) + "\\n")
            _arrival = None
`;

/** Makes the sample's simulated robot record each visit to the dock. */
export function recordCharges(site: Fleet, file = 'hardware.py'): void {
  site.append(file, RECORDER);
}

function dataFile(site: Fleet, id: BoardId, name: string): string {
  return join(site.dataFolder(id), name);
}

export function visitsOf(site: Fleet, id: BoardId): Visit[] {
  const file = dataFile(site, id, 'visits');
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return lines.slice(0, -1).map((line) => JSON.parse(line));
}

/** Waits until each robot has charged again, and checks that they have never shared a dock. */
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
  // A program that has restarted on a dock does not know which one that is.
  const shareDock = (a: Visit, b: Visit) => a.pad === b.pad || a.pad === null || b.pad === null;
  const overlapping = visits.filter((visit, index) =>
    visits.slice(0, index).some((one) => shareDock(one, visit) && visit.fromMs < one.untilMs),
  );
  expect(overlapping).toEqual([]);
}

/** Waits until the robot has begun that stage, and returns the function that lets it continue. */
export async function prolong(site: Fleet, id: BoardId, stage: Stage): Promise<() => void> {
  const marker = dataFile(site, id, `in-${stage}`);
  writeFileSync(dataFile(site, id, `prolong-${stage}`), '');
  await poll(`${id} begins its ${stage}`, () => existsSync(marker));
  return () => rmSync(marker, { force: true });
}
