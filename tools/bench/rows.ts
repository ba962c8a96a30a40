/** Formats readings as text rows, for both the panel and the `read` command. */

import type {
  ContactBoard,
  CurrentBoard,
  PadBoard,
  RobotBoard,
} from '../../hardware/board/board.ts';
import { formatSeconds, plural } from '../../src/common/format.ts';
import type {
  AmpsReading,
  BoardReading,
  ContactReading,
  PadReadings,
  RobotReadings,
} from './boards/readings.ts';

/** Selects the row's colour. */
export type Tone = 'good' | 'bad' | 'on' | 'plain';

export interface Row {
  readonly label: string;
  readonly text: string;
  readonly tone: Tone;
}

export function robotRows(readings: RobotReadings, board: RobotBoard): Row[] {
  if (!readings.board.up) return boardRows(readings.board);
  const { battery, dock, motors, draw, led } = readings;
  const turns = motors.left !== 0 || motors.right !== 0;
  const rows = [
    ...boardRows(readings.board),
    batteryRow(battery, board),
    ...(board.battery.current === null ? [] : [chargeRow(battery)]),
    contactRow('dock', dock, board.dock, 'on the pad', 'off the pad'),
    row(
      'motors',
      `left ${speed(motors.left)}, right ${speed(motors.right)}`,
      turns ? 'on' : 'plain',
    ),
  ];
  const sensor = board.drive.current;
  if (draw && sensor)
    rows.push(ampsRow('  current', draw, sensor, `limit ${board.drive.limitAmps} A`));
  if (led !== null) rows.push(row('LED', led));
  return rows;
}

export function padRows(readings: PadReadings, board: PadBoard): Row[] {
  if (!readings.board.up) return boardRows(readings.board);
  const { relay, feedback, contact, current, led } = readings;
  const rows = boardRows(readings.board);
  if (contact && board.contact)
    rows.push(contactRow('contact', contact, board.contact, 'pad occupied', 'pad empty'));
  const left = `${formatSeconds(relay.remainingMs, 1)} left`;
  const commanded = relay.closed ? `switched on, ${left}` : 'switched off';
  rows.push(row('relay', `${commanded} (${relay.pin})`, relay.closed ? 'on' : 'plain'));
  if (feedback && board.relay.feedback) {
    const matches = 'matches the relay';
    const seen = contactRow('  feedback', feedback, board.relay.feedback, matches, matches);
    rows.push(
      relay.trouble === null ? seen : row('  feedback', RELAY_FAULTS[relay.trouble], 'bad'),
    );
  }
  if (current && board.current) {
    const range = `expected ${board.minAmps} to ${board.maxAmps} A`;
    rows.push(ampsRow('current', current, board.current, range));
  }
  if (led !== null) rows.push(row('LED', led));
  return rows;
}

const RELAY_FAULTS = {
  welded: 'closed although the relay is switched off; the relay may be welded',
  silent:
    'open although the relay is switched on; check the coil, its supply and the feedback wire',
} as const;

function boardRows({ up, firmware, reason, deadMan }: BoardReading): Row[] {
  if (!up) return [row('board', `not connected: ${reason ?? 'starting'}`, 'bad')];
  return [row('board', firmware ?? '', 'good'), deadManRow(deadMan)];
}

function deadManRow({ kind, state }: BoardReading['deadMan']): Row {
  if (kind === 'none')
    return row('dead-man', 'none: outputs stay on if this computer fails', 'bad');
  if (kind === 'pulse') return row('dead-man', 'external timer (state not readable)');
  if (state === null) return row('dead-man', 'no status received yet');
  const { armed, granted, tripped, trips, timeoutMs, remainingMs, resetCause } = state;
  const still = tripped ? 'TRIPPED' : 'outputs disabled';
  const grantLabel = granted ? `enabled for ${remainingMs} ms` : still;
  const parts = [
    armed ? `armed (${timeoutMs} ms)` : 'NOT ARMED',
    grantLabel,
    plural(trips, 'trip'),
    `last reset: ${causeOf(resetCause)}`,
  ];
  const tone = !armed || tripped ? 'bad' : granted ? 'on' : 'plain';
  return row('dead-man', parts.join(', '), tone);
}

/** Decodes the MCUSR reset flags. A boot loader may have cleared them. */
function causeOf(flags: number): string {
  const names = [
    [1, 'power-on'],
    [2, 'external'],
    [4, 'brownout'],
    [8, 'watchdog'],
  ] as const;
  const found = names.filter(([bit]) => (flags & bit) !== 0).map(([, name]) => name);
  return found.length === 0 ? 'unknown' : found.join(' and ');
}

function batteryRow(
  { volts, raw, percent, fault }: RobotReadings['battery'],
  board: RobotBoard,
): Row {
  const { volts: sensor } = board.battery;
  const parts = [
    volts === null ? 'no reading' : `${volts.toFixed(2)} V`,
    percent === null ? null : `${percent} %`,
    sensor.kind === 'divider' ? `${sampleAt(raw, sensor.pin)}, ratio ${sensor.ratio}` : null,
    sensor.kind === 'ina219' ? `INA219 at 0x${sensor.address.toString(16)}` : null,
    sensor.kind === 'hwmon' ? `${sensor.chip} (hwmon)` : null,
    fault,
  ];
  const text = parts.filter((word) => word !== null).join('   ');
  return row('battery', text, fault === null ? 'plain' : 'bad');
}

function chargeRow({ amps, charging }: RobotReadings['battery']): Row {
  if (amps === null) return row('  current', 'no reading', 'bad');
  const way = amps < 0 ? 'out of the battery' : 'into the battery';
  const text = `${formatAmps(amps)} ${way}${charging ? ', charging' : ''}`;
  return row('  current', text, charging ? 'good' : 'plain');
}

function contactRow(
  label: string,
  { pin, level, closed, openings }: ContactReading,
  board: ContactBoard,
  whenClosed: string,
  whenOpen: string,
): Row {
  if (closed === null) return row(label, `no reading from ${pin} yet`, 'bad');
  const meaning = closed ? `closed, ${whenClosed}` : `open, ${whenOpen}`;
  const opened = openings ? `, opened ${openings === 1 ? 'once' : `${openings} times`}` : '';
  const text = `${meaning}   ${pin} is ${level ?? '?'} (active ${board.closed})${opened}`;
  return row(label, text, closed ? 'on' : 'plain');
}

function ampsRow(
  label: string,
  { amps, raw, fault }: AmpsReading,
  board: CurrentBoard,
  range: string,
): Row {
  if (fault !== null) return row(label, fault, 'bad');
  const sample = board.kind === 'analog' ? `   ${sampleAt(raw, board.pin)}` : '';
  return row(label, `${amps === null ? 'no reading' : formatAmps(amps)}${sample}, ${range}`);
}

function sampleAt(raw: number | null, pin: string): string {
  return `ADC ${raw ?? '?'}/1023 at ${pin}`;
}

export function formatAmps(amps: number): string {
  const text = amps.toFixed(2);
  return `${amps >= 0 && text !== '-0.00' ? '+' : ''}${text === '-0.00' ? '+0.00' : text} A`;
}

function speed(percent: number): string {
  if (percent === 0) return 'off';
  return `${percent > 0 ? 'forward' : 'back'} ${Math.abs(percent)} %`;
}

function row(label: string, text: string, tone: Tone = 'plain'): Row {
  return { label, text, tone };
}
