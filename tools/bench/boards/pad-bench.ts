/**
 * A pad's board on the bench: reads the sensors and closes the relay for a few seconds on request.
 *
 * The board enforces the time limit, because no dead-man grant extends beyond it. This process
 * opens the relay slightly earlier, so the dead-man trips only on a failure.
 */

import type { PadBoard } from '../../../hardware/board/board.ts';
import type { DeadMan, LiveBoard } from '../../../hardware/link/board-link.ts';
import type { Connection, LinkPorts } from '../../../hardware/link/connection.ts';
import { GRANT_EVERY_MS, relayGrantMs } from '../../../hardware/link/grants.ts';
import { openPadDevices, type PadDevices } from '../../../hardware/pad/devices.ts';
import { padPlan } from '../../../hardware/pad-body.ts';
import type { Alarm } from '../../../src/runtime/ports.ts';
import { BoardBench } from './board-bench.ts';
import { BoardHold } from './board-hold.ts';
import type { PadReadings } from './readings.ts';
import { ampsReading, contactReading, Taps } from './taps.ts';

/** How long before the last grant expires this process opens the relay. */
const OPEN_BEFORE_MS = 200;
/** The dead-man test fails after twice the dead-man's timeout plus this margin. */
const SILENCE_PATIENCE_MS = 2000;

/** Result of a dead-man test. Times count from the last grant; null means not observed. */
export interface Silence {
  /** When the relay's feedback contact opened. */
  readonly openedMs: number | null;
  /** When the firmware reported the trip. */
  readonly toldMs: number | null;
}

interface ClosedByHand {
  readonly untilMs: number;
  nextGrantMs: number;
  silence: { readonly sinceMs: number; openedMs: number | null; toldMs: number | null } | null;
}

export class PadBench extends BoardBench<PadBoard, PadDevices> {
  readonly role = 'pad';
  private byHand: ClosedByHand | null = null;
  private ended: ((silence: Silence) => void) | null = null;
  private readonly alarm: Alarm;

  private constructor(board: PadBoard, ports: LinkPorts) {
    super(board, ports);
    this.alarm = ports.makeAlarm(() => this.look());
  }

  /** Rejects with BoardAway if the board does not come up. */
  static async open(connection: Connection, board: PadBoard, ports: LinkPorts): Promise<PadBench> {
    const bench = new PadBench(board, ports);
    bench.hold = await BoardHold.open(connection, padPlan(board), ports, bench);
    return bench;
  }

  readings(): PadReadings {
    const { current: board, devices, taps, byHand } = this;
    const relay = devices?.relay ?? null;
    const says = devices?.readings() ?? null;
    const amps = says && { amps: () => says.amps, fault: says.currentTrouble };
    const leftMs = byHand === null ? 0 : byHand.untilMs - this.ports.clock.nowMs();
    const feedback = relay && { closed: relay.feedback, openings: null };
    return {
      role: 'pad',
      board: this.hold!.reading(),
      relay: {
        pin: board.relay.pin,
        closed: relay?.commandedClosed ?? false,
        remainingMs: Math.max(0, Math.round(leftMs)),
        trouble: relay?.trouble ?? null,
      },
      feedback: board.relay.feedback && contactReading(board.relay.feedback, feedback, taps),
      contact: board.contact && contactReading(board.contact, says?.contact ?? null, taps),
      current: board.current && ampsReading(board.current, amps, taps),
      led: board.led && this.pattern,
    };
  }

  /**
   * Closes the relay for `forMs`. Returns the reason if it refuses, else null. Throws BoardAway.
   */
  closeRelay(forMs: number): string | null {
    const { deadMan } = this.hold!.need();
    const { relay } = this.devices!;
    const nowMs = this.ports.clock.nowMs();
    if (this.byHand === null && !relay.mayClose) {
      if (relay.trouble === 'welded') return 'its feedback says that it is closed already: welded?';
      return 'it has not been seen open yet; try again in a moment';
    }
    this.byHand = { untilMs: nowMs + forMs, nextGrantMs: nowMs, silence: null };
    // Grant first: the board ignores outputs that are written without a grant.
    this.grant(this.byHand, deadMan, nowMs);
    relay.close();
    return null;
  }

  /** Throws BoardAway. */
  openRelay(): void {
    this.hold!.need();
    this.endByHand();
  }

  /**
   * Stops granting while the relay is closed, to test the dead-man. Resolves with the relay open.
   */
  fallSilent(): Promise<Silence> {
    const { deadMan } = this.hold!.need();
    if (this.byHand === null) return Promise.resolve<Silence>({ openedMs: null, toldMs: null });
    const sinceMs = this.ports.clock.nowMs();
    const { promise, resolve } = Promise.withResolvers<Silence>();
    this.ended = resolve;
    this.byHand = {
      untilMs: sinceMs + 2 * this.deadManMs + SILENCE_PATIENCE_MS,
      nextGrantMs: Number.POSITIVE_INFINITY,
      silence: { sinceMs, openedMs: null, toldMs: null },
    };
    deadMan.grant(this.deadManMs);
    this.alarm.set(this.byHand.untilMs);
    return promise;
  }

  up(live: LiveBoard): void {
    const { current: board } = this;
    const taps = new Taps(live.io);
    for (const contact of [board.contact, board.relay.feedback]) {
      if (contact) taps.digital(contact.pin);
    }
    if (board.current?.kind === 'analog') taps.analog(board.current.pin);
    this.taps = taps;
    this.devices = openPadDevices(live, board, this.ports, () => this.look());
    this.devices.led?.show(this.pattern);
  }

  override down(): void {
    this.endByHand();
    super.down();
  }

  trip(): void {
    const silence = this.byHand?.silence ?? null;
    if (silence === null) {
      this.endByHand();
      return;
    }
    silence.toldMs ??= this.ports.clock.nowMs() - silence.sinceMs;
    this.look();
  }

  private get deadManMs(): number {
    return relayGrantMs(this.current.deadMan);
  }

  private grant(byHand: ClosedByHand, deadMan: DeadMan, nowMs: number): void {
    if (nowMs >= byHand.nextGrantMs) {
      deadMan.grant(Math.min(this.deadManMs, Math.max(0, byHand.untilMs - nowMs)));
      byHand.nextGrantMs = nowMs + GRANT_EVERY_MS;
    }
    this.alarm.set(Math.min(byHand.untilMs - OPEN_BEFORE_MS, byHand.nextGrantMs));
  }

  /** Runs when a sensor changes or the next grant is due. */
  private look(): void {
    const { byHand, devices } = this;
    if (byHand === null || devices === null) return;
    const nowMs = this.ports.clock.nowMs();
    if (byHand.silence !== null) {
      this.lookAtSilence(byHand.silence, nowMs >= byHand.untilMs);
      return;
    }
    const amps = devices.readings().amps ?? 0;
    const isOver = amps > this.current.maxAmps;
    if (isOver) this.ports.onNotice(`relay opened: ${amps.toFixed(2)} A are more than maxAmps`);
    if (isOver || nowMs >= byHand.untilMs - OPEN_BEFORE_MS) {
      this.endByHand();
      return;
    }
    this.grant(byHand, devices.live.deadMan, nowMs);
  }

  private lookAtSilence(silence: NonNullable<ClosedByHand['silence']>, isOver: boolean): void {
    const { relay, live } = this.devices!;
    const nowMs = this.ports.clock.nowMs();
    if (relay.feedback === false) silence.openedMs ??= nowMs - silence.sinceMs;
    const hasFeedback = this.current.relay.feedback !== null;
    const isSeen = !hasFeedback || silence.openedMs !== null;
    // Without feedback or a firmware report, wait the full time so the operator can listen.
    const isTold = live.deadMan.kind === 'firmware' ? silence.toldMs !== null : hasFeedback;
    if (isOver || (isSeen && isTold)) this.endByHand();
  }

  private endByHand(): void {
    const { byHand, devices, ended } = this;
    this.byHand = null;
    this.ended = null;
    this.alarm.set(null);
    devices?.relay.open();
    devices?.live.deadMan.grant(0);
    if (ended === null) return;
    const { openedMs, toldMs } = byHand!.silence!;
    ended({ openedMs, toldMs });
  }
}
