/** Measures one round of one system, with new clients and servers that are already running. */

import { setTimeout as sleep } from 'node:timers/promises';
import { quantile } from '../../../sim/report/statistics.ts';
import { byTime } from '../../integration/processes/judge.ts';
import { monoMs } from '../../integration/processes/swarm.ts';
import { type Run, summarise } from '../hand-over.ts';
import { ClientGroup } from './client-group.ts';
import { mustBeLock } from './contract.ts';
import type { Servers } from './servers.ts';
import { waits } from './trace.ts';
import { wireBytes } from './wire.ts';

export const CLIENTS = 8;
const SECTION_MS = 20;
/** Node.js and Java compile the code that runs often, which halves the time of a hand-over. */
const WARM_UP_MS = 20_000;
/** After a change of load, the queue takes this long to reach its steady state. */
const LEAD_MS = 1500;
const MEASURED_MS = 3000;
/** Who is killed inside, while the next of them waits. */
const VICTIMS = ['r1', 'r2'];

export interface Measured {
  /** Nobody needs time inside. */
  readonly busy: Contended;
  /** Everybody stays for 20 ms. */
  readonly sections: Contended;
  /** From asking to being in, while nobody else wants the lock. */
  readonly aloneMs: number;
  /** From kill -9 inside to the next entry. */
  readonly recoveriesMs: readonly number[];
}

interface Contended extends Run {
  readonly bytesPerEntry: number;
  /** From asking to being in. */
  readonly waitP99Ms: number;
}

/** Throws when two clients were ever inside at once. */
export async function measure(
  system: { readonly client: string; readonly waitsForHolder?: boolean },
  servers: Servers,
): Promise<Measured> {
  const crew = new ClientGroup(system.client, servers.address, CLIENTS);
  try {
    for (const id of crew.ids) await crew.sees(id, 'ready', 0);
    await mustBeLock(crew);
    await warmUp(crew);
    const busy = await contend(crew, servers, 0);
    const sections = await contend(crew, servers, SECTION_MS);
    const aloneMs = await alone(crew);
    const recoveriesMs: number[] = [];
    for (const victim of system.waitsForHolder ? [] : VICTIMS)
      recoveriesMs.push(await recover(crew, victim));
    crew.check();
    return { busy, sections, aloneMs, recoveriesMs };
  } finally {
    await crew.dispose();
  }
}

async function warmUp(crew: ClientGroup): Promise<void> {
  crew.send('loop 0');
  await sleep(WARM_UP_MS);
  await rest(crew, crew.ids);
}

async function contend(crew: ClientGroup, { ports }: Servers, stayMs: number): Promise<Contended> {
  const start = crew.mark();
  crew.send(`loop ${stayMs}`);
  await sleep(LEAD_MS);
  const bytesBefore = wireBytes(ports);
  const fromMs = monoMs();
  await sleep(MEASURED_MS);
  const untilMs = monoMs();
  const bytes = wireBytes(ports) - bytesBefore;
  await rest(crew, crew.ids);
  const lines = crew.since(start).filter(({ mono }) => mono >= fromMs && mono < untilMs);
  const run = summarise(byTime(lines), crew.ids);
  const entries = lines.filter(({ event }) => event === 'enter').length;
  return {
    ...run,
    bytesPerEntry: bytes / entries,
    waitP99Ms: quantile(waits(crew.since(start)), 0.99),
  };
}

async function alone(crew: ClientGroup): Promise<number> {
  const [id] = crew.ids as [string];
  crew.send('loop 0', [id]);
  await sleep(LEAD_MS / 3);
  const mark = crew.mark();
  await sleep(MEASURED_MS / 4);
  const lines = crew.since(mark);
  await rest(crew, [id]);
  return quantile(waits(lines), 0.5);
}

async function rest(crew: ClientGroup, ids: readonly string[]): Promise<void> {
  const mark = crew.mark();
  crew.send('rest', ids);
  for (const id of ids) await crew.sees(id, 'rest', mark);
}

async function recover(crew: ClientGroup, victim: string): Promise<number> {
  const next = crew.ids[crew.ids.indexOf(victim) + 1]!;
  await crew.have(victim, 'want', 'enter');
  const mark = crew.mark();
  crew.send('want', [next]);
  // Anywhere between two renewals.
  await sleep(500 + Math.random() * 1000);
  const killedAtMs = await crew.kill(victim);
  const { mono } = await crew.sees(next, 'enter', mark);
  await crew.have(next, 'leave', 'free');
  return mono - killedAtMs;
}
