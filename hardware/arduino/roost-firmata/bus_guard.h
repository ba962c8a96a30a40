/* SPDX-License-Identifier: MIT
 *
 * The dead-man switch for I2C devices that keep a motor running without the Arduino, such as a PCA9685.
 * A guarded register gets its safe value when a grant ends, and after a reset of the chip.
 */
#ifndef ROOST_BUS_GUARD_H
#define ROOST_BUS_GUARD_H

#include <stdbool.h>
#include <stdint.h>

/* Makes the registers safe that were guarded before a reset, and forgets them. Needs the clock. */
void bus_guard_start(void);

/* Guards a register until the next reset. False if the table is full. */
bool bus_guard_arm(uint8_t address, uint8_t number, uint8_t safe_value);

uint8_t bus_guard_count(void);

/* To be called before each write, whose first byte is a register's number. Without a grant, it
 * replaces the values for guarded registers. */
void bus_guard_filter(uint8_t address, uint8_t *bytes, uint8_t count);

/* Writes the safe values if a grant has ended. A transfer is too slow for the clock's interrupt. */
void bus_guard_run(void);

#endif
