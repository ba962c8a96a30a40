/** Builds and parses the topics that the monitor subscribes to. Names in a topic are untrusted. */
import { NAME_PATTERN } from '../../src/protocol/index.ts';
import type { MemberKind } from '../view/telemetry.ts';

const LEAVES = ['availability', 'state', 'event'] as const;
type Leaf = (typeof LEAVES)[number];

export interface MemberTopic {
  readonly kind: MemberKind;
  readonly id: string;
  readonly leaf: Leaf;
}

const MAX_TOPIC_CHARACTERS = 256;
const INHERITED: ReadonlySet<string> = new Set(Object.getOwnPropertyNames(Object.prototype));

/** What the monitor subscribes to. */
export function topicsOf(swarm: string): string[] {
  const ofMembers = ['robots', 'pads'].flatMap((kind) =>
    LEAVES.map((leaf) => `roost/${swarm}/${kind}/+/${leaf}`),
  );
  return [...ofMembers, acknowledgementTopic(swarm, '+')];
}

/** The retained topic on which monitors share an operator's acknowledgement of an offline member. */
export function acknowledgementTopic(swarm: string, id: string): string {
  return `roost/${swarm}/hub/looked/${id}`;
}

/** The member that an acknowledgement topic refers to; null for other topics. */
export function acknowledgedMember(swarm: string, topic: string): string | null {
  const prefix = acknowledgementTopic(swarm, '');
  const id = topic.startsWith(prefix) ? topic.slice(prefix.length) : null;
  return isId(id) ? id : null;
}

export function readTopic(swarm: string, topic: string): MemberTopic | 'foreign-topic' | 'bad-id' {
  if (topic.length > MAX_TOPIC_CHARACTERS) return 'foreign-topic';
  const [root, name, kind, id = '', leaf, ...more] = topic.split('/');
  if (root !== 'roost' || name !== swarm || more.length > 0) return 'foreign-topic';
  const known = LEAVES.find((one) => one === leaf);
  if ((kind !== 'robots' && kind !== 'pads') || known === undefined) return 'foreign-topic';
  return isId(id) ? { kind, id, leaf: known } : 'bad-id';
}

/** Rejects inherited names such as `constructor`, which a lookup would find in any object. */
export function isId(text: unknown): text is string {
  return typeof text === 'string' && NAME_PATTERN.test(text) && !INHERITED.has(text);
}
