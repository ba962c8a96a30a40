/**
 * The lifecycle shared by the robot bench and the pad bench: the link to the board, the devices and
 * taps that exist while the board is up, and the LED pattern, which survives a reconnect.
 */

import type { LedPattern } from '../../../hardware/drivers/led-patterns.ts';
import type { LiveBoard } from '../../../hardware/link/board-link.ts';
import type { LinkPorts } from '../../../hardware/link/connection.ts';
import type { PadDevices } from '../../../hardware/pad/devices.ts';
import type { RobotDevices } from '../../../hardware/robot/devices.ts';
import type { BoardListener, BoardSession } from './board-session.ts';
import type { Taps } from './taps.ts';

export abstract class BoardBench<Board, Devices extends PadDevices | RobotDevices>
  implements BoardListener
{
  protected current: Board;
  protected readonly ports: LinkPorts;
  protected hold: BoardSession | null = null;
  protected devices: Devices | null = null;
  protected taps: Taps | null = null;
  protected pattern: LedPattern = 'dark';

  protected constructor(board: Board, ports: LinkPorts) {
    this.current = board;
    this.ports = ports;
  }

  get board(): Board {
    return this.current;
  }

  /** Throws BoardAway. */
  led(pattern: LedPattern): void {
    this.hold!.requireLive();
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
    await this.hold?.close();
  }

  abstract up(live: LiveBoard): void;

  abstract trip(): void;

  /** Closes the devices. An override must switch its outputs off first. */
  down(): void {
    this.devices?.close();
    this.taps?.close();
    this.devices = null;
    this.taps = null;
  }
}
