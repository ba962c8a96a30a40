/** Checks the CPU temperature. */

import { ok, type Row, warn } from '../row.ts';
import { namesIn, numberOf, textOf } from './files.ts';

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
    const hint = 'give it a heat sink, or air; the battery beside it suffers, too';
    return warn('temperature', `${text}: the board slows itself down`, hint);
  }
  if (celsius >= WARM_CELSIUS) {
    return warn(
      'temperature',
      `${text}, close to the ${HOT_CELSIUS} °C where it slows down`,
      'give it a heat sink, or air',
    );
  }
  return ok('temperature', text);
}
