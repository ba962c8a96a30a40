/** How the fields of a member's layers relate between steps. Checked after each step with an event. */
import type { Context } from './context.ts';
import type { Layers } from './dispatch.ts';
import { isNewer, isSame } from './fence.ts';
import type { Pad } from './pad.ts';
import { isAcceptor } from './pad-guards.ts';
import { isRobot } from './roster.ts';
import { timerKey } from './timers.ts';

export function assertInvariants(layers: Layers): void {
  assertElection(layers);
  for (const pad of layers.pads) {
    assertToken(layers.context, pad);
    assertEntry(layers.context, pad);
    assertAcceptor(layers.context, pad);
  }
}

function assertElection({ context, election }: Layers): void {
  const { self, durable, epochSeen, votes } = context;
  const { phase, leader } = election;
  context.assert(durable.epoch <= epochSeen, 'a member has seen the epoch that it has stored');
  context.assert(!leader || leader.epoch <= epochSeen, "a member has seen its leader's epoch");
  if (phase === 'claiming')
    context.assert(durable.votedFor === self, 'a candidate has voted for itself');
  if (phase !== 'leading') return;
  context.assert(votes, 'only a voter leads');
  context.assert(leader?.member === self, 'a leader follows no other robot');
}

function assertToken(context: Context, { turn, index }: Pad): void {
  const { roster, self, timers } = context;
  const { held, passing, taken } = turn.token;
  if (held) {
    context.assert(isRobot(roster, self), 'only a robot holds a token');
    context.assert(isSame(held.fence, taken), 'a held token is the newest that was taken');
    context.assert(!passing, 'a robot does not hold a token while it passes one on');
  } else if (turn.want?.tries && !turn.entry)
    context.assert(timers.has(timerKey('request', index)), 'an unanswered REQUEST is repeated');
  if (passing)
    context.assert(timers.has(timerKey('pass', index)), 'an unconfirmed TOKEN is repeated');
}

function assertEntry(context: Context, { turn, index }: Pad): void {
  const { entry, want, token } = turn;
  if (!entry) return;
  const { untilMs, isInherited, orphaned, docked } = entry;
  context.assert(want !== null || isInherited, 'an entry serves a request, or is inherited');
  context.assert(token.held !== null || orphaned, 'an entry has its token, or is orphaned');
  if (untilMs === null) {
    context.assert(!docked || isInherited, 'a docked entry is admitted, or inherited');
    return;
  }
  const expiresAtMs = context.timers.get(timerKey('expire', index));
  context.assert(untilMs > context.now, 'an entry does not outlast its lease');
  context.assert(expiresAtMs === untilMs, 'a timer ends each entry with its lease');
}

function assertAcceptor(context: Context, { acceptor, index }: Pad): void {
  if (!acceptor?.lease) return;
  const { roster, self, timers, now } = context;
  const { fence, untilMs } = acceptor.lease;
  context.assert(isAcceptor(roster, self, index), "only a pad's acceptors grant its leases");
  context.assert(untilMs > now, 'an acceptor keeps no expired lease');
  context.assert(timers.get(timerKey('lease', index)) === untilMs, 'a timer ends each lease');
  context.assert(!isNewer(fence, acceptor.highestKnown), 'no lease is above the highest fence');
}
