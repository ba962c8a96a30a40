/**
 * Records what a monitor receives from one zone of real member processes, at real-life speed. All
 * pads are busy, three robots wait, and one pad changes hands.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectAsync } from 'mqtt';
import type { SwarmConfig } from '../../../firmware/settings/swarm-config.ts';
import type { MemberState } from '../../../monitor/view/telemetry.ts';
import { memberIds } from '../../../src/protocol/index.ts';
import type { Frame } from '../../../src/wire/frame.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { until } from '../../support/until.ts';
import { progress } from '../contenders.ts';
import {
  codecOf,
  PADS_PER_ZONE,
  RECORDED_ZONE,
  ROBOTS_PER_ZONE,
  SWARM,
  writeSwarm,
} from './zones.ts';

export interface RecordedMessage {
  /** Relative to the hand-over. */
  readonly atMs: number;
  readonly topic: string;
  /** The text of an availability, a state or an event; or a decoded radio frame. */
  readonly content: string | Frame;
}

export interface Recording {
  /** The wall clock at the hand-over. */
  readonly handOverMs: number;
  /** From the start of the members on. */
  readonly messages: readonly RecordedMessage[];
}

export const ROOST = join(import.meta.dirname, '../../../bin/roost');
const WAITING_ROBOTS = 3;
const START_TIMEOUT_MS = 300_000;

/** Records `beforeMs` with all pads busy, then a hand-over, and then `afterMs` more. */
export async function recordZone(beforeMs: number, afterMs: number): Promise<Recording> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-recording-'));
  const broker = await startMosquitto();
  const members: ChildProcess[] = [];
  const client = await connectAsync(broker.url, { reconnectPeriod: 0 });
  try {
    const { path, zones } = writeSwarm(folder, broker.url, [RECORDED_ZONE], batteries());
    const config = zones[0]!;
    const codec = codecOf(config);
    const messages: RecordedMessage[] = [];
    const states = new Map<string, MemberState>();
    client.on('message', (topic, payload) => {
      const atMs = Date.now();
      if (topic.includes('/radio/')) {
        const frame = codec.open(new Uint8Array(payload));
        if (typeof frame === 'string') throw new Error(`cannot decode a recorded frame: ${frame}`);
        messages.push({ atMs, topic, content: frame });
        return;
      }
      messages.push({ atMs, topic, content: payload.toString() });
      if (!topic.endsWith('/state')) return;
      const state = JSON.parse(payload.toString());
      states.set(state.id, state);
    });
    await client.subscribeAsync([
      `roost/${SWARM}/radio/+`,
      ...['availability', 'state', 'event'].map((leaf) => `roost/${SWARM}/+/+/${leaf}`),
    ]);

    const inPhase = (phase: string) =>
      [...states.keys()].filter((id) => states.get(id)!.phase === phase);
    const isBusy = () => inPhase('charging').length === PADS_PER_ZONE;
    members.push(...startMembers(path, config));
    await until('all pads are busy', isBusy, START_TIMEOUT_MS);
    progress(`monitor: recording ${members.length} members for ${(beforeMs + afterMs) / 1000} s`);
    await sleep(beforeMs);

    // The released robot asks again, so the queue keeps its length.
    const waiting = inPhase('waiting');
    if (waiting.length !== WAITING_ROBOTS) throw new Error(`${waiting.length} robots are waiting`);
    const { pad } = states.get(waiting[0]!)!.waiting!;
    const leaving = states.get(pad)!.pads!.find((report) => report.pad === pad)!.lease;
    const handOverMs = Date.now();
    await client.publishAsync(`roost/${SWARM}/robots/${leaving}/cmd/release`, '{}');
    await sleep(afterMs);
    if (!inPhase('charging').some((id) => waiting.includes(id)))
      throw new Error(`no waiting robot took over ${pad} from ${leaving}`);
    return {
      handOverMs,
      messages: messages.map((message) => ({ ...message, atMs: message.atMs - handOverMs })),
    };
  } finally {
    await client.endAsync(true);
    await Promise.all(members.map(kill));
    await broker.dispose();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The fractions spread the moments at which the levels change. */
function batteries(): number[] {
  return Array.from({ length: ROBOTS_PER_ZONE }, (_, index) => {
    const fraction = ((index * 7) % ROBOTS_PER_ZONE) / ROBOTS_PER_ZONE;
    return (index < PADS_PER_ZONE + WAITING_ROBOTS ? 25 : 40 + 2 * index) + fraction;
  });
}

function startMembers(path: string, { roster }: SwarmConfig): ChildProcess[] {
  const pads = new Set(roster.pads.map(({ id }) => id));
  return memberIds(roster).map((id) => {
    const argv = [ROOST, pads.has(id) ? 'pad' : 'robot', id, '-c', path, '--log', 'error'];
    // The members die with the benchmark, however that ends.
    return spawn('setpriv', ['--pdeathsig', 'KILL', ...argv], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
  });
}

async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill('SIGKILL');
  await once(child, 'exit');
}
