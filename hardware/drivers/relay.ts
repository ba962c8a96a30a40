/**
 * A pad's relay, based on johnny-five's Relay, with its feedback contact.
 *
 * johnny-five assumes that a relay obeys. In practice a short circuit can weld the contacts closed,
 * and a broken coil or wire keeps them open. So the feedback is compared with the command after the
 * settling time, and the relay is never closed before it was seen open.
 */

import five from 'johnny-five';
import type { RelayBoard } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import { componentPin, devicePin } from '../link/pins.ts';
import { type DriverPorts, openContact } from './contact.ts';
import { type RelayFault, RelayWatch } from './relay-watch.ts';

export interface Relay {
  /** Does nothing unless `mayClose`. */
  close(): void;
  open(): void;
  /** The relay is open and settled, and its feedback, if any, confirms this. */
  readonly mayClose: boolean;
  readonly commandedClosed: boolean;
  /** The feedback contact's state; null without one, or before its first reading. */
  readonly feedback: boolean | null;
  readonly fault: RelayFault | null;
  /** Opens the relay and releases its timer and listeners. */
  end(): void;
}

/** The relay starts open. `onChange` is called whenever one of its properties may have changed. */
export function openRelay(
  live: Pick<LiveBoard, 'board' | 'io'>,
  board: RelayBoard,
  ports: DriverPorts,
  onChange: () => void,
): Relay {
  const { clock } = ports;
  const relay = new five.Relay({
    board: live.board,
    pin: componentPin(board.pin),
    // johnny-five models an active-low relay as normally closed.
    type: board.closed === 'high' ? 'NO' : 'NC',
  });
  const pin = devicePin(board.pin);
  let isEnded = false;
  const watch = new RelayWatch(board.settleMs, board.feedback !== null);
  const timer = ports.makeTimer(update);
  const feedback =
    board.feedback === null ? null : openContact(live, board.feedback, ports, update);

  function update(): void {
    if (feedback) watch.see(feedback.closed);
    ask();
    onChange();
  }
  /** Sends the queries that are due. Local GPIO has no serial line, so it answers immediately. */
  function ask(): void {
    for (;;) {
      const requestId = watch.ask(clock.nowMs());
      if (requestId === null) break;
      if (live.io.queryPinState) {
        live.io.queryPinState(pin, () => {
          if (isEnded) return;
          watch.answered(requestId, clock.nowMs());
          update();
        });
        break;
      }
      watch.answered(requestId, clock.nowMs());
    }
    timer.set(watch.nextMs());
  }
  const put = (closed: boolean): void => {
    if (closed) relay.close();
    else relay.open();
    watch.command(closed, clock.nowMs());
    ask();
  };

  put(false);
  if (live.io.pins[pin]?.mode !== live.io.MODES.OUTPUT) {
    // johnny-five's Relay never sets the pin mode, and `pinMode` may drive the pin low: open again.
    live.io.pinMode(pin, live.io.MODES.OUTPUT);
    relay.open();
  }

  return {
    close() {
      if (!watch.commandedClosed && watch.mayClose) put(true);
    },
    open() {
      put(false);
    },
    get mayClose() {
      return watch.mayClose;
    },
    get commandedClosed() {
      return watch.commandedClosed;
    },
    get feedback() {
      return feedback?.closed ?? null;
    },
    get fault() {
      return watch.fault;
    },
    end() {
      put(false);
      isEnded = true;
      timer.set(null);
      feedback?.close();
    },
  };
}
