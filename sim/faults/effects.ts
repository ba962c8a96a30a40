/**
 * The operations with which script events break a swarm. Active faults are tracked here, so that
 * each ends after its duration or at the next heal.
 */
import type { Weather } from '../air/weather.ts';
import { RobotBody } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import { coreOf, servedAllTheSame } from './core.ts';
import { Coverage } from './coverage.ts';
import { Cuts } from './cuts.ts';
import { MISHAPS } from './frames.ts';
import { Person } from './person.ts';
import { Recorder } from './recorder.ts';

/** Body time until a person finds a robot that died on the pad. */
const FOUND_AFTER_MS = 10 * 60_000;

export interface EffectsOptions {
  /** Whether to record frames for later replay. */
  readonly records: boolean;
  /** Called with each replayed frame, so that ledger.ts can number its copies. */
  readonly sendAgain?: (bytes: Uint8Array) => void;
  /** The weather when no fault is active. */
  readonly clearAir: Readonly<Weather>;
}

interface Lasting {
  readonly member: string;
  readonly forMs: number | null;
}

export class FaultEffects {
  readonly swarm: Swarm;
  readonly recorder: Recorder | null;
  /** Number of heals so far. */
  heals = 0;
  private readonly options: EffectsOptions;
  readonly cuts: Cuts;
  readonly coverage: Coverage;
  /** The router does not restart again before this time. */
  routerUpAtMs = 0;
  readonly person: Person;
  private mends: (() => unknown)[] = [];
  private weathers = 0;

  constructor(swarm: Swarm, options: EffectsOptions) {
    this.swarm = swarm;
    this.options = options;
    this.person = new Person(swarm);
    this.cuts = new Cuts(swarm.air, swarm.hosts.length + 1);
    this.coverage = new Coverage(swarm, this.cuts);
    this.recorder = options.records ? new Recorder(swarm, options.sendAgain ?? (() => {})) : null;
    this.clearUp();
  }

  host(name: string): Host | null {
    return this.swarm.hostOf(name);
  }

  /** The host's body if it is a `RobotBody`, else null. */
  bodyOf(host: Host | null): RobotBody | null {
    return host?.body instanceof RobotBody ? host.body : null;
  }

  /** Takes a member down and restarts it after `forMs`, or never if that is null. */
  down({ member, forMs }: Lasting, fall: (host: Host) => void): void {
    const host = this.host(member);
    if (!host) return;
    fall(host);
    if (forMs === null) {
      host.dead = true;
      return;
    }
    const { life } = host;
    this.swarm.schedule.after(forMs, () => {
      if (host.life === life) host.start();
    });
  }

  /** Kills a robot where it is. A person rescues it later. */
  die(name: string): void {
    const host = this.host(name);
    if (!host) return;
    host.crash('died', false);
    host.dead = true;
    this.swarm.schedule.after(FOUND_AFTER_MS / this.swarm.options.speed, () => {
      host.dead = false;
      this.swarm.rescue(host, 0);
    });
  }

  /** Sets the weather. No probability falls below that of `clearAir`. */
  setWeather(weather: Readonly<Weather>, forMs: number | null): void {
    this.swarm.air.weather = over(this.options.clearAir, weather);
    this.weathers += 1;
    const { weathers } = this;
    // If later weather has replaced this one, its own end applies.
    this.end(() => weathers === this.weathers && this.clearUp(), forMs);
  }

  private clearUp(): void {
    this.swarm.air.weather = { ...this.options.clearAir };
  }

  /**
   * Starts a fault on a member. `begin` returns the undo, which runs after `forMs` or at a heal.
   */
  last({ member, forMs }: Lasting, begin: (host: Host) => () => unknown): void {
    const host = this.host(member);
    if (host) this.end(begin(host), forMs);
  }

  end(mend: () => unknown, forMs: number | null): void {
    this.mends.push(mend);
    if (forMs === null) return;
    this.swarm.schedule.after(forMs, () => {
      // A heal has already ended the fault.
      if (!this.mends.includes(mend)) return;
      this.mends = this.mends.filter((other) => other !== mend);
      mend();
    });
  }

  /**
   * Ends all faults. Dead robots stay dead and are carried off the pads. All other members run,
   * hear each other and have clocks within the drift bound. Their robots need a charge and must be
   * served.
   */
  heal(): void {
    const { swarm } = this;
    this.heals += 1;
    for (const mend of this.mends) mend();
    this.mends = [];
    this.clearUp();
    const bound = swarm.options.drift;
    const { requestBelow, chargeTo } = swarm.options.charging;
    for (const host of swarm.processes) {
      swarm.air.refillDutyCycle(host.station);
      if (Math.abs(host.clock.rate - 1) > bound) host.changeClock((clock) => clock.setRate(1));
      const { body } = host;
      if (host.dead && body instanceof RobotBody) body.carryAway(chargeTo);
      makeHungry(host, requestBelow);
      host.start();
    }
    swarm.onHeal(coreOf(swarm));
  }

  /** Declares the current faults permanent. Robots that can still be served now need a charge. */
  settle(): void {
    const { swarm, coverage } = this;
    const core = coverage.nearPads(() => servedAllTheSame(swarm, !coverage.isLimited));
    const { requestBelow } = this.swarm.options.charging;
    for (const host of core) makeHungry(host, requestBelow);
    this.swarm.onSettle(core);
  }
}

function makeHungry({ body, dead }: Host, percent: number): void {
  if (!dead && body instanceof RobotBody && body.onPad === null) body.carryAway(percent);
}

/** Raises each probability of `weather` to at least that of `clear`. */
function over(clear: Readonly<Weather>, weather: Readonly<Weather>): Weather {
  const most = Object.values(MISHAPS).map(({ weather: share }) => [
    share,
    Math.max(clear[share], weather[share]),
  ]);
  return { ...weather, ...Object.fromEntries(most) };
}
