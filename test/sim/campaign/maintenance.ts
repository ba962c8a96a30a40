/**
 * A swarm loses SD cards, robots and a pad, and an administrator reconciles it with the decisions of
 * `roost flash`. Meanwhile members crash, links fail, files are mixed, and old cards come back.
 */

import { numberingOf, renumber } from '../../../firmware/config/index.ts';
import { LinkCuts } from '../../../sim/faults/cuts.ts';
import type { Host } from '../../../sim/world/host.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { majority, type Roster } from '../../../src/protocol/index.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import { shownStateOf } from '../../../tools/client/zone-states.ts';
import { differences, nextChange } from '../../../tools/members/differences.ts';
import { repairFor } from '../../../tools/members/repair.ts';
import { declareMoved, makeStage, type Stage } from '../stage.ts';

const STEP_MS = 500;
const LIMIT_MS = 30 * 60_000;

export class Maintenance {
  readonly guard: 'controller' | 'robots';
  readonly stage: Stage;
  oldCards = 0;
  returns = 0;
  private readonly random: RandomStream;
  private readonly cuts: LinkCuts;
  private readonly leaving: string[] = [];
  private readonly cards = new Map<Host, Uint8Array | null>();
  private readonly charged = new Set<string>();
  private file: Roster;
  /** A removed robot that is out of range instead of switched off. */
  private stray: Host | undefined;
  private stormUntilMs = 0;

  constructor(seed: number) {
    const random = new RandomStream(seed, 'maintenance');
    this.random = random;
    this.guard = seed % 2 === 0 ? 'controller' : 'robots';
    const impairments = { loss: random.pick([0, 0.02, 0.15]) };
    const size = { robots: 2 + random.below(4), pads: 1 + random.below(2) };
    const timing = { ...LAN_TIMING, dockedLeaseMs: 180_000 };
    this.stage = makeStage({ seed, guard: this.guard, impairments, timing, speed: 50, ...size });
    const { swarm } = this.stage;
    this.file = swarm.roster;
    this.cuts = new LinkCuts(swarm.air, swarm.hosts.length);
    swarm.observers.push({
      onEvent: ({ name }, event) => {
        if (event.event === 'enter') this.charged.add(name).add(`p${event.pad + 1}`);
      },
    });
  }

  get repairs(): number {
    return this.stage.swarm.members.versions.filter(({ forced }) => forced).length;
  }

  /** Returns the violated guarantee or the unfinished task; null if all is well. */
  run(): string | null {
    const { swarm } = this.stage;
    const tasks = {
      start: () => this.until(() => swarm.robots.some(isCharging) && this.isReconciled()),
      repair: () => this.damageAndRepair(),
      'bring back': () => this.bringBack(),
      charge: () => {
        this.charged.clear();
        for (const robot of this.kept) robot.command('charge');
        const isServed = () => {
          declareMoved(swarm);
          return this.kept.every(({ name }) => this.charged.has(name));
        };
        return this.until(isServed) && !this.leaving.some((id) => this.charged.has(id));
      },
    };
    const failed = Object.entries(tasks).find(([, task]) => !task())?.[0] ?? null;
    return swarm.failure ? `${swarm.failure.promise}: ${swarm.failure.what}` : failed;
  }

  private get kept(): Host[] {
    return this.stage.swarm.robots.filter(({ name }) => !this.leaving.includes(name));
  }

  private damageAndRepair(): boolean {
    const { random, leaving } = this;
    const { swarm } = this.stage;
    let reconnect = () => {};
    // New cards must learn of an earlier change without a leader.
    if (random.happens(0.5)) {
      for (const robot of swarm.robots)
        robot.command('member', undefined, { how: 'rank', id: 'r1', rank: 99 });
      this.wait(10_000);
    }
    // One robot keeps its card, or nothing would tell this swarm from a new one.
    const intact = random.pick(swarm.robots);
    // It may miss the leases that the others grant just before they fail.
    const heal = this.isolate(intact);
    const others = swarm.robots.filter((other) => other !== intact);
    if (others.length > 1 && random.happens(0.5)) {
      this.wait(200_000);
      this.charged.clear();
      for (const robot of others) robot.command('charge');
      this.until(() => others.some((one) => this.charged.has(one.name) && isCharging(one)));
      this.wait(1000);
    }
    const fates = random.pick([['card'], ['gone'], ['card', 'gone', 'none']]);
    for (const robot of others) {
      const fate = isCharging(robot) && random.happens(0.5) ? 'gone' : random.pick(fates);
      if (fate === 'card') {
        this.cards.set(robot, robot.disk.bytes);
        robot.loseDisk();
        swarm.schedule.after(random.between(100, 3000), () => robot.start());
      }
      if (fate !== 'gone') continue;
      leaving.push(robot.name);
      if (this.stray === undefined && isCharging(robot)) {
        this.stray = robot;
        reconnect = this.isolate(robot);
      } else this.switchOff(robot);
    }
    heal();
    swarm.schedule.after(4000, () => {
      for (const robot of this.kept) robot.command('charge');
    });
    // So many new cards can vouch for each other (docs/protocol.md, "Limitations").
    if (this.cards.size > majority(swarm.processes.length - 1)) this.waive('S5');
    if (swarm.roster.pads.length > 1 && random.happens(0.6))
      leaving.push(random.pick(['p1', 'p2']));
    this.wait(5000);
    this.editFile();
    this.stormUntilMs = swarm.schedule.nowMs + random.pick([0, 20_000, 60_000]);
    const isDone = this.until(() => this.isReconciled());
    this.wait(random.between(0, 60_000));
    reconnect();
    return isDone;
  }

  /** Deletes the lines, reverses the others, and flashes the members at random times. */
  private editFile(): void {
    const { swarm } = this.stage;
    const edited = <Entry extends { id: string }>(lines: readonly Entry[]) =>
      lines.filter(({ id }) => !this.leaving.includes(id)).reverse();
    const file = { robots: edited(this.file.robots), pads: edited(this.file.pads) };
    this.file = renumber(file, numberingOf(swarm.roster)) as Roster;
    for (const host of swarm.processes.filter(({ name }) => !this.leaving.includes(name)))
      swarm.schedule.after(this.random.between(0, 30_000), () => {
        host.crash('fault', false);
        host.config = { ...host.config, roster: this.file };
        host.start();
      });
  }

  /** Starts old cards and removed robots, as many together as the owner's confirmation allows. */
  private bringBack(): boolean {
    const { random } = this;
    const { robots, schedule } = this.stage.swarm;
    const limit =
      this.guard === 'robots' ? majority(robots.length) - (this.stray ? 2 : 1) : robots.length;
    const back = robots.filter((robot) => robot.dead || this.cards.has(robot)).slice(0, limit);
    // A whole old majority can elect its own leader. Controllers must still keep robots apart.
    if (back.length + (this.stray ? 1 : 0) >= majority(robots.length)) this.waive('S2', 'S7');
    for (const robot of back) {
      if (robot.dead) this.returns += 1;
      else {
        this.oldCards += 1;
        robot.loseDisk();
        robot.disk.backup = this.cards.get(robot)!;
        robot.disk.restore();
      }
      robot.dead = false;
      robot.config = { ...robot.config, roster: this.stage.swarm.roster };
      robot.start();
    }
    const isBack = (index: number) => back.some((robot) => robot.index === index);
    const heal = this.cuts.cut((from, to) => isBack(from) !== isBack(to));
    this.wait(random.pick([0, 5000, 60_000]));
    heal();
    this.stormUntilMs = schedule.nowMs + 20_000;
    this.wait(40_000);
    return this.until(() => this.isReconciled());
  }

  /** Requests the next change. Returns whether the swarm matches the file, and all robots vote. */
  private isReconciled(): boolean {
    const { swarm } = this.stage;
    const running = swarm.robots.filter((robot) => robot.alive && robot !== this.stray);
    const states = new Map(running.map(({ name, role }) => [name, shownStateOf(role!.describe())]));
    const wanted = { roster: this.file, returning: [], leaving: this.leaving };
    const order = nextChange(wanted, states);
    const repair = order && repairFor(order, states, this.file);
    for (const robot of running.filter(({ name }) => repair || name === order?.id))
      robot.command('member', undefined, { how: 'probe', id: robot.name });
    if (order && !repair) for (const robot of running) robot.command('member', undefined, order);
    // The owner confirms only for the robots whose lines are deleted.
    else if (repair?.by && repair.absent.every((id) => this.leaving.includes(id)))
      swarm.hostOf(repair.by)!.command('member', undefined, repair.order);
    const votes = ({ name }: Host) => states.get(name)?.standing === 'member';
    return differences(wanted, states).length === 0 && this.kept.every(votes);
  }

  private waive(...promises: string[]): void {
    const { swarm } = this.stage;
    const fail = swarm.fail.bind(swarm);
    swarm.fail = (promise, what) => promises.includes(promise) || fail(promise, what);
  }

  private switchOff(robot: Host): void {
    robot.crash('switched off', false);
    robot.dead = true;
  }

  private isolate({ index }: Host): () => void {
    return this.cuts.cut((from, to) => from === index || to === index);
  }

  private wait(ms: number): void {
    const endMs = this.stage.schedule.nowMs + ms;
    this.until(() => this.stage.schedule.nowMs >= endMs);
  }

  /** The run has its own liveness goals, so the bounds for single faults are interrupted. */
  private until(isDone: () => boolean): boolean {
    const { swarm, schedule, checks, run } = this.stage;
    const { random } = this;
    const endMs = schedule.nowMs + LIMIT_MS;
    while (!swarm.failure && schedule.nowMs < endMs) {
      if (isDone()) return true;
      checks.served.interrupt();
      checks.resumption.interrupt();
      if (schedule.nowMs < this.stormUntilMs && random.happens(0.15)) {
        const host = random.pick(swarm.processes);
        const crashes = random.happens(0.5);
        if (crashes) host.crash('fault', false);
        schedule.after(random.between(10, 5000), crashes ? () => host.start() : this.isolate(host));
      }
      run(STEP_MS);
    }
    return false;
  }
}

function isCharging({ role }: Host): boolean {
  return role?.describe().phase === 'charging';
}
