/**
 * Shelly Gen2 and later plugs: JSON-RPC over MQTT, on `<topic>/rpc`.
 *
 * `toggle_after` in Switch.Set is the dead-man. Requests direct their replies to a subtopic of the
 * plug's topic, so the broker has to grant access to only that tree.
 */

import { type JsonObject, parseObject } from '../../src/common/json.ts';
import { type Dialect, type Message, OVERLOAD, type PlugUpdate } from './dialect.ts';

const SET_UP = 'set-up';
const STATUS = 'status';
/** The auto-off time when the plug is switched on with its button. */
const BUTTON_SECONDS = 60;
const STEP_MS = 100;
/**
 * Errors that the plug can measure while its relay is open. An overload may be reported until the
 * relay closes again.
 */
const CONDITIONS = new Map([
  ['overtemp', 'it is too hot'],
  ['overvoltage', 'the mains voltage is too high'],
  ['undervoltage', 'the mains voltage is too low'],
]);
const OVERLOADS = ['overpower', 'overcurrent'];
const RESOURCE_EXHAUSTED = -108;
/** The answer to Switch.Set while a protection is active. */
const FAILED_PRECONDITION = -109;

export function shelly(topic: string, outlet: number): Dialect {
  const id = outlet - 1;
  const source = `${topic}/roost`;
  const commandTopic = `${topic}/rpc`;
  const call = (name: string, method: string, params: object): Message => ({
    topic: commandTopic,
    text: JSON.stringify({ id: name, src: source, method, params: { id, ...params } }),
  });
  const status = call(STATUS, 'Switch.GetStatus', {});
  let knownErrors: readonly string[] = [];
  let setUpFault: string | null = null;

  function errorUpdate(value: unknown): PlugUpdate {
    const errors = Array.isArray(value) ? value.filter((error) => typeof error === 'string') : [];
    const added = errors.find((error) => !knownErrors.includes(error));
    const condition = errors.find((error) => CONDITIONS.has(error));
    knownErrors = errors;
    return {
      fault:
        condition === undefined
          ? setUpFault
          : `the plug cannot switch on while ${describeError(condition)}`,
      ...(added !== undefined && { tripped: describeError(added) }),
    };
  }

  /** Parses a full status (`isWhole`) or a change notification. */
  function statusUpdate(
    status: unknown,
    { isWhole }: { readonly isWhole: boolean },
  ): PlugUpdate | null {
    if (typeof status !== 'object' || status === null) return null;
    const { output, apower, timer_duration: seconds, errors } = status as JsonObject;
    return {
      ...(isWhole && { watts: null, timerMs: null }),
      ...(typeof output === 'boolean' && { on: output }),
      ...(typeof apower === 'number' && { watts: apower }),
      ...(typeof seconds === 'number' && { timerMs: seconds * 1000 }),
      ...((isWhole || errors !== undefined) && errorUpdate(errors)),
    };
  }

  function refusalUpdate(name: unknown, { code, message }: JsonObject): PlugUpdate | null {
    const reason = typeof message === 'string' ? message : `error ${JSON.stringify(code)}`;
    // Polls and renewals repeat the call.
    if (code === RESOURCE_EXHAUSTED) return null;
    if (name === 'on' && code === FAILED_PRECONDITION) return { tripped: reason };
    if (name !== SET_UP && name !== STATUS) return null;
    const fault = `the plug rejected a command (${reason}): check that it is a Shelly Gen2 or later and has outlet ${outlet}`;
    if (name === SET_UP) setUpFault = fault;
    return { fault };
  }

  return {
    commandTopic,
    topics: [`${source}/rpc`, `${topic}/events/rpc`],
    timerLagMs: 0,
    setUp: () => [
      call(SET_UP, 'Switch.SetConfig', {
        config: {
          initial_state: 'off',
          auto_on: false,
          auto_off: true,
          auto_off_delay: BUTTON_SECONDS,
        },
      }),
    ],
    ask: () => [status],
    grant: (forMs) => [call('on', 'Switch.Set', { on: true, toggle_after: forMs / 1000 }), status],
    off: () => [call('off', 'Switch.Set', { on: false }), status],
    timerMs: (forMs) => Math.floor(forMs / STEP_MS) * STEP_MS,
    hear(text) {
      const { id: name, method, params, result, error } = parseObject(text);
      if (method === 'NotifyStatus')
        return statusUpdate((params as JsonObject)?.[`switch:${id}`], { isWhole: false });
      if (typeof error === 'object' && error !== null)
        return refusalUpdate(name, error as JsonObject);
      if (name !== SET_UP) return name === STATUS ? statusUpdate(result, { isWhole: true }) : null;
      setUpFault = null;
      return { isSetUp: true };
    },
  };
}

function describeError(error: string): string {
  return CONDITIONS.get(error) ?? (OVERLOADS.includes(error) ? OVERLOAD : `it reports ${error}`);
}
