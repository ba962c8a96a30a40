/**
 * Types and loader for @iiot2k/gpiox, which drives a Raspberry Pi's GPIO through the kernel's
 * character device (/dev/gpiochipN, interface version 2).
 *
 * The package is optional and prebuilt only for arm and arm64. This folder relies on the following
 * behavior, observed in version 2.1.4:
 * - An input with a pull-up is active low: 1 means that the pin is pulled to ground.
 * - An output starts at the level that it is requested with, so there is no glitch.
 * - The `watch_gpio` callback gets the level of the last edge, even for earlier edges that came
 *   while JavaScript was busy, and its thread exits permanently if a signal interrupts it. So an
 *   edge is only a hint to read the pin, and pins are also polled.
 * - A watched pin keeps the process alive until `deinit_gpio`.
 * - A failed call returns false or undefined, and `error_text` gives a two-word reason.
 * - The package opens /dev/gpiochip4 (a Pi 5 before Linux 6.6.45), or else /dev/gpiochip0.
 * - Loading the package prints its version to stdout.
 */

import { gpioMissing } from './errors.ts';

/** Pins are BCM numbers, 2 to 27. */
export interface GpioBinding {
  readonly GPIO_MODE_INPUT_NOPULL: number;
  readonly GPIO_MODE_INPUT_PULLDOWN: number;
  readonly GPIO_MODE_INPUT_PULLUP: number;
  readonly GPIO_MODE_OUTPUT: number;
  readonly GPIO_EDGE_BOTH: number;
  /** Requests an output with its initial level. */
  init_gpio(pin: number, mode: number, level: number): boolean;
  /** Requests an input; undefined on failure. A `debounceUs` of 0 reports every edge. */
  watch_gpio(
    pin: number,
    mode: number,
    debounceUs: number,
    edge: number,
    onEdge: () => void,
  ): number | undefined;
  /** Releases a pin. Safe for a pin that was never requested. */
  deinit_gpio(pin: number): boolean;
  /** undefined when the pin could not be read. */
  get_gpio_num(pin: number): number | undefined;
  set_gpio(pin: number, value: number): boolean;
  error_text(): string;
}

/** Typed as `string` so that TypeScript does not resolve it: most machines lack the package. */
const PACKAGE: string = '@iiot2k/gpiox';

/** Rejects with installation instructions if the package is missing. Tests replace `load`. */
export async function loadGpioBinding(
  load: () => Promise<{ default?: unknown }> = () => import(PACKAGE),
): Promise<GpioBinding> {
  let loaded: unknown;
  try {
    loaded = (await load()).default;
  } catch (error) {
    throw gpioMissing(error);
  }
  // On other architectures than ARM, the package exports an empty object.
  if (typeof Object(loaded).init_gpio !== 'function') throw gpioMissing(null);
  return loaded as GpioBinding;
}
