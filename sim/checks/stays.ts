/**
 * Follows each body from the start of its approach until it is clear, and which members have been
 * told of it. It reads true positions and frames, and never a member's own record.
 */
import {
  corridorsTo,
  type Fence,
  type History,
  isAcceptor,
  isCorridor,
  isJoint,
  isRobot,
  isSame,
  type Message,
  padOf,
  robotsAccept,
  rosterAfter,
} from '../../src/protocol/index.ts';
import type { BodyCommand, BodyReport, Verb } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { robotBodyOf } from '../world/body.ts';
import type { ExceptionName } from '../world/exceptions.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Deliveries, Delivery } from './deliveries.ts';

/** When a member was told, and what it needs in order to remember that. */
export interface Notice {
  readonly atMs: number;
  readonly lostDisks: number;
  /** The number of the member's save that has to complete. An ADMIT needs none, as it is a promise. */
  readonly save: number | null;
  /** A robot without the mandate has granted the entry, and leaves its record to the hub. */
  readonly isMarked?: boolean;
}

/** A robot's admission to a pad. */
export interface Grant {
  readonly fence: Fence;
  readonly history: History;
  readonly acceptors: Map<Host, Notice>;
  /** The robots that have overheard it, each with its incarnation. */
  readonly witnesses: Map<Host, number>;
  isLive: boolean;
  /** Set by a statement. Tells whether that may have ended the lease without the robot's consent. */
  isReleased?: () => boolean;
}

export interface Stay {
  readonly robot: Host;
  readonly pad: number;
  readonly sinceMs: number;
  /** Null if the body came without a turn. */
  grant: Grant | null;
  /** By member: the reports that it has received, oldest first. */
  readonly notices: Map<Host, Notice[]>;
  /** Witnesses that a controller with a new disk has asked, and that have not answered. */
  readonly silentWitnesses: Set<Host>;
  hasReportedAway: boolean;
  reportsDocked: boolean;
  /** The robot has taken this pad for another one. */
  isMistaken: boolean;
}

/** An event after which a pad may forget what it knew of a robot. */
interface Erasure {
  readonly exception: ExceptionName;
  readonly atMs: number;
}

/** A false statement that a robot was moved. It erases nothing if the robot can contradict it. */
interface Statement extends Erasure {
  readonly isRefuted: () => boolean;
}

/** Late frames may still concern this many earlier entries, and precede this many reports. */
const KEPT_OFFERS = 8;
const KEPT_NOTICES = 32;

export class Stays implements Observer {
  private readonly swarm: Swarm;
  private readonly deliveries: Deliveries;
  private readonly stays = new Map<Host, Stay>();
  /** By moving body: one stay for each corridor to which it has been admitted. */
  private readonly passages = new Map<Host, Stay[]>();
  /** By robot and pad. An offer is a grant that has no quorum yet. */
  private readonly offers = new Map<string, Grant[]>();
  private readonly grants = new Map<string, Grant>();
  private readonly erasures = new Map<string, Erasure>();
  private readonly statements = new Map<string, Statement>();
  /** By robot: the pad of its last command, if that was `approach`. */
  private readonly sentTo = new Map<Host, number>();
  private readonly faultySinceStart = new Set<Host>();

  constructor(swarm: Swarm, deliveries: Deliveries) {
    this.swarm = swarm;
    this.deliveries = deliveries;
    deliveries.listen(['present', 'docking', 'admit', 'stuck'], (one) => this.noteDelivery(one));
  }

  of(robot: Host): Stay | undefined {
    return this.stays.get(robot);
  }

  at(pad: number): Stay[] {
    return this.swarm.robots.flatMap((robot) => this.find(robot, pad) ?? []);
  }

  private find(robot: Host, pad: number): Stay | undefined {
    return [this.of(robot), ...(this.passages.get(robot) ?? [])].find((stay) => stay?.pad === pad);
  }

  /** The robot's last admission to the pad. */
  grantOf(robot: Host, pad: number): Grant | undefined {
    return this.grants.get(keyOf(robot, pad));
  }

  /** A person has declared the robot moved during its last lease, and it could not object. */
  wasReleased(robot: Host, pad: number): boolean {
    return !!this.grantOf(robot, pad)?.isReleased?.();
  }

  /** The last erasure that concerns this stay. */
  erasureOf({ robot, pad, sinceMs, grant }: Stay): Erasure | undefined {
    const statement = this.statements.get(keyOf(robot, pad));
    const other = this.erasures.get(keyOf(robot, pad));
    const isStated = statement && statement.atMs >= (other?.atMs ?? 0) && !statement.isRefuted();
    const erasure = isStated ? statement : other;
    const grantedAtMs = [...(grant?.acceptors.values() ?? [])].map(({ atMs }) => atMs);
    return erasure && erasure.atMs >= Math.min(sinceMs, ...grantedAtMs) ? erasure : undefined;
  }

  /** The member had granted the stay or been told of it before `atMs`, and has no excuse to forget. */
  isKnownTo(stay: Stay, member: Host, atMs = member.nowMs): boolean {
    const erasedAtMs = this.erasureOf(stay)?.atMs ?? -1;
    return [stay.grant?.acceptors.get(member), ...(stay.notices.get(member) ?? [])].some(
      (notice) =>
        notice &&
        !notice.isMarked &&
        notice.atMs > erasedAtMs &&
        notice.atMs < atMs &&
        isKept(member, notice),
    );
  }

  onMove(robot: Host): void {
    const { dockState, pad } = robotBodyOf(robot)!;
    if (dockState === 'away' || dockState === 'docked') this.passages.delete(robot);
    else {
      this.passages.set(robot, this.passages.get(robot) ?? []);
      for (const corridor of corridorsTo(this.swarm.roster, pad)) this.cover(robot, corridor);
    }
    const before = this.stays.get(robot);
    if (dockState === 'away') this.stays.delete(robot);
    else if (before?.pad !== pad) {
      const isSent = dockState === 'approaching' && this.sentTo.get(robot) === pad;
      const grant = isSent ? (this.grantOf(robot, pad) ?? null) : null;
      const isMistaken = before !== undefined || (this.sentTo.get(robot) ?? pad) !== pad;
      this.stays.set(robot, { ...beginStay(robot, pad, grant), isMistaken });
    }
  }

  onDrive(robot: Host, command: BodyCommand): void {
    if (command.do !== 'approach') this.sentTo.delete(robot);
    else {
      this.sentTo.set(robot, command.pad);
      this.cover(robot, command.pad);
    }
  }

  /** A driver that starts with a fault trusts only its contacts, and a program may have forgotten its place. */
  knowsPlace(robot: Host): boolean {
    const { program } = robot;
    if (program?.isLost) return false;
    const hasContact = !!program?.sensesPad && program.adapter.report().place === 'docked';
    return hasContact || !this.faultySinceStart.has(robot);
  }

  onStart(host: Host): void {
    this.faultySinceStart[robotBodyOf(host)?.defects.driveFault ? 'add' : 'delete'](host);
  }

  onReport(robot: Host, { place, fault }: BodyReport): void {
    if (fault === null) this.faultySinceStart.delete(robot);
    for (const passage of this.passages.get(robot) ?? [])
      passage.hasReportedAway ||= place === 'away' || place === 'docked';
    const stay = this.stays.get(robot);
    if (!stay) return;
    stay.reportsDocked = place === 'docked';
    if (place === 'away') stay.hasReportedAway = true;
  }

  onDown(host: Host): void {
    this.sentTo.delete(host);
    for (const pad of this.swarm.roster.pads.keys()) this.endGrant(host, pad);
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'admit' || event.event === 'readmit') {
      const offer = this.offerOf(event);
      // A robot's answer to itself is no frame, but waits for the disk all the same.
      const notice = noticeAt(host, event.robot === host.index ? null : host.disk.saveCount);
      const isCompanion = host.isRobot && isJoint(this.swarm.roster.pads[event.pad]!);
      const isMarked =
        isCompanion && host.role?.describe().pads[event.pad]?.needsController !== false;
      if (!offer?.acceptors.has(host)) offer?.acceptors.set(host, { ...notice, isMarked });
    } else if (event.event === 'exit') this.endGrant(host, event.pad);
    else if (event.event === 'wake' && event.seconds > 0) this.noteWake(host, event.pad);
    else if (event.event === 'enter') {
      const grant = this.offerOf({ ...event, robot: host.index })!;
      grant.isLive = true;
      this.grants.set(keyOf(host, event.pad), grant);
      if (!host.program?.isLost) this.cover(host, event.pad);
    }
  }

  /** A person who wakes a robot tells the pad that one is there. A running one reports by itself. */
  private noteWake(controller: Host, pad: number): void {
    for (const stay of this.at(pad)) if (!stay.robot.alive) this.tell(stay, controller);
  }

  private offerOf(entry: { robot: number; pad: number; fence: Fence }): Grant | undefined {
    const { pad, fence } = entry;
    const robot = this.swarm.memberAt(entry.robot);
    if (!robot) return undefined;
    const offers = this.offers.get(keyOf(robot, pad)) ?? [];
    const known = offers.find((offer) => isSame(offer.fence, fence));
    if (known) return known;
    const { history } = robot;
    const offer = { fence, history, acceptors: new Map(), witnesses: new Map(), isLive: false };
    this.offers.set(keyOf(robot, pad), [offer, ...offers.slice(0, KEPT_OFFERS)]);
    return offer;
  }

  private endGrant(robot: Host, pad: number): void {
    const grant = this.grantOf(robot, pad);
    if (grant) grant.isLive = false;
  }

  /** A robot withdraws its PRESENT once a lease covers its body. */
  private cover(robot: Host, pad: number): void {
    const stay = this.find(robot, pad);
    const grant = this.grantOf(robot, pad);
    if (!stay && grant?.isLive && isCorridor(this.swarm.roster, pad))
      this.passages.get(robot)?.push(beginStay(robot, pad, grant));
    if (!stay || !grant || stay.grant === grant) return;
    stay.grant = grant;
    stay.notices.clear();
  }

  onSay(host: Host, message: Message): void {
    const { kind } = message;
    if (kind === 'admit') this.notePromise(host, message);
    if (kind === 'docking')
      this.find(this.swarm.memberAt(message.robot)!, message.pad)?.silentWitnesses.delete(host);
    for (const { hasReportedAway, pad } of this.passages.get(host) ?? [])
      if (hasReportedAway && mayReportDeparture(message, pad)) this.erase(host, pad, 'false-place');
    const stay = this.stays.get(host);
    if (!stay) return;
    const { roster } = this.swarm;
    const named = kind === 'present' ? message.pads : kind === 'enter' ? [message.pad] : [];
    const isClaim = kind === 'present' || (kind === 'enter' && message.isDocked);
    if (isClaim && !stay.grant && !named.includes(stay.pad))
      stay.isMistaken ||= named.some((pad) => roster.pads[pad]);
    // The robot has corrected its false report.
    if (kind === 'present' && named.includes(stay.pad) && stay.reportsDocked)
      stay.hasReportedAway = false;
    // A program that knows only its own moves may withdraw the announcement of a false signal.
    const told = stay.notices.size > 0 && !stay.grant ? host.program?.adapter.report() : undefined;
    stay.hasReportedAway ||= told?.place === 'away' && !told.isPlaceGuessed;
    if ((stay.hasReportedAway || stay.isMistaken) && mayReportDeparture(message, stay.pad))
      this.erase(host, stay.pad, 'false-place');
  }

  private notePromise(acceptor: Host, admit: Message & { kind: 'admit' }): void {
    const offer = this.offerOf(admit);
    const notice = offer?.acceptors.get(acceptor);
    if (!notice) return;
    const isMarked = !!notice.isMarked && !!admit.needsController && !admit.isDocked;
    offer!.acceptors.set(acceptor, { ...notice, save: null, isMarked });
  }

  private noteDelivery(delivery: Delivery): void {
    const { swarm } = this;
    const { from, to, message, sentAtMs } = delivery;
    if (message.kind === 'present') {
      const stay = this.stays.get(from);
      if (!stay || !message.pads.includes(stay.pad) || message.isGuess) return;
      const isCurrent = sentAtMs >= stay.sinceMs && sentAtMs > (this.erasureOf(stay)?.atMs ?? 0);
      if (isCurrent && !stay.grant?.isLive) this.tell(stay, to);
    } else if (message.kind === 'admit') {
      // Only a sole acceptor needs witnesses.
      if (to.isRobot && !robotsAccept(swarm.roster.pads[message.pad]!))
        this.offerOf(message)?.witnesses.set(to, to.incarnation);
    } else if (message.kind === 'docking') {
      const stay = this.find(swarm.memberAt(message.robot)!, message.pad);
      if (!stay?.grant || this.erasureOf(stay)) return;
      if (!to.isRobot && isSame(stay.grant.fence, message.fence)) this.tell(stay, to);
    } else if (message.kind === 'stuck' && message.disk !== 0)
      for (const stay of this.at(message.pad))
        if (to !== stay.robot && stay.grant?.witnesses.get(to) === to.incarnation)
          stay.silentWitnesses.add(to);
  }

  /** Only an acceptor keeps a record, and only of the robots in its roster. */
  private tell({ notices, robot, pad }: Stay, member: Host): void {
    const roster = rosterAfter(member.config.roster, member.history);
    if (!isRobot(roster, robot.index) || !isAcceptor(roster, member.index, pad)) return;
    const { disk, incarnation } = member;
    const notice = noticeAt(member, null);
    // The member handles the frame after this call, and saves it only if it is news.
    this.swarm.schedule.after(0, () => {
      if (member.incarnation !== incarnation) return;
      const before = notices.get(member) ?? [];
      notices.set(member, [...before.slice(-KEPT_NOTICES), { ...notice, save: disk.saveCount }]);
    });
  }

  /** Only a statement that names a robot may erase it. One covers a pad and its corridors. */
  onCommand(host: Host, verb: Verb, given?: number, moved?: string): void {
    const { roster } = this.swarm;
    const named = padOf(roster, host.index) ?? given;
    const robot = this.swarm.robots.find((each) => this.swarm.idOf(each) === moved);
    if (verb !== 'release' || named === undefined || !robot) return;
    const leadsTo = (way: number, pad: number): boolean => corridorsTo(roster, pad).includes(way);
    for (const pad of roster.pads.keys())
      if (pad === named || leadsTo(pad, named) || leadsTo(named, pad))
        this.noteStatement(host, robot, pad);
  }

  /** The robot's sensors outrank a false statement if its answer gets through. */
  private noteStatement(host: Host, robot: Host, pad: number): void {
    const { deliveries, swarm } = this;
    const atMs = host.nowMs;
    let wasHeard: boolean | undefined;
    const isHeard = (): boolean =>
      wasHeard ??
      deliveries.contactMs([host, robot], 'lossless') > deliveries.newsMs + host.nowMs - atMs;
    swarm.schedule.after(deliveries.newsMs, () => {
      wasHeard = isHeard();
    });
    const isSensed = robot.sensesPad;
    const isRefuted = (): boolean => isSensed && isHeard();
    const grant = this.grantOf(robot, pad);
    const wasReleased = grant?.isReleased;
    if (grant) grant.isReleased = () => !isHeard() || !!wasReleased?.();
    if (!this.stays.has(robot)) return;
    const before = this.statements.get(keyOf(robot, pad));
    if (
      before &&
      !before.isRefuted() &&
      before.atMs > (this.erasures.get(keyOf(robot, pad))?.atMs ?? 0)
    )
      this.erasures.set(keyOf(robot, pad), before);
    this.statements.set(keyOf(robot, pad), { exception: 'false-statement', atMs, isRefuted });
  }

  private erase(robot: Host, pad: number, exception: ExceptionName): void {
    this.erasures.set(keyOf(robot, pad), { exception, atMs: robot.nowMs });
  }
}

function beginStay(robot: Host, pad: number, grant: Grant | null): Stay {
  return {
    robot,
    pad,
    sinceMs: robot.nowMs,
    grant,
    notices: new Map(),
    silentWitnesses: new Set(),
    hasReportedAway: false,
    reportsDocked: false,
    isMistaken: false,
  };
}

export function isKept(member: Host, { lostDisks, save }: Notice): boolean {
  return member.lostDisks === lostDisks && (save === null || !member.disk.wasAborted(save));
}

function keyOf({ name }: Host, pad: number): string {
  return `${name}/${pad}`;
}

export function noticeAt({ nowMs, lostDisks }: Host, save: number | null): Notice {
  return { atMs: nowMs, lostDisks, save };
}

function mayReportDeparture(message: Message, pad: number): boolean {
  if (message.kind === 'present') return !message.pads.includes(pad);
  if (message.kind === 'hello') return message.offPad;
  return ['exit', 'token', 'enter'].includes(message.kind);
}
