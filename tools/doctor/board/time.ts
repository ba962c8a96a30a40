/**
 * Checks the wall clock. The protocol does not need it, but certificates, signed updates and logs
 * do, and a Raspberry Pi without a network boots with a date in the past.
 */

import { ok, type Row, warn } from '../row.ts';
import type { QueryProgram } from './files.ts';

/** This code is newer than this date, so an earlier clock is wrong. */
const EARLIEST = Date.parse('2026-01-01');
const HINT =
  'give it a network with a time server (timedatectl set-ntp true), or a clock module (RTC)';

export function timeRow(nowMs: number, ask: QueryProgram): Row {
  const shown = `${new Date(nowMs).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
  if (nowMs < EARLIEST) return warn('time', `it is ${shown} here, which cannot be`, HINT);
  const synchronized = ask('timedatectl', [
    'show',
    '--property=NTPSynchronized',
    '--value',
  ])?.trim();
  if (synchronized === 'no')
    return warn('time', `${shown}, and no time server has confirmed it`, HINT);
  return ok('time', synchronized === 'yes' ? `${shown}, from a time server` : shown);
}
