/**
 * The operations with which script events break a swarm. Active faults are tracked here, so that
 * each ends after its duration or at the next heal.
 */
import type { Impairments } from '../air/impairments.ts';
import { type RobotBody, robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import { LinkCuts } from './cuts.ts';
import { FRAME_FAULTS } from './frames.ts';
import { Operator } from './operator.ts';
import { FrameRecorder } from './recorder.ts';
import { keepsLevel, servableAfterHeal, servableDespiteFaults } from './servable.ts';

/** Body time until a person finds a robot that died on the pad. */
const FOUND_AFTER_MS = 10 * 60_000;

export interface EffectsOptions {
  /** Whether to record frames for later replay. */
  readonly records: boolean;
  /** Called with each replayed frame, so that ledger.ts can number its copies. */
  readonly sendAgain?: (bytes: Uint8Array) => void;
  /** The impairments when no fault is active. */
  readonly clearAir: Readonly<Impairments>;
}

export interface Lasting {
  readonly member: string;
  readonly forMs: number | null;
}

export class FaultEffects {
  readonly swarm: Swarm;
  readonly recorder: FrameRecorder | null;
  /** Number of heals so far. */
  heals = 0;
  private readonly options: EffectsOptions;
  readonly cuts: LinkCuts;
  readonly coverage: Coverage;
  /** The router does not restart again before this time. */
  routerUpAtMs = 0;
  readonly operator: Operator;
  private readonly undos = new Set<() => unknown>();
  private impairmentChanges = 0;

  constructor(swarm: Swarm, options: EffectsOptions) {
    this.swarm = swarm;
    this.options = options;
    this.operator = new Operator(swarm);
    this.cuts = new LinkCuts(swarm.network, swarm.hosts.length + 1);
    this.coverage = new Coverage(swarm, this.cuts);
    this.recorder = options.records ? new FrameRecorder(swarm, options.sendAgain) : null;
    this.resetImpairments();
  }

  host(name: string): Host | null {
    return this.swarm.hostOf(name);
  }

  /** The member's body if it is a `RobotBody`, else null. */
  body(name: string): RobotBody | null {
    const host = this.host(name);
    return host && robotBodyOf(host);
  }

  /** Takes a member down and restarts it after `forMs`, or never if that is null. */
  takeDown({ member, forMs }: Lasting, fall: (host: Host) => void): void {
    const host = this.host(member);
    if (!host) return;
    fall(host);
    if (forMs === null) {
      host.dead = true;
      return;
    }
    const { incarnation } = host;
    this.swarm.schedule.after(forMs, () => {
      if (host.incarnation === incarnation) host.start();
    });
  }

  /** Kills a robot where it is. A person rescues it later. */
  killOnPad(name: string): void {
    const host = this.host(name);
    if (!host) return;
    host.crash('died', false);
    host.dead = true;
    this.swarm.schedule.after(FOUND_AFTER_MS / this.swarm.options.speed, () => {
      host.dead = false;
      this.swarm.rescue(host, 0);
    });
  }

  /** Sets the impairments. No probability falls below that of `clearAir`. */
  setImpairments(impairments: Readonly<Impairments>, forMs: number | null): void {
    this.swarm.network.impairments = withFloors(this.options.clearAir, impairments);
    this.impairmentChanges += 1;
    const { impairmentChanges } = this;
    // If later impairments have replaced these, their own end applies.
    this.endAfter(
      () => impairmentChanges === this.impairmentChanges && this.resetImpairments(),
      forMs,
    );
  }

  private resetImpairments(): void {
    this.swarm.network.impairments = { ...this.options.clearAir };
  }

  /**
   * Starts a fault on a member. `begin` returns the undo, which runs after `forMs` or at a heal.
   */
  applyToMember({ member, forMs }: Lasting, begin: (host: Host) => () => unknown): void {
    const host = this.host(member);
    if (host) this.endAfter(begin(host), forMs);
  }

  /** Acts after a delay, unless a heal comes first. */
  later(afterMs: number, act: () => unknown): void {
    const { heals } = this;
    this.swarm.schedule.after(afterMs, () => heals === this.heals && act());
  }

  endAfter(undo: () => unknown, forMs: number | null): void {
    this.undos.add(undo);
    // A heal may have ended the fault already.
    if (forMs !== null) this.swarm.schedule.after(forMs, () => this.undos.delete(undo) && undo());
  }

  /**
   * Ends all faults. Dead robots stay dead and are carried off the pads. All other members run, hear
   * each other and have clocks within the drift bound. Their robots need a charge and must be served.
   */
  heal(): void {
    const { swarm } = this;
    this.heals += 1;
    for (const undo of this.undos) undo();
    this.undos.clear();
    this.resetImpairments();
    const bound = swarm.options.drift;
    for (const host of swarm.processes) {
      for (const air of swarm.network.airs) air.refillDutyCycle(host.station);
      if (Math.abs(host.clock.rate - 1) > bound) host.changeClock((clock) => clock.setRate(1));
      if (host.dead) robotBodyOf(host)?.carryAway(host.charging.chargeTo);
      setBattery(swarm, host);
      host.start();
      this.operator.endRestoredStop(host);
      // The program's fault asks for this.
      if (host.program?.isPaused) host.command('resume');
    }
    // A split swarm needs an operator first.
    swarm.notify(
      'onHeal',
      swarm.members.isSplit ? [] : withoutLost(swarm, servableAfterHeal(swarm)),
    );
  }

  /** Declares the current faults permanent. Robots that can still be served now need a charge. */
  settle(): void {
    const { swarm, coverage } = this;
    const servable = withoutLost(
      swarm,
      coverage.nearPads(() => servableDespiteFaults(swarm, !coverage.isLimited)),
    );
    for (const host of servable) setBattery(swarm, host);
    this.swarm.notify('onSettle', servable);
  }
}

/** A robot that stands on a pad without knowing it may charge there, and never ask for a turn. */
function withoutLost(swarm: Swarm, robots: readonly Host[]): Host[] {
  const others = robots.filter(({ program }) => !program?.isLost);
  if (others.length < robots.length) swarm.countException('docked-unaware');
  return others;
}

/** Sets the level of a robot that is not in the way at a pad. */
export function setBattery(swarm: Swarm, host: Host, percent = host.charging.requestBelow): void {
  if (!host.dead && !keepsLevel(swarm, host)) robotBodyOf(host)?.carryAway(percent);
}

/** Raises each probability of `impairments` to at least that of `clear`. */
function withFloors(clear: Readonly<Impairments>, impairments: Readonly<Impairments>): Impairments {
  const floors = Object.values(FRAME_FAULTS).map(({ impairment: share }) => [
    share,
    Math.max(clear[share], impairments[share]),
  ]);
  return { ...impairments, ...Object.fromEntries(floors) };
}

/** Limits radio coverage to the area around the pads: working robots lose all their links. */
class Coverage {
  /** Number of active faults that limit the coverage. */
  private limits = 0;
  private isWatching = false;
  /** Robots that are out of range, each with the function that reconnects it. */
  private readonly away = new Map<Host, () => void>();
  private readonly swarm: Swarm;
  private readonly cuts: LinkCuts;

  constructor(swarm: Swarm, cuts: LinkCuts) {
    this.swarm = swarm;
    this.cuts = cuts;
  }

  get isLimited(): boolean {
    return this.limits > 0;
  }

  /** Returns the function that lifts the limit. */
  limit(): () => void {
    this.limits += 1;
    if (!this.isWatching) this.watch();
    return () => {
      this.limits -= 1;
      this.apply(this.isLimited);
    };
  }

  /** Calls `evaluate` with the links that robots have when they are near the pads. */
  nearPads<Result>(evaluate: () => Result): Result {
    this.apply(false);
    const result = evaluate();
    this.apply(this.isLimited);
    return result;
  }

  private watch(): void {
    const { schedule, options } = this.swarm;
    this.isWatching = this.isLimited;
    this.apply(this.isLimited);
    if (this.isWatching) schedule.after(options.timing.beatMs, () => this.watch());
  }

  private apply(isLimited: boolean): void {
    for (const host of this.swarm.robots) {
      const isAway = isLimited && robotBodyOf(host)?.isNearPad === false;
      if (isAway === this.away.has(host)) continue;
      if (isAway) this.away.set(host, this.cuts.isolate(host.station));
      else {
        this.away.get(host)!();
        this.away.delete(host);
      }
    }
  }
}
