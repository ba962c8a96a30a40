/**
 * An owner edits a swarm file and runs the tool, which is often interrupted. The tool's own planning
 * and reconciliation run against simulated members, in virtual time.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  loadSwarm,
  lockPath,
  numberingOf,
  renumber,
  type SwarmConfig,
} from '../../../firmware/config/index.ts';
import { memberOrderOf } from '../../../firmware/telemetry/member-order.ts';
import { robotBodyOf } from '../../../sim/world/body.ts';
import type { Host } from '../../../sim/world/host.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import {
  type AlarmCode,
  allRobots,
  isMajority,
  memberOf,
  type Roster,
  robotAt,
  rollCallMs,
} from '../../../src/protocol/index.ts';
import type { Confirm } from '../../../tools/cli/questions.ts';
import type { ZoneConnection } from '../../../tools/client/zone-connection.ts';
import { GATHER_MS, type ShownState, shownStateOf } from '../../../tools/client/zone-states.ts';
import { adoptPlans } from '../../../tools/members/adopt-plans.ts';
import { changeMembers } from '../../../tools/members/ask-leader.ts';
import { type BoardFiles, boardLockText, planForBoards } from '../../../tools/members/plan.ts';
import {
  type MemberProblem,
  type Reconciled,
  reconcileMembers,
} from '../../../tools/members/reconcile.ts';
import { declareMoved, makeStage, type Stage } from '../stage.ts';
import {
  type EditSequence,
  editSequence,
  type Lines,
  type Step,
  swarmFileText,
  withProcess,
} from './edit-sequences.ts';

const TIMING = 'timing: { profile: lan, dockedLeaseMs: 8000 }';
const STEP_MS = 250;
const ANSWER_MS = 1000;
const LIMIT_MS = 10 * 60_000;
const ALARM_MS = 15_000;
const FIXED_BY_TOOL: readonly AlarmCode[] = [
  'members-disagree',
  'not-a-member',
  'state-lost',
  'state-restored',
  'state-unverified',
];
const YES: Confirm = async () => true;

/** What a campaign must reach, besides every kind of edit. */
export const SITUATIONS = [
  'interruption',
  'fix',
  'lost lock',
  'new card',
  'new card of a controller',
] as const;

class Interrupted extends Error {}

export class EditRun {
  readonly sequence: EditSequence;
  /** `up` stops and starts all members together, whereas `flash` restarts one at a time. */
  readonly tool: 'up' | 'flash';
  readonly stage: Stage;
  /** What the owner did and the tool said. */
  readonly log: string[] = [];
  /** The kinds of situation that the run has reached. */
  readonly reached = new Set<string>();
  private readonly random: RandomStream;
  private readonly folder: string;
  private readonly boards = new Map<string, BoardFiles>();
  /** The robots that have docked at a listed pad. */
  private readonly charged = new Set<string>();
  /** The last state that the broker has of each member that is off. */
  private readonly retained = new Map<string, ShownState>();
  private readonly waived = new Set<string>();
  private config: SwarmConfig;
  private interruptAtMs = Number.POSITIVE_INFINITY;

  constructor(seed: number, scratch: string) {
    this.sequence = editSequence(seed);
    this.random = new RandomStream(seed, 'owner');
    this.tool = this.random.pick(['up', 'flash'] as const);
    this.folder = mkdtempSync(join(scratch, 'edits-'));
    this.config = this.write(this.sequence.first);
    const roster = allMembers(this.config.roster, this.sequence);
    this.stage = makeStage({
      seed,
      roster,
      robots: allRobots(roster).length,
      pads: roster.pads.length,
      guard: roster.pads[0]!.guard,
      timing: this.config.timing,
      impairments: { loss: this.random.pick([0, 0, 0.05]) },
      speed: 10,
    });
    const { swarm } = this.stage;
    for (const host of swarm.hosts) host.dead = true;
    swarm.observers.push({
      onEvent: (host, event) => event.event === 'enter' && this.noteEntry(host, event.pad),
    });
    const fail = swarm.fail.bind(swarm);
    // The run has its own liveness goal.
    swarm.fail = (code, what) => code.startsWith('L') || this.waived.has(code) || fail(code, what);
  }

  /** Resolves to the violated guarantee or the unmet goal; null if the swarm has converged. */
  async run(): Promise<string | null> {
    const { first, steps } = this.sequence;
    const { swarm } = this.stage;
    try {
      for (const step of [{ edits: [], file: first, newCards: [], interruption: null }, ...steps]) {
        const unmet = await this.take(step);
        if (swarm.failure) return `${swarm.failure.promise}: ${swarm.failure.what}`;
        if (unmet !== null) return unmet;
      }
      return null;
    } finally {
      rmSync(this.folder, { recursive: true });
    }
  }

  private async take(step: Step): Promise<string | null> {
    const { file, edits, newCards, interruption } = step;
    const { random } = this;
    this.note(JSON.stringify(step));
    for (const edit of edits) this.reached.add(edit);
    const isFirst = this.boards.size === 0;
    // The broker that `up` starts keeps nothing, and another one may have restarted.
    const forgets = random.happens(0.4);
    if (random.happens(0.15)) this.loseLock(file, newCards);
    await this.plan(file);
    const late = !isFirst && random.happens(0.15) ? random.pick(file.robots).id : null;
    const started = withProcess(file).filter((id) => id !== late);
    this.switchOffUnlisted(started, late);
    for (const id of newCards) this.replaceCard(this.host(id));
    if (forgets) this.retained.clear();
    const isCutShort = this.tool === 'flash' && interruption?.changes === 0 && random.happens(0.5);
    const deployed = isCutShort ? started.slice(0, random.below(started.length)) : started;
    this.waiveBeyondLimits(deployed);
    this.deploy(deployed, file);
    if (isCutShort) return null;
    let result = await this.reconcile(started, interruption);
    if (result === null) return null;
    if (late !== null) {
      this.note(`starting ${late}`);
      this.waiveBeyondLimits([late]);
      this.deploy([late], file);
      this.wait(ALARM_MS);
      // Without a message or an alarm, the owner has no reason to run the tool again.
      if (result.problems.length > 0 || file.robots.some(({ id }) => this.asksForTool(id))) {
        this.reached.add('fix');
        await this.plan(file);
        result = await this.reconcile(withProcess(file), null);
      }
    }
    const problem = await this.firstUnfixed(result?.problems ?? []);
    return problem ? `the tool reports: ${problem.text}` : this.whyNotServed(file);
  }

  /** Only S1 and S6 hold in all cases (docs/protocol.md, "Repair" and "Limitations"). */
  private waiveBeyondLimits(starting: readonly string[]): void {
    const { processes, robots, members, crypto } = this.stage.swarm;
    const stored = ({ disk }: Host) => disk.stored(crypto);
    const running = robots.filter(({ alive, name }) => alive || starting.includes(name));
    // Robots that return as a majority of an old version cannot tell that it is old.
    const isOldMajority = members.versions.slice(0, -1).some(({ roster }, version) => {
      const old = running.filter((robot) => (stored(robot)?.changes?.length ?? 0) <= version);
      return isMajority(roster, new Set(old.map(({ index }) => index)));
    });
    const first = withProcess(this.sequence.first);
    const passesAsNew = (host: Host): boolean => {
      const witnesses = processes.filter((other) => other !== host && first.includes(other.name));
      const unaware = witnesses.filter((other) => !stored(other)?.peers[host.index]?.disk);
      return host.disk.lost && 2 * unaware.length > witnesses.length - Number(!witnesses.length);
    };
    if (isOldMajority || processes.some(passesAsNew))
      for (const code of ['S2', 'S3', 'S4', 'S5', 'S7']) this.waived.add(code);
    // A controller with a new card learns the old fences from the robots, if any still knows them.
    const isCurrent = (robot: Host): boolean =>
      stored(robot) !== null && (stored(robot)!.changes?.length ?? 0) >= members.version;
    if (
      !running.some(isCurrent) &&
      processes.some((host) => !host.isRobot && !stored(host) && host.disk.lost)
    )
      for (const code of ['S2', 'S3', 'S4']) this.waived.add(code);
  }

  /** The owner continues on another computer, if a board can tell it the numbering. */
  private loseLock(file: Lines, newCards: readonly string[]): void {
    const lock = boardLockText([this.config]);
    const kept = withProcess(file).filter((id) => !newCards.includes(id));
    if (!kept.some((id) => this.boards.get(id)?.lock === lock)) return;
    this.note('losing the lock');
    this.reached.add('lost lock');
    rmSync(lockPath(this.config));
  }

  /** Only the lock knows that an interrupted run was to bring a robot back, or to change its rank. */
  private async firstUnfixed(problems: readonly MemberProblem[]): Promise<MemberProblem | null> {
    for (const problem of problems) {
      if (!this.reached.has('lost lock')) return problem;
      if (problem.code === 'other-rank') continue;
      const [, id, given] = /roost member add (\S+)(?: (\d+))?$/.exec(problem.text) ?? [];
      if (id === undefined) return problem;
      const place = memberOf(this.config.roster, id)!;
      const rank = Number(given ?? robotAt(this.config.roster, place)!.rank);
      const zone = this.connect();
      await zone.clock!.sleep(GATHER_MS);
      const outcome = await changeMembers(zone, { how: 'add', id, place, rank }, LIMIT_MS, YES);
      if (!outcome.done) return problem;
    }
    return null;
  }

  private asksForTool(id: string): boolean {
    return (
      this.host(id)
        .role!.describe()
        .alarms?.some(({ code }) => FIXED_BY_TOOL.includes(code)) ?? false
    );
  }

  private write(file: Lines): SwarmConfig {
    writeFileSync(join(this.folder, 'swarm.yaml'), textOf(file));
    return this.load();
  }

  private load(): SwarmConfig {
    return loadSwarm(join(this.folder, 'swarm.yaml'), { env: {} });
  }

  private async plan(file: Lines): Promise<void> {
    const boards = withProcess(file).flatMap((id) => this.boards.get(id) ?? []);
    await adoptPlans([planForBoards(this.write(file), boards)], YES, (line) => this.note(line));
    this.config = this.load();
  }

  /** A board whose line is deleted may keep running, with its earlier file. */
  private switchOffUnlisted(started: readonly string[], late: string | null): void {
    const stays = ({ name }: Host): boolean =>
      this.tool === 'flash' &&
      name !== late &&
      (started.includes(name) || this.random.happens(0.4));
    const hosts = this.stage.swarm.processes.filter((host) => !host.dead && !stays(host));
    this.note(`stopping ${hosts.map(({ name }) => name).join(', ')}`);
    this.stop(hosts);
  }

  private stop(hosts: readonly Host[]): void {
    for (const host of hosts) {
      if (host.alive) this.retained.set(host.name, shownState(host));
      host.dead = true;
      host.stop('stopped');
    }
    this.until(() => hosts.every(({ alive }) => !alive));
  }

  private replaceCard(host: Host): void {
    if (host.incarnation === 0) return;
    this.reached.add(host.isRobot ? 'new card' : 'new card of a controller');
    if (host.alive) this.retained.set(host.name, shownState(host));
    host.dead = true;
    host.loseDisk();
    robotBodyOf(host)?.carryAway(60);
    this.boards.delete(host.name);
  }

  private deploy(ids: readonly string[], file: Lines): void {
    const files = { swarmFile: textOf(file), lock: boardLockText([this.config]) };
    for (const id of ids) {
      const host = this.host(id);
      if (!host.dead && this.boards.get(id)?.swarmFile === files.swarmFile) continue;
      this.stop([host]);
      this.boards.set(id, files);
      host.config = { ...host.config, roster: this.config.roster };
      host.dead = false;
      host.start();
      this.wait(this.random.between(0, this.tool === 'up' ? 100 : 3000));
    }
  }

  /** Resolves to null if the tool is interrupted. */
  private async reconcile(
    started: readonly string[],
    interruption: Step['interruption'],
  ): Promise<Reconciled | null> {
    let changes = 0;
    const arm = (): void => {
      if (changes === interruption?.changes)
        this.interruptAtMs = this.stage.schedule.nowMs + interruption.afterMs;
    };
    const say = (line: string): void => {
      this.note(line);
      changes += 1;
      arm();
    };
    arm();
    try {
      const zone = this.connect();
      const result = await reconcileMembers(this.config, { started, confirm: YES, say, zone });
      for (const { text } of result.problems) this.note(text);
      return result;
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error;
      this.note('interrupted');
      this.reached.add('interruption');
      return null;
    } finally {
      this.interruptAtMs = Number.POSITIVE_INFINITY;
    }
  }

  /** The tool's view of the zone. Virtual time passes while the tool waits. */
  private connect(): ZoneConnection {
    const { swarm, schedule } = this.stage;
    const { roster, timing } = this.config;
    const states = new Map<string, ShownState>();
    const controllers = new Map<string, ShownState>();
    const offline = new Map<string, ShownState>();
    const sleep = async (ms: number): Promise<void> => {
      this.wait(ms);
      if (swarm.failure || schedule.nowMs >= this.interruptAtMs) throw new Interrupted();
      for (const map of [states, controllers, offline]) map.clear();
      for (const host of swarm.processes) {
        const { name, alive, isRobot } = host;
        const state = alive ? shownState(host) : this.retained.get(name);
        if (state) (alive ? (isRobot ? states : controllers) : offline).set(name, state);
      }
    };
    return {
      roster,
      rollCallMs: rollCallMs(roster, timing),
      clock: { nowMs: () => schedule.nowMs, sleep },
      states,
      witnesses: { controllers, offline },
      downReason: null,
      ask: async (id, change) => {
        const host = this.host(id);
        if (!host.alive) return sleep(ANSWER_MS).then(() => null);
        const order = memberOrderOf(change)!;
        const { promise, resolve } = Promise.withResolvers<string | null>();
        host.command('member', undefined, order, () => resolve(null), resolve);
        const error = await promise;
        if (order.how !== 'probe') this.note(`  ${id}: ${change}: ${error ?? 'ok'}`);
        return { error };
      },
      close: async () => {},
    };
  }

  private whyNotServed({ robots }: Lines): string | null {
    const hosts = robots.map(({ id }) => this.host(id));
    const waiting = () => hosts.filter(({ name }) => !this.charged.has(name));
    this.charged.clear();
    this.until(() => {
      declareMoved(this.stage.swarm);
      for (const host of hosts) {
        const { place } = host.body!.report();
        if (place === 'docked') host.command('release');
        else if (place === 'away' && waiting().includes(host)) host.command('charge');
      }
      return waiting().length === 0;
    });
    const ids = waiting().map(({ name }) => name);
    return ids.length === 0 ? null : `${ids.join(', ')} did not charge`;
  }

  private noteEntry({ name }: Host, pad: number): void {
    if (!this.config.roster.pads[pad]!.unlisted) this.charged.add(name);
  }

  private host(id: string): Host {
    return this.stage.swarm.hostOf(id)!;
  }

  private note(line: string): void {
    this.log.push(`${(this.stage.schedule.nowMs / 1000).toFixed(1)} s: ${line}`);
  }

  private wait(ms: number): void {
    this.stage.run(ms);
  }

  private until(isDone: () => boolean): void {
    const { swarm, schedule } = this.stage;
    const endMs = schedule.nowMs + LIMIT_MS;
    while (!swarm.failure && schedule.nowMs < endMs && !isDone()) this.wait(STEP_MS);
  }
}

function shownState({ role }: Host): ShownState {
  return shownStateOf(role!.describe());
}

function textOf(file: Lines): string {
  return swarmFileText(file, 'mqtt://127.0.0.1:1', TIMING);
}

/** The simulator needs a machine for every member that the sequence will list. */
function allMembers(first: Roster, { steps }: EditSequence): Roster {
  const numbered = (known: Roster, { robots, pads }: Lines): Roster =>
    renumber(
      { robots: robots.map(({ id }) => ({ id, rank: 0 })), pads },
      numberingOf(known),
    ) as Roster;
  const all = steps.reduce((known, { file }) => numbered(known, file), first);
  return numbered(all, {
    robots: allRobots(all),
    pads: all.pads.map(({ id, guard }) => ({ id, guard })),
  });
}
