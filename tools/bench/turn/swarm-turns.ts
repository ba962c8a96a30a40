/** Runs the robot's member while the bench has its hardware, and takes turns through it. */

import { setTimeout as sleep } from 'node:timers/promises';
import { usablePads } from '../../../firmware/body/index.ts';
import { version } from '../../../firmware/index.ts';
import {
  type MemberEnd,
  type RunningMember,
  startMember,
  systemPlatform,
  type ZoneMembership,
} from '../../../firmware/member/index.ts';
import { ownersDisk } from '../../../firmware/store/index.ts';
import type { PadMemory } from '../../../hardware/program/own-robot.ts';
import { memberId, type PadIndex, type Roster } from '../../../src/protocol/index.ts';
import type { BodyReport, WaitReason } from '../../../src/roles/index.ts';
import type { Body } from '../../../src/runtime/ports.ts';
import { waitSentence, waitText } from '../../../src/runtime/reason-text.ts';
import type { Answers } from '../../cli/questions.ts';
import { BenchRole } from './bench-role.ts';
import {
  confirmWithoutTurn,
  TurnCanceled,
  type Turns,
  type Waiting,
  type Whereabouts,
} from './turns.ts';

interface Options extends ZoneMembership, Omit<Waiting, 'isCanceled'> {
  /** The ID on the command line. An identical robot may have another slot. */
  readonly testedId: string;
  readonly answers: Answers;
  /** The operator is at a terminal, and has not passed --without-turn. */
  readonly mayAsk: boolean;
  /** The member has stopped before the bench, for example in a shutdown. */
  onEnded(end: MemberEnd): void;
}

const POLL_MS = 50;
/** Members answer a start within a few heartbeats. The rest allows for a stall of Wi-Fi. */
const LISTEN = { beats: 8, extraMs: 8000 } as const;
/** An unreachable broker is tried again for this long. */
const RECONNECT_MS = 1500;
const SILENT: readonly WaitReason[] = ['pad-unreachable', 'no-majority'];
/** Waiting does not end these, and the pad may well be free. */
const NO_TURN_COMES: ReadonlySet<WaitReason> = new Set([
  'not-a-member',
  'members-disagree',
  'pad-fault',
  'pad-out-of-service',
  ...SILENT,
]);
/** The member must not start with the claim that the robot is clear. */
const UNKNOWN: BodyReport = {
  place: 'docked',
  batteryPercent: null,
  charging: null,
  fault: null,
  alarm: null,
};

export class SwarmTurns implements Turns {
  wasAtPad = false;
  private readonly options: Options;
  private readonly id: string;
  private role!: BenchRole;
  private member!: RunningMember;
  private step: () => void = () => {};
  private lostListener: () => void = () => {};
  /** Absent for a ROS 2 robot, whose driver saves its position. */
  private memory: PadMemory | undefined;
  private saved = { isAtPad: false, done: Promise.resolve() as PromiseLike<void> };
  private listensSinceMs = performance.now();
  private linkFailure: string | null = null;
  /** The pads to which the robot may drive while no turn comes. */
  private readonly waived = new Set<PadIndex>();
  private state: 'running' | 'twin' | 'ending' = 'running';
  private readonly stopped = Promise.withResolvers<void>();

  private constructor(options: Options) {
    this.options = options;
    this.id = memberId(options.config.roster, options.self);
  }

  /** The caller must hold the robot's identity lock. Rejects like `startMember`. */
  static async join(options: Options): Promise<SwarmTurns> {
    const turns = new SwarmTurns(options);
    await turns.start();
    return turns;
  }

  private async start(): Promise<void> {
    const { config, self, say } = this.options;
    const usable = this.indicesOf(usablePads(config, this.id));
    this.member = await startMember({
      // An update would start the service in the middle of a test.
      config: { ...config, update: null },
      self,
      version,
      log: { debug() {}, info() {}, warn() {}, error: say },
      trace: null,
      traceFrames: false,
      platform: {
        ...systemPlatform(),
        disk: ownersDisk,
        acquireIdentity: async () => ({ async release() {} }),
      },
      makeBody: ({ memory }, feed) => this.attach(memory, () => feed({ type: 'tick' })),
      makeRole: (incarnation) => {
        this.role = new BenchRole(incarnation, usable, () => setImmediate(() => this.noteLost()));
        return this.role;
      },
      onLink: (up, reason) => this.noteLink(up ? null : reason),
      onStopped: (end) => this.noteStopped(end),
    });
    this.listensSinceMs = performance.now();
  }

  /** The member's body takes no commands, because the bench drives the robot. */
  private attach(memory: PadMemory | undefined, step: () => void): Body {
    const { boards, leaveMs } = this.options.config;
    this.step = step;
    this.memory = boards.get(this.id)!.kind === 'ros2' ? undefined : memory;
    this.wasAtPad = Boolean(memory?.remembered?.[0]);
    this.saved.isAtPad = this.wasAtPad;
    return { undockMs: leaveMs, report: () => UNKNOWN, command() {}, async close() {} };
  }

  async take(ids: readonly string[], given: Partial<Waiting> = {}): Promise<void> {
    const waiting = { ...this.options, isCanceled: () => false, ...given };
    const named = this.indicesOf(ids);
    const inUse = named.filter((pad) => !this.role.isRetired(pad));
    const pads = inUse.length > 0 ? inUse : named;
    try {
      await this.awaitTurn(pads, waiting);
      this.role.setOut(pads);
      await this.remember();
      // The turn may have ended during the write.
      await this.awaitTurn(pads, waiting);
      this.role.setOut(pads);
    } catch (error) {
      this.finish();
      throw error;
    }
  }

  private async awaitTurn(pads: readonly PadIndex[], waiting: Waiting): Promise<void> {
    const { role, id, waived } = this;
    let shown = '';
    let answeredAtMs = performance.now();
    for (; ; await sleep(POLL_MS)) {
      if (this.state === 'ending' || waiting.isCanceled())
        throw new TurnCanceled(`canceled while ${id} was waiting for its turn`);
      role.want(pads);
      this.step();
      if (role.hasTurn && this.state === 'running') break;
      const obstacle = this.obstacleAt(pads);
      if (obstacle !== null && pads.every((pad) => waived.has(pad))) return;
      // A pad that had nothing to say may seem unreachable just before it admits another robot.
      const isSilent = role.hearsSwarm && !!role.wait && SILENT.includes(role.wait.reason);
      if (!isSilent) answeredAtMs = performance.now();
      const mayAnswer = isSilent && performance.now() - answeredAtMs < this.answerMs;
      if (obstacle !== null && !mayAnswer) await this.waiveTurn(pads, obstacle, waiting);
      else shown = this.showWait(pads, shown, waiting);
    }
    if (shown !== '') waiting.say(`${id} has its turn`);
  }

  /** Returns a key of what was shown, so that a countdown is not repeated. */
  private showWait(pads: readonly PadIndex[], shown: string, { say }: Waiting): string {
    const { role } = this;
    const blocked = pads.find((pad) => role.isTaken(pad)) ?? pads[0]!;
    const wait = role.wait ?? { pad: blocked, reason: 'pad-blocked', position: 1 };
    const key = `${wait.pad} ${wait.reason} ${wait.position}`;
    if (!role.hearsSwarm || key === shown) return shown;
    say(`${this.id} is ${waitSentence({ ...wait, pad: this.idOf(wait.pad) })}`);
    return key;
  }

  /** Why no turn will come, or null. A robot that is known to be at the pad is always waited for. */
  private obstacleAt(pads: readonly PadIndex[]): string | null {
    const { role, linkFailure } = this;
    const { wait } = role;
    if (this.state === 'twin') return 'it is also running on another machine';
    if (wait === null || performance.now() - this.listensSinceMs < this.listenMs(wait.pad))
      return null;
    if ([...pads, wait.pad].some((pad) => role.isTaken(pad))) return null;
    const pad = this.idOf(wait.pad);
    if (role.isRetired(wait.pad)) return `${pad} is retired`;
    if (!role.hearsSwarm) return `no other member answers${linkFailure ? ` (${linkFailure})` : ''}`;
    // A robot that has lost its link to a running swarm cannot know who has docked since.
    if (linkFailure !== null && !this.options.mayAsk) return null;
    if (!NO_TURN_COMES.has(wait.reason)) return null;
    return `${pad} does not admit it (${waitText({ ...wait, pad }).label})`;
  }

  private get answerMs(): number {
    return LISTEN.beats * this.options.config.timing.beatMs + LISTEN.extraMs;
  }

  /** How long silence must last before it means that the pad is free, or that no swarm runs. */
  private listenMs(pad: PadIndex): number {
    const { links } = this.options.config;
    const { answerMs } = this;
    if (this.role.hearsSwarm) return answerMs + 2 * this.role.occupantSilenceMs(pad);
    return links.length === 1 && this.linkFailure !== null ? RECONNECT_MS : answerMs;
  }

  private async waiveTurn(
    pads: readonly PadIndex[],
    obstacle: string,
    { say, confirm }: Waiting,
  ): Promise<void> {
    const { testedId, answers, mayAsk } = this.options;
    const ask = async (statement: string): Promise<boolean> => mayAsk && (await confirm(statement));
    await confirmWithoutTurn(testedId, obstacle, { answers, say, confirm: ask });
    for (const pad of pads) this.waived.add(pad);
  }

  finish(): void {
    this.role.want([]);
    this.update();
  }

  report({ pad, ...position }: Whereabouts): void {
    this.role.notePosition({ ...position, pad: this.indicesOf(pad ? [pad] : [])[0] });
    this.update();
  }

  onLost(listener: () => void): void {
    this.lostListener = listener;
  }

  /** The pads that the robot may be blocking. */
  get blockedPads(): Roster['pads'] {
    const { isClear, visited } = this.role;
    return isClear ? [] : visited.map((pad) => this.options.config.roster.pads[pad]!);
  }

  get hearsSwarm(): boolean {
    return this.role.hearsSwarm && this.state !== 'twin';
  }

  /** From now on, no wait ends in a drive. */
  interrupt(): void {
    this.state = 'ending';
  }

  /** Leaves the swarm. A pad that the robot has not cleared is not released. */
  async close(): Promise<void> {
    this.interrupt();
    this.finish();
    this.member.stop('the bench test has ended');
    await this.stopped.promise;
  }

  private update(): void {
    this.step();
    if (this.role.position !== null) void this.remember();
  }

  /** The robot's next process undocks if this one may have left it at a pad. */
  private remember(): PromiseLike<void> {
    const isAtPad = this.role.visited.length > 0;
    if (this.memory && isAtPad !== this.saved.isAtPad) {
      // Saving fails only if the store is closed.
      const done = this.memory.store.save(Uint8Array.of(Number(isAtPad))).then(null, () => {});
      this.saved = { isAtPad, done };
    }
    return this.saved.done;
  }

  private noteLink(failure: string | null): void {
    if (failure === null) this.listensSinceMs = performance.now();
    this.linkFailure = failure;
  }

  private noteLost(): void {
    if (this.state !== 'running' || this.role.isClear) return;
    this.options.say(`the turn of ${this.id} has ended, so it must leave the pad`);
    this.lostListener();
  }

  private noteStopped(end: MemberEnd): void {
    this.stopped.resolve();
    if (this.state === 'ending') return;
    this.state = end.how === 'twin' ? 'twin' : 'ending';
    if (end.how !== 'twin') this.options.onEnded(end);
  }

  private indicesOf(ids: readonly string[]): PadIndex[] {
    return this.options.config.roster.pads.flatMap(({ id }, pad) => (ids.includes(id) ? pad : []));
  }

  private idOf(pad: PadIndex): string {
    return this.options.config.roster.pads[pad]!.id;
  }
}
