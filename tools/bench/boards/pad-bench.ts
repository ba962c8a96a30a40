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
import type { Timer } from '../../../src/runtime/ports.ts';
import { BoardBench } from './board-bench.ts';
import { ampsReading, contactReading, type PadReadings, Taps } from './readings.ts';

/** How long before the last grant expires this process opens the relay. */
const OPEN_BEFORE_MS = 200;
/** The dead-man test fails after twice the dead-man's timeout plus this margin. */
const DEAD_MAN_MARGIN_MS = 2000;

/** Result of a dead-man test. Times count from the last grant; null means not observed. */
export interface DeadManResult {
  /** When the relay's feedback contact opened. */
  readonly openedMs: number | null;
  /** When the firmware reported the trip. */
  readonly reportedMs: number | null;
}

interface ManualClosure {
  readonly untilMs: number;
  nextGrantMs: number;
  silence: { readonly sinceMs: number; openedMs: number | null; reportedMs: number | null } | null;
}

export class PadBench extends BoardBench<PadBoard, PadDevices> {
  readonly role = 'pad';
  private manual: ManualClosure | null = null;
  private ended: ((silence: DeadManResult) => void) | null = null;
  private readonly timer: Timer;

  private constructor(board: PadBoard, ports: LinkPorts) {
    super(board, padPlan(board), ports);
    this.timer = ports.makeTimer(() => this.poll());
  }

  /** Rejects with BoardAway if the board does not come up. */
  static async open(connection: Connection, board: PadBoard, ports: LinkPorts): Promise<PadBench> {
    return await new PadBench(board, ports).connect(connection);
  }

  readings(): PadReadings {
    const { current: board, devices, taps, manual } = this;
    const relay = devices?.relay ?? null;
    const says = devices?.readings() ?? null;
    const amps = says && { amps: () => says.amps, fault: says.currentFault };
    const leftMs = manual === null ? 0 : manual.untilMs - this.ports.clock.nowMs();
    const feedback = relay && { closed: relay.feedback, openings: null };
    return {
      role: 'pad',
      board: this.boardReading(),
      relay: {
        pin: board.relay.pin,
        closed: relay?.commandedClosed ?? false,
        remainingMs: Math.max(0, Math.round(leftMs)),
        trouble: relay?.fault ?? null,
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
    const { deadMan } = this.requireLive();
    const { relay } = this.devices!;
    const nowMs = this.ports.clock.nowMs();
    if (this.manual === null && !relay.mayClose) {
      if (relay.fault === 'welded')
        return 'the feedback contact reports that it is already closed, so it may be welded';
      return 'the feedback contact has not yet confirmed that it is open; try again in a moment';
    }
    this.manual = { untilMs: nowMs + forMs, nextGrantMs: nowMs, silence: null };
    // Grant first: the board ignores outputs that are written without a grant.
    this.grant(this.manual, deadMan, nowMs);
    relay.close();
    return null;
  }

  /** Throws BoardAway. */
  openRelay(): void {
    this.requireLive();
    this.endManual();
  }

  /**
   * Stops granting while the relay is closed, to test the dead-man. Resolves with the relay open.
   */
  testDeadMan(): Promise<DeadManResult> {
    const { deadMan } = this.requireLive();
    if (this.manual === null)
      return Promise.resolve<DeadManResult>({ openedMs: null, reportedMs: null });
    const sinceMs = this.ports.clock.nowMs();
    const { promise, resolve } = Promise.withResolvers<DeadManResult>();
    this.ended = resolve;
    this.manual = {
      untilMs: sinceMs + 2 * this.deadManMs + DEAD_MAN_MARGIN_MS,
      nextGrantMs: Number.POSITIVE_INFINITY,
      silence: { sinceMs, openedMs: null, reportedMs: null },
    };
    deadMan.grant(this.deadManMs);
    this.timer.set(this.manual.untilMs);
    return promise;
  }

  protected up(live: LiveBoard): void {
    const { current: board } = this;
    const taps = new Taps(live.io);
    for (const contact of [board.contact, board.relay.feedback]) {
      if (contact) taps.digital(contact.pin);
    }
    if (board.current?.kind === 'analog') taps.analog(board.current.pin);
    this.taps = taps;
    this.devices = openPadDevices(live, board, this.ports, () => this.poll());
    this.devices.led?.show(this.pattern);
  }

  protected override down(): void {
    this.endManual();
    super.down();
  }

  protected trip(): void {
    const silence = this.manual?.silence ?? null;
    if (silence === null) {
      this.endManual();
      return;
    }
    silence.reportedMs ??= this.ports.clock.nowMs() - silence.sinceMs;
    this.poll();
  }

  private get deadManMs(): number {
    return relayGrantMs(this.current.deadMan);
  }

  private grant(manual: ManualClosure, deadMan: DeadMan, nowMs: number): void {
    if (nowMs >= manual.nextGrantMs) {
      deadMan.grant(Math.min(this.deadManMs, Math.max(0, manual.untilMs - nowMs)));
      manual.nextGrantMs = nowMs + GRANT_EVERY_MS;
    }
    this.timer.set(Math.min(manual.untilMs - OPEN_BEFORE_MS, manual.nextGrantMs));
  }

  /** Runs when a sensor changes or the next grant is due. */
  private poll(): void {
    const { manual, devices } = this;
    if (manual === null || devices === null) return;
    const nowMs = this.ports.clock.nowMs();
    if (manual.silence !== null) {
      this.pollDeadManTest(manual.silence, nowMs >= manual.untilMs);
      return;
    }
    const amps = devices.readings().amps ?? 0;
    const isOver = amps > this.current.maxAmps;
    if (isOver)
      this.ports.onNotice(
        `relay opened because the current (${amps.toFixed(2)} A) exceeded maxAmps`,
      );
    if (isOver || nowMs >= manual.untilMs - OPEN_BEFORE_MS) {
      this.endManual();
      return;
    }
    this.grant(manual, devices.live.deadMan, nowMs);
  }

  private pollDeadManTest(silence: NonNullable<ManualClosure['silence']>, isOver: boolean): void {
    const { relay, live } = this.devices!;
    const nowMs = this.ports.clock.nowMs();
    if (relay.feedback === false) silence.openedMs ??= nowMs - silence.sinceMs;
    const hasFeedback = this.current.relay.feedback !== null;
    const isSeen = !hasFeedback || silence.openedMs !== null;
    // Without feedback or a firmware report, wait the full time so the operator can listen.
    const isReported = live.deadMan.kind === 'firmware' ? silence.reportedMs !== null : hasFeedback;
    if (isOver || (isSeen && isReported)) this.endManual();
  }

  private endManual(): void {
    const { manual, devices, ended } = this;
    this.manual = null;
    this.ended = null;
    this.timer.set(null);
    devices?.relay.open();
    devices?.live.deadMan.grant(0);
    if (ended === null) return;
    const { openedMs, reportedMs } = manual!.silence!;
    ended({ openedMs, reportedMs });
  }
}
