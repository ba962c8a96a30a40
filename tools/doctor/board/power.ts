/**
 * Checks a Raspberry Pi's supply voltage. A weak supply or cable is the usual cause of corrupted
 * cards and disappearing radios, and the board detects it.
 *
 * Source: Raspberry Pi documentation, `vcgencmd get_throttled`; drivers/hwmon/raspberrypi-hwmon.c
 * in Linux.
 */

import { ok, type Row, warn } from '../row.ts';
import { namesIn, numberOf, type QueryProgram, textOf } from './files.ts';

/** Flags of get_throttled for the present. Shifted left by 16, they mean "since boot". */
const UNDERVOLTAGE = 1 << 0;
const THROTTLED = (1 << 1) | (1 << 2);
const SINCE_START = 16;

const HINT =
  'take a stronger supply (5.1 V at the board) and a short, thick cable; power motors apart from the board';

/** Null if the machine does not report its supply. */
export function powerRow(root: string, ask: QueryProgram): Row | null {
  const flags = throttledFlags(ask);
  if (flags !== null) return ofFlags(flags);
  const alarm = hwmonAlarm(root);
  if (alarm === null) return null;
  return alarm
    ? warn('power', 'the board gets too few volts', HINT)
    : ok('power', 'the board gets the volts that it needs');
}

function ofFlags(flags: number): Row {
  const since = flags >>> SINCE_START;
  if (flags & UNDERVOLTAGE) return warn('power', 'the board gets too few volts now', HINT);
  if (since & UNDERVOLTAGE)
    return warn('power', 'the board has got too few volts since its start', HINT);
  if ((flags | since) & THROTTLED) {
    const hint = 'see the temperature; a heat sink, or air around the board';
    return warn('power', 'enough volts, but the board has slowed itself down', hint);
  }
  return ok('power', 'enough volts since the start');
}

/** Parses `throttled=0x50000`. Null if vcgencmd is missing or this user may not run it. */
function throttledFlags(ask: QueryProgram): number | null {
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
