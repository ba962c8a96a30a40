/** Encodes a roster change as body fields: its kind, the roster index, and the kind's arguments. */
import { NAME_PATTERN, type RosterChange } from '../protocol/index.ts';
import { utf8 } from './bytes.ts';
import { type Field, type FieldReader, Malformed } from './fields.ts';

const ADD = 0;
const REPLACE = 1;
const REMOVE = 2;
const RANK = 3;

/** Ranks derived from names have 48 bits, so a rank is written as two integers. */
const WORD = 2 ** 32;
const MAX_HIGH_WORD = 0xffff;

export function packChange(change: RosterChange): Field[] {
  const { place: member } = change;
  switch (change.do) {
    case 'add':
      return [ADD, member, utf8(change.id), ...rankFields(change.rank), change.disk];
    case 'replace':
      return [REPLACE, member, change.disk];
    case 'remove':
      return [REMOVE, member];
    case 'rank':
      return [RANK, member, ...rankFields(change.rank)];
  }
}

export function unpackChange(fields: FieldReader, memberCount: number): RosterChange {
  const what = fields.uint(RANK);
  const member = fields.index(memberCount);
  switch (what) {
    case ADD:
      return {
        do: 'add',
        place: member,
        id: nameOf(fields.bytes()),
        rank: readRank(fields),
        disk: fields.uint(),
      };
    case REPLACE:
      return { do: 'replace', place: member, disk: fields.uint() };
    case REMOVE:
      return { do: 'remove', place: member };
    default:
      return { do: 'rank', place: member, rank: readRank(fields) };
  }
}

function rankFields(rank: number): Field[] {
  return [Math.floor(rank / WORD), rank % WORD];
}

function readRank(fields: FieldReader): number {
  return fields.uint(MAX_HIGH_WORD) * WORD + fields.uint();
}

/** Names are ASCII, one byte per character. */
function nameOf(bytes: Uint8Array): string {
  const name = String.fromCharCode(...bytes);
  if (!NAME_PATTERN.test(name)) throw new Malformed();
  return name;
}
