/** The dead-man of RoostFirmata, seen at the pins of an emulated Arduino in emulated milliseconds. */

import { describe, expect, it } from 'vitest';
import { ArduinoRig, HIGH, LOW, OUTPUT, PWM, say } from './stage.ts';

const RELAY = 8;

/** A relay that is guarded and closed. */
function closed(grantMs = 2000, timeoutMs = 2000): ArduinoRig {
  const rig = new ArduinoRig();
  rig.send(say.arm(RELAY, LOW, timeoutMs), say.grant(1, grantMs), say.port(1, 1));
  expect(rig.arduino.level('D8')).toBe('high');
  return rig;
}

describe('a relay', () => {
  it('is an input until it is armed, and then open', () => {
    const rig = new ArduinoRig();
    expect(rig.arduino.level('D8')).toBeNull();
    rig.send(say.arm(RELAY, LOW, 2000));
    expect(rig.arduino.level('D8')).toBe('low');
    expect(rig.changes).toHaveLength(1);
  });

  it('that is active-low is never driven low by arming or a mode change', () => {
    const rig = new ArduinoRig();
    rig.send(say.arm(RELAY, HIGH, 2000), say.mode(RELAY, OUTPUT), say.mode(RELAY, PWM));
    expect(rig.changes.map(({ level }) => level)).toEqual(['high']);
    rig.send(say.grant(1, 100), say.level(RELAY, LOW));
    expect(rig.arduino.level('D8')).toBe('low');
    rig.pass(110);
    expect(rig.arduino.level('D8')).toBe('high');
  });

  it('does not close without a grant', () => {
    const rig = new ArduinoRig();
    rig.send(say.arm(RELAY, LOW, 2000), say.mode(RELAY, OUTPUT));
    rig.send(say.port(1, 1), say.level(RELAY, HIGH));
    rig.pass(100);
    expect(rig.changes.map(({ level }) => level)).toEqual(['low']);
  });

  it('stays closed while grants keep arriving', () => {
    const rig = closed();
    rig.keep(10_000);
    expect(rig.changes.map(({ level }) => level)).toEqual(['low', 'high']);
    expect(rig.state()).toMatchObject({ granted: true, tripped: false, trips: 0 });
  });

  it('opens at the end of the last grant when the host falls silent', () => {
    const rig = closed();
    rig.keep(1000);
    const lastGrantMs = rig.nowMs - 250;
    rig.pass(3000);
    expect(rig.arduino.level('D8')).toBe('low');
    const openMs = rig.lastChangeMs('D8') - lastGrantMs;
    expect(openMs).toBeLessThanOrEqual(2005);
    expect(openMs).toBeGreaterThan(1990);
  });

  it.each([1, 5, 20, 137, 999])('opens after a short grant of %i ms, within 5 ms', (forMs) => {
    const rig = closed(2000);
    rig.send(say.grant(2, forMs));
    const grantedMs = rig.nowMs - 1;
    rig.pass(forMs + 50);
    const lastedMs = rig.lastChangeMs('D8') - grantedMs;
    expect(lastedMs).toBeLessThanOrEqual(forMs + 1);
    expect(lastedMs).toBeGreaterThan(forMs - 5);
  });

  it('opens immediately on a grant of 0, which does not count as a trip', () => {
    const rig = closed();
    rig.states();
    rig.send(say.grant(2, 0));
    expect(rig.arduino.level('D8')).toBe('low');
    expect(rig.states()).toEqual([]);
    expect(rig.state()).toMatchObject({ granted: false, tripped: false, trips: 0 });
  });

  it('has its grants capped at the timeout', () => {
    const rig = closed(16_383, 500);
    const startMs = rig.lastChangeMs('D8');
    expect(rig.state().remainingMs).toBeLessThanOrEqual(500);
    rig.pass(1000);
    expect(rig.lastChangeMs('D8') - startMs).toBeLessThanOrEqual(502);
  });

  it('stays open after a trip despite new grants, until its pin is written again', () => {
    const rig = closed(50);
    rig.pass(100);
    rig.keep(2000);
    expect(rig.arduino.level('D8')).toBe('low');
    rig.send(say.level(RELAY, HIGH));
    expect(rig.arduino.level('D8')).toBe('high');
  });

  it('is not closed after a trip by a write to an LED on the same port', () => {
    const rig = closed(50);
    rig.pass(100);
    // Hosts repeat what they believe of all eight pins: the relay's bit is still set.
    rig.send(say.mode(13, OUTPUT), say.grant(2, 2000), say.port(1, 0b10_0001));
    expect(rig.arduino.level('D13')).toBe('high');
    expect(rig.arduino.level('D8')).toBe('low');
    // Once the host has opened it, it may close it again.
    rig.send(say.port(1, 0b10_0000), say.port(1, 0b10_0001));
    expect(rig.arduino.level('D8')).toBe('high');
  });

  it('may be opened at any time', () => {
    const rig = closed();
    rig.send(say.port(1, 0));
    expect(rig.arduino.level('D8')).toBe('low');
    rig.send(say.level(RELAY, HIGH));
    rig.pass(3000);
    rig.send(say.level(RELAY, LOW));
    expect(rig.arduino.level('D8')).toBe('low');
  });

  it('stays guarded through a change of mode, another arming and a system reset', () => {
    const rig = closed();
    rig.send(say.mode(RELAY, 0), say.mode(RELAY, 11));
    expect(rig.arduino.level('D8')).toBe('high');
    rig.send(say.arm(RELAY, HIGH, 2000));
    expect(rig.state()).toMatchObject({ pins: 1 });
    rig.send(say.reset());
    expect(rig.arduino.level('D8')).toBe('low');
    rig.send(say.level(RELAY, HIGH));
    expect(rig.arduino.level('D8')).toBe('low');
    expect(rig.state()).toMatchObject({ armed: true, granted: false });
  });

  it('is released by a reset during a grant, and stays released', () => {
    const rig = closed();
    rig.arduino.reset();
    expect(rig.arduino.level('D8')).toBeNull();
    rig.pass(20);
    rig.send(say.grant(3, 2000), say.port(1, 1));
    expect(rig.arduino.level('D8')).toBeNull();
    expect(rig.state()).toMatchObject({ armed: false, pins: 0, resetCause: 2 });
  });
});

describe('motors', () => {
  it('all stop together when the host stops sending', () => {
    const rig = new ArduinoRig();
    for (const pin of [5, 6, 4, 7]) rig.send(say.arm(pin, LOW, 1000));
    rig.send(say.mode(5, PWM), say.mode(6, PWM));
    rig.send(say.duty(5, 100));
    expect(rig.arduino.duty('D5')).toBe(0);
    rig.send(say.grant(1, 1000));
    rig.send(say.duty(5, 100), say.duty(6, 255), say.port(0, 0b1001_0000));
    expect(['D5', 'D6', 'D4', 'D7'].map((pin) => rig.arduino.duty(pin) > 0)).toEqual(
      Array(4).fill(true),
    );
    rig.pass(1000);
    expect(['D5', 'D6', 'D4', 'D7'].map((pin) => rig.arduino.duty(pin))).toEqual([0, 0, 0, 0]);
    expect(rig.state()).toMatchObject({ pins: 4, trips: 1, tripped: true });
    rig.keep(1000);
    expect(rig.arduino.duty('D5')).toBe(0);
    rig.send(say.duty(5, 100));
    expect(rig.arduino.duty('D5')).toBeCloseTo(100 / 256, 1);
  });

  it('keep running if their pins are not armed', () => {
    const rig = new ArduinoRig();
    rig.send(say.arm(RELAY, LOW, 500), say.mode(5, PWM), say.duty(5, 128));
    rig.pass(2000);
    expect(rig.arduino.duty('D5')).toBeCloseTo(0.5, 2);
  });
});

describe('the state', () => {
  it('is sent unsolicited on a trip, and counts the trip', () => {
    const rig = closed(40);
    rig.states();
    rig.pass(60);
    expect(rig.states()).toEqual([
      {
        armed: true,
        tripped: true,
        granted: false,
        beat: 1,
        remainingMs: 0,
        trips: 1,
        resetCause: 1,
        pins: 1,
        timeoutMs: 2000,
      },
    ]);
    rig.send(say.grant(99, 100));
    expect(rig.state()).toMatchObject({ tripped: false, granted: true, beat: 99, trips: 1 });
    rig.pass(100);
    expect(rig.states()).toMatchObject([{ tripped: true, trips: 2 }]);
  });

  it('reports the remaining time of the grant', () => {
    const rig = closed(1500);
    const { remainingMs } = rig.state();
    expect(remainingMs).toBeGreaterThan(1480);
    expect(remainingMs).toBeLessThanOrEqual(1500);
  });

  it('is all zero before arming, when a grant has no effect', () => {
    const rig = new ArduinoRig();
    rig.send(say.grant(7, 2000));
    expect(rig.state()).toEqual({
      armed: false,
      tripped: false,
      granted: false,
      beat: 7,
      remainingMs: 0,
      trips: 0,
      resetCause: 1,
      pins: 0,
      timeoutMs: 0,
    });
  });

  it('reports a refusal to guard a pin that is not an output', () => {
    const rig = new ArduinoRig();
    rig.heard.length = 0;
    rig.send(say.arm(0, LOW, 2000), say.arm(20, LOW, 2000), say.arm(RELAY, 2, 2000));
    rig.pass(50);
    const text = String.fromCharCode(...rig.heard.filter((byte) => byte > 0));
    expect(text.match(/this pin can't be guarded so/g)).toHaveLength(3);
    expect(rig.state()).toMatchObject({ armed: false, pins: 0 });
  });
});
