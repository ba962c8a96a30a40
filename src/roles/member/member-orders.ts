/** The operator command `member`, which turns an order by id into a roster change. */
import {
  type Member,
  type MemberIndex,
  type MemberInput,
  memberOf,
  padOf,
  type RosterChange,
  robotAt,
} from '../../protocol/index.ts';

export type MemberOrder = {
  readonly id: string;
  /** Makes the change without a vote, provided that the robot has this roster version. */
  readonly repairs?: number | undefined;
} /** `place` is the roster index of the robot. */ & (
  | { readonly how: 'add'; readonly place: MemberIndex; readonly rank: number }
  /** On `probe`, a robot announces its disk. Its answer shows that it understands repairs. */
  | { readonly how: 'remove' | 'replace' | 'probe' }
  /** Makes the history of the robot that receives it prevail. Always a repair. */
  | { readonly how: 'join' }
  | { readonly how: 'rank'; readonly rank: number }
);

/** Returns the input for the protocol, or the reason for a refusal. */
export function changeInput(member: Member, order: MemberOrder): MemberInput | string {
  const { roster, self, durable, version } = member.facts;
  const { id, repairs } = order;
  const isRepair = repairs !== undefined;
  if (isRepair && repairs !== version) return 'the members have changed meanwhile; try again';
  if (order.how === 'join') return whyNotJoin(member, order) ?? { type: 'join' };
  const index = order.how === 'add' ? order.place : memberOf(roster, id);
  if (index === null) return `${id} is not a robot in this swarm`;
  // Only members know the robot's current disk number.
  const disk = index === self ? durable.disk : durable.peers[index]?.bootDisk;
  const change = changeOf(order, index, disk ?? 0);
  const reason = isRepair ? member.validateRepair(change) : member.validateChange(change);
  if (reason !== null) return reason;
  if ('disk' in change && !disk && padOf(roster, index) === null)
    return `nothing has been received from ${id} yet; start it and try again`;
  return { type: isRepair ? 'repair' : 'change', change };
}

function whyNotJoin({ facts, isForked }: Member, { id, repairs }: MemberOrder): string | null {
  const { roster, self } = facts;
  if (repairs === undefined) return `a join is a repair: send repair VERSION join ${id}`;
  if (memberOf(roster, id) !== self) return `send this command to ${id}`;
  if (robotAt(roster, self)!.visitor)
    return `${id} is a visitor; send this command to another robot`;
  return isForked ? null : `${id} hears no robot that disagrees about the members`;
}

function changeOf(order: MemberOrder, place: MemberIndex, disk: number): RosterChange {
  if (order.how === 'add') return { do: 'add', place, id: order.id, rank: order.rank, disk };
  if (order.how === 'rank') return { do: 'rank', place, rank: order.rank };
  return order.how === 'remove' ? { do: 'remove', place } : { do: 'replace', place, disk };
}
