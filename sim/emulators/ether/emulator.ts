/**
 * The emulator that `roost ether` runs: one ether, and a pty for each member. It also executes the
 * commands typed while it runs.
 */
import { execFile } from 'node:child_process';
import type { Timeline } from '../../../src/radio/timeline.ts';
import { answerLine, type Reply } from '../pty/console.ts';
import { HELP, parseCommand } from './commands.ts';
import { Ether, type Statistics } from './ether.ts';
import { type EtherEmulatorEvent, type Port, statisticsText } from './events.ts';
import { type ModuleChoice, makeModule } from './modules/make.ts';
import { EtherPort } from './port.ts';

export interface EmulatorOptions extends ModuleChoice {
  readonly ports: readonly Port[];
  readonly seed: number;
  /** The probability that a receiver loses a packet, 0 to 1. */
  readonly loss: number;
  readonly timeline: Timeline;
  readonly onEvent: (event: EtherEmulatorEvent) => void;
}

export class EtherEmulator {
  private readonly options: EmulatorOptions;
  private readonly names: readonly string[];
  private readonly ether: Ether;
  private readonly ports: EtherPort[] = [];

  private constructor(options: EmulatorOptions) {
    const { ports, profile, family, seed, loss, timeline, onEvent } = options;
    this.options = options;
    this.names = ports.map(({ id }) => id);
    this.ether = new Ether({
      profile,
      family,
      stations: ports.length,
      timeline,
      seed,
      impairments: { loss },
      makeModule: (module, station) => makeModule(options, module, station),
      toHost: (station, bytes) => this.ports[station]?.write(bytes),
      onEvent: (what) => onEvent({ event: 'air', what }),
    });
  }

  /** Resolves when all ports exist. On failure, removes them all and rejects with PortError. */
  static async open(options: EmulatorOptions): Promise<EtherEmulator> {
    const emulator = new EtherEmulator(options);
    try {
      // Claim all paths before creating the first port.
      for (const station of options.ports.keys()) await emulator.takePort(station);
      await Promise.all(emulator.ports.map((port) => port.plug()));
    } catch (error) {
      emulator.destroy();
      throw error;
    }
    options.onEvent({ event: 'ready', ports: options.ports });
    return emulator;
  }

  /** Executes one command line and emits the answer. Resolves to false after `quit`. */
  command(line: string): Promise<boolean> {
    return answerLine(line, (command) => this.execute(command), this.options.onEvent);
  }

  statistics(): Statistics {
    return this.ether.statistics();
  }

  /** Removes all ports. Idempotent, and safe in a process exit handler. */
  destroy(): void {
    for (const port of this.ports.splice(0)) port.destroy();
  }

  private async takePort(station: number): Promise<void> {
    const { ports, timeline, onEvent } = this.options;
    const { id, path } = ports[station]!;
    const port = await EtherPort.take({
      ether: this.ether,
      station,
      path,
      nowMs: () => timeline.nowMs,
      speedOf: hostSpeed,
      onOpen: (isOpen) => onEvent({ event: isOpen ? 'open' : 'closed', port: id }),
      onFailure: (reason) => onEvent({ event: 'trouble', port: id, reason }),
    });
    this.ports.push(port);
  }

  /** Executes a command and returns its answer. */
  private async execute(line: string): Promise<Reply<Statistics>> {
    const command = parseCommand(line, this.names);
    const { ether } = this;
    switch (command.do) {
      case 'none':
        throw new Error(command.wrong);
      case 'stats': {
        const statistics = this.statistics();
        return { text: statisticsText(statistics), statistics };
      }
      case 'plug':
        await this.portOf(command.port).plug();
        return `${command.port} plugged in`;
      case 'unplug':
        await this.portOf(command.port).unplug();
        return `${command.port} unplugged`;
      case 'jam':
        ether.jam(command.forMs);
        return `jamming the channel for ${command.forMs / 1000} s`;
      case 'loss':
        ether.setImpairments({ loss: command.percent / 100 });
        return `each receiver now loses ${command.percent} % of all frames`;
      case 'cut':
        ether.cut(this.names.indexOf(command.one), this.names.indexOf(command.other));
        return `the link between ${command.one} and ${command.other} is cut`;
      case 'heal':
        ether.heal();
        return 'all links restored';
      case 'help':
        return HELP;
      case 'quit':
        return 'exiting';
    }
  }

  private portOf(name: string): EtherPort {
    const port = this.ports[this.names.indexOf(name)];
    if (port === undefined) throw new Error(`the serial port of ${name} no longer exists`);
    return port;
  }
}

const STTY_TIMEOUT_MS = 2000;

/**
 * The baud rate that a program has set on a pty, read with `stty`. A pty stores the rate but
 * ignores it.
 *
 * Null if the rate is unknown: the program has locked the port (unless the ether runs as root), the
 * port is still being set up and shows 0, or the rate is non-standard.
 */
function hostSpeed(device: string): Promise<number | null> {
  return new Promise((resolve) => {
    execFile('stty', ['-F', device, 'speed'], { timeout: STTY_TIMEOUT_MS }, (error, stdout) => {
      const text = stdout.trim();
      resolve(error === null && /^[1-9]\d*$/.test(text) ? Number(text) : null);
    });
  });
}
