/**
 * The Jinja templates with which Home Assistant extracts entity values from a state message.
 *
 * A field that is null, or missing in another version, renders as `None`, which Home Assistant
 * shows as unknown and not as an error.
 */

/** The unchanged value of a field. */
export function field(name: string): string {
  return `{{ value_json.get('${name}') }}`;
}

/** A field that is true, false or null, as ON, OFF or unknown. */
export function onOff(name: string): string {
  return `{{ {true: 'ON', false: 'OFF'}.get(value_json.get('${name}')) }}`;
}

/** Whether charge flows. For a robot that does not measure it, the phase decides. */
export const CHARGING =
  "{% set flows = value_json.get('charging') %}{% set phase = value_json.get('phase') %}" +
  "{{ {true: 'ON', false: 'OFF'}.get(phase == 'charging' and not value_json.get('standby')" +
  ' if flows is none and phase else flows) }}';

/** ON while an operator or the schedule has parked the robot, in any phase. */
export const PARKED = `{{ 'ON' if value_json.get('parkedBy') else 'OFF' }}`;

/** ON if there is a fault or an alarm. */
export const PROBLEM = `{{ 'ON' if value_json.get('fault') or value_json.get('alarm') else 'OFF' }}`;

/** Home Assistant shows a longer state as unknown. */
const MAX_STATE_LENGTH = 255;

/** The fault or alarm text. Null means that there is none, not that it is unknown. */
export const ALARM = `{{ (value_json.get('fault') or value_json.get('alarm') or 'none')[:${MAX_STATE_LENGTH}] }}`;

export const ALARM_LIST = `{{ {'alarms': value_json.get('alarms', [])} | tojson }}`;

/** The code of `ALARM`. Behind a gateway, a member of an earlier release sends no code. */
export const ALARM_CODE =
  "{{ (value_json.get('faultCode') or 'other-fault') if value_json.get('fault')" +
  " else (value_json.get('alarmCode') or 'other-alarm') if value_json.get('alarm') else 'none' }}";

/** The robot's position in the queue that it waits in. 1 is next. */
export const QUEUE_POSITION =
  '{% set found = namespace(place=none) %}' +
  "{% for pad in value_json.get('pads', []) if value_json.id in pad.queue %}" +
  '{% set found.place = pad.queue.index(value_json.id) + 1 %}{% endfor %}{{ found.place }}';

/** Selects the controller's own pad among all pads that it has overheard. */
function ofPad(pad: string, rest: string): string {
  return `{{ ${rest.replace('PAD', `value_json.get('pads', []) | selectattr('pad', 'eq', '${pad}')`)} }}`;
}

export function padOccupied(pad: string): string {
  const occupied = "(PAD | map(attribute='occupied') | first | default(none))";
  return ofPad(pad, `{true: 'ON', false: 'OFF'}.get${occupied}`);
}

export function padQueueLength(pad: string): string {
  return ofPad(pad, "PAD | map(attribute='queue') | map('length') | first | default(none)");
}

/** The robot that the controller has admitted. */
export function padRobot(pad: string): string {
  return ofPad(pad, "PAD | map(attribute='lease') | first | default(none) or 'none'");
}
