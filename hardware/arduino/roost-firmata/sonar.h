/* SPDX-License-Identifier: MIT
 *
 * Ultrasonic sensors whose trigger and echo share a pin, such as an HC-SR04 with both wires joined.
 * They measure one at a time, so that none hears another's echo, and never block the main loop.
 */
#ifndef ROOST_SONAR_H
#define ROOST_SONAR_H

#include <stdint.h>

/* Queues one measurement. A guarded pin is ignored. */
void sonar_request(uint8_t pin);

/* Starts the next measurement, or reports a finished one. To be called often. */
void sonar_run(void);

#endif
