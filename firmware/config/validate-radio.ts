/**
 * Validates the settings that depend on whether the transport is a shared channel: timing, gateway
 * and repeaters.
 */

import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { mqttTransport } from '../radio/mqtt-transport.ts';
import { transportIn } from '../radio/transports.ts';
import type { Finding } from './finding.ts';
import { isMapping, type Path, valueAt } from './path.ts';

/** `value` may be invalid: values of the wrong type are skipped. */
export function validateRadio(value: unknown): Finding[] {
  const { name, title, isSharedChannel } = transportIn(value);
  if (!isSharedChannel) return networkRepeaters(value, title);
  const path = ['radio', name];
  // A malformed entry counts as no entry, for which `transportIn` assumes MQTT.
  if (!isMapping(valueAt(value, path))) return networkRepeaters(value, mqttTransport.title);
  return [...unfitTiming(value, path), ...validateGateway(value), ...passiveRepeaters(value)];
}

/** With the timeouts of a network, every frame on a radio would arrive too late. */
function unfitTiming(value: unknown, transportPath: Path): Finding[] {
  const timing = valueAt(value, ['timing']);
  const path = isMapping(timing) ? ['timing', 'profile'] : ['timing'];
  const name = valueAt(value, path);
  if (typeof name !== 'string') return [];
  const radios = Object.entries(RADIO_PROFILES).filter(([, { medium }]) => medium === 'shared');
  if (!Object.hasOwn(RADIO_PROFILES, name) || radios.some(([radio]) => radio === name)) return [];
  const hint = `name what the module is like: ${radios.map(([radio]) => radio).join(', ')}`;
  return [{ path, also: [transportPath], what: `${name} is no timing of a radio`, mend: hint }];
}

interface Pad {
  readonly path: Path;
  readonly pad: Record<string, unknown>;
}

function padsOf(value: unknown): Pad[] {
  const pads = valueAt(value, ['pads']);
  if (!Array.isArray(pads)) return [];
  return pads.flatMap((pad, index) => (isMapping(pad) ? [{ path: ['pads', index], pad }] : []));
}

function validateGateway(value: unknown): Finding[] {
  if (!isMapping(valueAt(value, ['telemetry']))) return [];
  const gateway = valueAt(value, ['telemetry', 'gateway']);
  const pads = padsOf(value);
  if (gateway === undefined) {
    if (pads.length === 0 || pads.some(({ pad }) => pad.guard !== 'robots')) return [];
    const what = 'no pad has a controller that could speak for the robots over MQTT';
    const hint = 'name a member with a network as gateway, or leave telemetry out';
    return [{ path: ['telemetry'], what, mend: hint }];
  }
  const passive = pads.some(({ pad }) => pad.id === gateway && pad.guard === 'robots');
  const path = ['telemetry', 'gateway'];
  if (passive) {
    const what = `pad ${gateway} has no controller that could speak for the robots`;
    return [{ path, what, mend: 'name a robot, or a pad with a controller' }];
  }
  const robots = valueAt(value, ['robots']);
  const ids = [...(Array.isArray(robots) ? robots : []), ...pads.map(({ pad }) => pad)].flatMap(
    (member) => (isMapping(member) ? [member.id] : []),
  );
  if (typeof gateway !== 'string' || ids.includes(gateway)) return [];
  return [{ path, what: `there is no member '${gateway}'`, mend: `name one: ${ids.join(', ')}` }];
}

function passiveRepeaters(value: unknown): Finding[] {
  return padsOf(value).flatMap(({ path, pad }) => {
    if (pad.relay !== true || pad.guard !== 'robots') return [];
    const what = `pad ${pad.id} has no controller that could repeat frames`;
    return [{ path: [...path, 'relay'], what, mend: 'leave relay out, or give it a controller' }];
  });
}

function networkRepeaters(value: unknown, title: string): Finding[] {
  return padsOf(value).flatMap(({ path, pad }) => {
    if (pad.relay !== true) return [];
    const what = `over ${title} everybody hears everybody, and nothing is to be repeated`;
    return [{ path: [...path, 'relay'], what, mend: 'leave relay out' }];
  });
}
