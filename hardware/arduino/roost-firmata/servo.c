/* SPDX-License-Identifier: MIT */
#include "servo.h"

#include <avr/interrupt.h>
#include <avr/io.h>

#include "pins.h"

#define DEFAULT_MIN_US 544
#define DEFAULT_MAX_US 2400
#define SHORTEST_US 100
#define LONGEST_US 3000
#define MAX_DEGREES 180
#define FRAME_US 20000
#define TICKS_PER_US 2
/* The interrupt's own time between reading the counter and ending the pulse. */
#define LATENCY_TICKS 12
/* D0 is never a servo. */
#define NO_PIN 0

static struct {
  uint16_t min_us;
  uint16_t max_us;
} ranges[FIRST_MEASURING_PIN];

void servo_set_range(uint8_t pin, uint16_t min_us, uint16_t max_us) {
  if (!pin_can(pin, MODE_SERVO)) return;
  if (min_us < SHORTEST_US || min_us > max_us || max_us > LONGEST_US) return;
  ranges[pin].min_us = min_us;
  ranges[pin].max_us = max_us;
}

void servos_reset(void) {
  for (uint8_t pin = 0; pin < PIN_COUNT; pin++) servo_set_range(pin, DEFAULT_MIN_US, DEFAULT_MAX_US);
}

uint16_t servo_width_us(uint8_t pin, uint16_t value) {
  uint16_t min_us = ranges[pin].min_us;
  uint16_t max_us = ranges[pin].max_us;
  if (value < DEFAULT_MIN_US) value = min_us + (uint32_t)(max_us - min_us) * value / MAX_DEGREES;
  if (value < min_us) return min_us;
  return value > max_us ? max_us : value;
}

/* Ends one pulse and begins the next. A pulse is never cut short, which a servo would take as a command. */
ISR(TIMER1_COMPA_vect) {
  static uint8_t pin = NO_PIN;
  static uint16_t used_us;
  if (pin_mode(pin) == MODE_SERVO) pin_set_edge(pin, false);
  do pin++;
  while (pin < FIRST_MEASURING_PIN && (pin_mode(pin) != MODE_SERVO || pin_value(pin) == 0));
  uint16_t wait_us;
  if (pin < FIRST_MEASURING_PIN) {
    wait_us = pin_value(pin);
    used_us += wait_us;
    pin_set_edge(pin, true);
  } else {
    wait_us = used_us < FRAME_US - SHORTEST_US ? FRAME_US - used_us : SHORTEST_US;
    used_us = 0;
    pin = NO_PIN;
  }
  OCR1A = TCNT1 + wait_us * TICKS_PER_US - LATENCY_TICKS;
}
