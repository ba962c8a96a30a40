/**
 * The text form of membership changes, for operators and the radio: `add r13 15 13`, `remove r3`,
 * `replace r3`, `rank r3 9`, `probe r3`. A repair starts with the roster version: `repair 2 remove r3`
 * or `repair 2 join r1`.
 */
import { NAME_PATTERN } from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';

/** The syntax, for error messages. A change is one string because all command fields are. */
export const MEMBER_FORM = 'add ID PLACE RANK, remove ID, replace ID or rank ID RANK';

export function memberOrderText(order: MemberOrder): string {
  const numbers = [
    ...(order.how === 'add' ? [order.place] : []),
    ...('rank' in order ? [order.rank] : []),
  ];
  const repair = order.repairs === undefined ? [] : ['repair', order.repairs];
  return [...repair, order.how, order.id, ...numbers].join(' ');
}

/** Returns null if the text is not a valid change. */
export function memberOrderOf(text: string): MemberOrder | null {
  const [, version, change] = /^(?:repair (\d{1,9}) )?(.*)$/s.exec(text)!;
  const order = changeIn(change!);
  return order && version !== undefined ? { ...order, repairs: Number(version) } : order;
}

function changeIn(text: string): MemberOrder | null {
  const [how, id = '', ...rest] = text.split(' ');
  if (!NAME_PATTERN.test(id) || !rest.every((word) => /^\d{1,15}$/.test(word))) return null;
  const numbers = rest.map(Number);
  const [first = 0, second = 0] = numbers;
  if (how === 'add' && numbers.length === 2) return { how, id, place: first, rank: second };
  if (how === 'rank' && numbers.length === 1) return { how, id, rank: first };
  const isPlain = how === 'remove' || how === 'replace' || how === 'probe' || how === 'join';
  return isPlain && numbers.length === 0 ? { how, id } : null;
}
