/** The body `board: { plug: MAKE }`: a smart plug switches the pad's charger, over MQTT. */

import { MIN_PLUG_LEASE_MS, MIN_WATTS } from '../../hardware/plug/board.ts';
import { listedRobots } from '../../src/protocol/index.ts';
import { linksIn, radioBrokerUrls } from '../radio/transports.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, membersAt, valueAt } from '../settings/path.ts';
import { optional, type SchemaKit } from '../settings/schema-kit.ts';
import type { PlugBoardConfig, SwarmConfig } from '../settings/swarm-config.ts';
import type { BodyKind, EntryOf } from './kind.ts';

const schema = ({ z, brokerUrl }: SchemaKit) => ({
  plug: optional(
    z.enum(['shelly', 'tasmota']),
    'The type of smart plug that switches the charger over MQTT.',
    'shelly',
  ),
  topic: optional(
    z.string().regex(/^[^\s+#]+$/, { error: "use the plug's MQTT topic, without spaces, + or #" }),
    "The MQTT topic that is configured in the plug. %id is replaced with the member's ID.",
    'plug-barn',
  ),
  outlet: optional(
    z.int().min(1).max(32),
    'The number of the outlet on the plug. Defaults to 1, the first outlet.',
    1,
  ),
  minWatts: optional(
    z.number().positive(),
    `The minimum power, in watts, at which a robot counts as charging. Defaults to ${MIN_WATTS}.`,
    3,
  ),
  broker: brokerUrl(
    "The URL of the plug's MQTT broker. Defaults to the first MQTT link in radio.",
  ).optional(),
});

export const plugBody: BodyKind<PlugBoardConfig, EntryOf<typeof schema>> = {
  name: 'plug',
  kinds: ['plug'],
  options: ['topic', 'outlet', 'minWatts', 'broker'],
  schema,
  editorRules: { plug: { required: ['topic'] } },
  validateEntry({ topic }, selected) {
    if (selected !== 'plug' || topic !== undefined) return [];
    const message = 'an MQTT topic is required for a smart plug; for example, add topic: plug-barn';
    return [{ key: 'topic', message }];
  },
  validate: missingBrokers,
  resolve: ({ plug, topic, outlet = 1, minWatts = MIN_WATTS, broker = null }, { withId }) => {
    return { kind: 'plug', plug: plug!, topic: withId(topic!), outlet, minWatts, broker };
  },
  warnings: (config) => [...sharedOutlets(config), ...shortPlugLease(config)],
  describe: ({ plug, topic }) => `${plug} smart plug with topic ${topic}`,
  label: () => 'a smart plug',
  async openPad(board, context, onReport) {
    return (await import('./open-plug.ts')).openPlug(board, context, onReport);
  },
};

/** A plug needs its own broker if no link has one. */
function missingBrokers(swarm: unknown): Finding[] {
  const links = linksIn(swarm);
  if (links.some(({ transport }) => transport.brokerUrl !== undefined)) return [];
  return membersAt(swarm, 'pads').flatMap(({ member, path }) => {
    const board = valueAt(member, ['board']);
    if (!isMapping(board) || !('plug' in board) || 'broker' in board) return [];
    const what = 'a smart plug needs an MQTT broker, and radio has no MQTT link';
    const fix =
      "add the plug's broker to the pad's board setting, for example broker: mqtt://localhost:1883";
    return [{ path: [...path, 'board', 'plug'], also: links.map((link) => link.path), what, fix }];
  });
}

/** Two pads on one outlet would switch each other's charger. */
function sharedOutlets({ roster, boards, links }: SwarmConfig): Finding[] {
  const first = new Map<string, string>();
  return roster.pads.flatMap(({ id }, index) => {
    const board = boards.get(id);
    if (board?.kind !== 'plug') return [];
    const outlet = JSON.stringify([
      board.broker ?? radioBrokerUrls(links)[0],
      board.plug,
      board.topic,
      board.outlet,
    ]);
    const other = first.get(outlet);
    if (other === undefined) first.set(outlet, id);
    if (other === undefined) return [];
    const what = `${other} and ${id} both switch outlet ${board.outlet} of the plug ${board.topic}`;
    const fix = 'give each pad its own topic or outlet';
    return [{ path: ['pads', index, 'board', 'topic'], what, fix }];
  });
}

/** Simulated robots draw no power, so they lose nothing when a stall switches the charger off. */
function shortPlugLease({ roster, boards, timing }: SwarmConfig): Finding[] {
  const index = roster.pads.findIndex(({ id }) => boards.get(id)?.kind === 'plug');
  const isSimulated = listedRobots(roster).every(({ id }) => boards.get(id)?.kind === 'virtual');
  if (index < 0 || isSimulated || timing.leaseMs >= MIN_PLUG_LEASE_MS) return [];
  const what = `with a lease of ${timing.leaseMs} ms, a brief Wi-Fi stall can switch this plug off while a robot is docking`;
  const fix = `use timing: wifi, or set timing.leaseMs to at least ${MIN_PLUG_LEASE_MS}`;
  return [{ path: ['pads', index, 'board', 'plug'], what, fix }];
}
