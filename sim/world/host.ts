/**
 * One member of a simulated swarm on its own virtual machine: a clock with a rate of its own, a disk
 * that survives a crash, a body, and the real driver, role and link in between.
 */
import {
  atNewPlace,
  type Durable,
  isRobot,
  type MemberConfig,
  type MemberIndex,
  memberCount,
  memberId,
  padOf,
} from '../../src/protocol/index.ts';
import type { BodyReport, PadCommand, Place } from '../../src/roles/body.ts';
import type { MemberOrder, Verb } from '../../src/roles/orders.ts';
import type { Role } from '../../src/roles/role.ts';
import { Driver } from '../../src/runtime/driver.ts';
import { type Life, roleOf } from '../../src/runtime/life.ts';
import type { Frame } from '../../src/wire/frame.ts';
import { Link } from '../../src/wire/link.ts';
import { Alarm } from './alarm.ts';
import type { Carrier, SimulatedBody } from './body.ts';
import { Chance } from './chance.ts';
import { DriftingClock } from './clock.ts';
import { Disk, SavedState } from './disk.ts';
import { HostPlaces } from './places.ts';
import type { Schedule } from './schedule.ts';
import type { Outlet, Surroundings } from './surroundings.ts';

/** What a slow or frozen process finds later: no receive buffer holds more than this. */
const MAX_INBOX = 1000;
/** As firmware/member/member.ts has it: for frames that are still on their way, and the last save. */
const LINGER_MS = 150;
const LINGER_SLOTS = 4;

const AWAY: BodyReport = {
  place: 'away',
  batteryPercent: null,
  charging: null,
  fault: null,
  alarm: null,
};

export class Host implements Carrier {
  /** Which machine it is: its number on the air. */
  readonly station: number;
  /** Which member it is; one that has no place yet is none. */
  index: MemberIndex;
  readonly name: string;
  private readonly surroundings: Surroundings;
  config: MemberConfig;
  /** Null where the configuration gives the places. */
  readonly places: HostPlaces | null;
  readonly clock: DriftingClock;
  readonly disk: Disk;
  readonly isRobot: boolean;
  body: SimulatedBody | null = null;
  role: Role | null = null;
  driver: Driver | null = null;
  alive = false;
  frozen = false;
  /** It stays down, whatever would start it. */
  dead = false;
  /** A slow member takes so much longer to come to whatever it has to do. */
  slowMs = 0;
  /** When the process started or thawed last: its body may still be where it was before. */
  awakeSinceMs = 0;
  /** When this life thawed last; null when it never did. */
  thawedAtMs: number | null = null;
  /** This life found its disk torn. */
  startedTorn = false;
  /** Counts the starts of the process. */
  life = 0;
  /** How often its disk was lost, or may have been torn. */
  lostDisks = 0;
  /** What earlier lives have dropped, by reason. */
  private readonly droppedBefore: Record<string, number> = {};
  /** Of this life. */
  outlet: Outlet | null = null;
  private link: Link | null = null;
  /** The place that the state on the disk is of. */
  private stateOf: MemberIndex;
  /** What it has not come to yet; null for nothing. */
  private inbox: (() => void)[] | null = null;
  private saves = 0;
  /** It was told to stop with the whole swarm, and has not been started since. */
  retires = false;
  private readonly alarm: Alarm;

  constructor(surroundings: Surroundings, config: MemberConfig, rate: number, offsetMs: number) {
    this.surroundings = surroundings;
    this.station = config.self;
    this.index = config.self;
    this.stateOf = config.self;
    this.name = memberId(config.roster, config.self);
    this.config = config;
    this.isRobot = isRobot(config.roster, config.self);
    this.clock = new DriftingClock(surroundings.schedule, rate, offsetMs);
    this.alarm = new Alarm(surroundings.schedule, this.clock, () =>
      this.act(this.life, () => this.driver?.feed({ type: 'tick' })),
    );
    this.disk = new Disk(surroundings.schedule);
    const guard = padOf(config.roster, config.self);
    this.places = surroundings.options.anonymous ? new HostPlaces(this, surroundings, guard) : null;
  }

  get schedule(): Schedule {
    return this.surroundings.schedule;
  }

  get nowMs(): number {
    return this.surroundings.schedule.nowMs;
  }

  /** Alive and not frozen. */
  get awake(): boolean {
    return this.alive && !this.frozen;
  }

  localMs(): number {
    return this.clock.nowMs();
  }

  /** Starts the process with what the disk has. Does nothing while it runs, or has no power. */
  start(): void {
    if (this.alive || this.dead || this.body?.report().batteryPercent === 0) return;
    this.life += 1;
    this.alive = true;
    this.awakeSinceMs = this.nowMs;
    this.thawedAtMs = null;
    this.retires = false;
    this.outlet = this.surroundings.makeOutlet(this);
    if (!this.places) this.takePart();
    else this.seekPlace(this.places);
  }

  private seekPlace(places: HostPlaces): void {
    const place = places.start();
    if (!this.isRobot) this.takePart();
    else if (place !== null) this.sit(place, false);
    else {
      // Nobody's in the roster.
      this.index = memberCount(this.config.roster) + this.station;
      this.body ??= this.surroundings.makeBody(this);
      if (this.body.report().place !== 'away') this.body.command({ do: 'leave' });
    }
  }

  /** The place is this robot's for good: it is a member from now on. `isNew`: it has just got it. */
  sit(place: MemberIndex, isNew: boolean): void {
    // What it had promised at another place is not for this one.
    if (place !== this.stateOf) this.disk.renew();
    this.stateOf = place;
    this.index = place;
    this.config = { ...this.config, self: place };
    this.takePart(isNew);
  }

  /** The process is a member, with what the disk has. */
  private takePart(isNew = false): void {
    const { surroundings, config, index, name } = this;
    const chance = new Chance(surroundings.seed, `life ${name} ${this.life}`);
    const { durable: loaded, torn } = this.disk.load(
      surroundings.crypto,
      1 + chance.below(0xfffffff0),
    );
    this.startedTorn = torn;
    const durable = isNew ? atNewPlace(loaded) : loaded;
    const seed = chance.uint32();
    if (this.body) this.body.resume?.();
    else if (this.isRobot) this.body = surroundings.makeBody(this);
    const report = this.body?.report() ?? AWAY;
    const start = { roost: surroundings.options.version, config, durable, seed };
    const lived: Life = this.isRobot
      ? { ...start, role: 'robot', charging: surroundings.options.charging, report }
      : { ...start, role: 'pad', report: surroundings.padReport(index) };
    this.role = roleOf(lived);
    this.link = new Link(surroundings.codec, index);
    this.driver = this.drive(this.role, this.link, lived);
    surroundings.onStart(this);
    if (lived.role === 'pad') surroundings.onPadReport(this, lived.report);
    const offPad = this.isRobot && report.place === 'away';
    this.driver.feed({ type: 'start', offPad, reason: 'start' });
  }

  private drive(role: Role, link: Link, lived: Life): Driver {
    const { surroundings, index, life } = this;
    this.alarm.cancel();
    return new Driver(
      role,
      {
        clock: this.clock,
        alarm: this.alarm,
        store: { save: (durable) => this.save(durable, life) },
        radio: {
          mtuBytes: surroundings.mtuBytes,
          send: (bytes) => surroundings.transmit(this, bytes),
          close: async () => {},
        },
        link,
        body: (this.body ?? {
          command: (command: PadCommand) => surroundings.onPadCommand(this, command),
        }) as never,
      },
      {
        onEvent: (event) => surroundings.onEvent(this, event),
        onReply: () => {},
        onFinished: () => this.end(),
        onAside: () => {},
        onTwin: (reason) =>
          surroundings.fail('crash', `${this.name} takes another for its twin: ${reason}`),
      },
      {
        self: index,
        roster: this.config.roster,
        traceFrames: surroundings.options.traceFrames,
        life: lived,
      },
    );
  }

  private save(durable: Durable, life: number): PromiseLike<void> {
    const { seed, options, crypto } = this.surroundings;
    this.saves += 1;
    const takesMs = new Chance(seed, `save ${this.name} ${this.saves}`).between(0, options.diskMs);
    const state = new SavedState(durable, crypto);
    return this.disk.saved(state, takesMs, (act) => this.act(life, act));
  }

  /** Hears an opened frame. */
  hear(frame: Frame, bytes: number): void {
    if (this.frozen || this.behind) this.act(this.life, () => this.take(frame, bytes));
    else this.take(frame, bytes);
  }

  private take(frame: Frame, bytes: number): void {
    const { message } = frame;
    if (message.kind === 'seat') this.places?.hear(message);
    if (!this.link) return;
    const received = this.link.accept(frame);
    if (this.surroundings.watchTaken && received.type === 'message')
      this.surroundings.onTake(this, frame);
    this.driver?.take(received, bytes);
  }

  /** Hears bytes that are no frame of this zone. */
  hearNoise(reason: string, bytes: number): void {
    this.act(this.life, () => this.driver?.drop(reason, bytes));
  }

  onBody(report: BodyReport): void {
    if (report.batteryPercent === 0) this.surroundings.onEmpty(this);
    this.act(this.life, () => this.driver?.feed({ type: 'body', report }));
  }

  onContacts(): void {
    this.surroundings.onContacts(this);
  }

  onPlace(place: Place, pad: number): void {
    this.surroundings.onPlace(this, place, pad);
  }

  givesCharge(pad: number): boolean {
    return this.surroundings.givesCharge(pad);
  }

  isTaken(pad: number): boolean {
    return this.surroundings.isTaken(pad, this);
  }

  /** A person asks something of it. */
  command(verb: Verb, pad?: number, member?: MemberOrder): void {
    const input = { type: 'command', verb, ticket: 0, pad, member } as const;
    this.act(this.life, () => {
      this.surroundings.onCommand(this, verb);
      this.driver?.feed(input);
    });
  }

  /** What the sensors of the pad say, for a pad's controller. */
  onPadBody(): void {
    const { surroundings } = this;
    const report = surroundings.padReport(this.index);
    this.act(this.life, () => {
      surroundings.onPadReport(this, report);
      this.driver?.feed({ type: 'pad-body', report });
    });
  }

  /** It has not come to all that it has to do. */
  get behind(): boolean {
    return this.slowMs > 0 || this.inbox !== null;
  }

  /** Does something in this life, in order: now, late for a slow member, at the thaw, or never. */
  act(life: number, what: () => void): void {
    if (life !== this.life || !this.alive) return;
    if (!this.frozen && !this.behind) {
      what();
      return;
    }
    this.inbox ??= [];
    if (this.inbox.length >= MAX_INBOX) return;
    this.inbox.push(what);
    if (!this.frozen) this.schedule.after(this.slowMs, () => this.work(life));
  }

  private work(life: number): void {
    if (life !== this.life || this.frozen || !this.inbox) return;
    const next = this.inbox.shift()!;
    if (this.inbox.length === 0) this.inbox = null;
    next();
  }

  /** It is told to stop, as one of a swarm that is shut down. */
  retire(): void {
    this.retires = true;
    this.stop('the swarm is shut down');
  }

  /** It is told to stop: it leaves the pad first. */
  stop(reason: string): void {
    this.act(this.life, () => this.driver?.feed({ type: 'stop', reason, now: false }));
  }

  /** It has stopped in order: the process is there until its last words are out, and all is on disk. */
  private end(): void {
    const { life } = this;
    if (this.retires) this.driver?.feed({ type: 'rest' });
    const lingerMs = Math.max(LINGER_MS, LINGER_SLOTS * this.config.timing.slotMs);
    this.schedule.after(lingerMs, () => {
      if (life === this.life) this.crash('stopped', false);
    });
  }

  /** The process ends, and all that it had written down is gone. */
  loseDisk(): void {
    this.crash('lost disk', false);
    this.disk.wipe();
    this.places?.file.wipe();
    this.lostDisks += 1;
  }

  /** The process ends at once; with `torn` the power failed in the middle of a write. */
  crash(reason: string, torn: boolean): void {
    if (!this.alive) return;
    this.alive = false;
    if (this.driver) addCounts(this.droppedBefore, this.driver.counts.dropped);
    this.driver?.close();
    this.driver = null;
    this.role = null;
    this.link = null;
    this.places?.stop(torn);
    if (torn) this.lostDisks += 1;
    this.frozen = false;
    this.inbox = null;
    this.disk.cutPower(torn);
    this.body?.halt();
    this.surroundings.onDown(this, reason);
  }

  /** Frames that it heard and dropped since the run began, by reason. */
  dropped(): Record<string, number> {
    const counts = { ...this.droppedBefore };
    if (this.driver) addCounts(counts, this.driver.counts.dropped);
    return counts;
  }

  freeze(): void {
    if (!this.alive || this.frozen) return;
    this.frozen = true;
    this.surroundings.onFreeze(this);
  }

  thaw(): void {
    if (!this.frozen) return;
    this.frozen = false;
    this.awakeSinceMs = this.nowMs;
    this.thawedAtMs = this.nowMs;
    this.surroundings.onThaw(this);
    const { inbox, life } = this;
    this.inbox = null;
    for (const what of inbox ?? []) if (life === this.life && this.alive) what();
  }

  /** The clock runs at another rate from now on, or has jumped: its alarms come at other true times. */
  changeClock(change: (clock: DriftingClock) => void): void {
    change(this.clock);
    this.alarm.clockChanged();
    this.surroundings.onClock(this);
  }
}

function addCounts(to: Record<string, number>, from: Readonly<Record<string, number>>): void {
  for (const [key, count] of Object.entries(from)) to[key] = (to[key] ?? 0) + count;
}
