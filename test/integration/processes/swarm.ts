/**
 * A swarm of real processes over a real broker, or over serial ports, in a folder of its own.
 *
 * Members are started by `bin/roost`, as a user would start them, and die with the process that
 * started them, however that ends. What they do is read from their traces; waiting is always
 * for an event, and bounded.
 */

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectAsync, type MqttClient } from 'mqtt';
import { parse } from 'yaml';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { type GuardName, hasController } from '../../../src/protocol/index.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { until } from '../../support/until.ts';
import { type Boards, type BoardsOptions, startBoards } from './boards.ts';
import { type Ether, startEther } from './ether.ts';
import { compare, type JudgeOptions, judge, stays, type TraceLine } from './judge.ts';
import { killAll, prioritize, type RunningProcess, run } from './run.ts';
import { LEASE_MS, STEPPED_CHARGING, steppedBoard, USUAL_STEPS } from './stepped-robot.ts';
import { Traces } from './traces.ts';

export interface SwarmOptions {
  /** For the folder in which a failed run is kept. */
  readonly name: string;
  readonly robots?: number;
  readonly guard?: GuardName;
  /** How long a stepped robot (stepped-robot.ts) charges. It works three times as long. */
  readonly chargeMs?: number;
  readonly leaveMs?: number;
  /** Virtual bodies at this speed replace the stepped robots. They drain with the clock, so keep them slow. */
  readonly speed?: number | null;
  /** Robots that work all the time: they vote and lead, but charge only much later. */
  readonly tireless?: readonly string[];
  /** Charge at the start by robot, in percent. */
  readonly battery?: (index: number) => number;
  /** Lines of swarm.yaml in place of those that are here. */
  readonly timing?: string;
  readonly charging?: string;
  readonly telemetry?: boolean;
  /** The key file, `%id` standing for the member. */
  readonly key?: string;
  /** What stands in `radio: { serial: ... }` besides the path; the radio is MQTT without it. */
  readonly serial?: string | null;
  /** The value of `radio`, instead of the swarm's broker or serial channel. */
  readonly radio?: string | null;
  /** Virtual Arduinos in place of virtual bodies. */
  readonly boards?: BoardsOptions | null;
  /** A lease, three slow beats and an election, many times over, since the machine may be busy. */
  readonly waitTimeoutMs?: number;
  /** Further words for the pad. */
  readonly pad?: string;
  readonly traceFrames?: boolean;
  /** Runs a member in another way than `bin/roost` does: for benchmarks. */
  readonly launch?: Launch;
}

/** `args` are those of `bin/roost`: role, id and options. */
export type Launch = (id: string, args: readonly string[]) => RunningProcess;

interface StartOptions {
  /** Another broker than the swarm's: a proxy. */
  readonly broker?: string;
  /** Another trace than that of the id. */
  readonly trace?: string;
  /** Another folder for durable state. */
  readonly state?: string;
  readonly set?: readonly string[];
}

/** A process that has yet to trace its boot. `since` is a place in the traces. */
interface Start {
  readonly child: RunningProcess;
  readonly since: number;
  readonly atMs: number;
}

/** A member that has not booted by then counts as hanging, so the deadlines run. */
const START_TIMEOUT_MS = 120_000;

/** CLOCK_MONOTONIC in milliseconds, as the traces have it. */
export function monoMs(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1e3 + nanoseconds / 1e6;
}

export class Swarm {
  readonly folder: string;
  /** Where there is no serial radio, or telemetry. */
  private readonly mosquitto: Mosquitto | null;
  /** Where there is a serial radio; the channel is there from `open` on. */
  private channel: Ether | null = null;
  /** Where members have boards; there from `open` on. */
  private emulatedBoards: Boards | null = null;
  readonly robots: readonly string[];
  readonly options: Required<SwarmOptions>;
  /** The newest process of each member. */
  readonly processes = new Map<string, RunningProcess>();
  private readonly all: RunningProcess[] = [];
  private readonly traces = new Traces<TraceLine>();
  private readonly cleanups: (() => unknown)[] = [];
  private hasEnded = false;
  private starts: Start[] = [];

  constructor(options: SwarmOptions, mosquitto: Mosquitto | null) {
    this.options = {
      robots: 5,
      guard: 'controller',
      chargeMs: USUAL_STEPS.chargeMs,
      leaveMs: USUAL_STEPS.leaveMs,
      speed: null,
      tireless: [],
      battery: (index) => 38 + 8 * index,
      timing: 'lan',
      charging: options.speed ? '{}' : STEPPED_CHARGING,
      telemetry: false,
      key: './swarm.key',
      serial: null,
      radio: null,
      boards: null,
      waitTimeoutMs: 20_000,
      pad: '',
      traceFrames: false,
      launch: roost,
      ...options,
    };
    this.mosquitto = mosquitto;
    this.robots = Array.from({ length: this.options.robots }, (_, index) => `r${index + 1}`);
    this.folder = mkdtempSync(join(tmpdir(), 'roost-swarm-'));
    for (const name of ['traces', 'ports']) mkdirSync(join(this.folder, name));
    writeNewKey(join(this.folder, 'swarm.key'));
    writeFileSync(this.file, this.yaml(this.options.timing));
    if (this.options.speed === null) this.shortenDockedLease();
  }

  /** Opens the channel of serial radios, and puts the boards at their ports. */
  async open(): Promise<void> {
    const { boards } = this.options;
    if (boards !== null) this.emulatedBoards = await startBoards(this.file, boards);
    if (this.options.serial !== null) this.channel = await startEther(this.file);
    if (this.channel) prioritize(this.channel.process);
  }

  get broker(): Mosquitto {
    return this.mosquitto!;
  }

  get ether(): Ether {
    return this.channel!;
  }

  get boards(): Boards {
    return this.emulatedBoards!;
  }

  get file(): string {
    return join(this.folder, 'swarm.yaml');
  }

  /** Those that charge again and again. */
  get busy(): string[] {
    return this.robots.filter((id) => !this.options.tireless.includes(id));
  }

  /** All busy robots but these. */
  busyBut(...ids: string[]): string[] {
    return this.busy.filter((id) => !ids.includes(id));
  }

  get keyFile(): string {
    return join(this.folder, 'swarm.key');
  }

  /** Robots, and the pad where it has a controller. */
  get members(): string[] {
    return hasController(this.options) ? [...this.robots, 'p1'] : [...this.robots];
  }

  stateFile(id: string): string {
    return join(this.folder, 'state', `${id}.state`);
  }

  private get radio(): string {
    const { serial, radio } = this.options;
    if (radio !== null) return `radio: ${radio}`;
    return serial === null
      ? `radio: { mqtt: "${this.broker.url}" }`
      : `radio: { serial: { ${serial}, path: ./ports/%id } }`;
  }

  /** Programs would get a docked lease of three minutes, and each fault on the pad would cost that long. */
  private shortenDockedLease(): void {
    const given = parse(this.options.timing);
    const dockedLeaseMs = loadSwarm(this.file).timing.leaseMs;
    const timing = { dockedLeaseMs, ...(typeof given === 'string' ? { profile: given } : given) };
    writeFileSync(this.file, this.yaml(JSON.stringify(timing)));
  }

  private boardOf(id: string, index: number): string {
    const { boards, tireless, speed, chargeMs, leaveMs } = this.options;
    const battery = this.options.battery(index);
    if (boards !== null) return ARDUINO;
    if (tireless.includes(id)) return '{ virtual: { speed: 10, battery: 100 } }';
    if (speed !== null) return `{ virtual: { speed: ${speed}, battery: ${battery} } }`;
    const holdFile = this.holdFile('%id');
    return steppedBoard({ battery, chargeMs, workMs: 3 * chargeMs, leaveMs, holdFile });
  }

  private holdFile(robot: string): string {
    return join(this.folder, `${robot}.hold`);
  }

  /** Keeps the battery of a stepped robot from filling, until the returned function is called. */
  holdCharge(robot: string): () => void {
    writeFileSync(this.holdFile(robot), '');
    return () => rmSync(this.holdFile(robot));
  }

  private yaml(timing: string): string {
    const { guard, boards, charging, telemetry, pad } = this.options;
    const robots = this.robots.map(
      (id, index) => `  - { id: ${id}, rank: ${index + 1}, board: ${this.boardOf(id, index)} }`,
    );
    const padBoard = boards === null ? 'virtual' : ARDUINO;
    return [
      'swarm: processes',
      'zone: test',
      `key: { file: ${this.options.key} }`,
      this.radio,
      ...(telemetry ? [`telemetry: { mqtt: "${this.broker.url}" }`] : []),
      `timing: ${timing}`,
      `charging: ${charging}`,
      'robots:',
      ...robots,
      `pads: [{ id: p1, board: ${padBoard}, guard: ${guard} ${pad} }]`,
      '',
    ].join('\n');
  }

  start(id: string, options: StartOptions = {}): RunningProcess {
    if (this.hasEnded) throw new Error(`${id} cannot start: the swarm has ended`);
    const trace = join(this.folder, 'traces', `${options.trace ?? id}.ndjson`);
    this.traces.follow(trace);
    const set = [...(options.set ?? [])];
    if (options.broker) set.push(`radio.mqtt=${options.broker}`);
    if (options.broker && this.options.telemetry) set.push(`telemetry.mqtt=${options.broker}`);
    if (options.state) set.push(`state=${options.state}`);
    // Shuttles refuse to share a pad. Only the emulator moves them out of each other's way.
    if (this.options.boards !== null && this.robots.includes(id))
      for (const other of this.robots) if (other !== id) set.push(`robots.${other}.board=virtual`);
    const role = this.robots.includes(id) || !id.startsWith('p') ? 'robot' : 'pad';
    const child = this.options.launch(id, [
      ...[role, id, '-c', this.file, '--trace', trace],
      ...(this.options.traceFrames ? ['--trace-frames'] : []),
      ...set.flatMap((one) => ['--set', one]),
    ]);
    if (this.channel) prioritize(child);
    this.processes.set(id, child);
    this.all.push(child);
    this.starts.push({ child, since: this.mark(), atMs: monoMs() });
    return child;
  }

  readonly isStarting = (): boolean => {
    this.starts = this.starts.filter(({ child, since, atMs }) => {
      const isBoot = ({ event, from }: TraceLine) => event === 'boot' && from === child.id;
      const isPending = child.isAlive() && monoMs() - atMs < START_TIMEOUT_MS;
      return isPending && !this.lines().slice(since).some(isBoot);
    });
    return this.starts.length > 0;
  };

  /** Runs `cleanup` when the swarm is disposed, whether the test has passed or failed. */
  defer(cleanup: () => unknown): void {
    this.cleanups.unshift(cleanup);
  }

  /** An MQTT client that is closed with the swarm. */
  async connect(): Promise<MqttClient> {
    const client = await connectAsync(this.broker.url);
    this.defer(() => client.endAsync(true));
    return client;
  }

  /** Waits for a condition, as long as for any other progress of the swarm. */
  until(what: string, condition: () => boolean | Promise<boolean>): Promise<void> {
    return until(what, condition, this.waitTimeoutMs, this.isStarting);
  }

  /** Starts everybody, by their ids or all. */
  startAll(ids: readonly string[] = this.members): void {
    for (const id of ids) this.start(id);
  }

  process(id: string): RunningProcess {
    const child = this.processes.get(id);
    if (!child) throw new Error(`${id} was never started`);
    return child;
  }

  /** kill -9, all at once; resolves when they are gone. */
  kill(...ids: string[]): Promise<void> {
    return killAll(ids.map((id) => this.process(id)));
  }

  /** SIGSTOP; resolves when it stands still, with the place in the traces from which it is silent. */
  async freeze(id: string): Promise<number> {
    const child = this.process(id);
    child.signal('SIGSTOP');
    await until(`${id} stands still`, () => stateOf(child.pid) === 'T');
    return this.mark();
  }

  thaw(id: string): void {
    this.process(id).signal('SIGCONT');
  }

  /** Everything that was traced so far. */
  lines(): readonly TraceLine[] {
    return this.traces.lines();
  }

  /** A place in the traces: what is read after it is news. */
  mark(): number {
    return this.traces.mark();
  }

  /** Waits for a line after the mark. */
  line(
    what: string,
    matches: (line: TraceLine) => boolean,
    since = this.mark(),
    withinMs = this.waitTimeoutMs,
  ): Promise<TraceLine> {
    return this.traces.line(what, matches, since, withinMs, this.isStarting);
  }

  /** Waits until there were so many entries after the mark, by each of these robots. */
  async entries(
    count: number,
    robots: readonly string[] = this.busy,
    since = this.mark(),
    withinMs = this.waitTimeoutMs * (1 + count),
  ): Promise<void> {
    const counts = new Map<string, number>();
    let at = since;
    const look = () => {
      const lines = this.lines();
      for (; at < lines.length; at += 1) {
        const { event, from } = lines[at]!;
        if (event === 'enter') counts.set(from, (counts.get(from) ?? 0) + 1);
      }
      return robots.every((robot) => (counts.get(robot) ?? 0) >= count);
    };
    const what = `${count} entries each of ${robots.join()}`;
    await until(what, look, withinMs, this.isStarting).catch((error) => {
      throw new Error(`${error.message}; so far ${JSON.stringify(Object.fromEntries(counts))}`);
    });
  }

  /** The robot that is on the pad by what was traced, or null. */
  inside(): string | null {
    const last = stays(this.lines()).at(-1);
    return last && last.untilMs > monoMs() && this.isOpen(last.robot) ? last.robot : null;
  }

  /** Whether it has entered and not left, as far as it says. */
  isOpen(robot: string): boolean {
    const own = this.lines().filter(({ from, event }) => from === robot && IN_OR_OUT.has(event));
    return own.length > 0 && own.at(-1)!.event !== 'exit' && own.at(-1)!.event !== 'boot';
  }

  /** Waits for a robot to enter the pad. On a busy machine it may have left when this is told: see `entryOf`. */
  async someoneInside(among: readonly string[] = this.busy): Promise<string> {
    const entry = await this.line(
      `one of ${among.join()} enters`,
      (line) => line.event === 'enter' && among.includes(line.from),
    );
    return entry.from;
  }

  /** The place in the traces where a robot entered last: what came of that stay is read from there on. */
  entryOf(robot: string): number {
    return this.lines().findLastIndex(({ event, from }) => event === 'enter' && from === robot);
  }

  /** Waits until the pad is free after the stay that began at this place. Its controller tells of that in its own time. */
  freedAfter(entry: number): Promise<TraceLine> {
    const { fence } = this.lines()[entry]!;
    const isIt = (line: TraceLine) =>
      line.event === 'release' && compare(line.fence!, fence!) === 0;
    return this.line('the lease ends', isIt, 0);
  }

  /** Who leads the newest epoch that anybody knows of. */
  leader(): string | null {
    let newest: TraceLine | null = null;
    for (const line of this.lines())
      if (line.event === 'leader' && line.epoch! >= (newest?.epoch ?? 0)) newest = line;
    return newest?.leader ?? null;
  }

  leads(robot: string): Promise<void> {
    return this.until(`${robot} leads`, () => this.leader() === robot);
  }

  /** Who has the newest token, by what was traced. */
  holder(): string | null {
    let newest: TraceLine | null = null;
    for (const line of this.lines()) {
      if (line.event !== 'token' && line.event !== 'mint' && line.event !== 'enter') continue;
      if (newest === null || compare(line.fence!, newest.fence!) >= 0) newest = line;
    }
    if (!newest) return null;
    return newest.event === 'token' ? newest.to! : newest.from;
  }

  /**
   * Waits until no robot wants the pad, and returns the robot that has the token. On a busy machine
   * the queue may never empty, so this returns the current holder after three rounds at the latest.
   */
  async idleHolder(): Promise<string> {
    const phases = new Map<string, string>();
    const since = this.mark();
    let [at, entries] = [0, 0];
    const isDue = () => {
      for (const lines = this.lines(); at < lines.length; at += 1) {
        const { event, from, phase } = lines[at]!;
        if (event === 'body') phases.set(from, phase!);
        if (event === 'enter' && at >= since) entries += 1;
      }
      const isIdle = [...phases.values()].every((phase) => phase === 'working');
      return isIdle || entries >= 3 * this.busy.length;
    };
    let holder: string | null = null;
    await this.until('a robot holds the token', () => {
      holder = isDue() ? this.holder() : null;
      return holder !== null && this.robots.includes(holder);
    });
    return holder!;
  }

  /**
   * How long a wait for the swarm to go on may take: with one charge of each robot, many times over.
   * The benchmarks measure the figures.
   */
  get waitTimeoutMs(): number {
    const { speed } = this.options;
    const chargeMs = speed === null ? this.options.chargeMs : (30 * 60_000) / speed;
    return this.options.waitTimeoutMs + 2 * this.options.robots * chargeMs;
  }

  judge(options: Partial<JudgeOptions> = {}): string[] {
    return judge(this.lines(), { robots: this.busy, ...options });
  }

  failedAssertions(): string[] {
    return this.all.flatMap((child) => child.log().match(/^.*\[assertion-failed\].*$/gm) ?? []);
  }

  /** Ends all members, so that nothing of their folder changes any more. */
  async end(): Promise<void> {
    this.hasEnded = true;
    await killAll(this.all);
  }

  /** Ends all processes, and removes the folder. */
  async dispose(): Promise<void> {
    await this.end();
    for (const cleanup of this.cleanups.splice(0)) await cleanup();
    this.traces.close();
    await this.channel?.dispose();
    await this.emulatedBoards?.dispose();
    await this.mosquitto?.dispose();
    // A program outlives its killed member for a moment, and may still write a file.
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  /** Keeps what is known of a failed run; returns where. */
  keep(): string {
    const place = mkdtempSync(join(tmpdir(), `roost-failed-${this.options.name}-`));
    // Links to ports lead nowhere by now.
    const filter = (path: string) => path !== join(this.folder, 'ports');
    cpSync(this.folder, place, { recursive: true, filter });
    const seen = this.emulatedBoards?.lines().map((line) => JSON.stringify(line)) ?? [];
    writeFileSync(join(place, 'boards.ndjson'), `${seen.join('\n')}\n`);
    this.all.forEach((child, index) => {
      writeFileSync(join(place, `${index}-${child.id}-${child.pid}.log`), child.log());
    });
    return place;
  }
}

const ARDUINO = '{ johnny-five: firmata, port: ./ports/%id }';

const IN_OR_OUT: ReadonlySet<string> = new Set(['enter', 'renew', 'exit', 'boot']);

/**
 * That of a local network, more patient with members that a busy machine keeps waiting, and with a shorter wait for who
 * leads.
 */
const UNHURRIED = 'profile: lan, slotMs: 120, retryMs: 250, beatMs: 500, stableMs: 1500';

/** The default docked lease follows the slowest body. With a tireless robot, each fault on the pad would cost 18 s. */
function defaultTiming({ tireless = [], speed }: SwarmOptions): string {
  const timing = speed ? UNHURRIED : `${UNHURRIED}, leaseMs: ${LEASE_MS}`;
  return tireless.length > 0 ? `{ ${timing}, dockedLeaseMs: 5000 }` : `{ ${timing} }`;
}

/** No member of a busy machine is silent for so long that the others suspect it. */
export const PATIENT =
  '{ profile: lan, slotMs: 150, retryMs: 500, beatMs: 1500, leaseMs: 6000, stableMs: 1500 }';

/** Below the timeout of a test: vitest abandons a test that times out, and its swarm would keep running. */
const SCENARIO_TIMEOUT_MS = 285_000;
const TICK_MS = 500;

/** Runs a scenario on a swarm, and stops every process of it, also when the scenario fails or hangs. */
export async function withSwarm(
  { timeoutMs = SCENARIO_TIMEOUT_MS, ...options }: SwarmOptions & { readonly timeoutMs?: number },
  scenario: (swarm: Swarm) => Promise<void>,
): Promise<void> {
  const needsBroker = !(options.serial || options.radio) || options.telemetry;
  const patient = { timing: defaultTiming(options), waitTimeoutMs: 60_000, ...options };
  const swarm = new Swarm(patient, needsBroker ? await startMosquitto() : null);
  const overdue = Promise.withResolvers<never>();
  let leftMs = timeoutMs;
  let startsLeftMs = START_TIMEOUT_MS;
  const timer = setInterval(() => {
    if (startsLeftMs > 0 && swarm.isStarting()) startsLeftMs -= TICK_MS;
    else leftMs -= TICK_MS;
    if (leftMs < 0) overdue.reject(new Error(`the scenario did not finish within ${timeoutMs} ms`));
  }, TICK_MS);
  try {
    await swarm.open();
    await Promise.race([scenario(swarm), overdue.promise]);
    const [failed] = swarm.failedAssertions();
    if (failed) throw new Error(failed);
  } catch (error) {
    await swarm.end();
    console.error(`the run is kept in ${swarm.keep()}`);
    throw error;
  } finally {
    clearInterval(timer);
    await swarm.dispose();
  }
}

export function roost(id: string, args: readonly string[]): RunningProcess {
  return run(id, [ROOST, ...args]);
}

/** As ps shows it: R, S, T. */
function stateOf(pid: number): string {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  return stat.slice(stat.lastIndexOf(')') + 2)[0]!;
}
