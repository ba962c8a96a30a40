/**
 * The link to a board under manual control: waits for the board to come up, then tracks the link
 * state and the dead-man's state. It makes no decisions; the operator does.
 */

import type {
  BoardLink,
  DeadManState,
  LinkListener,
  LinkPlan,
  LiveBoard,
} from '../../../hardware/link/board-link.ts';
import type { Connection, LinkPorts } from '../../../hardware/link/connection.ts';
import { openBoardLink } from '../../../hardware/link/open.ts';
import { errorMessage } from '../../../src/common/format.ts';
import type { Timer } from '../../../src/runtime/ports.ts';
import type { BoardReading } from './readings.ts';

/** An Uno takes 2 s to boot, and the link gives up on a silent board after 6 s. */
const STARTUP_TIMEOUT_MS = 10_000;

export interface BoardListener {
  /** Sets up all devices with outputs off. Throws if the board does not match the board file. */
  up(live: LiveBoard): void;
  down(): void;
  trip(state: DeadManState): void;
}

/** The board is not connected. The message is ready to show to the user. */
export class BoardAway extends Error {
  override readonly name = 'BoardAway';
}

export class BoardSession implements LinkListener {
  private readonly listener: BoardListener;
  private readonly plan: LinkPlan;
  private readonly startupTimer: Timer;
  private readonly first = Promise.withResolvers<void>();
  private link: BoardLink | null = null;
  private live: LiveBoard | null = null;
  private reason: string | null = null;
  private isOpen = true;

  private constructor(plan: LinkPlan, ports: LinkPorts, listener: BoardListener) {
    this.plan = plan;
    this.listener = listener;
    // The promise may reject before `open` awaits it.
    this.first.promise.catch(() => {});
    this.startupTimer = ports.makeTimer(() => this.onDown('the board is not responding'));
    this.startupTimer.set(ports.clock.nowMs() + STARTUP_TIMEOUT_MS);
  }

  /** Resolves when the board is up. Rejects with BoardAway if the first attempt fails. */
  static async open(
    connection: Connection,
    plan: LinkPlan,
    ports: LinkPorts,
    listener: BoardListener,
  ): Promise<BoardSession> {
    const hold = new BoardSession(plan, ports, listener);
    try {
      hold.link = await openBoardLink(connection, plan, ports, hold);
      await hold.first.promise;
    } catch (error) {
      await hold.close();
      throw error;
    }
    return hold;
  }

  reading(): BoardReading {
    const { live, reason, plan } = this;
    return {
      up: live !== null,
      firmware: live?.firmware ?? null,
      reason: live === null ? reason : null,
      deadMan: { kind: (live ?? plan).deadMan.kind, state: live?.deadMan.state() ?? null },
    };
  }

  /** Returns the live board, or throws BoardAway. */
  requireLive(): LiveBoard {
    if (this.live === null) throw new BoardAway(this.reason ?? 'the board is not connected');
    return this.live;
  }

  async close(): Promise<void> {
    this.isOpen = false;
    this.startupTimer.set(null);
    this.live = null;
    await this.link?.close();
  }

  onUp(live: LiveBoard): void {
    if (!this.isOpen) return;
    this.startupTimer.set(null);
    this.live = live;
    try {
      this.listener.up(live);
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
    this.listener.down();
    this.first.reject(new BoardAway(reason));
  }

  onTrip(state: DeadManState): void {
    if (this.isOpen) this.listener.trip(state);
  }
}
