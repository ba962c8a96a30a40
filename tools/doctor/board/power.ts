/**
 * Checks a Raspberry Pi's supply voltage and temperature. A weak supply or cable is the usual cause of
 * corrupted cards and disappearing radios, and the board detects it.
 *
 * Source: Raspberry Pi documentation, `vcgencmd get_throttled`.
 */

import { bootId, findUndervoltageFlag } from '../../../firmware/service/index.ts';
import { ok, type Row, warn } from '../row.ts';
import type { Evidence } from './evidence.ts';
import { namesIn, numberOf, type QueryProgram, textOf } from './files.ts';

/** Flags of get_throttled for the present. Shifted left by 16, they mean "since boot". */
const UNDERVOLTAGE = 1 << 0;
const THROTTLED = (1 << 1) | (1 << 2);
const SINCE_START = 16;

const HINT =
  'use a stronger power supply (5.1 V at the board) and a short, thick cable, and power the motors separately';

/** Null if the machine does not report its supply. */
export function powerRow(root: string, ask: QueryProgram, evidence: Evidence = []): Row | null {
  const boot = bootId(root);
  const sinceBoot = evidence.filter((entry) => entry.boot === boot);
  const recorded = sinceBoot.some(({ event }) => event === 'undervoltage')
    ? UNDERVOLTAGE << SINCE_START
    : 0;
  const flags = throttledFlags(ask);
  if (flags !== null) return ofFlags(flags | recorded);
  // vcgencmd needs the group video, which the member's user lacks.
  const isLow = findUndervoltageFlag(root)?.() ?? null;
  if (isLow || recorded) return ofFlags(isLow ? UNDERVOLTAGE : recorded);
  if (isLow === null) return null;
  const known = sinceBoot.length > 0 ? 'now or while the member ran' : 'now';
  return ok(
    'power',
    `no undervoltage ${known}; the rest of this boot is unknown without sudo vcgencmd get_throttled`,
  );
}

function ofFlags(flags: number): Row {
  const since = flags >>> SINCE_START;
  if (flags & UNDERVOLTAGE) return warn('power', 'the supply voltage is currently too low', HINT);
  if (since & UNDERVOLTAGE) return warn('power', 'undervoltage has occurred since boot', HINT);
  if ((flags | since) & THROTTLED) {
    const hint = 'check the temperature, and add a heat sink or improve the airflow';
    return warn('power', 'the supply voltage is normal, but the CPU has been throttled', hint);
  }
  return ok('power', 'no undervoltage since boot');
}

/** Parses `throttled=0x50000`. Null if vcgencmd is missing or this user may not run it. */
function throttledFlags(ask: QueryProgram): number | null {
  const match = /^throttled=(0x[0-9a-f]+)/i.exec(ask('vcgencmd', ['get_throttled']) ?? '');
  return match ? Number(match[1]) : null;
}

/** A Raspberry Pi starts to throttle at this temperature. */
const HOT_CELSIUS = 80;
const WARM_CELSIUS = 70;

/** Reports the hottest CPU thermal zone. Null if the machine has none. */
export function temperatureRow(root: string): Row | null {
  const zones = namesIn(root, 'sys/class/thermal').filter((name) => /^thermal_zone\d+$/.test(name));
  const degrees = zones
    .map((name) => `sys/class/thermal/${name}`)
    .filter((folder) => /cpu|soc|pkg/i.test(textOf(root, `${folder}/type`) ?? ''))
    .flatMap((folder) => numberOf(root, `${folder}/temp`) ?? []);
  if (degrees.length === 0) return null;
  const celsius = Math.max(...degrees) / 1000;
  const text = `${celsius.toFixed(0)} °C`;
  if (celsius >= HOT_CELSIUS) {
    const hint = 'add a heat sink or improve the airflow; heat also damages a nearby battery';
    return warn('temperature', `${text}: hot enough to throttle the CPU`, hint);
  }
  if (celsius >= WARM_CELSIUS) {
    return warn(
      'temperature',
      `${text}: close to the throttling limit of ${HOT_CELSIUS} °C`,
      'add a heat sink or improve the airflow',
    );
  }
  return ok('temperature', text);
}
