/**
 * A swarm of three robots and one pad that grows to four and two during storms of faults. An
 * operator flashes one member at a time, so members with three forms of the swarm file run together.
 */
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { mixScenario } from '../../../sim/campaign/mix.ts';
import { ALL_FAULTS } from '../../../sim/faults/faults.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Zone } from '../../../sim/run/zone.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { Failure } from '../../../sim/world/failure.ts';
import type { Host } from '../../../sim/world/host.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { makeRoster } from '../../../sim/world/rosters.ts';
import { memberCount, memberIds, memberOf, type Roster } from '../../../src/protocol/index.ts';

/** What happened in a run, to show that the campaign tests what it claims to. */
export interface GrowthResult {
  readonly failure: Failure | null;
  /** Admissions by pad while running members disagreed about the number of pads. */
  readonly mixedEntries: readonly [number, number];
  /** Admissions to the new pad while the leader did not know of that pad. */
  readonly entriesUnderOldLeader: number;
  /** Restarts with an earlier file than before. */
  readonly rollbacks: number;
  /** With the final file on all members, every robot charged and both pads were used. */
  readonly isGrown: boolean;
}

const GAP_MS = [300, 9000] as const;
const ROLLBACK_SHARE = 0.25;
const CRASH_SHARE = 0.3;
const RESTART_MS = 500;
const POLL_MS = 1000;

export function growthScenario(seed: number): Scenario {
  const speed = new RandomStream(seed, 'growth speed').pick([600, 1200]);
  const base = scenarioWith({ robots: 4, late: 1, pads: 2, speed, faults: ALL_FAULTS });
  const mixed = mixScenario(base, seed, new Set(['robots', 'pads'] as const));
  return { ...mixed, speed };
}

/** The swarm file at first, after one addition and after both. Odd seeds add the pad first. */
function filesOf({ seed, guard }: Scenario): readonly [Roster, Roster, Roster] {
  const withPad = (roster: Roster): Roster => {
    return { ...roster, pads: [...roster.pads, { id: 'p2', guard, addedAt: memberCount(roster) }] };
  };
  const withRobot = (roster: Roster): Roster => {
    return { ...roster, later: [{ id: 'r4', rank: 4, out: true }] };
  };
  const [one, other] = seed % 2 === 1 ? [withPad, withRobot] : [withRobot, withPad];
  const first = makeRoster(3, 1, guard);
  return [first, one(first), other(one(first))];
}

export function runGrowth(scenario: Scenario): GrowthResult {
  const files = filesOf(scenario);
  const run = new Run({ ...scenario, roster: files[2] }, { crypto: nodeCrypto });
  const growth = new Growth(run.zones[0]!, files);
  while (!run.failure && !growth.isGrown && run.nowMs < scenario.forMs)
    run.advance(run.nowMs + POLL_MS);
  const { mixedEntries, entriesUnderOldLeader, rollbacks, isGrown } = growth;
  return { failure: run.failure, mixedEntries, entriesUnderOldLeader, rollbacks, isGrown };
}

class Growth {
  readonly mixedEntries: [number, number] = [0, 0];
  entriesUnderOldLeader = 0;
  rollbacks = 0;
  private readonly zone: Zone;
  private readonly files: readonly Roster[];
  private readonly random: RandomStream;
  /** The robots and pads that have had no charge since the last member was flashed. */
  private readonly unused: Set<string>;
  private readonly flashes: { readonly host: Host; readonly file: Roster }[] = [];
  private isFlashed = false;

  constructor(zone: Zone, files: readonly [Roster, Roster, Roster]) {
    const { swarm } = zone;
    this.zone = zone;
    this.files = files;
    this.random = new RandomStream(swarm.seed, 'growth');
    this.unused = new Set(memberIds(files[2]));
    for (const host of swarm.processes) {
      host.dead = memberOf(files[0], host.name) === null;
      if (!host.dead) host.config = { ...host.config, roster: files[0] };
    }
    this.plan(files[0], files[1]);
    this.plan(files[1], files[2]);
    swarm.observers.push({
      onEvent: (host, event) => event.event === 'enter' && this.noteEntry(host, event.pad),
    });
    swarm.schedule.after(this.random.between(...GAP_MS), () => this.flashNext());
    this.addRobot();
  }

  get isGrown(): boolean {
    return this.unused.size === 0;
  }

  /** Flashes all members in random order. Some boards roll back and are flashed again at the end. */
  private plan(before: Roster, file: Roster): void {
    const { random, flashes } = this;
    const hosts = this.zone.swarm.processes.filter(({ name }) => memberOf(file, name) !== null);
    const order = hosts
      .map((host) => ({ host, key: random.between(0, 1) }))
      .sort((a, b) => a.key - b.key)
      .map(({ host }) => host);
    const failing = order.filter(
      ({ name }) => memberOf(before, name) !== null && random.happens(ROLLBACK_SHARE),
    );
    flashes.push(
      ...order.map((host) => ({ host, file })),
      ...failing.map((host) => ({ host, file: before })),
      ...failing.map((host) => ({ host, file })),
    );
  }

  private flashNext(): void {
    const { swarm } = this.zone;
    const flash = this.flashes.shift();
    if (!flash) {
      this.isFlashed = true;
      return;
    }
    const { host, file } = flash;
    const isCrash = this.random.happens(CRASH_SHARE);
    const replace = (): void => {
      this.interruptDeadlines();
      host.crash('fault', false);
      if (this.files.indexOf(file) < this.files.indexOf(host.config.roster) && !host.dead)
        this.rollbacks += 1;
      host.config = { ...host.config, roster: file };
      if (host.incarnation === 0) host.dead = false;
      host.start();
      swarm.schedule.after(this.random.between(...GAP_MS), () => this.flashNext());
    };
    this.interruptDeadlines();
    if (!isCrash) host.stop('flashed');
    swarm.schedule.after(isCrash ? 0 : RESTART_MS, replace);
  }

  /** Repeats `roost member add r4` from the robot's first start until it is a member. */
  private addRobot(): void {
    const { swarm } = this.zone;
    const robot = swarm.hostOf('r4')!;
    if (swarm.members.robots.includes(robot)) return;
    if (robot.alive) {
      this.interruptDeadlines();
      for (const asked of swarm.robots)
        asked.command('member', undefined, { how: 'add', place: robot.index, id: 'r4', rank: 4 });
    }
    swarm.schedule.after(POLL_MS, () => this.addRobot());
  }

  /** A restart is a new fault for the liveness bounds. The safety checks are never interrupted. */
  private interruptDeadlines(): void {
    const { served, resumption } = this.zone.checks;
    served.interrupt();
    resumption.interrupt();
  }

  private noteEntry(robot: Host, pad: number): void {
    const running = this.zone.swarm.processes.filter(({ alive }) => alive);
    const old = running.filter(({ config }) => config.roster.pads.length === 1);
    if (old.length > 0 && old.length < running.length) this.mixedEntries[pad as 0 | 1] += 1;
    if (pad === 1 && old.some(({ role, name }) => role?.describe().leader === name))
      this.entriesUnderOldLeader += 1;
    if (!this.isFlashed) return;
    this.unused.delete(robot.name);
    this.unused.delete(`p${pad + 1}`);
  }
}
