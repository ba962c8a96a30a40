/**
 * A swarm of assembled members (`startMember`) in one process and in virtual time. Only the swarm
 * file and the key are real files. Time passes only inside `run`, `until` and the waits built on
 * them, and the seed decides everything else.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { MakeBody } from '../../../firmware/body/open-body.ts';
import { findMember } from '../../../firmware/config/find-member.ts';
import { loadSwarm } from '../../../firmware/config/load.ts';
import {
  type MemberEnd,
  type RunningMember,
  startMember,
} from '../../../firmware/member/member.ts';
import { type SwarmConfig, serialLink } from '../../../firmware/settings/swarm-config.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import type { GuardName } from '../../../src/protocol/index.ts';
import type { MemberStatus } from '../../../src/roles/member/describe.ts';
import {
  compare,
  type JudgeOptions,
  judge,
  type TraceLine,
} from '../../integration/processes/judge.ts';
import { drainPromises, FakeClock, watch } from '../../support/clock.ts';
import { SEED } from '../../support/seed.ts';
import { Machine, type World } from './machine.ts';
import { MemoryBroker } from './memory-broker.ts';
import { SERIAL_RADIO, SerialChannel } from './serial-channel.ts';

export const SECOND_MS = 1000;
export const MINUTE_MS = 60_000;

export interface SwarmOptions {
  /** The initial charge of r1, r2 and so on, in percent. A robot requests the pad below 35. */
  readonly batteries: readonly number[];
  /** How many times faster than real ones the bodies live. At 1, a charge takes 30 minutes. */
  readonly speed?: number;
  readonly guard?: GuardName;
  /** The number of pads: p1, p2 and so on. */
  readonly pads?: number;
  /** Puts all pads behind the corridor `way`, which robots guard. */
  readonly corridor?: boolean;
  /** Uses SiK modules as the radio instead of MQTT. */
  readonly serial?: boolean;
  /** The value of `radio`, as YAML. A serial link in it must have the driver `transparent`. */
  readonly radio?: string;
  /** Makes the pad repeat every frame. */
  readonly repeater?: boolean;
  readonly telemetry?: boolean;
  /** Settings as `--set` takes them. */
  readonly set?: readonly string[];
  /** Replaces the virtual bodies of these members. */
  readonly bodies?: Readonly<Record<string, MakeBody>>;
  readonly traceFrames?: boolean;
  readonly seed?: number;
}

/** The fields that a line must have, or a predicate. */
type LinePattern = Partial<TraceLine> | ((line: TraceLine) => boolean);

export const BROKER_URL = 'mqtt://broker.invalid';
const KEY = Buffer.from(Array.from({ length: 32 }, (_, at) => 7 * at)).toString('hex');

/** Runs a scenario, and then checks the whole trace for safety violations and unexpected alarms. */
export async function withSwarm(
  options: SwarmOptions & Omit<JudgeOptions, 'robots'>,
  scenario: (swarm: VirtualSwarm) => Promise<void>,
): Promise<readonly TraceLine[]> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-virtual-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const swarm = new VirtualSwarm(options, folder);
  await scenario(swarm);
  expect(judge(swarm.trace, { ...options, robots: [] })).toEqual([]);
  return swarm.trace;
}

export class VirtualSwarm implements World {
  readonly time = new FakeClock(drainPromises);
  readonly schedule = this.time.schedule;
  readonly broker: MemoryBroker;
  readonly secondBroker: MemoryBroker;
  readonly channel: SerialChannel | null;
  /** The lines of all members in the order of time. */
  readonly trace: TraceLine[] = [];
  /** Warnings and errors of all members. */
  readonly log: { readonly from: string; readonly message: string }[] = [];
  readonly config: SwarmConfig;
  readonly robots: readonly string[];
  /** The robots, and the pads if they have controllers. */
  readonly members: readonly string[];
  private readonly options: SwarmOptions;
  private readonly machines = new Map<string, Machine>();
  private readonly running = new Map<string, RunningMember>();
  private readonly ends = new Map<string, MemberEnd>();
  /** A wait fails after this much virtual time: every robot can work and charge in less. */
  private readonly timeoutMs: number;

  constructor(options: SwarmOptions, folder: string) {
    const { batteries, guard, speed = 1, seed = SEED, set } = options;
    this.options = options;
    this.robots = batteries.map((_, index) => `r${index + 1}`);
    this.members = guard === 'robots' ? this.robots : [...this.robots, ...padIds(options)];
    this.timeoutMs = 5 * MINUTE_MS + ((90 + 40 * batteries.length) * MINUTE_MS) / speed;
    writeFileSync(join(folder, 'swarm.key'), KEY, { mode: 0o600 });
    writeFileSync(join(folder, 'swarm.yaml'), swarmFile(options));
    this.config = loadSwarm(join(folder, 'swarm.yaml'), { set, env: {} });
    this.broker = new MemoryBroker(this.schedule, new RandomStream(seed, 'network'));
    this.secondBroker = new MemoryBroker(this.schedule, new RandomStream(seed, 'second network'));
    this.channel = serialLink(this.config.links)
      ? new SerialChannel(this.config, this.members, this.schedule, seed)
      : null;
    for (const id of this.members)
      this.machines.set(id, new Machine(id, this, new RandomStream(seed, id)));
  }

  get nowMs(): number {
    return this.schedule.nowMs;
  }

  machine(id: string): Machine {
    return this.machines.get(id)!;
  }

  /** Starts a member from what its disk holds. A virtual body starts away from the pad. */
  start(id: string, set: readonly string[] = []): Promise<void> {
    return this.startOn(id, id, set);
  }

  /** Starts a member on the machine `id`, which is new unless it has the name of a member. */
  async startOn(id: string, memberId: string, set: readonly string[] = []): Promise<void> {
    const { options } = this;
    if (!this.machines.has(id))
      this.machines.set(id, new Machine(id, this, new RandomStream(options.seed ?? SEED, id)));
    const config =
      set.length === 0
        ? this.config
        : loadSwarm(this.config.file, { set: [...(options.set ?? []), ...set], env: {} });
    const record = (message: string) => {
      if (message.endsWith('[assertion-failed]')) throw new Error(`${id}: ${message}`);
      this.log.push({ from: id, message });
    };
    const member = await startMember({
      config,
      reload: async () =>
        loadSwarm(config.file, { set: [...(options.set ?? []), ...set], env: {} }),
      self: findMember(config, memberId),
      platform: this.machine(id).platform(),
      log: { debug() {}, info() {}, warn: record, error: record },
      version: '0.0.0',
      ...(options.bodies?.[id] && { makeBody: options.bodies[id] }),
      trace: 'trace.ndjson',
      traceFrames: options.traceFrames ?? false,
      onStopped: (end) => {
        this.ends.set(id, end);
        this.crash(id);
      },
    });
    this.ends.delete(id);
    this.running.set(id, member);
  }

  async startAll(): Promise<void> {
    for (const id of this.members) await this.start(id);
  }

  /** The running member's state, as telemetry publishes it. */
  status(id: string): MemberStatus {
    return (this.running.get(id) as RunningMember & { describe(): MemberStatus }).describe();
  }

  /** Does what a signal handler does. */
  stop(id: string, signal: NodeJS.Signals): void {
    this.running.get(id)!.stop(signal);
  }

  /** Like kill -9. */
  crash(id: string): void {
    this.running.delete(id);
    this.machine(id).exit();
  }

  /** Waits until a member has stopped, and returns how. */
  async stopped(id: string): Promise<MemberEnd> {
    await this.until(`${id} stops`, () => this.ends.has(id));
    return this.ends.get(id)!;
  }

  async run(forMs: number): Promise<void> {
    await this.time.run(forMs, () => false);
  }

  /** Lets time pass up to the first event after which the condition holds. */
  async until(what: string, holds: () => boolean): Promise<void> {
    if (await this.time.run(this.timeoutMs, holds)) return;
    const recent = [...this.log.slice(-5), ...this.trace.slice(-20)];
    throw new Error(
      `not within ${this.timeoutMs} ms of virtual time: ${what}\n` +
        recent.map((line) => JSON.stringify(line)).join('\n'),
    );
  }

  /** Lets time pass until a promise that depends on the swarm has settled. */
  async settled<T>(what: string, promise: Promise<T>): Promise<T> {
    await this.until(what, watch(promise));
    return promise;
  }

  /** The current position in the trace. */
  mark(): number {
    return this.trace.length;
  }

  /** The lines since the mark that match. */
  lines(pattern: LinePattern, since = 0): TraceLine[] {
    return this.trace.slice(since).filter(matcherOf(pattern));
  }

  /** Waits for the first line since the mark that matches. */
  async line(pattern: LinePattern, since = this.mark()): Promise<TraceLine> {
    const { trace } = this;
    const matches = matcherOf(pattern);
    let at = since;
    await this.until(`a line like ${JSON.stringify(pattern) ?? pattern}`, () => {
      while (at < trace.length && !matches(trace[at]!)) at += 1;
      return at < trace.length;
    });
    return trace[at]!;
  }

  /** Waits until each of the robots has been admitted to the pad since the mark. */
  async eachEnters(robots = this.robots, since = this.mark()): Promise<void> {
    for (const from of robots) await this.line({ event: 'enter', from }, since);
  }

  /** Waits until one of the robots is admitted and has docked. Returns its `enter` line. */
  async nextCharge(among = this.robots): Promise<TraceLine> {
    const entry = await this.line(({ event, from }) => event === 'enter' && among.includes(from));
    await this.line({ from: entry.from, phase: 'charging' }, this.trace.indexOf(entry));
    return entry;
  }

  /** Waits until the pad is free after the stay that began with this `enter` line. */
  released(entry: TraceLine): Promise<TraceLine> {
    const endsStay = ({ event, fence }: TraceLine) =>
      event === 'release' && compare(fence!, entry.fence!) === 0;
    return this.line(endsStay, 0);
  }

  /** The leader of the newest epoch that any member knows. */
  leader(): string | null {
    const lines = this.lines({ event: 'leader' });
    return lines.toSorted((a, b) => a.epoch! - b.epoch!).at(-1)?.leader ?? null;
  }

  /** Waits until the robot leads the newest epoch. */
  async leads(id: string): Promise<void> {
    while (this.leader() !== id) await this.line({ event: 'leader' });
  }
}

function matcherOf(pattern: LinePattern): (line: TraceLine) => boolean {
  if (typeof pattern === 'function') return pattern;
  const keys = Object.keys(pattern) as (keyof TraceLine)[];
  return (line) => keys.every((key) => line[key] === pattern[key]);
}

function padIds({ pads = 1 }: SwarmOptions): string[] {
  return Array.from({ length: pads }, (_, index) => `p${index + 1}`);
}

/** Names no timing, so the defaults of the radio apply. */
function swarmFile(options: SwarmOptions): string {
  const { batteries, speed = 1, guard = 'controller', serial, repeater, telemetry } = options;
  const robots = batteries.map(
    (battery, index) =>
      `  - { id: r${index + 1}, rank: ${index + 1}, ` +
      `board: { virtual: { speed: ${speed}, battery: ${battery} } } }`,
  );
  const extras = `${repeater ? ', relay: true' : ''}${options.corridor ? ', through: [way]' : ''}`;
  const pads = padIds(options).map(
    (id) => `{ id: ${id}, board: virtual, guard: ${guard}${extras} }`,
  );
  return [
    'swarm: virtual',
    'zone: test',
    'key: { file: ./swarm.key }',
    `radio: ${options.radio ?? (serial ? SERIAL_RADIO : `{ mqtt: "${BROKER_URL}" }`)}`,
    ...(telemetry ? [`telemetry: { mqtt: "${BROKER_URL}" }`] : []),
    'robots:',
    ...robots,
    `pads: [${pads.join(', ')}]`,
    ...(options.corridor ? ['corridors: [{ id: way }]'] : []),
    '',
  ].join('\n');
}
