/** Loads the optional GPIO package and wraps it in the IO plugin. */

import { type GpioBinding, loadGpioBinding } from '../gpio/binding.ts';
import { GpioIo, type GpioOptions } from '../gpio/gpio-io.ts';

/**
 * Rejects with a suggested fix if the package is missing. No pin is requested yet: an unavailable
 * pin shows on first use, when the plugin emits `trouble`.
 */
export async function openGpio(
  options: Omit<GpioOptions, 'binding'>,
  load: () => Promise<GpioBinding> = loadGpioBinding,
): Promise<GpioIo> {
  return new GpioIo({ ...options, binding: await load() });
}
