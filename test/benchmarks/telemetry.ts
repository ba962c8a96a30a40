/**
 * Measures the telemetry of robots in swarms of real processes, at real-life speed, while every pad
 * is charging a robot.
 *
 * A proxy counts the bytes of a robot's telemetry connection in both directions: topics, payloads,
 * MQTT headers and pings, but not TCP/IP. A day is extrapolated from the time between the first and
 * the last state in the window, so that the result does not depend on where the window begins.
 */

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadSwarm } from '../../firmware/config/load.ts';
import { hasController } from '../../src/protocol/index.ts';
import { Swarm } from '../integration/processes/swarm.ts';
import { startMosquitto } from '../support/mosquitto.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const MEASURED_MS = 125_000;
const DAY_MS = 86_400_000;
const MOVING = JSON.stringify([process.execPath, join(import.meta.dirname, 'moving-robot.ts')]);

/** The working robots that are measured. */
const WORKERS = [
  { name: 'working', board: '{ virtual: { speed: 1, battery: 95 } }', nodes: 1 },
  { name: 'moving, noisy gauge', board: `{ program: ${MOVING} }`, nodes: 1 },
  { name: 'moving, noisy gauge, cluster', board: `{ program: ${MOVING} }`, nodes: 2 },
];
const CHARGER = { name: 'charging', board: '{ virtual: { speed: 1, battery: 55 } }', nodes: 1 };

interface Chunk {
  readonly atMs: number;
  readonly bytes: number;
  readonly hasState: boolean;
}

/** Robots guard the twelve pads: that gives the largest states, and needs fewer processes. */
export async function telemetry(): Promise<Figure[]> {
  const results = await Promise.allSettled([measure(3, 'controller'), measure(12, 'robots')]);
  return results.flatMap((result) => {
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  });
}

async function measure(pads: number, guard: 'controller' | 'robots'): Promise<Figure[]> {
  const robots = [...WORKERS, ...Array.from({ length: pads }, () => CHARGER)];
  const swarm = new Swarm(
    { name: 'telemetry', robots: robots.length, waitTimeoutMs: 300_000 },
    await startMosquitto(),
  );
  try {
    const padIds = Array.from({ length: pads }, (_, index) => `p${index + 1}`);
    const lines = [
      'swarm: orchard',
      'zone: main',
      'key: { file: ./swarm.key }',
      `radio: { mqtt: "${swarm.broker.url}" }`,
      `telemetry: { mqtt: "${swarm.broker.url}", homeAssistant: true }`,
      'robots:',
      ...robots.map(({ board }, at) => `  - { id: r${at + 1}, rank: ${at + 1}, board: ${board} }`),
      'pads:',
      ...padIds.map((id) => `  - { id: ${id}, board: virtual, guard: ${guard} }`),
    ];
    writeFileSync(swarm.file, `${lines.join('\n')}\n`);
    // Fails now if the file is invalid, instead of after a timeout.
    loadSwarm(swarm.file, { env: {} });

    if (hasController({ guard })) swarm.startAll(padIds);
    const traffic = robots.map((): Chunk[] => []);
    for (const [at, id] of swarm.robots.entries()) {
      const nodes = Array.from({ length: robots[at]!.nodes }, () => openMeter(swarm, traffic[at]!));
      swarm.start(id, { set: [`telemetry.mqtt=${JSON.stringify(await Promise.all(nodes))}`] });
      await swarm.line(`${id} is running`, ({ from }) => from === id, 0);
    }
    // One at a time, so that each robot chooses a free pad.
    const operator = await swarm.connect();
    await swarm.line('a leader is elected', ({ event }) => event === 'leader', 0);
    for (const id of swarm.robots.slice(WORKERS.length)) {
      await swarm.until(`${id} is online`, () => traffic[swarm.robots.indexOf(id)]!.some(isState));
      await operator.publishAsync(`roost/orchard/robots/${id}/cmd/charge`, '{}');
      await swarm.line(`${id} enters`, ({ event, from }) => event === 'enter' && from === id, 0);
    }
    const charging = () => swarm.lines().filter(({ phase }) => phase === 'charging').length;
    await swarm.until(`${pads} robots are charging`, () => charging() >= pads);
    progress(`${pads} pads are busy; measuring for ${MEASURED_MS / 1000} s`);
    const mark = swarm.mark();
    for (const chunks of traffic) chunks.length = 0;
    await sleep(MEASURED_MS);
    const phaseChange = swarm.lines().find(({ event }, at) => at >= mark && event === 'body');
    if (phaseChange)
      throw new Error(
        `the swarm changed state during the measurement: ${JSON.stringify(phaseChange)}`,
      );

    return [...WORKERS, CHARGER].flatMap((kind) => {
      const rates = traffic.filter((_, at) => robots[at] === kind).map(dailyRates);
      const name = `${pads} busy pads, ${kind.name}`;
      return [
        figure(
          `${name}: telemetry`,
          'MB/day',
          rates.map(({ bytes }) => bytes / 1e6),
        ),
        figure(
          `${name}: states`,
          '1/day',
          rates.map(({ states }) => states),
        ),
      ];
    });
  } finally {
    await swarm.dispose();
  }
}

/** Opens a proxy to the swarm's broker that records its traffic. Returns the proxy's URL. */
async function openMeter(swarm: Swarm, chunks: Chunk[]): Promise<string> {
  const server = createServer({ noDelay: true }, (client) => {
    const broker = connect(Number(new URL(swarm.broker.url).port), '127.0.0.1');
    for (const [from, to] of [
      [client, broker],
      [broker, client],
    ] as const) {
      from.on('error', () => to.destroy()).pipe(to);
      from.on('data', (data: Buffer) => {
        const hasState = data.includes('/state{');
        chunks.push({ atMs: performance.now(), bytes: data.length, hasState });
      });
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  swarm.defer(() => void server.close());
  return `mqtt://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function isState({ hasState }: Chunk): boolean {
  return hasState;
}

function dailyRates(chunks: readonly Chunk[]): { bytes: number; states: number } {
  const first = chunks.findIndex(isState);
  const periods = chunks.slice(first + 1, chunks.findLastIndex(isState) + 1);
  if (periods.length === 0) throw new Error('a robot published fewer than two states');
  const perDay = DAY_MS / (periods.at(-1)!.atMs - chunks[first]!.atMs);
  return {
    bytes: perDay * periods.reduce((sum, { bytes }) => sum + bytes, 0),
    states: perDay * periods.filter(isState).length,
  };
}
