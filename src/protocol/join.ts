/**
 * The start-up handshake of a member (docs/protocol.md, "Restarts").
 *
 * HELLO carries a nonce. A peer that repeats the nonce in WELCOME proves that it is alive now, so
 * replayed frames are not accepted. WELCOME also says whether the peer knew this member with
 * another disk, which is how a member learns that it has lost its promises (S5). The same exchange
 * detects restored backups and duplicate identities.
 */

import type { Context } from './context.ts';
import { type Durable, withBoot } from './durable.ts';
import type { Hello, Welcome, WelcomeAnswer } from './message.ts';
import { isAcceptor, robotsAccept } from './pad-guards.ts';
import {
  answerTo,
  hasWitnesses,
  isWitness,
  MAX_BOOT,
  markedNonce,
  recordPeer,
  witnessQuorum,
} from './peers.ts';
import {
  isCorridor,
  isMember,
  isRobot,
  isRobotMember,
  type MemberIndex,
  memberCount,
  type PadIndex,
  robotAt,
} from './roster.ts';
import { Rounds } from './rounds.ts';
import type { Heard } from './step.ts';

/** How many HELLOs a member sends if no witness answers and nothing else requires more. */
const INITIAL_HELLOS = 4;
/** After this many HELLOs without a new answer, every peer in range is assumed to have answered. */
const HELLOS_TO_JOIN = 6;
/** Minimum beats between HELLOs to an unverified peer, so that replays cannot flood the channel. */
const HELLO_BEATS = 8;
/** With staggered answers, one introduction covers all new disks heard within this many rounds. */
const INTRODUCTION_ROUNDS = 8;
/** Maximum answers per WELCOME, so that it fits the smallest radio frame (XBee: 100 bytes). */
const MAX_ANSWERS = 7;
/** Time slots to wait for another process with the same identity to answer. */
const DUPLICATE_WAIT_SLOTS = 4;

const NO_WITNESSES =
  'too few original members remain to verify that this member is new; it can charge, but cannot vote or admit robots';
const FEW_ANSWERS =
  'too few others answered this new member; until more do, it cannot vote and charges only at pads with a controller';
const LOST_STATE = 'this member lost its state; it can charge, but cannot vote or admit robots';
const RESTORED =
  'this member started from an old copy of its state, such as a restored backup; it cannot vote or admit robots';

export class Join {
  /** When the last HELLO was sent. */
  helloAtMs = 0;
  /** The nonce that WELCOMEs for this incarnation must repeat. */
  nonce = 0;
  /**
   * Nonces that this process used under earlier boot numbers, to recognize late echoes and answers.
   */
  private readonly formerNonces = new Set<number>();
  private witnesses = new Set<MemberIndex>();
  /** The peers that have answered this incarnation's HELLO. */
  private answered = new Set<MemberIndex>();
  /** Peers that were heard but have not yet proved that they are alive. */
  private readonly unproven = new Set<MemberIndex>();
  /** Answers for the next WELCOME, by recipient. */
  private readonly pendingAnswers = new Map<MemberIndex, WelcomeAnswer>();
  /**
   * Answers that told an acceptor that the body may be on its pad. Resent once the body has left.
   */
  private readonly provisional = new Map<MemberIndex, WelcomeAnswer>();
  private hellosSent = 0;
  /** The time for all answers that the HELLO timer allows. */
  private allowedMs = 0;
  /**
   * HELLOs sent since the last new answer. Those before the first answer do not count, because they
   * may never have been transmitted (with a full disk, for example).
   */
  private heardHellos = 0;
  /**
   * The highest boot known to belong to a lost disk, which this member must exceed; otherwise null.
   */
  private lostDiskBoot: number | null = null;
  /** The body is known not to be on any pad. */
  offPad = false;
  /** Since the process started, the body has been clear by more than a restarted program's guess. */
  hasBeenClear = false;
  /** Since the process started, the body has been on a pad's contacts, and thus in no corridor. */
  hasDocked = false;
  /** The disk existed before this process started, and has not yet been exposed as a backup. */
  private mayBeBackup: boolean;
  /** Peers that cannot revoke the join: they confirmed this disk, or an earlier process knew them. */
  private readonly settledPeers: Set<MemberIndex>;
  private isJoinRevoked = false;
  /** The peer records at start. A peer still in the same boot kept running through our restart. */
  private before: Durable['peers'] = {};
  private startedAtMs = 0;
  private readonly context: Context;
  private readonly rounds: Rounds;

  constructor(context: Context) {
    this.context = context;
    this.rounds = new Rounds(context);
    const { boot, standing, peers } = context.durable;
    this.mayBeBackup = boot > 0;
    this.settledPeers = new Set(standing === 'member' ? Object.keys(peers).map(Number) : []);
  }

  /** Starts an incarnation under the boot number in the durable state. */
  start(offPad: boolean): void {
    const { context } = this;
    this.offPad = offPad;
    this.nonce = markedNonce(context.durable.boot, context.uint32());
    this.hellosSent = 0;
    this.heardHellos = 0;
    this.witnesses = new Set();
    this.answered = new Set();
    this.lostDiskBoot = null;
    this.before = context.durable.peers;
    this.startedAtMs = context.now;
    this.rounds.begin();
    this.sendHello();
  }

  /** Starts a new incarnation, without a process restart, under a boot number above `known`. */
  private advanceBoot(known: number, offPad: boolean): void {
    const boot = Math.min(MAX_BOOT, known + 1);
    this.formerNonces.add(this.nonce);
    this.context.persist(withBoot(this.context.durable, boot));
    this.context.output({ do: 'reboot', boot });
    this.start(offPad);
  }

  /** The body has left the pad that it started on. Acceptors may now end their quarantine. */
  leftPad(isGuessed: boolean): void {
    const { context, pendingAnswers, provisional } = this;
    this.offPad = true;
    this.hasBeenClear = !isGuessed;
    this.sendHello();
    for (const [to, answer] of provisional)
      if (!pendingAnswers.has(to)) pendingAnswers.set(to, answer);
    provisional.clear();
    if (pendingAnswers.size > 0 && !context.timers.has('welcome'))
      this.rounds.schedule('welcome', context.now + context.timing.slotMs);
  }

  /**
   * Whether this process may release the entries of earlier ones. With another disk, it first gives a
   * duplicate process time to answer (S1).
   */
  mayReleaseEarlierEntries(pad: PadIndex): boolean {
    const { durable, now, timing, roster } = this.context;
    const isUnique = durable.standing === 'member' || now >= this.startedAtMs + timing.stableMs;
    return isUnique && (this.hasBeenClear || (this.hasDocked && isCorridor(roster, pad)));
  }

  /** `askAll` also asks peers that have already answered, to test whether any is reachable. */
  sendHello(askAll = false): void {
    const { context, nonce } = this;
    this.hellosSent += 1;
    if (this.answered.size > 0) this.heardHellos += 1;
    this.helloAtMs = context.now;
    const { disk, standing } = context.durable;
    // Only the disk that held a lease can prove that the lease's incarnation has ended (S1).
    const offPad = this.offPad && this.hasBeenClear && standing === 'member';
    this.send({ kind: 'hello', nonce, disk, offPad, ...(!askAll && this.unanswered()) });
    context.clearTimer('hello');
    if (this.needsAnswers) this.expectAnswers();
  }

  /** A slow or failed disk must not keep a member from greeting the peers that it already knows. */
  private send(message: Hello | Welcome): void {
    const { context } = this;
    if (context.saves.mayOvertake(context.identitySave)) context.send(message);
    else context.sendDurable(message);
  }

  /** Where members answer in turn, a repeated HELLO asks only the peers that have not answered. */
  private unanswered(): Pick<Hello, 'asks'> {
    const { context, answered, unproven } = this;
    const { roster, self } = context;
    if (!context.answersInTurn || answered.size === 0) return {};
    const asks: MemberIndex[] = [];
    for (let member = 0; member < memberCount(roster); member += 1)
      if (member !== self && !answered.has(member) && isMember(roster, member)) asks.push(member);
    // A robot that has yet to be added must prove itself too, or its frames are dropped for good.
    const strangers = [...unproven].filter((peer) => !isMember(roster, peer));
    return { asks: [...asks, ...strangers].sort((a, b) => a - b) };
  }

  /** Whether to repeat HELLO: to finish joining, to be heard at all, or to verify a peer. */
  private get needsAnswers(): boolean {
    const unheard = this.witnesses.size === 0 && this.hellosSent < INITIAL_HELLOS;
    return this.context.durable.standing === 'joining' || unheard || this.unproven.size > 0;
  }

  private expectAnswers(): void {
    const { context } = this;
    const { slotMs, beatMs } = context.timing;
    // Back off exponentially: the peer may never answer, or may be a replay.
    const maxMs = context.durable.standing === 'joining' ? 4 * beatMs : 400 * beatMs;
    const doubledMs = Math.min(maxMs, 2 * slotMs * 2 ** this.hellosSent);
    const waitMs = (doubledMs + context.answersMs) * (1 + context.fraction() / 2);
    this.allowedMs = context.answersMs;
    this.scheduleHello(context.now + waitMs);
  }

  /** The first HELLO allows for a slow network. Answers that come faster shorten its wait. */
  private reconsiderWait(): void {
    const { answersMs, timers } = this.context;
    if (answersMs < this.allowedMs / 2 && timers.has('hello')) this.expectAnswers();
  }

  /** Schedules a HELLO for `atMs`, unless one is due sooner. */
  private scheduleHello(atMs: number): void {
    const dueMs = this.context.timers.get('hello');
    if (dueMs === undefined || dueMs > atMs) this.rounds.schedule('hello', atMs);
  }

  /**
   * Repeats HELLO if answers are missing. `waits` means that the robot wants a pad that could serve
   * it. If too few peers answer for it to join, such a robot takes a random boot number, so that it
   * can charge while it keeps trying. Returns true if the boot number changed.
   */
  onHelloTimer(waits: boolean): boolean {
    const { context } = this;
    if (context.durable.standing === 'joining' && !hasWitnesses(context)) {
      context.persist({ standing: 'outsider' });
      context.event({ event: 'alarm', code: 'state-unverified', reason: NO_WITNESSES });
    }
    if (waits && context.mayReuseBoot && this.heardHellos >= HELLOS_TO_JOIN) {
      context.event({ event: 'alarm', code: 'join-incomplete', reason: FEW_ANSWERS });
      this.advanceBoot(context.unusedBoot(), this.offPad);
      return true;
    }
    if (this.needsAnswers) this.sendHello();
    return false;
  }

  /** Schedules a HELLO that asks an unverified peer to prove that it is alive. */
  handleUnproven(peer: MemberIndex): void {
    const { context, unproven } = this;
    if (unproven.has(peer) && context.timers.has('hello')) {
      // The peer keeps sending. It may have missed our HELLO, or its answer may have been lost.
      const soonestMs = this.helloAtMs + HELLO_BEATS * context.timing.beatMs + context.answersMs;
      this.scheduleHello(Math.max(context.now, soonestMs));
      return;
    }
    unproven.add(peer);
    this.hellosSent = Math.min(this.hellosSent, 1);
    this.expectAnswers();
  }

  /** Queues an answer to HELLO. Answers are batched. Returns whether the HELLO's nonce is new. */
  handleHello(from: MemberIndex, boot: number, hello: Hello): boolean {
    const { context } = this;
    const { timers, timing, self, now } = context;
    this.rounds.synchronize(from);
    const before = context.durable.peers[from];
    const isNew = before?.hello?.nonce !== hello.nonce;
    recordPeer(context, from, boot, hello);
    // A new disk has no record of our disk number, and needs one to serve as our witness later.
    const isNewDisk = before?.disk !== hello.disk;
    if (isNewDisk && context.durable.standing === 'member' && !timers.has('introduce')) {
      const turnMs = (1 + self) * timing.slotMs;
      // Without rounds, members that start together would otherwise all send at the same moment.
      const spreadMs = context.isStaggered ? 0 : self * context.frameMs;
      const waitMs = Math.max(turnMs, INTRODUCTION_ROUNDS * context.answersMs + spreadMs);
      this.rounds.schedule('introduce', now + waitMs);
    }
    if (hello.asks && !hello.asks.includes(self)) return isNew;
    this.pendingAnswers.set(from, answerTo(context, from, boot, hello));
    if (timers.has('welcome')) return isNew;
    // Without staggering a little jitter suffices. With it, leave the first position to any member
    // that must react to the HELLO.
    const spreadMs = context.isStaggered
      ? timing.staggerMs / 2
      : context.pauseMs + context.fraction() * timing.slotMs;
    this.rounds.schedule('welcome', now + spreadMs);
    return isNew;
  }

  /** Announces this member's disk number, and requests answers only from `asks`. */
  introduce(asks: readonly MemberIndex[] | 'all' = []): void {
    const { disk } = this.context.durable;
    const asked = asks !== 'all' && { asks };
    this.send({ kind: 'hello', nonce: this.nonce, disk, offPad: false, ...asked });
  }

  /** Sends the queued answers. `leased` lists the pads that this robot leases or is on. */
  onWelcomeTimer(leased: readonly PadIndex[]): void {
    const { context, pendingAnswers } = this;
    const { roster, self, version } = context;
    const all = roster.pads.map((_, pad) => pad);
    // Where robots accept, any robot may do so by now, and could take a missing report for a departure.
    const guards = (member: MemberIndex): boolean =>
      all.some((pad) => robotsAccept(roster.pads[pad]!) || isAcceptor(roster, member, pad));
    const reports = isRobot(roster, self) && [...pendingAnswers.keys()].some(guards);
    // The lease report takes the space of one answer.
    const answers = [...pendingAnswers.values()].slice(0, reports ? MAX_ANSWERS - 1 : MAX_ANSWERS);
    for (const answer of answers) {
      pendingAnswers.delete(answer.to);
      if (reports && !this.offPad && guards(answer.to)) this.provisional.set(answer.to, answer);
    }
    const pads = this.offPad ? leased : all;
    // The report may arrive after a later grant, so it must not count as a departure.
    const leases = { version, pads, isGuess: true as const };
    if (answers.length > 0) this.send({ kind: 'welcome', answers, ...(reports && { leases }) });
    if (pendingAnswers.size > 0)
      this.rounds.schedule('welcome', context.now + context.timing.slotMs);
  }

  /**
   * Handles a HELLO under our own identity by answering it, which stops the other process. Peers
   * that heard its boot number would drop our frames as old unless ours is higher, so a full member
   * moves beyond it. Returns true if the boot number changed.
   */
  handleOwnHello(boot: number, hello: Hello): boolean {
    const { context } = this;
    const { standing, boot: own, disk } = context.durable;
    // A late echo of our own HELLO. Answering it would stop this process.
    if (this.formerNonces.has(hello.nonce)) return false;
    const answer = { to: context.self, nonce: hello.nonce, boot: own, otherDisk: true };
    this.send({ kind: 'welcome', answers: [answer] });
    if (standing !== 'member') {
      // The HELLO may be a replay from a lost disk. Peers that accept it would drop our frames as
      // old.
      if (hello.disk !== disk) this.handleLaterBoot(boot);
      return false;
    }
    if (boot < own || (hello.disk === disk && this.isDiskUnchecked)) return false;
    // `offPad` was known only at the start. The body may be on a pad by now.
    this.advanceBoot(boot, false);
    return true;
  }

  /**
   * Handles a frame under our identity that this process did not send. It comes from a duplicate
   * process, or is a replay from a lost disk that no witness knows of. This member moves beyond
   * that boot, and a live duplicate will answer the new HELLO. Returns true if the boot number
   * changed now.
   */
  handleOwnFrame(boot: number): boolean {
    if (this.context.durable.standing !== 'member') {
      this.noteLostDiskBoot(boot);
      return false;
    }
    if (this.isDiskUnchecked) {
      if (this.context.now - this.helloAtMs >= this.context.timing.beatMs) this.sendHello();
      return false;
    }
    this.advanceBoot(boot, false);
    return true;
  }

  /** No peer has answered this process. A higher boot would hide a restored backup from them (S5). */
  private get isDiskUnchecked(): boolean {
    return this.mayBeBackup && this.answered.size === 0 && this.formerNonces.size === 0;
  }

  /**
   * Peers know this member under a higher boot, from a lost disk or a replay of its frames. They
   * would drop our frames forever, so move beyond that boot. A full member ignores this, because
   * its disk records all of its boots.
   */
  handleLaterBoot(boot: number): void {
    const { standing, boot: own } = this.context.durable;
    if (standing !== 'member' && boot > own) this.noteLostDiskBoot(boot);
  }

  /**
   * Records that `boot` belonged to a lost disk. Waits before acting, so that a live duplicate has
   * time to answer.
   */
  private noteLostDiskBoot(boot: number): void {
    const { context } = this;
    this.lostDiskBoot = Math.max(this.lostDiskBoot ?? 0, boot);
    if (context.timers.has('forgotten')) return;
    const waitMs = DUPLICATE_WAIT_SLOTS * context.timing.slotMs + context.answersMs;
    context.setTimer('forgotten', context.now + waitMs);
  }

  /** The answer to this incarnation's HELLO, if the WELCOME contains one. */
  answerIn({ answers }: Welcome): WelcomeAnswer | undefined {
    return answers.find(({ to, nonce }) => to === this.context.self && nonce === this.nonce);
  }

  /** Checks this disk against a peer's answer. Returns true if the member stops making promises. */
  distrustsDisk(from: MemberIndex, answer: WelcomeAnswer): boolean {
    if (!answer.otherDisk) this.settledPeers.add(from);
    return this.discardsBackup(answer) || this.revokesJoin(from);
  }

  /**
   * Witnesses with new disks may answer before a peer that remembers the lost one, and the order of
   * the answers must not decide who votes (S5). Returns true if the robot becomes an outsider.
   */
  private revokesJoin(from: MemberIndex): boolean {
    const { durable, roster, self } = this.context;
    if (durable.standing !== 'member' || !isRobot(roster, self)) return false;
    // A peer that changes its answer has heard a duplicate process or a replay since.
    if (this.settledPeers.has(from)) return false;
    // Peers keep reporting the first disk after a roster change has accepted another.
    if (robotAt(roster, self)?.disk === durable.disk) return false;
    this.isJoinRevoked = true;
    this.acceptLoss();
    return true;
  }

  private acceptLoss(): void {
    this.context.persist({ standing: 'outsider' });
    this.context.event({ event: 'alarm', code: 'state-lost', reason: LOST_STATE });
  }

  /**
   * Detects a restored backup: a peer reports a later boot than this disk knows, so the disk lacks
   * promises (S5). The member then draws a new disk number and continues as if its disk were lost.
   * Returns true if it was making promises.
   */
  private discardsBackup({ otherDisk, boot }: WelcomeAnswer): boolean {
    const { context } = this;
    const { durable, roster, self } = context;
    const makesPromises = durable.standing === 'member' || !isRobot(roster, self);
    if (!otherDisk || boot <= durable.boot || !this.mayBeBackup) return false;
    this.mayBeBackup = false;
    // A robot without a vote also needs a new number, because a later roster may accept the old one.
    const standing = makesPromises ? 'outsider' : durable.standing;
    context.persist({ disk: context.uint32() || 1, standing });
    if (!makesPromises) return false;
    context.event({ event: 'alarm', code: 'state-restored', reason: RESTORED });
    return true;
  }

  /**
   * Handles WELCOME. An answer to this incarnation's HELLO proves that its sender is alive. Returns
   * true if this member has just become a full member.
   */
  handleWelcome({ from, boot, sequence }: Heard, welcome: Welcome): boolean {
    const { context, formerNonces } = this;
    const { self, roster } = context;
    const answer = this.answerIn(welcome);
    if (from === self) {
      this.handleLaterBoot(boot);
      // Stop immediately, even on a late answer. Peers would mistake this duplicate for the
      // original.
      if (answer || welcome.answers.some(({ to, nonce }) => to === self && formerNonces.has(nonce)))
        context.output({ do: 'twin', reason: 'another process answered with the same ID' });
      return false;
    }
    this.rounds.synchronize(from);
    this.reconsiderWait();
    if (!answer) return false;
    context.output({ do: 'prove', peer: from, boot, sequence });
    // The swarm kept running, so leave leadership to it. A robot in a crash loop must not lead.
    if (isRobotMember(roster, from) && this.before[from]?.boot === boot)
      context.newcomerUntilMs = this.startedAtMs + context.timing.stableMs;
    if (!this.answered.has(from)) this.heardHellos = 0;
    this.answered.add(from);
    this.unproven.delete(from);
    recordPeer(context, from, boot, null);
    if (answer.otherDisk && context.durable.standing !== 'member') {
      this.noteLostDiskBoot(answer.boot);
      return false;
    }
    // Below the boot of its lost disk, a full member's requests would count as served for good.
    if (answer.otherDisk && answer.boot > context.durable.boot) this.noteLostDiskBoot(answer.boot);
    if (isWitness(context, from)) this.witnesses.add(from);
    return this.becomeMember();
  }

  /**
   * Completes joining once a quorum of witnesses knows no other disk. Returns true on that change.
   */
  becomeMember(): boolean {
    const { context } = this;
    if (context.durable.standing !== 'joining' || this.lostDiskBoot !== null) return false;
    if (this.witnesses.size < witnessQuorum(context)) return false;
    context.persist({ standing: 'member' });
    return true;
  }

  /**
   * Acts on a lost disk (S5): the member becomes an outsider, which may request pads but neither
   * votes nor admits, and moves beyond its old boot number. Returns true if the boot number
   * changed.
   */
  onForgottenTimer(): boolean {
    const { context } = this;
    const { durable } = context;
    const known = this.lostDiskBoot;
    if (known === null) return false;
    if (durable.standing === 'joining') this.acceptLoss();
    this.lostDiskBoot = null;
    if (durable.boot > known) return false;
    // A robot that has been a full member may be on a pad by now.
    const mayHaveEntered = this.isJoinRevoked || durable.standing === 'member';
    this.advanceBoot(known, this.offPad && !mayHaveEntered);
    return true;
  }
}
