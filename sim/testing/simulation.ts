/** Real members over virtual radios, whose robots an owner's program drives on the floor. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { nodeCrypto } from '../../firmware/index.ts';
import { HANG_NOTICED_MS } from '../../hardware/program/session.ts';
import { parseDuration } from '../../src/common/duration.ts';
import { formatDuration } from '../../src/common/format.ts';
import type { AlarmCode } from '../../src/protocol/index.ts';
import { SETTLE_MS } from '../../src/roles/charging/index.ts';
import { OPERATOR_VERBS, type OperatorVerb } from '../../src/roles/member/orders.ts';
import type { FloorFailure } from '../floor/dock-watch.ts';
import { Floor } from '../floor/floor.ts';
import { layOut } from '../floor/layout.ts';
import { STEP_MS } from '../floor/request.ts';
import { SLOW_STEP_MS } from '../floor/room.ts';
import { makeSwarm } from '../run/zone.ts';
import type { Host } from '../world/host.ts';
import { Schedule } from '../world/schedule.ts';
import type { Swarm } from '../world/swarm.ts';
import { Computer, START_MINUTE } from './computer.ts';
import { causesOf, wrongReportOf } from './diagnosis.ts';
import { type Repair, type SimulatedRobot, simulatedRobot } from './robot.ts';
import { isVirtual, type Setup } from './setup.ts';

export interface Failure extends FloorFailure {
  /** What the robots were doing, and what to check. */
  readonly causes: readonly string[];
}

export interface LogLine {
  readonly atSeconds: number;
  /** Null for a mishap. */
  readonly robot: string | null;
  readonly text: string;
}

/** A battery lasts for ten minutes of work, and fills in 24 s. */
const BATTERY_SPEED = 600;
/** A move that a mishap has spoiled fails within this time. */
const AFTERMATH_MS = 30_000;
const INSPECT_EVERY_MS = 500;
const WRONG_REPORT_MS = 5000;
/** So that signals and messages are handled during a long run. */
const YIELD_EVERY_MS = 10_000;
const MAX_LOG_LINES = 500;

const open = new Set<Simulation>();
process.once('exit', () => {
  for (const simulation of open) simulation.close();
});

/** bin/testing.ts describes the members that owners use. */
export class Simulation {
  readonly robots: readonly SimulatedRobot[];
  readonly failures: Failure[] = [];
  readonly log: LogLine[] = [];
  readonly floor: Floor;
  readonly computers: readonly Computer[];
  readonly swarm: Swarm;
  /** Called after each step of the room. */
  readonly onStep: (() => void)[] = [];
  private readonly setup: Setup;
  private readonly folder = mkdtempSync(join(tmpdir(), 'roost-test-'));
  private readonly wrongSinceMs = new Map<Computer, number>();
  private readonly exceptionAtMs = new Map<string, number>();
  private alarmed: ReadonlySet<string> = new Set();
  private mishaps = 0;
  private troubledUntilMs = 0;
  /** In real time, those who wait for the next step. */
  private readonly waiting: (() => void)[] = [];

  /** Resolves when every member runs, or a program has failed. */
  static async start(setup: Setup, seed: number): Promise<Simulation> {
    const simulation = new Simulation(setup, seed);
    const { floor, swarm, computers, failures } = simulation;
    open.add(simulation);
    if (!isVirtual(setup)) {
      await floor.listen();
      floor.start(() => simulation.step());
    }
    for (const host of swarm.processes) if (!host.isRobot) host.start();
    for (const computer of computers) computer.switchOn();
    await simulation.until(
      () => failures.length > 0 || computers.every(({ state }) => state && !state.isStarting),
    );
    return simulation;
  }

  private constructor(setup: Setup, seed: number) {
    const { scenario, robots, pads, description } = setup;
    const layout = layOut(
      robots.map(({ id }) => id),
      pads,
      description,
    );
    const { settleMs = SETTLE_MS } = scenario.charging;
    // Roost smooths a voltage over minutes, in which this battery would run empty.
    const battery = { gauge: 'fuel' } as const;
    const charging = { ...scenario.charging, settleMs, battery, staleMs: HANG_NOTICED_MS };
    this.setup = setup;
    this.floor = new Floor({ layout, seed, speed: BATTERY_SPEED }, this.folder);
    this.swarm = makeSwarm(
      new Schedule(),
      { ...scenario, seed, charging, anonymous: false, startMinute: START_MINUTE },
      { crypto: nodeCrypto, makeBody: ({ name }) => this.computerOf(name) },
    ).swarm;
    for (const host of this.swarm.padControllers)
      if (!pads.some(({ id, isWired }) => id === host.name && isWired))
        this.swarm.sensorless.add(host.index);
    this.computers = robots.map(
      (robot) =>
        new Computer(robot, {
          ...{ setup, seed, floor: this.floor, folder: this.folder },
          host: this.swarm.hostOf(robot.id)!,
          log: (text) => this.note(robot.id, text),
          onError: (text, kind) => this.noteError(robot.id, text, kind),
        }),
    );
    const ports = { begin: this.beginMishap.bind(this), cutLink: this.cutLink.bind(this) };
    this.robots = this.computers.map((computer) => simulatedRobot(computer, ports));
  }

  get nowMs(): number {
    return this.floor.room.nowMs;
  }

  get seconds(): number {
    return this.nowMs / 1000;
  }

  get alarms(): string[] {
    return [...new Set(this.swarm.processes.flatMap(alarmsOf).map(({ code }) => code))];
  }

  robot(id: string): SimulatedRobot {
    return this.robots[this.computers.indexOf(this.computerOf(id))]!;
  }

  async command(id: string, verb: OperatorVerb, { moved }: { moved?: string } = {}): Promise<void> {
    if (!OPERATOR_VERBS.includes(verb))
      throw new TypeError(`there is no command ${verb}; use one of ${OPERATOR_VERBS.join(', ')}`);
    const { swarm } = this;
    const pad = swarm.padIndexOf(id);
    const leader = () => swarm.robots.find(({ name, role }) => role?.describe().leader === name);
    const host =
      pad < 0
        ? this.computerOf(id).host
        : (swarm.padControllers.find(({ name }) => name === id) ?? leader());
    if (!host?.alive)
      throw new Error(`${verb} cannot reach ${id}, because no running member is in charge of it`);
    let answer: string | null | undefined;
    host.obey({ verb, pad: pad < 0 ? undefined : pad, moved }, (error) => {
      answer = error;
    });
    await this.until(() => answer !== undefined, '10s');
    if (answer) throw new Error(`${id} refuses ${verb}: ${answer}`);
  }

  async run(time: string): Promise<void> {
    await this.advance(() => false, durationOf(time));
  }

  async until(condition: () => unknown, within = '10min'): Promise<void> {
    if (await this.advance(condition, durationOf(within))) return;
    const [failure] = this.failures;
    const cause = failure ? `; the first failure was: ${failure.text}` : '';
    throw new Error(`${condition} has not come true within ${within}${cause}`);
  }

  /** Resolves to whether the condition has come true in time. */
  async advance(condition: () => unknown, withinMs: number): Promise<boolean> {
    const isInRealTime = !isVirtual(this.setup);
    for (const endMs = this.nowMs + withinMs; !condition();) {
      if (this.nowMs >= endMs) return false;
      if (!open.has(this)) throw new Error('the simulation has been closed');
      if (isInRealTime) await new Promise<void>((resume) => this.waiting.push(resume));
      else {
        const mustYield =
          this.nowMs % YIELD_EVERY_MS === 0 || this.computers.some((one) => one.isOpening);
        if (mustYield) await nextTurn();
        this.step();
      }
    }
    return true;
  }

  close(): void {
    if (!open.delete(this)) return;
    for (const computer of this.computers) computer.switchOff();
    this.floor.close();
    for (const resume of this.waiting.splice(0)) resume();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  [Symbol.dispose](): void {
    this.close();
  }

  beginMishap(text: string, end: () => void): Repair {
    let isOver = false;
    this.note(null, text);
    this.mishaps += 1;
    return () => {
      if (isOver) return;
      isOver = true;
      this.mishaps -= 1;
      this.troubledUntilMs = this.nowMs + AFTERMATH_MS;
      end();
    };
  }

  /** Null cuts all members off. */
  cutLink(id: string | null): Repair {
    const { network } = this.swarm;
    const station = id === null ? null : this.swarm.hostOf(id)!.station;
    const repairs = network.airs.map((_, link) => network.beginOutage(link, station));
    return this.beginMishap(id ? `${id} loses its link` : 'the network fails', () => {
      for (const repair of repairs) repair();
    });
  }

  private get isTroubled(): boolean {
    return this.mishaps > 0 || this.nowMs < this.troubledUntilMs;
  }

  private computerOf(id: string): Computer {
    const computer = this.computers.find((one) => one.id === id);
    if (computer) return computer;
    throw new TypeError(
      `there is no robot ${id}; use one of ${this.computers.map((one) => one.id).join(', ')}`,
    );
  }

  private step(): void {
    const { floor, swarm, computers, failures, nowMs } = this;
    swarm.schedule.run(nowMs);
    if (swarm.failure)
      throw new Error(`Roost has failed at ${formatDuration(nowMs)}: ${swarm.failure.what}`);
    for (const computer of computers) computer.beginStep();
    for (const computer of computers) computer.endStep();
    if ((nowMs + STEP_MS) % SLOW_STEP_MS === 0) this.updateFloor();
    if (nowMs % INSPECT_EVERY_MS === 0) this.inspect();
    floor.judge.step(floor.intentions);
    while (failures.length < floor.judge.failures.length) {
      const failure = floor.judge.failures[failures.length]!;
      const causes = causesOf(failure, computers, floor.isUsed);
      failures.push({
        ...failure,
        causes: [...causes, ...this.alarmTexts(failure)],
      });
    }
    for (const listener of this.onStep) listener();
    for (const resume of this.waiting.splice(0)) resume();
  }

  private updateFloor(): void {
    const { floor, swarm } = this;
    for (const { id, isWired } of this.setup.pads)
      floor.room.unpowered[isWired && !swarm.givesCharge(swarm.padIndexOf(id)) ? 'add' : 'delete'](
        id,
      );
    swarm.senseContacts();
    const wants = new Map<string, { pad: string; isSent: boolean }>();
    const resting = new Set<string>();
    for (const { id, order, isResting } of this.computers) {
      if ('pad' in order)
        wants.set(id, {
          pad: this.swarm.roster.pads[order.pad]!.id,
          isSent: order.do === 'approach',
        });
      if (isResting) resting.add(id);
    }
    floor.intentions = { wants, resting, alarmed: this.alarmed, isTroubled: this.isTroubled };
  }

  private inspect(): void {
    const { swarm, nowMs, wrongSinceMs } = this;
    // The monitor raises an alarm for a member that it does not hear.
    const isHeard = (host: Host) =>
      host.alive && swarm.network.reaches(host.station, swarm.replayStation);
    this.alarmed = new Set(
      swarm.processes.flatMap((host) =>
        isHeard(host)
          ? alarmsOf(host).flatMap(({ pad }) => [host.name, pad ?? host.name])
          : host.name,
      ),
    );
    for (const computer of this.computers) {
      const text = this.isTroubled ? null : wrongReportOf(computer);
      if (text === null) wrongSinceMs.delete(computer);
      else if (nowMs - wrongSinceMs.getOrInsert(computer, nowMs) >= WRONG_REPORT_MS)
        this.floor.judge.fail('wrong-report', [computer.id], text);
    }
  }

  private alarmTexts({ code }: FloorFailure): string[] {
    if (code !== 'never-charged' && code !== 'battery-empty') return [];
    return this.swarm.processes.flatMap((host) =>
      alarmsOf(host).map((alarm) => `${host.name} has the alarm ${alarm.code}: ${alarm.reason}`),
    );
  }

  /** During a mishap, a function may throw to report a failed move, and Roost may then restart its program. */
  private noteError(id: string, text: string, kind: 'exception' | 'defect' | 'exit'): void {
    const { nowMs, exceptionAtMs } = this;
    const hasThrown = nowMs - (exceptionAtMs.get(id) ?? Number.NEGATIVE_INFINITY) < AFTERMATH_MS;
    if (kind === 'exception') exceptionAtMs.set(id, nowMs);
    if (this.isTroubled && (kind === 'exception' || (kind === 'exit' && hasThrown))) return;
    this.floor.judge.fail('program-error', [id], `${id}: ${text}`);
  }

  private note(robot: string | null, text: string): void {
    const { log } = this;
    if (log.push({ atSeconds: this.seconds, robot, text }) <= MAX_LOG_LINES) return;
    // A talkative program must not push the mishaps out.
    const oldest = log.findIndex((line) => line.robot !== null);
    log.splice(oldest >= 0 && oldest < MAX_LOG_LINES / 2 ? oldest : 0, 1);
  }
}

function alarmsOf({ role }: Host): readonly { code: AlarmCode; reason: string; pad?: string }[] {
  const { alarms = [], fault, faultCode } = role?.describe() ?? {};
  return faultCode ? [{ code: faultCode, reason: fault! }, ...alarms] : alarms;
}

function durationOf(text: string): number {
  const ms = parseDuration(String(text));
  if (ms !== null) return ms;
  throw new TypeError(`${text} is not a duration; write it with a unit, such as '90s' or '5min'`);
}
