/**
 * One session with a Firmata board, from handshake to loss.
 *
 * The session identifies the firmware, checks it, reads the pin capabilities, arms the dead-man and
 * comes up. It ends as soon as the board stops responding, resets, or sends so much garbage that
 * its inputs cannot be trusted.
 */

import type { Board } from 'johnny-five';
import type { TimePorts, Timer } from '../../src/runtime/ports.ts';
import type { DeadMan, DeadManState, FirmataBoard, LinkPlan } from './board-link.ts';
import { FirmwareDeadMan, NO_DEAD_MAN, PulseDeadMan } from './dead-man.ts';
import { queryFrame, readState } from './dead-man-frames.ts';
import { FIRMATA } from './frames.ts';
import type { Guard } from './guard.ts';
import { BEAT_MS, Heartbeat } from './heartbeat.ts';
import {
  busGuardProblem,
  describe,
  firmwareProblem,
  flashHint,
  type Identity,
  OWN_FIRMWARE,
  readFirmware,
} from './identity.ts';
import { disposeBoard, makeBoard } from './johnny-five-board.ts';
import type { Line } from './line.ts';
import { devicePin } from './pins.ts';
import { SafeFirmata } from './safe-firmata.ts';

interface SessionOptions {
  readonly port: string;
  readonly line: Line;
  readonly plan: LinkPlan;
  readonly ports: TimePorts;
  onUp(live: FirmataBoard): void;
  onTrip(state: DeadManState): void;
  onAllClear(): void;
  onRefused(reason: string): void;
  /** Called once. With `again`, the board is still connected and needs a new session now. */
  onEnd(reason: string, again: boolean): void;
}

const ASK_EVERY_MS = 500;
/** An Uno takes 2 s to boot, and the boot loaders of old Nanos take longer. */
const ANSWER_WITHIN_MS = 6000;
const SET_UP_WITHIN_MS = 3000;
/** A reply to a handshake query may arrive this late. A later firmware report means a reset. */
const LATE_ANSWER_MS = 1000;
const ARDUINO_PINS = 20;

type Phase = 'asking' | 'learning' | 'arming' | 'joining' | 'up' | 'over';

export class FirmataSession {
  private readonly options: SessionOptions;
  private readonly firmata: SafeFirmata;
  private readonly timer: Timer;
  private readonly heartbeat: Heartbeat;
  /** Changes if the firmware turns out to lack an optional dead-man. */
  private plan: LinkPlan;
  private phase: Phase = 'asking';
  private phaseSinceMs: number;
  /** Time in this phase, summed per timer, so that a frozen process does not blame the board. */
  private waitedMs = 0;
  private protocol: Identity['protocol'] | null = null;
  private identity: Identity | null = null;
  private board: Board | null = null;
  private deadMan: FirmwareDeadMan | PulseDeadMan | null = null;
  /** Firmware queries that are still unanswered. */
  private reportsAsked = 0;

  constructor(options: SessionOptions) {
    const { line, ports, port } = options;
    this.options = options;
    this.plan = options.plan;
    this.phaseSinceMs = ports.clock.nowMs();
    this.firmata = new SafeFirmata(line, flashHint(port));
    this.firmata.setMaxListeners(0);
    this.firmata.once('ready', () => this.learned());
    this.heartbeat = new Heartbeat(this.firmata, () => {
      line.write(Uint8Array.of(FIRMATA.reportVersion));
      if (this.deadMan?.kind === 'firmware') line.sysex(queryFrame());
    });
    line.onMessage = (message) => this.handleMessage(message);
    line.onError = (text) => this.end(`the board at ${port} sent invalid data (${text})`);
    this.timer = ports.makeTimer(() => this.tick());
    // Deferred: the caller has no reference to this session yet.
    this.timer.set(this.phaseSinceMs);
  }

  /** Switches the guarded outputs off, then stops sending and receiving. */
  close(): void {
    // A board that no longer answers may still listen.
    if (this.phase === 'up') this.seal();
    this.phase = 'over';
    this.timer.set(null);
    if (this.deadMan?.kind === 'pulse') this.deadMan.end();
    this.options.line.cut();
    if (this.board !== null) disposeBoard(this.board);
  }

  private tick(): void {
    if (this.phase === 'asking') this.ask();
    else if (this.phase === 'up') this.beat();
    else if (this.phase !== 'over') this.wait();
  }

  private enter(phase: Phase, nextMs: number): void {
    const nowMs = this.options.ports.clock.nowMs();
    this.phase = phase;
    this.phaseSinceMs = nowMs;
    this.waitedMs = 0;
    this.waitOn(nextMs);
  }

  private waitOn(ms: number): void {
    this.waitedMs += ms;
    this.timer.set(this.options.ports.clock.nowMs() + ms);
  }

  private ask(): void {
    if (this.waitedMs >= ANSWER_WITHIN_MS) {
      this.end(this.silence());
      return;
    }
    const { line } = this.options;
    this.reportsAsked += 1;
    line.write(Uint8Array.of(FIRMATA.reportVersion));
    line.sysex([FIRMATA.queryFirmware]);
    this.waitOn(ASK_EVERY_MS);
  }

  private silence(): string {
    const { port, line } = this.options;
    return line.garbageBytes > 0
      ? `the device at ${port} is not running Firmata; if it is an Arduino, ${flashHint(port)}`
      : `the board at ${port} is not responding; check the port, or ${flashHint(port)}`;
  }

  private wait(): void {
    if (this.waitedMs >= SET_UP_WITHIN_MS) {
      const what =
        this.phase === 'arming' ? 'did not arm its dead-man switch' : 'did not report its pins';
      this.end(`the board at ${this.options.port} ${what}; ${flashHint(this.options.port)}`);
      return;
    }
    if (this.phase === 'arming') this.arm();
    this.waitOn(BEAT_MS);
  }

  private beat(): void {
    const { line, port } = this.options;
    const verdict = this.heartbeat.beat(line.garbageBytes);
    if (verdict === 'silent') this.end(`the board at ${port} has stopped responding`);
    else if (verdict === 'disturbed')
      this.end(`the connection to the board at ${port} is corrupting data; check the cable`);
    else this.waitOn(BEAT_MS);
  }

  private handleMessage(message: Uint8Array): void {
    if (message[0] === FIRMATA.reportVersion) {
      this.protocol = { major: message[1]!, minor: message[2]! };
      this.heartbeat.answered();
      if (this.phase === 'up' && this.deadMan?.kind !== 'firmware') this.firmata.verify();
    }
    const firmware = readFirmware(message);
    // firmata-io also ignores the firmware report until it knows the protocol version.
    if (firmware !== null && this.protocol !== null)
      this.handleFirmware({ ...firmware, protocol: this.protocol });
    const state = readState(message);
    if (state !== null) this.handleState(state);
  }

  private handleFirmware(identity: Identity): void {
    const { port, ports } = this.options;
    this.reportsAsked -= 1;
    if (this.phase === 'asking') {
      this.identity = identity;
      if (this.plan.isDeadManOptional && identity.name !== OWN_FIRMWARE)
        this.plan = { ...this.plan, deadMan: { kind: 'none' } };
      const problem = firmwareProblem(identity, this.plan, port);
      if (problem === null) this.enter('learning', BEAT_MS);
      else {
        this.options.onRefused(problem);
        this.end(problem);
      }
      return;
    }
    const isLate = ports.clock.nowMs() - this.phaseSinceMs < LATE_ANSWER_MS;
    if (this.phase !== 'up' || (this.reportsAsked >= 0 && isLate)) return;
    // A board sends an unrequested firmware report when it boots.
    this.end(`the board at ${port} was reset`, { again: true });
  }

  /** Called when firmata-io has read the pin capabilities. */
  private learned(): void {
    if (this.phase !== 'learning') return;
    const { plan } = this;
    const { port, ports, line } = this.options;
    const { length } = this.firmata.pins;
    if (plan.model !== 'pi' && length < ARDUINO_PINS) {
      this.end(`the board at ${port} has only ${length} pins, too few for model ${plan.model}`);
      return;
    }
    // Turn off the outputs and reports that an earlier process may have left on.
    this.firmata.reset();
    const { deadMan } = plan;
    for (const guard of this.plannedGuards()) this.firmata.outputs.guard(guard);
    if (deadMan.kind === 'firmware') {
      this.deadMan = new FirmwareDeadMan(deadMan.timeoutMs, plan.guarded.length, {
        clock: ports.clock,
        send: (message) => line.sysex(message),
        onRevoked: () => this.firmata.outputs.noteGrantEnded(),
      });
      this.enter('arming', BEAT_MS);
      this.arm();
      return;
    }
    if (deadMan.kind === 'pulse') this.deadMan = new PulseDeadMan(this.firmata, deadMan, ports);
    this.join();
  }

  private plannedGuards(): Guard[] {
    return this.plan.guarded.map(({ pin, safe }) => ({ output: devicePin(pin), safe }));
  }

  private arm(): void {
    for (const guard of this.plannedGuards()) this.sendGuard(guard);
    this.options.line.sysex(queryFrame());
  }

  private sendGuard(guard: Guard): void {
    if (this.deadMan?.kind !== 'firmware') return;
    this.deadMan.arm(guard);
    if (typeof guard.output === 'number') this.firmata.noteArmed(guard.output);
  }

  private guard(guard: Guard): string | null {
    const { outputs } = this.firmata;
    const needsBus = this.deadMan?.kind === 'firmware' && typeof guard.output !== 'number';
    const problem = needsBus ? busGuardProblem(this.identity!, this.options.port) : null;
    const isNew = outputs.safeLevelOf(guard.output) === undefined;
    outputs.guard(guard);
    if (problem !== null || !isNew) return problem;
    // The motor may start before the board can confirm, so one lost byte must not matter.
    this.sendGuard(guard);
    this.sendGuard(guard);
    return null;
  }

  private handleState(state: DeadManState): void {
    const { deadMan, firmata, options } = this;
    if (deadMan?.kind !== 'firmware') return;
    const isArmed = deadMan.isArmed(state);
    if (this.phase === 'arming' && isArmed) {
      deadMan.update(state);
      this.join();
    } else if (this.phase === 'up') {
      const hasTripped = deadMan.update(state);
      const loss = state.armed
        ? 'has missed a command; check its cable and I2C devices'
        : 'was reset';
      if (!isArmed) this.end(`the board at ${options.port} ${loss}`, { again: true });
      else if (hasTripped) {
        firmata.outputs.noteGrantEnded();
        options.onTrip(state);
      } else {
        options.onAllClear();
        // Only now is it known that a repair would not undo a trip.
        firmata.verify();
      }
      deadMan.noteReported();
    }
  }

  private join(): void {
    this.enter('joining', BEAT_MS);
    const { port } = this.options;
    this.board = makeBoard(
      this.firmata,
      () => this.comeUp(),
      (text) => this.end(`cannot use the board at ${port}: ${text}`),
    );
  }

  private comeUp(): void {
    if (this.phase !== 'joining' || this.board === null || this.identity === null) return;
    this.enter('up', BEAT_MS);
    this.heartbeat.begin(this.options.line.garbageBytes);
    const deadMan: DeadMan = this.deadMan ?? NO_DEAD_MAN;
    const firmware = describe(this.identity);
    this.options.onUp({
      board: this.board,
      io: this.firmata,
      firmware,
      deadMan,
      guard: (guard) => this.guard(guard),
      seal: () => this.seal(),
    });
  }

  private end(reason: string, { again = false } = {}): void {
    if (this.phase === 'over') return;
    this.close();
    this.options.onEnd(reason, again);
    if (this.deadMan?.kind === 'firmware') this.deadMan.noteReported();
  }

  private seal(): void {
    this.deadMan?.grant(0);
    this.firmata.outputs.seal();
  }
}
