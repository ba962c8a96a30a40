/**
 * Checks the wall clock. The protocol does not need it, but certificates, signed updates and logs
 * do, and a Raspberry Pi without a network boots with a date in the past.
 */

import { ok, type Row, warn } from '../row.ts';
import type { QueryProgram } from './files.ts';

/** This code is newer than this date, so an earlier clock is wrong. */
const EARLIEST = Date.parse('2026-01-01');
const HINT =
  'enable network time (timedatectl set-ntp true), or add a real-time clock (RTC) module';

export function timeRow(nowMs: number, ask: QueryProgram): Row {
  const shown = `${new Date(nowMs).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
  if (nowMs < EARLIEST)
    return warn('time', `the system clock is set to ${shown}, which is in the past`, HINT);
  const synchronized = ask('timedatectl', [
    'show',
    '--property=NTPSynchronized',
    '--value',
  ])?.trim();
  if (synchronized === 'no')
    return warn('time', `${shown}, not synchronized with a time server`, HINT);
  return ok('time', synchronized === 'yes' ? `${shown}, synchronized with a time server` : shown);
}
