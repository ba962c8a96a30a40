/**
 * What the doctor says of the power that a Raspberry Pi gets. A supply or a cable that is too weak is the usual
 * reason for cards that break and radios that vanish, and the board knows of it.
 *
 * Source: Raspberry Pi documentation, `vcgencmd get_throttled`; drivers/hwmon/raspberrypi-hwmon.c of Linux.
 */

import { ok, type Row, warn } from '../row.ts';
import { type Ask, namesIn, numberOf, textOf } from './files.ts';

/** Bits of get_throttled: now, and sixteen further up at any time since the start. */
const UNDERVOLTAGE = 1 << 0;
const THROTTLED = (1 << 1) | (1 << 2);
const SINCE_START = 16;

const MEND =
  'take a stronger supply (5.1 V at the board) and a short, thick cable; power motors apart from the board';

/** Null where the machine can't tell. */
export function powerRow(root: string, ask: Ask): Row | null {
  const flags = throttledFlags(ask);
  if (flags !== null) return ofFlags(flags);
  const alarm = hwmonAlarm(root);
  if (alarm === null) return null;
  return alarm
    ? warn('power', 'the board gets too few volts', MEND)
    : ok('power', 'the board gets the volts that it needs');
}

function ofFlags(flags: number): Row {
  const since = flags >>> SINCE_START;
  if (flags & UNDERVOLTAGE) return warn('power', 'the board gets too few volts now', MEND);
  if (since & UNDERVOLTAGE)
    return warn('power', 'the board has got too few volts since its start', MEND);
  if ((flags | since) & THROTTLED) {
    const mend = 'see the temperature; a heat sink, or air around the board';
    return warn('power', 'enough volts, but the board has slowed itself down', mend);
  }
  return ok('power', 'enough volts since the start');
}

/** `throttled=0x50000`; null when this user may not ask, or there is nobody to ask. */
function throttledFlags(ask: Ask): number | null {
  const match = /^throttled=(0x[0-9a-f]+)/i.exec(ask('vcgencmd', ['get_throttled']) ?? '');
  return match ? Number(match[1]) : null;
}

function hwmonAlarm(root: string): boolean | null {
  for (const name of namesIn(root, 'sys/class/hwmon')) {
    const folder = `sys/class/hwmon/${name}`;
    if (textOf(root, `${folder}/name`) !== 'rpi_volt') continue;
    const alarm = numberOf(root, `${folder}/in0_lcrit_alarm`);
    return alarm === null ? null : alarm !== 0;
  }
  return null;
}
