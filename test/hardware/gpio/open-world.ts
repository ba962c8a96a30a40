/**
 * Selects the GPIO world. An ordinary run uses a fake of the package @iiot2k/gpiox. If the chip of
 * arm64/gpio-chip.c is preloaded (scripts/gpio-arm64), the real package runs on that chip.
 */

// Loading it when a board is opened would take real time, while virtual time flies.
import '../../../hardware/link/gpio-link.ts';
import type { GpioWorld } from './world.ts';

export async function openGpioWorld(): Promise<GpioWorld> {
  const { GPIO_CHIP_PINS, GPIO_CHIP_LOG } = process.env;
  if (GPIO_CHIP_PINS === undefined || GPIO_CHIP_LOG === undefined) {
    const { FakeGpiox } = await import('./fake-gpiox.ts');
    return new FakeGpiox();
  }
  const { PreloadedChip } = await import('./arm64/preloaded-chip.ts');
  return PreloadedChip.open(GPIO_CHIP_PINS, GPIO_CHIP_LOG);
}
