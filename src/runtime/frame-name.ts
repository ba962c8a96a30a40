/** Frame names such as `r2/3/17`: sender, boot number and sequence number. */
import { memberId, memberOf, type Roster } from '../protocol/index.ts';
import type { FrameHeader } from '../wire/frame.ts';

export function frameName(roster: Roster, header: FrameHeader): string {
  return frameNameOf(memberId(roster, header.source), header);
}

/** As `frameName`, for a sender whose id is known. */
export function frameNameOf(sender: string, { boot, sequence }: Omit<FrameHeader, 'source'>) {
  return `${sender}/${boot}/${sequence}`;
}

/** Parses a frame name. Null if it is malformed or its sender is not in this swarm. */
export function parseFrameName(roster: Roster, name: string): FrameHeader | null {
  const match = /^(.+)\/(\d{1,5})\/(\d{1,8})$/.exec(name);
  // A robot that was added after this roster is named by its index, as `#7`.
  const index = match ? /^#(\d{1,2})$/.exec(match[1]!) : null;
  const source = index ? Number(index[1]) : match && memberOf(roster, match[1]!);
  if (!match || source === null) return null;
  return { source, boot: Number(match[2]), sequence: Number(match[3]) };
}
