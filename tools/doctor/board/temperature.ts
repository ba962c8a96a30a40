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
