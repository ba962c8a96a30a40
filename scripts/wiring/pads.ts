/** The two pads: on an Arduino Uno, whose firmware is the dead-man, and on a Raspberry Pi with a timer. */

import type { BoardFile } from './board-file.ts';
import { settingOf } from './board-file.ts';
import {
  acs712,
  charger,
  contacts,
  led,
  microswitch,
  pullDown,
  relayModule,
  timer,
} from './parts.ts';
import { PI } from './pi.ts';
import { columnsOf, type Net, type Picture, power, signal, wire } from './picture.ts';
import { UNO } from './uno.ts';

const CHARGER = charger('8.4 V for 2 cells');
const CHARGE_CONTACTS = contacts('Charging contacts', ['spring-loaded,', 'to the robot']);

/** What both pads share; the current sensor sits in the line to the robot, where there is one. */
function sharedNets(file: BoardFile): Net[] {
  return [
    signal(file, 'relay.feedback.pin', 'purple', 'relay.NO 2'),
    signal(file, 'contact.pin', 'brown', 'contact.NO'),
    signal(file, 'led.pin', 'olive', 'led.+'),
    wire('red', 'board.5V', 'relay.VCC'),
    power('red', 'charger.+ (fuse)', 'relay.COM 1'),
    power('black', 'charger.−', 'contacts.−'),
  ];
}

export function padUno(file: BoardFile): Picture {
  const timeoutMs = settingOf(file, 'deadMan.firmware.timeoutMs');
  return {
    name: file.name,
    title: 'Charging pad on an Arduino Uno',
    description:
      'Wiring of an Arduino Uno to a relay with feedback, a pad contact, and a current sensor between the charger and the charging contacts.',
    board: UNO,
    columns: columnsOf(
      UNO,
      [
        ['led', led('330 Ω'), 23],
        ['relay', relayModule(), 39.62],
        ['pull-down', pullDown('IN'), 77.5],
        ['contact', microswitch('Pad contact', 'closed if occupied'), 93],
        ['current', acs712(), 111],
      ],
      [
        ['charger', CHARGER, 40.62],
        ['contacts', CHARGE_CONTACTS, 114.28],
      ],
    ),
    nets: [
      ...sharedNets(file).map((net) =>
        net.ends.includes('board.5V') ? { ...net, ends: [...net.ends, 'current.VCC'] } : net,
      ),
      signal(file, 'relay.pin', 'blue', 'relay.IN', 'pull-down.IN'),
      signal(file, 'current.analog.pin', 'orange', 'current.OUT'),
      wire(
        'black',
        'board.GND3',
        'led.−',
        'relay.GND',
        'relay.COM 2',
        'pull-down.GND',
        'contact.COM',
        'current.GND',
      ),
      power('red', 'relay.NO 1', 'current.IP+'),
      power('red', 'current.IP−', 'contacts.+'),
    ],
    notes: [
      'Connect USB to the computer that runs Roost.',
      `RoostFirmata opens the relay after ${Number(timeoutMs) / 1000} s without a heartbeat from the computer.`,
      'The pull-down keeps the relay open while its input is not driven, such as at power-on or during a reset.',
      'Thick wires carry the charging current.',
    ],
  };
}

export function padPi(file: BoardFile): Picture {
  return {
    name: file.name,
    title: 'Charging pad on the GPIO pins of a Raspberry Pi',
    description:
      'Wiring of a Raspberry Pi to a dead-man timer that drives the relay, the relay feedback, and a pad contact.',
    board: PI,
    columns: columnsOf(
      PI,
      [
        ['timer', timer('CLR'), 24],
        ['pull-down', pullDown('CLR'), 54],
        ['relay', relayModule(), 71],
        ['contact', microswitch('Pad contact', 'closed if occupied'), 111],
        ['led', led('330 Ω'), 129],
      ],
      [
        ['charger', CHARGER, 72],
        ['contacts', CHARGE_CONTACTS, 105],
      ],
    ),
    nets: [
      ...sharedNets(file),
      signal(file, 'deadMan.pulse.pin', 'teal', 'timer.B'),
      signal(file, 'relay.pin', 'blue', 'timer.CLR', 'pull-down.CLR'),
      wire('green', 'timer.Q', 'relay.IN'),
      wire('orange', 'board.3V3', 'timer.VCC'),
      wire(
        'black',
        'board.GND',
        'timer.GND',
        'pull-down.GND',
        'relay.GND',
        'relay.COM 2',
        'contact.COM',
        'led.−',
      ),
      power('red', 'relay.NO 1', 'contacts.+'),
    ],
    notes: [
      'The relay is closed only while its pin is high and the timer receives pulses. See the Safety page for the values of R and C.',
      'The pull-down keeps the relay open while its pin is not driven.',
      'Power the Pi through its power connector (5 V).',
      'Thick wires carry the charging current.',
    ],
  };
}
