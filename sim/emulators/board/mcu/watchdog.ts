/**
 * The watchdog (data sheet, chapter 11), which resets a program that does not execute WDR in time.
 * It replaces the one in avr8js, whose reset leaves the peripherals unchanged.
 */

import type { Chip } from './chip.ts';

const MCUSR = 0x54;
const WDTCSR = 0x60;

const FIRED = 0x80;
const INTERRUPT = 0x40;
const CHANGE = 0x10;
const RESET = 0x08;
const PRESCALER = 0x27;
const RESET_FLAG = 0x08;

/** The timeout at prescaler 0 (2048 cycles at 128 kHz), in processor cycles. */
const MIN_TIMEOUT_CYCLES = (2048 * 16_000_000) / 128_000;
/** The change-enable bit stays valid for this many cycles. */
const CHANGE_CYCLES = 4;

const TIMEOUT_INTERRUPT = {
  address: 0x0c,
  flagRegister: WDTCSR,
  flagMask: FIRED,
  enableRegister: WDTCSR,
  enableMask: INTERRUPT,
};

export function addWatchdog(chip: Chip, onReset: () => void): void {
  let changeUntil = -1;

  chip.writeHooks[WDTCSR] = (value, oldValue) => {
    write(value, oldValue);
    return true;
  };
  chip.onWatchdogReset = () => {
    // Restarting the timeout is a side effect that memory does not show (idle.ts).
    chip.sideEffects += 1;
    restart();
  };

  function write(value: number, oldValue: number): void {
    let next = value;
    if ((value & CHANGE) !== 0 && (value & RESET) !== 0) {
      changeUntil = chip.cycles + CHANGE_CYCLES;
      next = (value & INTERRUPT) | (oldValue & (RESET | PRESCALER));
    } else if (chip.cycles > changeUntil) {
      next = (value & INTERRUPT) | (oldValue & (RESET | PRESCALER));
      // Enabling the watchdog does not require the timed sequence.
      next |= value & RESET;
    }
    // After a watchdog reset, the watchdog stays enabled until the reset flag is cleared.
    if ((chip.data[MCUSR]! & RESET_FLAG) !== 0) next |= RESET;
    const fired = (value & FIRED) !== 0 ? 0 : oldValue & FIRED;
    chip.data[WDTCSR] = (next & (INTERRUPT | RESET | PRESCALER)) | fired;
    chip.updateInterruptEnable(TIMEOUT_INTERRUPT, next);
    restart();
  }

  function restart(): void {
    chip.clearClockEvent(expire);
    const control = chip.data[WDTCSR]!;
    if ((control & (INTERRUPT | RESET)) === 0) return;
    const prescaler = ((control & 0x20) >> 2) | (control & 0x07);
    chip.addClockEvent(expire, MIN_TIMEOUT_CYCLES << prescaler);
  }

  function expire(): void {
    const control = chip.data[WDTCSR]!;
    if ((control & INTERRUPT) !== 0) chip.setInterruptFlag(TIMEOUT_INTERRUPT);
    if ((control & RESET) !== 0) {
      if ((control & INTERRUPT) === 0) {
        onReset();
        return;
      }
      // The first timeout only interrupts. The next one resets.
      chip.data[WDTCSR] = chip.data[WDTCSR]! & ~INTERRUPT;
    }
    restart();
  }
}
