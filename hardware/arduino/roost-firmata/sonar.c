/* SPDX-License-Identifier: MIT */
#include "sonar.h"

#include <avr/interrupt.h>
#include <stdbool.h>
#include <util/delay.h>

#include "clock.h"
#include "guard.h"
#include "pins.h"
#include "telling.h"

#define TRIGGER_US 10
/* Without an obstacle, some sensors hold their echo for 200 ms. */
#define TIMEOUT_MS 250

enum phase { IDLE, TRIGGERED, ECHOING, DONE };

/* One bit per pin. */
static uint32_t requested;
static volatile uint8_t sensor;
static volatile enum phase phase;
static volatile uint16_t rose_at, fell_at;
static uint16_t started_ms;

void sonar_request(uint8_t pin) {
  if (pin_can(pin, MODE_SONAR)) requested |= 1UL << pin;
}

static void trigger(void) {
  pin_set_mode(sensor, MODE_OUTPUT, true);
  _delay_us(TRIGGER_US);
  pin_set_level(sensor, false);
  pin_set_mode(sensor, MODE_SONAR, false);
  started_ms = clock_ms();
  phase = TRIGGERED;
  pin_watch(sensor, true);
}

void sonar_run(void) {
  if (phase != IDLE) {
    if (phase != DONE && (uint16_t)(clock_ms() - started_ms) < TIMEOUT_MS) return;
    pin_watch(sensor, false);
    uint16_t counts = phase == DONE ? fell_at - rose_at : 0;
    phase = IDLE;
    tell_echo(sensor, (uint32_t)counts * CLOCK_US_PER_COUNT);
  }
  /* The search begins after the last sensor, so that each gets its turn. */
  for (uint8_t pin = sensor; requested != 0;) {
    if (++pin == FIRST_MEASURING_PIN) pin = 0;
    if ((requested & (1UL << pin)) == 0) continue;
    requested &= ~(1UL << pin);
    if (guard_has(pin)) continue;
    sensor = pin;
    trigger();
    return;
  }
}

ISR(PCINT0_vect) {
  uint16_t now = clock_counts();
  bool high = pin_reads_high(sensor);
  if (phase == TRIGGERED && high) {
    rose_at = now;
    phase = ECHOING;
  } else if (phase == ECHOING && !high) {
    fell_at = now;
    phase = DONE;
  }
}
ISR(PCINT1_vect, ISR_ALIASOF(PCINT0_vect));
ISR(PCINT2_vect, ISR_ALIASOF(PCINT0_vect));
