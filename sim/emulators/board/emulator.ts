/**
 * The emulator that `roost board` runs: one physical world, and a virtual board on a pty for each
 * member. It also executes the commands typed while it runs.
 */

import type { Timeline } from '../../../src/radio/timeline.ts';
import { RandomStream } from '../../world/random-stream.ts';
import { answerLine, type Reply } from '../pty/console.ts';
import { HELP, type Names, parseCommand } from './commands.ts';
import { type BoardEmulatorEvent, type Statistics, statisticsText } from './events.ts';
import { applyWorldCommand } from './faults.ts';
import { Pacer } from './mcu/pace.ts';
import type { World } from './physics/world.ts';
import { BoardPort } from './port.ts';
import {
  type BoardMember,
  type EmulatorSetup,
  type EmulatorSetupOptions,
  makeEmulatorSetup,
} from './setup.ts';

const SLICE_MS = 2;
/** The minimum slice. It is shorter than any bounce, and guarantees progress despite rounding. */
const MIN_SLICE_MS = 0.02;

export interface StageBoard {
  /** Updates the board's input pins from the world. */
  sense(): void;
  /** Advances to a world time. */
  advance(toMs: number): void;
}

/**
 * Advances the world and all its boards in lockstep.
 *
 * Time advances in slices of at most two milliseconds, which also end at each spontaneous change
 * such as a contact bounce. A pin affects the world immediately, and the world affects the pins at
 * the next slice.
 */
export class Stage {
  readonly world: World;
  readonly boards: readonly StageBoard[];
  nowMs: number;

  constructor(world: World, boards: readonly StageBoard[]) {
    this.world = world;
    this.boards = boards;
    this.nowMs = world.nowMs;
  }

  advance(toMs: number): void {
    while (this.nowMs < toMs) {
      for (const board of this.boards) board.sense();
      const changeMs = Math.max(this.world.nextMs, this.nowMs + MIN_SLICE_MS);
      this.nowMs = Math.min(toMs, this.nowMs + SLICE_MS, changeMs);
      for (const board of this.boards) board.advance(this.nowMs);
      this.world.advance(this.nowMs);
    }
  }
}

export type EmulatedMember = BoardMember & {
  /** The path of the board's port. */
  readonly path: string;
  /** The setting that specifies the path, for error messages. */
  readonly setting: string;
};

interface EmulatorOptions extends Omit<EmulatorSetupOptions, 'nowMs' | 'onChange' | 'onEvent'> {
  readonly members: readonly EmulatedMember[];
  readonly timeline: Timeline;
  /** Returns the Intel HEX text of a firmware by name or path. Throws a user-readable error. */
  readonly hexOf: (name: string) => string;
  /** `atMs` is the event's time on the timeline, which may be a few milliseconds in the past. */
  readonly onEvent: (event: BoardEmulatorEvent, atMs: number) => void;
}

export class BoardEmulator {
  private readonly options: EmulatorOptions;
  private readonly setup: EmulatorSetup;
  private readonly stage: Stage;
  private readonly pace: Pacer;
  private readonly names: Names;
  private readonly ports: BoardPort[] = [];
  private readonly noise: RandomStream;
  private readonly startMs: number;
  /** The offset from world time to timeline time. */
  private aheadMs = 0;
  private reportedMissedMs = 0;

  private constructor(options: EmulatorOptions) {
    const { members, bodies, timeline } = options;
    this.options = options;
    this.startMs = timeline.nowMs;
    this.noise = new RandomStream(options.seed, 'garbage');
    this.setup = makeEmulatorSetup({
      ...options,
      nowMs: this.startMs,
      onChange: (change, atMs) => this.emit(change, atMs),
      onEvent: (event) => this.emit(event),
    });
    const { world, boards } = this.setup;
    this.stage = new Stage(world, boards);
    this.pace = new Pacer({ timeline });
    const boardsOf = (role: string) => members.flatMap((m) => (m.role === role ? [m.id] : []));
    const robots = [...boardsOf('robot'), ...bodies.robots];
    const pads = [...boardsOf('pad'), ...bodies.pads];
    this.names = {
      robots,
      pads,
      everybody: [...robots, ...pads],
      boards: members.map(({ id }) => id),
      switches: bodies.pads,
    };
  }

  /** Resolves when all ports exist. On failure, removes them all and rejects with PortError. */
  static async open(options: EmulatorOptions): Promise<BoardEmulator> {
    const emulator = new BoardEmulator(options);
    try {
      // Claim all paths before creating the first port.
      for (const index of options.members.keys()) await emulator.takePort(index);
      await Promise.all(emulator.ports.map((port) => port.plug()));
    } catch (error) {
      emulator.destroy();
      throw error;
    }
    const boards = options.members.map(({ id, role, path }) => ({ id, role, path }));
    options.onEvent({ event: 'ready', boards }, options.timeline.nowMs);
    emulator.pace.add({
      get nowMs() {
        return emulator.stage.nowMs;
      },
      advance: (toMs) => emulator.advance(toMs),
    });
    return emulator;
  }

  /** Executes one command line and emits the answer. Resolves to false after `quit`. */
  command(line: string): Promise<boolean> {
    return answerLine(
      line,
      (command) => this.execute(command),
      (answer) => this.emit(answer),
    );
  }

  statistics(): Statistics {
    const { world } = this.setup;
    const rounded = (value: number) => Math.round(value * 1e6) / 1e6;
    return {
      elapsedMs: this.options.timeline.nowMs - this.startMs,
      missedMs: this.pace.missedMs,
      bumps: world.bumps,
      boards: this.ports.map((port) => port.statistics()),
      robots: world.robots.map(({ id, battery, charged, drained }) => ({
        id,
        percent: Math.round(battery.charge * 1000) / 10,
        chargedAh: rounded(charged),
        drainedAh: rounded(drained),
      })),
      pads: world.pads.map(({ id, closures, closedMs }) => ({
        id,
        closures,
        closedMs: rounded(closedMs),
      })),
    };
  }

  /** Removes all ports and emits the final statistics. */
  end(): void {
    this.pace.catchUp();
    const statistics = this.statistics();
    this.destroy();
    this.emit({ event: 'end', statistics });
  }

  /** Removes all ports. Idempotent, and safe in a process exit handler. */
  destroy(): void {
    this.pace.close();
    for (const port of this.ports.splice(0)) port.destroy();
  }

  private advance(toMs: number): void {
    this.aheadMs = this.options.timeline.nowMs - toMs;
    const missedMs = Math.round(this.pace.missedMs) - this.reportedMissedMs;
    if (missedMs > 0) {
      this.reportedMissedMs += missedMs;
      this.emit({ event: 'missed', ms: missedMs });
    }
    this.stage.advance(toMs);
  }

  private emit(event: BoardEmulatorEvent, atMs = this.setup.world.nowMs): void {
    this.options.onEvent(event, atMs + this.aheadMs);
  }

  private async takePort(index: number): Promise<void> {
    const { id, path, setting } = this.options.members[index]!;
    const port = await BoardPort.take({
      board: this.setup.boards[index]!,
      path,
      setting,
      catchUp: () => this.pace.catchUp(),
      onOpen: (isOpen) => this.emit({ event: isOpen ? 'open' : 'closed', board: id }),
      onFailure: (reason) => this.emit({ event: 'trouble', board: id, reason }),
    });
    port.board.onStart = () => this.emit({ event: 'start', board: id });
    this.ports.push(port);
  }

  /** Executes a command and returns its answer. */
  private async execute(line: string): Promise<Reply<Statistics>> {
    const command = parseCommand(line, this.names);
    this.pace.catchUp();
    switch (command.do) {
      case 'none':
        throw new Error(command.wrong);
      case 'stats': {
        const statistics = this.statistics();
        return { text: statisticsText(statistics), statistics };
      }
      case 'help':
        return HELP;
      case 'quit':
        return 'exiting';
      case 'unplug':
        await this.portOf(command.id).unplug();
        return `${command.id} unplugged`;
      case 'cut':
        await this.portOf(command.id).cut();
        return `the serial line of ${command.id} is cut; the board is still running`;
      case 'plug':
        await this.portOf(command.id).plug();
        return `${command.id} plugged in`;
      case 'garbage': {
        const bytes = Uint8Array.from({ length: command.bytes }, () => this.noise.below(256));
        this.portOf(command.id).garble(bytes);
        return `sent ${command.bytes} random bytes on the serial line of ${command.id}`;
      }
      case 'reset':
        this.portOf(command.id).board.reset();
        return `${command.id} was reset`;
      case 'hang':
        this.portOf(command.id).board.hang();
        return `${command.id} is frozen`;
      case 'resume':
        this.portOf(command.id).board.resume();
        return `${command.id} resumed`;
      case 'firmware':
        this.portOf(command.id).board.flash(this.options.hexOf(command.name));
        return `${command.id} is now running the firmware ${command.name}`;
      default:
        return applyWorldCommand(command, this.setup);
    }
  }

  private portOf(id: string): BoardPort {
    const port = this.ports.find(({ board }) => board.id === id);
    if (port === undefined) throw new Error(`the serial port of ${id} no longer exists`);
    return port;
  }
}
