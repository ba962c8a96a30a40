/* SPDX-License-Identifier: MIT
 *
 * Switches the I2C hardware on and off. This is separate from bus.h, because the pins need it, while transfers need
 * the clock, whose interrupt sets pins.
 */
#ifndef ROOST_BUS_ENABLE_H
#define ROOST_BUS_ENABLE_H

#include <avr/io.h>

/* 16 MHz / (16 + 2 * 72) = 100 kHz. */
#define BUS_BIT_RATE 72

static inline void bus_start(void) {
  TWBR = BUS_BIT_RATE;
  TWCR = _BV(TWEN);
}

static inline void bus_end(void) { TWCR = 0; }

#endif
