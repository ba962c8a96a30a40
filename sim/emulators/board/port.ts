/**
 * Connects a virtual board to its pty. Opening the port resets the board, as on an Uno, whose reset
 * line is coupled to DTR.
 */
import { PortPath } from '../pty/port-path.ts';
import { Pty } from '../pty/pty.ts';
import type { BoardStatistics } from './events.ts';
import type { VirtualBoard } from './virtual-board.ts';

interface BoardPortOptions {
  readonly board: VirtualBoard;
  readonly path: string;
  /** The setting that specifies the path, for error messages. */
  readonly setting: string;
  /** Advances all boards to the present. */
  readonly catchUp: () => void;
  readonly onOpen: (isOpen: boolean) => void;
  readonly onFailure: (reason: string) => void;
}

export class BoardPort {
  readonly board: VirtualBoard;
  private readonly options: BoardPortOptions;
  private readonly portPath: PortPath;
  private readonly pty: Pty;
  private opened = 0;
  private fromHost = 0;
  private toHost = 0;

  private constructor(options: BoardPortOptions, portPath: PortPath) {
    const { board, catchUp, onOpen, onFailure } = options;
    this.options = options;
    this.board = board;
    this.portPath = portPath;
    this.pty = new Pty(portPath, {
      onOpen: () => {
        catchUp();
        this.opened += 1;
        onOpen(true);
        board.reset();
      },
      onClose: () => onOpen(false),
      onBytes: (bytes) => {
        catchUp();
        this.fromHost += bytes.length;
        board.feed(bytes);
      },
      onFailure,
    });
    board.onBytes = (bytes) => {
      this.toHost += bytes.length;
      this.pty.write(bytes);
    };
  }

  /** Claims the path, or rejects with PortError. `plug` creates the port. */
  static async take(options: BoardPortOptions): Promise<BoardPort> {
    return new BoardPort(options, await PortPath.take(options.path, options.setting));
  }

  async plug(): Promise<void> {
    this.options.catchUp();
    this.board.powerOn();
    await this.pty.plug();
  }

  /** Pulls the cable, which cuts both data and power. */
  async unplug(): Promise<void> {
    this.options.catchUp();
    this.board.powerOff();
    await this.pty.unplug();
  }

  /** Cuts only the data line. The board keeps running. */
  async cut(): Promise<void> {
    await this.pty.unplug();
  }

  /** Sends the same noise to both ends. */
  garble(bytes: Uint8Array): void {
    this.board.feed(bytes);
    this.pty.write(bytes);
  }

  statistics(): BoardStatistics {
    const { board, opened, fromHost, toHost } = this;
    return {
      id: board.id,
      opened,
      resets: board.resets,
      bytesFromHost: fromHost,
      bytesToHost: toHost,
      overruns: board.overruns,
    };
  }

  /** Removes the port and releases its path. Safe in a process exit handler. */
  destroy(): void {
    this.pty.destroy();
    this.portPath.release();
  }
}
