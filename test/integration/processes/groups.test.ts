/**
 * Robots with one image: four processes with one command line, each on a disk of its own, over a real broker. They draw
 * their places, keep them over kill -9, and share a pad.
 */

import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { fullText } from '../../../firmware/member/slots/acquire-slot.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { until } from '../../support/until.ts';
import { judge, type TraceLine } from './judge.ts';
import { killAll, type RunningProcess, run } from './run.ts';
import { logMessages } from './stable-text.ts';
import { STEPPED_CHARGING, STEPPED_TIMING, steppedBoard } from './stepped-robot.ts';
import { Traces } from './traces.ts';

const ROBOTS = 4;
/** Five processes start at once, on a machine that may be busy. */
const TIMEOUT_MS = 100_000;

let folder: string;
let broker: Mosquitto;
let traces: Traces<TraceLine>;
let children: RunningProcess[];

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'roost-groups-'));
  broker = await startMosquitto();
  traces = new Traces();
  children = [];
  writeNewKey(join(folder, 'swarm.key'));
  const text = `swarm: alike
zone: test
key: { file: ./swarm.key }
radio: { mqtt: "${broker.url}" }
timing: ${STEPPED_TIMING}
charging: ${STEPPED_CHARGING}
robots: { count: ${ROBOTS}, board: ${steppedBoard()} }
pads: [{ id: p1, board: virtual }]
`;
  writeFileSync(join(folder, 'swarm.yaml'), text);
});

afterEach(async () => {
  await killAll(children);
  traces.close();
  await broker.dispose();
  rmSync(folder, { recursive: true, force: true });
});

/** A machine: its disk and its trace are all that is its own. */
function start(machine: string, argv: readonly string[] = ['robot']): RunningProcess {
  const disk = join(folder, machine);
  mkdirSync(disk, { recursive: true });
  const trace = join(disk, 'trace.ndjson');
  traces.follow(trace);
  const child = run(machine, [
    ...['env', `ROOST_STATE=${disk}`, ROOST, ...argv],
    ...['-c', join(folder, 'swarm.yaml'), '--trace', trace],
  ]);
  children.push(child);
  return child;
}

const machines = Array.from({ length: ROBOTS }, (_, index) => `machine-${index}`);

/** The id under which a machine has booted last, by its trace. */
function slotOf({ id: machine }: RunningProcess): string | null {
  const trace = join(folder, machine, 'trace.ndjson');
  const texts = existsSync(trace) ? readFileSync(trace, 'utf8').split('\n').slice(0, -1) : [];
  const lines = texts.map((text): TraceLine => JSON.parse(text));
  return lines.findLast(({ event }) => event === 'boot')?.from ?? null;
}

async function charged(since: number): Promise<void> {
  const entered = () =>
    new Set(
      traces
        .lines()
        .slice(since)
        .flatMap(({ event, from }) => (event === 'enter' ? [from] : [])),
    );
  await until('every robot enters', () => entered().size === ROBOTS, TIMEOUT_MS);
}

test('four robots acquire four slots, keep them after a crash, and share a pad; a fifth waits', async () => {
  start('pad', ['pad', 'p1']);
  const first = machines.map((machine) => start(machine));
  await charged(0);
  const slots = first.map(slotOf);
  expect(slots.toSorted()).toEqual(machines.map((_, index) => `robot-${index + 1}`));

  // One more, and power cuts: each comes back as who it was.
  const surplus = start('machine-5');
  const full = fullText(loadSwarm(join(folder, 'swarm.yaml')));
  await until(
    'the fifth reports that it waits',
    () => logMessages(surplus.log()).includes(full),
    TIMEOUT_MS,
  );
  await killAll(first.slice(0, 2));
  const since = traces.mark();
  const again = [start(machines[0]!), start(machines[1]!)];
  await charged(since);
  expect(again.map(slotOf)).toEqual(slots.slice(0, 2));

  const robots = machines.map((_, index) => `robot-${index + 1}`);
  expect(judge(traces.lines(), { robots })).toEqual([]);
  expect(slotOf(surplus)).toBeNull();
  surplus.signal('SIGTERM');
  expect(await surplus.ended).toMatchObject({ code: 0 });
});

test('a robot with a copy of the state of another acquires a different slot', async () => {
  start('pad', ['pad', 'p1']);
  const first = machines.slice(0, 3).map((machine) => start(machine));
  await until('three robots have places', () => first.every(slotOf), TIMEOUT_MS);
  const taken = first.map(slotOf);
  const copied = `${taken[0]}.state`;
  const from = (name: string) => join(folder, machines[0]!, name);
  await until('it has a state', () => existsSync(from(copied)), TIMEOUT_MS);
  mkdirSync(join(folder, 'copy'));
  for (const name of ['robot.places', copied]) copyFileSync(from(name), join(folder, 'copy', name));
  const copy = start('copy');
  const hasOwnSlot = () => ![null, ...taken].includes(slotOf(copy));
  await until('the copy has another place', hasOwnSlot, TIMEOUT_MS);
  expect(first.map(slotOf)).toEqual(taken);
  expect(first.map((child) => child.isAlive())).toEqual([true, true, true]);
});
