/**
 * Validates the list of links, and the settings that depend on whether one of them is a shared
 * channel: timing, gateway and repeaters.
 */

import { hasController, isPassive } from '../../src/protocol/index.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { mqttTransport } from '../radio/mqtt-transport.ts';
import { linksIn, type WrittenLink } from '../radio/transports.ts';
import { parseBrokerUrl } from '../settings/broker-url.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, type Path, pathText, valueAt } from '../settings/path.ts';
import { membersOf, writtenGuard } from '../settings/written-members.ts';

/** `value` may be invalid: values of the wrong type are skipped. */
export function validateRadio(value: unknown): Finding[] {
  const links = linksIn(value);
  const network = links.find(({ transport }) => !transport.isSharedChannel);
  // A malformed entry counts as no entry.
  const shared = links.find(({ transport, written }) => {
    return transport.isSharedChannel && isMapping(written);
  });
  if (shared === undefined) {
    const { title } = network?.transport ?? mqttTransport;
    return [...repeatedLinks(links), ...networkRepeaters(value, title)];
  }
  const usesGateway = !network || valueAt(value, ['telemetry', 'gateway']) !== undefined;
  return [
    ...repeatedLinks(links),
    ...unfitTiming(value, shared.path),
    ...(usesGateway ? validateGateway(value) : []),
    ...passiveRepeaters(value),
  ];
}

/** A link that is listed twice adds no redundancy. */
function repeatedLinks(links: readonly WrittenLink[]): Finding[] {
  const first = new Map<string, Path>();
  return links.flatMap((link) => {
    const { transport, path } = link;
    const identity = identityOf(link);
    if (identity === null) return [];
    const earlier = first.getOrInsert(identity, path);
    if (earlier === path) return [];
    const [one, other] = [earlier, path].map((each) => pathText(each.slice(0, -1)));
    const [what, fix] = transport.isRepeatable
      ? [
          `${one} and ${other} use the same broker`,
          'use an independent broker, or remove one of the links',
        ]
      : [
          `${one} and ${other} are both ${transport.name} links`,
          `remove one of them, because only one ${transport.name} link is supported`,
        ];
    return [{ path, also: [earlier], what, fix }];
  });
}

/** Two links with the same identity cannot be listed together. Null for an invalid link. */
function identityOf({ transport, written }: WrittenLink): string | null {
  if (!transport.isRepeatable) return transport.name;
  const address = typeof written === 'string' ? parseBrokerUrl(written) : '';
  return typeof address === 'string' ? null : address.shown.toLowerCase();
}

/** With the timeouts of a network, every frame on a radio would arrive too late. */
function unfitTiming(value: unknown, transportPath: Path): Finding[] {
  const timing = valueAt(value, ['timing']);
  const path = isMapping(timing) ? ['timing', 'profile'] : ['timing'];
  const name = valueAt(value, path);
  if (typeof name !== 'string') return [];
  const radios = Object.entries(RADIO_PROFILES).filter(([, { medium }]) => medium === 'shared');
  if (!Object.hasOwn(RADIO_PROFILES, name) || radios.some(([radio]) => radio === name)) return [];
  const fix = `use the profile that best matches the module: ${radios.map(([radio]) => radio).join(', ')}`;
  const what = `the timing profile ${name} cannot be used with a serial radio`;
  return [{ path, also: [transportPath], what, fix }];
}

function validateGateway(value: unknown): Finding[] {
  if (!isMapping(valueAt(value, ['telemetry']))) return [];
  const gateway = valueAt(value, ['telemetry', 'gateway']);
  const pads = membersOf(value, 'pads');
  if (gateway === undefined) {
    if (pads.length === 0 || pads.some(({ member: pad }) => hasController(writtenGuard(pad))))
      return [];
    const what =
      'telemetry over a serial radio needs a gateway, but no pad has a controller to act as one';
    const fix = 'set telemetry.gateway to a member with a network connection, or remove telemetry';
    return [{ path: ['telemetry'], what, fix }];
  }
  const passive = pads.some(
    ({ member: pad }) => pad.id === gateway && isPassive(writtenGuard(pad)),
  );
  const path = ['telemetry', 'gateway'];
  if (passive) {
    const what = `pad ${gateway} cannot be the gateway, because it has no controller`;
    return [{ path, what, fix: 'choose a robot, or a pad with a controller' }];
  }
  const ids = membersOf(value, 'robots', 'pads').map(({ member }) => member.id);
  if (typeof gateway !== 'string' || ids.includes(gateway)) return [];
  return [{ path, what: `unknown member '${gateway}'`, fix: `use one of: ${ids.join(', ')}` }];
}

function passiveRepeaters(value: unknown): Finding[] {
  return membersOf(value, 'pads').flatMap(({ path, member: pad }) => {
    if (pad.relay !== true || hasController(writtenGuard(pad))) return [];
    const what = `pad ${pad.id} cannot be a repeater, because it has no controller`;
    return [{ path: [...path, 'relay'], what, fix: 'remove relay, or set guard: controller' }];
  });
}

function networkRepeaters(value: unknown, title: string): Finding[] {
  return membersOf(value, 'pads').flatMap(({ path, member: pad }) => {
    if (pad.relay !== true) return [];
    const what = `relay applies only to serial radios, and this swarm uses ${title}`;
    return [{ path: [...path, 'relay'], what, fix: 'remove relay' }];
  });
}

/** Identical robots have no id until they have talked to each other, and so no address. */
export function validateIdenticalRobotLinks(swarm: unknown): Finding[] {
  const unicast = linksIn(swarm).filter(({ transport }) => transport.unicast);
  return unicast.map(({ path, transport }) => ({
    path,
    atKey: true,
    also: [['robots']],
    what: `identical robots have no fixed IDs, so they cannot find each other over ${transport.title}`,
    fix: 'list the robots, for example [{ ids: r1..12, board: ... }], or use MQTT or a serial radio',
  }));
}
