/* SPDX-License-Identifier: MIT
 *
 * Servo pulses from timer 1. Every 20 ms, each pin in the servo mode gets one pulse, whose width in
 * microseconds is the pin's value. A value of 0 means no pulses.
 */
#ifndef ROOST_SERVO_H
#define ROOST_SERVO_H

#include <stdint.h>

/* Sets the pulse widths of 0 and 180 degrees. An impossible range is ignored. */
void servo_set_range(uint8_t pin, uint16_t min_us, uint16_t max_us);

/* Restores the default range of all pins. */
void servos_reset(void);

/* The pulse width for a Firmata value, which is in degrees below 544, and otherwise in microseconds. */
uint16_t servo_width_us(uint8_t pin, uint16_t value);

#endif
