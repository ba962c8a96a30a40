/** The command `release` with `moved`, by which a person states that they have moved a robot away. */
import {
  type Member,
  type MemberInput,
  memberId,
  memberOf,
  type PadIndex,
  type RemovalEnded,
  robotAt,
} from '../../protocol/index.ts';

/** Returns the input for the protocol, or the reason for a refusal. */
export function removalInput(
  member: Member,
  pad: PadIndex,
  moved: string,
  ticket: number,
): MemberInput | string {
  const { roster } = member.facts;
  const robot = memberOf(roster, moved);
  if (robot === null || !robotAt(roster, robot)) return `${moved} is not a robot in this swarm`;
  if (!member.pads[pad]!.acceptor) return `this member does not guard ${member.padId(pad)}`;
  return { type: 'moved', pad, robot, ticket };
}

export function removalReply(
  member: Member,
  ended: RemovalEnded,
): { readonly do: 'reply'; readonly ticket: number; readonly error: string | null } {
  return { do: 'reply', ticket: ended.ticket, error: whyNotRemoved(member, ended) };
}

function whyNotRemoved(member: Member, ended: RemovalEnded): string | null {
  const { roster } = member.facts;
  const [robot, pad] = [memberId(roster, ended.robot), member.padId(ended.pad)];
  switch (ended.result) {
    case 'clear':
    case 'silent':
      return null;
    case 'contacts':
      return `${robot} reports that its contacts are closed, so ${pad} stays reserved; if it is off the pad, check its dock sensor`;
    case 'felt':
      return `the contacts of ${pad} are still closed, so it was not released; if it is empty, check its sensor`;
    case 'lane':
      return `a sensor of ${robot} still detects the lane, so ${pad} was not released; move it farther away`;
    case 'later-stay':
      return `${robot} has begun another stay, so ${pad} was not released`;
    case 'unanswered':
      return `${robot} still blocks ${pad}, and did not answer; switch it off first`;
    case 'absent': {
      const { acceptor } = member.pads[ended.pad]!;
      const other = acceptor?.lease ?? acceptor?.record.occupants[0] ?? acceptor?.occupant;
      if (!other) return `${pad} is already free`;
      return `${pad} is now taken by ${memberId(roster, other.robot)}, so it was not released`;
    }
  }
}
