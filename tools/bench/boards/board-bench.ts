/**
 * The lifecycle shared by the robot bench and the pad bench: the link to the board, the devices and
 * taps that exist while the board is up, and the LED pattern, which survives a reconnect.
 */

import type { LedPattern } from '../../../hardware/drivers/led-patterns.ts';
import type {
  BoardLink,
  LinkListener,
  LinkPlan,
  LiveBoard,
} from '../../../hardware/link/board-link.ts';
import type { Connection, LinkPorts } from '../../../hardware/link/connection.ts';
import { openBoardLink } from '../../../hardware/link/open.ts';
import type { PadDevices } from '../../../hardware/pad/devices.ts';
import type { RobotDevices } from '../../../hardware/robot/devices.ts';
import { errorMessage } from '../../../src/common/format.ts';
import type { Timer } from '../../../src/runtime/ports.ts';
import type { BoardReading, Taps } from './readings.ts';

/** An Uno takes 2 s to boot, and the link gives up on a silent board after 6 s. */
const STARTUP_TIMEOUT_MS = 10_000;

/** The board is not connected. The message is ready to show to the user. */
export class BoardAway extends Error {
  override readonly name = 'BoardAway';
}

export abstract class BoardBench<Board, Devices extends PadDevices | RobotDevices>
  implements LinkListener
{
  protected current: Board;
  protected readonly ports: LinkPorts;
  protected devices: Devices | null = null;
  protected taps: Taps | null = null;
  protected pattern: LedPattern = 'dark';
  private readonly plan: LinkPlan;
  private readonly startupTimer: Timer;
  private readonly first = Promise.withResolvers<void>();
  private link: BoardLink | null = null;
  private live: LiveBoard | null = null;
  private reason: string | null = null;
  private isOpen = true;

  protected constructor(board: Board, plan: LinkPlan, ports: LinkPorts) {
    this.current = board;
    this.plan = plan;
    this.ports = ports;
    // The promise may reject before `connect` awaits it.
    this.first.promise.catch(() => {});
    this.startupTimer = ports.makeTimer(() => this.onDown('the board is not responding'));
  }

  get board(): Board {
    return this.current;
  }

  /** Throws BoardAway. */
  led(pattern: LedPattern): void {
    this.requireLive();
    this.pattern = pattern;
    this.devices?.led?.show(pattern);
  }

  /** Applies changed board file values by reopening the devices. */
  changeBoard(board: Board): void {
    this.current = board;
    const { devices } = this;
    if (devices === null) return;
    this.down();
    this.up(devices.live);
  }

  async close(): Promise<void> {
    this.down();
    this.pattern = 'dark';
    await this.disconnect();
  }

  onUp(live: LiveBoard): void {
    if (!this.isOpen) return;
    this.startupTimer.set(null);
    this.live = live;
    try {
      this.up(live);
    } catch (error) {
      // For example, a model with fewer pins than the board file expects.
      this.onDown(
        `cannot configure the board as described in its board file: ${errorMessage(error)}`,
      );
      return;
    }
    this.first.resolve();
  }

  onDown(reason: string): void {
    if (!this.isOpen) return;
    this.live = null;
    this.reason = reason;
    this.down();
    this.first.reject(new BoardAway(reason));
  }

  onTrip(): void {
    if (this.isOpen) this.trip();
  }

  /** Resolves when the board is up. Rejects with BoardAway if the first attempt fails. */
  protected async connect(connection: Connection): Promise<this> {
    const { plan, ports } = this;
    this.startupTimer.set(ports.clock.nowMs() + STARTUP_TIMEOUT_MS);
    try {
      this.link = await openBoardLink(connection, plan, ports, this);
      await this.first.promise;
    } catch (error) {
      await this.disconnect();
      throw error;
    }
    return this;
  }

  protected boardReading(): BoardReading {
    const { live, reason, plan } = this;
    return {
      up: live !== null,
      firmware: live?.firmware ?? null,
      reason: live === null ? reason : null,
      deadMan: { kind: (live ?? plan).deadMan.kind, state: live?.deadMan.state() ?? null },
    };
  }

  /** Returns the live board, or throws BoardAway. */
  protected requireLive(): LiveBoard {
    if (this.live === null) throw new BoardAway(this.reason ?? 'the board is not connected');
    return this.live;
  }

  /** Sets up all devices with outputs off. Throws if the board does not match the board file. */
  protected abstract up(live: LiveBoard): void;

  protected abstract trip(): void;

  /** Closes the devices. An override must switch its outputs off first. */
  protected down(): void {
    this.devices?.close();
    this.taps?.close();
    this.devices = null;
    this.taps = null;
  }

  private async disconnect(): Promise<void> {
    this.isOpen = false;
    this.startupTimer.set(null);
    this.live = null;
    await this.link?.close();
  }
}
