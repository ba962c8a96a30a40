/**
 * Tasmota plugs: commands on `cmnd/<topic>/...`, replies on `stat/<topic>/...`.
 *
 * PulseTime is the dead-man. It restarts on each `Power ON`, and when it is set. It is set before
 * every `Power ON`, because another client may have cleared it. The two are separate messages,
 * because a Backlog would keep running after a later `Power OFF`. `Power` is never sent without a
 * value, which stops the timer (Tasmota issue 9325).
 *
 * The replies `Unknown` and `Error` are ignored: Tasmota publishes them for any client's command,
 * including its console. A missing timer or outlet shows in the replies that should have named it.
 */

import { type JsonObject, parseObject } from '../../src/common/json.ts';
import { type Dialect, OVERLOAD, type PlugUpdate } from './dialect.ts';

/** PulseTime counts tenths of a second up to this value. Above it, it is seconds plus 100. */
const MAX_TENTHS = 111;
const SECONDS_FROM = 100;
/** Timers are rounded down to these values, because each new PulseTime wears the plug's flash. */
const SHORT_MS = [
  200, 500, 1000, 1500, 2000, 3000, 5000, 7000, 10_000, 15_000, 20_000, 30_000, 45_000,
];
/** Longer timers are multiples of a step, up to the largest PulseTime. */
const LONG_FROM_MS = 60_000;
const LONG_STEP_MS = 10_000;
const MAX_MS = 64_800_000;
/**
 * Tasmota's main loop polls the timer, and a hung broker blocks that loop for MqttTimeout (4 s by
 * default).
 */
const TIMER_LAG_MS = 4500;
/** StateText can rename both states. An unknown text counts as on, which is the safe side. */
const OFF = /^(off|0|false)$/i;

export function tasmota(topic: string, outlet: number): Dialect {
  const say = (command: string, value: string | number) => ({
    topic: `cmnd/${topic}/${command}`,
    text: String(value),
  });
  const status = [say('Status', 10), say('Status', 11)];
  const noTimer = `the plug does not respond to PulseTime${outlet}: Tasmota 8 or later with a timer for this outlet is required`;
  const noOutlet = `the plug has no outlet ${outlet}: check outlet in the swarm file, and the plug's template`;
  let hasTimer = false;
  /** Set from the reply to the set-up until the status that follows it. */
  let startsOff: boolean | null = null;

  function statusUpdate(state: JsonObject): PlugUpdate {
    const relay = relayUpdate(state, outlet);
    const wasSetUp = startsOff;
    startsOff = null;
    if (relay === null) return { fault: noOutlet };
    if (wasSetUp === null) return { ...relay, ...(hasTimer && { fault: null }) };
    return { ...relay, isSetUp: wasSetUp && hasTimer, fault: hasTimer ? null : noTimer };
  }

  function hear(text: string): PlugUpdate | null {
    const fields = parseObject(text);
    const { StatusSNS: sensors, StatusSTS: state, PowerOnState: powerOnState } = fields;
    if (sensors) return { watts: wattsOf(sensors as JsonObject, outlet) };
    if (state) return statusUpdate(state as JsonObject);
    if (powerOnState !== undefined) startsOff = powerOnState === 0;
    if ('MaxPowerReached' in fields) return { tripped: OVERLOAD };
    if ('MaxEnergyReached' in fields) return { tripped: 'it has reached MaxEnergy' };
    const pulse = fields[`PulseTime${outlet}`] as JsonObject | undefined;
    if (typeof pulse?.Set !== 'number') return relayUpdate(fields, outlet);
    hasTimer = true;
    return { timerMs: pulse.Set === 0 ? null : msOf(pulse.Set) };
  }

  return {
    commandTopic: `cmnd/${topic}/+`,
    topics: [`stat/${topic}/+`],
    timerLagMs: TIMER_LAG_MS,
    // Off after a power cut, and after a restart of Tasmota itself. An empty PulseTime is a query.
    setUp: () => [say('SetOption0', 0), say('PowerOnState', 0), say(`PulseTime${outlet}`, '')],
    ask: () => status,
    grant: (forMs) => [say(`PulseTime${outlet}`, pulseOf(forMs)), say(`Power${outlet}`, 'ON')],
    off: () => [say(`Power${outlet}`, 'OFF')],
    timerMs,
    hear,
  };
}

function timerMs(forMs: number): number {
  if (forMs < LONG_FROM_MS) return SHORT_MS.findLast((ms) => ms <= forMs) ?? 0;
  return Math.min(forMs - (forMs % LONG_STEP_MS), MAX_MS);
}

function pulseOf(forMs: number): number {
  const tenths = forMs / 100;
  return tenths <= MAX_TENTHS ? tenths : forMs / 1000 + SECONDS_FROM;
}

function msOf(pulse: number): number {
  return pulse <= MAX_TENTHS ? pulse * 100 : (pulse - SECONDS_FROM) * 1000;
}

function relayUpdate(fields: JsonObject, outlet: number): PlugUpdate | null {
  // A plug with one relay omits the number, unless configured otherwise.
  const power = fields[`POWER${outlet}`] ?? (outlet === 1 ? fields.POWER : undefined);
  return typeof power === 'string' ? { on: !OFF.test(power) } : null;
}

/** `Power` is a number, or an array with one number per outlet. */
function wattsOf({ ENERGY: energy }: JsonObject, outlet: number): number | null {
  const power = (energy as JsonObject | undefined)?.Power;
  const watts = Array.isArray(power) ? power[outlet - 1] : power;
  return typeof watts === 'number' ? watts : null;
}
