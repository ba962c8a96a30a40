/**
 * Measures a robot's CPU use over UDP and over MQTT, in swarms of real processes.
 * One robot charges, a quarter of the robots want to, and the others work.
 */

import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { timingOf } from '../../src/radio/timing.ts';
import { Swarm } from '../integration/processes/swarm.ts';
import { startMosquitto } from '../support/mosquitto.ts';
import { cpuMs, progress, udpRadioOf } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const SIZES = [5, 64];
const RUNS = 3;
const SETTLE_MS = 10_000;
const MEASURED_MS = 5000;

export async function linkCpu(): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const robots of SIZES)
    for (const link of ['UDP', 'MQTT']) figures.push(...(await measure(robots, link)));
  return figures;
}

async function measure(robots: number, link: string): Promise<Figure[]> {
  const isUdp = link === 'UDP';
  const swarm = new Swarm(
    {
      ...{ name: 'link-cpu', robots, speed: 1, waitTimeoutMs: 300_000 },
      battery: (index) => (index % 4 === 0 ? 30 : 90),
      timing: timingText(robots),
      radio: isUdp ? await udpRadioOf(robots) : null,
    },
    isUdp ? null : await startMosquitto(),
  );
  const shares: number[] = [];
  const rates: number[] = [];
  try {
    // Separate boards start in parallel. Here each process waits, frozen, until all have loaded.
    for (const id of swarm.members.toReversed()) {
      swarm.start(id);
      await swarm.line(`${id} is running`, ({ from }) => from === id, 0);
      await swarm.freeze(id);
    }
    for (const id of swarm.members) swarm.thaw(id);
    await swarm.line('a robot is charging', ({ phase }) => phase === 'charging', 0);
    await sleep(SETTLE_MS);
    const usedMs = () => swarm.robots.reduce((sum, id) => sum + cpuMs(swarm.process(id).pid), 0);
    for (let run = 1; run <= RUNS; run += 1) {
      const [beforeMs, before] = [usedMs(), datagramsSent()];
      await sleep(MEASURED_MS);
      shares.push((100 * (usedMs() - beforeMs)) / robots / MEASURED_MS);
      rates.push((1000 * (datagramsSent() - before)) / MEASURED_MS);
      progress(`${link}, ${robots} robots, ${run}/${RUNS}: ${shares.at(-1)!.toFixed(2)} %`);
    }
    const violations = swarm.judge({ robots: [] });
    if (violations.length > 0) throw new Error(violations.join('\n'));
  } finally {
    await swarm.dispose();
  }
  return [
    figure(`${link}, ${robots} robots: CPU use per robot`, '%', shares),
    ...(isUdp ? [figure(`${link}, ${robots} robots: total datagrams`, '1/s', rates)] : []),
  ];
}

/** Both links get the timing of UDP, so that they carry the same frames. */
function timingText(robots: number): string {
  const sharers = { robots, passive: false, relayed: false, unicastPeers: robots };
  return JSON.stringify(timingOf('lan', sharers));
}

/** By all processes of this machine. */
function datagramsSent(): number {
  const rows = readFileSync('/proc/net/snmp', 'utf8').split('\n');
  const [names, values] = rows.filter((row) => row.startsWith('Udp:')).map((row) => row.split(' '));
  return Number(values![names!.indexOf('OutDatagrams')]);
}
