/**
 * The Jinja templates with which Home Assistant extracts entity values from a state message.
 *
 * A field that is null, or missing in another version, renders as `None`, which Home Assistant
 * shows as unknown and not as an error.
 */

import type { PadStatus, Phase } from '../../../src/roles/index.ts';
import type { StateKey } from '../../../src/runtime/member-state.ts';

function get(key: StateKey): string {
  return `value_json.get('${key}')`;
}

function getList(key: StateKey): string {
  return `value_json.get('${key}', [])`;
}

function pick(key: keyof PadStatus): string {
  return `map(attribute='${key}')`;
}

/** The unchanged value of a field. */
export function field(name: StateKey): string {
  return `{{ ${get(name)} }}`;
}

/** A field that is true, false or null, as ON, OFF or unknown. */
export function onOff(name: StateKey): string {
  return `{{ {true: 'ON', false: 'OFF'}.get(${get(name)}) }}`;
}

/** Whether charge flows. For a robot that does not measure it, the phase decides. */
export const CHARGING =
  `{% set flows = ${get('charging')} %}{% set phase = ${get('phase')} %}` +
  `{{ {true: 'ON', false: 'OFF'}.get(phase == '${'charging' satisfies Phase}' and not ${get('standby')}` +
  ' if flows is none and phase else flows) }}';

/** A field that is absent unless it applies, as ON or OFF. */
export function isPresent(name: StateKey): string {
  return `{{ 'ON' if ${get(name)} else 'OFF' }}`;
}

/** ON if there is a fault or an alarm. */
export const PROBLEM = `{{ 'ON' if ${get('fault')} or ${get('alarm')} else 'OFF' }}`;

/** Home Assistant shows a longer state as unknown. */
const MAX_STATE_LENGTH = 255;

/** The fault or alarm text. Null means that there is none, not that it is unknown. */
export const ALARM = `{{ (${get('fault')} or ${get('alarm')} or 'none')[:${MAX_STATE_LENGTH}] }}`;

export const ALARM_LIST = `{{ {'alarms': ${getList('alarms')}} | tojson }}`;

/** The code of `ALARM`. */
export const ALARM_CODE =
  `{{ (${get('faultCode')} or 'other-fault') if ${get('fault')}` +
  ` else (${get('alarmCode')} or 'other-alarm') if ${get('alarm')} else 'none' }}`;

/** The robot's position in the queue that it waits in. 1 is next. */
export const QUEUE_POSITION =
  '{% set found = namespace(place=none) %}' +
  `{% for pad in ${getList('pads')} if value_json.id in pad.queue %}` +
  '{% set found.place = pad.queue.index(value_json.id) + 1 %}{% endfor %}{{ found.place }}';

/** Selects the controller's own pad among all pads that it has overheard. */
function ofPad(pad: string, rest: string): string {
  return `{{ ${rest.replace('PAD', `${getList('pads')} | selectattr('pad', 'eq', '${pad}')`)} }}`;
}

export function padOccupied(pad: string): string {
  const occupied = `(PAD | ${pick('occupied')} | first | default(none))`;
  return ofPad(pad, `{true: 'ON', false: 'OFF'}.get${occupied}`);
}

export function padQueueLength(pad: string): string {
  return ofPad(pad, `PAD | ${pick('queue')} | map('length') | first | default(none)`);
}

/** The robot that the controller has admitted. */
export function padRobot(pad: string): string {
  return ofPad(pad, `PAD | ${pick('lease')} | first | default(none) or 'none'`);
}
