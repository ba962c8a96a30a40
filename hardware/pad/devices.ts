/** Opens a pad's devices on a connected board, with the relay open, and reads them together. */

import type { TimePorts } from '../../src/runtime/ports.ts';
import type { CurrentBoard, PadBoard } from '../board/board.ts';
import { type Contact, openContact } from '../drivers/contact.ts';
import { type CurrentSensor, openAnalogCurrent } from '../drivers/current.ts';
import { openHwmon } from '../drivers/hwmon.ts';
import { openIna219 } from '../drivers/ina219.ts';
import { Relay } from '../drivers/relay.ts';
import { openStatusLed, type StatusLed } from '../drivers/status-led.ts';
import type { LiveBoard } from '../link/board-link.ts';
import type { PadReadings } from './pad-machine.ts';

export interface PadDevices {
  readonly live: LiveBoard;
  readonly relay: Relay;
  readonly led: StatusLed | null;
  readings(): PadReadings;
  /** Opens the relay and turns the LED off. */
  close(): void;
}

/** `onChange` is called whenever a reading may have changed, possibly before this returns. */
export function openPadDevices(
  live: LiveBoard,
  board: PadBoard,
  ports: TimePorts,
  onChange: () => void,
): PadDevices {
  // The relay comes first, so that it opens as early as possible.
  const relay = new Relay(live, board.relay, ports, onChange);
  const contact = board.contact && openContact(live, board.contact, ports, onChange);
  const current = board.current && openCurrent(live, board.current, ports, onChange);
  const led = board.led && openStatusLed(live, board.led, ports);
  return {
    live,
    relay,
    led,
    readings: () => ({
      contact: contact && {
        closed: contact.closed,
        steady: contact.steady,
        openings: contact.openings,
      },
      relay: { mayClose: relay.mayClose, fault: relay.fault },
      unread: unreadPins(board, contact, relay),
      amps: current?.amps() ?? null,
      currentFault: current?.fault ?? null,
      tripped: live.deadMan.state()?.tripped ?? false,
    }),
    close() {
      relay.end();
      contact?.close();
      current?.close();
      led?.close();
    },
  };
}

function openCurrent(
  live: LiveBoard,
  board: CurrentBoard,
  ports: TimePorts,
  onReading: () => void,
): CurrentSensor {
  switch (board.kind) {
    case 'analog':
      return openAnalogCurrent(live, board, ports, onReading);
    case 'ina219':
      return openIna219(live, board, ports, onReading);
    case 'hwmon':
      return openHwmon(board, ports, onReading);
  }
}

function unreadPins(board: PadBoard, contact: Contact | null, relay: Relay): string[] {
  const unread: string[] = [];
  if (board.contact && contact?.closed === null) unread.push(board.contact.pin);
  if (board.relay.feedback && relay.feedback === null) unread.push(board.relay.feedback.pin);
  return unread;
}
