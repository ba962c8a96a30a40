/* SPDX-License-Identifier: MIT */
#include "bus_guard.h"

#include <stddef.h>
#include <util/crc16.h>

#include "bus.h"
#include "bus_enable.h"
#include "clock.h"
#include "guard.h"

#define MAX_REGISTERS 16
#define RETRY_MS 50
#define TRIES_AFTER_RESET 3

struct guarded_register {
  uint8_t address;
  uint8_t number;
  uint8_t safe_value;
};

/* A reset keeps the RAM, and does not reach the devices. After a power-on, the checksum is wrong. */
static struct table {
  uint8_t count;
  struct guarded_register registers[MAX_REGISTERS];
  uint16_t checksum;
} table __attribute__((section(".noinit")));

static bool has_failed;
static uint16_t tried_ms;

static uint16_t checksum(void) {
  uint16_t crc = UINT16_MAX;
  for (uint8_t i = 0; i < offsetof(struct table, checksum); i++) {
    crc = _crc16_update(crc, ((const uint8_t *)&table)[i]);
  }
  return crc;
}

/* False if a device has not acknowledged its value. */
static bool make_safe(void) {
  bool is_done = true;
  for (uint8_t i = 0; i < table.count; i++) {
    const struct guarded_register *one = &table.registers[i];
    uint8_t bytes[] = {one->number, one->safe_value};
    enum bus_result result = bus_write(one->address, bytes, sizeof bytes, true);
    /* Waiting for a stuck bus once per register would starve the watchdog. */
    if (result == BUS_STUCK) return false;
    if (result != BUS_DONE) is_done = false;
  }
  return is_done;
}

void bus_guard_start(void) {
  if (table.count > 0 && table.count <= MAX_REGISTERS && table.checksum == checksum()) {
    bus_start();
    for (uint8_t tries = 0; tries < TRIES_AFTER_RESET; tries++) {
      if (make_safe()) break;
    }
    bus_end();
  }
  table.count = 0;
}

bool bus_guard_arm(uint8_t address, uint8_t number, uint8_t safe_value) {
  for (uint8_t i = 0; i < table.count; i++) {
    const struct guarded_register *one = &table.registers[i];
    if (one->address == address && one->number == number) return one->safe_value == safe_value;
  }
  if (table.count == MAX_REGISTERS) return false;
  table.registers[table.count++] = (struct guarded_register){address, number, safe_value};
  table.checksum = checksum();
  return true;
}

uint8_t bus_guard_count(void) { return table.count; }

void bus_guard_filter(uint8_t address, uint8_t *bytes, uint8_t count) {
  /* The end of an earlier grant must not undo this write afterward. */
  bus_guard_run();
  if (count == 0 || guard_state().granted) return;
  for (uint8_t i = 0; i < table.count; i++) {
    const struct guarded_register *one = &table.registers[i];
    uint8_t offset = one->number - bytes[0];
    if (one->address == address && offset < count - 1) bytes[1 + offset] = one->safe_value;
  }
}

void bus_guard_run(void) {
  if (!guard_has_ended()) {
    if (!has_failed) return;
    /* With a new grant, the host is responsible for the registers again. */
    has_failed = !guard_state().granted;
    if (!has_failed || (uint16_t)(clock_ms() - tried_ms) < RETRY_MS) return;
  }
  has_failed = !make_safe();
  tried_ms = clock_ms();
}
