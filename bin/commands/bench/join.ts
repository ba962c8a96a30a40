/** Joins the swarm for a test that may drive to a pad, and leaves it afterward. */

import { asListed } from '../../../firmware/config/index.ts';
import { ConfigError, commandFor, StoreError } from '../../../firmware/index.ts';
import type { MemberEnd } from '../../../firmware/member/index.ts';
import { acquireIdentity, IdentityTaken } from '../../../firmware/store/index.ts';
import { dockedLeaseOf } from '../../../src/protocol/index.ts';
import { errorMessage, formatDuration } from '../../../src/runtime/format.ts';
import { loadMembership, ownId } from '../../../tools/bench/turn/membership.ts';
import { SwarmTurns } from '../../../tools/bench/turn/swarm-turns.ts';
import {
  NO_TURNS,
  withoutTurnQuestion,
  withoutTurnWarning,
} from '../../../tools/bench/turn/turns.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { say } from '../../terminal/say.ts';
import type { TestContext } from './context.ts';
import type { Lifetime } from './lifetime.ts';

type Test = Pick<TestContext, 'id' | 'config' | 'set' | 'yes' | 'operator'>;

/** Throws ExitError if the operator declines. Without a terminal, the bench only warns. */
export async function confirmWithoutTurn(
  { id, yes, operator }: Test,
  obstacle: string,
): Promise<void> {
  if (yes || !operator.isPresent) say(withoutTurnWarning(id, obstacle));
  else if (!(await operator.confirm(withoutTurnQuestion(id, obstacle))))
    throw new ExitError('canceled; nothing was moved', EXIT.usage);
}

/** The result has the zone to which the robot may have traveled. */
export async function joinSwarm(
  test: Test,
  lifetime: Lifetime,
  { restartsService }: { readonly restartsService: boolean },
): Promise<Pick<TestContext, 'config' | 'turns'>> {
  const { id, config, set, yes, operator } = test;
  try {
    const member = ownId(config, id);
    const identity = member === id ? null : await acquireIdentity(config.state, member);
    lifetime.onEnd(() => identity?.release());
    const membership = await loadMembership(config.file, member, set);
    const turns = await SwarmTurns.join({
      ...membership,
      mayAsk: operator.isPresent && !yes,
      say,
      confirm: (statement) => operator.confirm(statement),
      onEnded: (end) => lifetime.fail(errorOf(id, end)),
    });
    lifetime.signal.addEventListener('abort', () => turns.interrupt());
    lifetime.onEnd(() => turns.close());
    if (!restartsService) lifetime.askOnEnd(() => reportBlockedPads(test, turns));
    return { config: asListed(membership.config), turns };
  } catch (error) {
    if (![ConfigError, StoreError, IdentityTaken].some((kind) => error instanceof kind))
      throw error;
    await confirmWithoutTurn(test, `it cannot join the swarm (${errorMessage(error)})`);
    return { config, turns: NO_TURNS };
  }
}

function errorOf(id: string, end: MemberEnd): Error {
  if (end.how === 'failed') return end.error;
  return new ExitError(`${id} was told to leave the swarm, so the test has ended`, EXIT.timeout);
}

/** A pad without `waitUntilClear` stays closed only while the bench runs, and for one more lease. */
async function reportBlockedPads(
  { id, config, yes, operator }: Test,
  turns: SwarmTurns,
): Promise<void> {
  const { blockedPads: pads, hearsSwarm } = turns;
  if (pads.length === 0 || !hearsSwarm) return;
  const problem = `${id} may still be at ${pads.map((pad) => pad.id).join(' or ')}`;
  const releases = pads.map((pad) => commandFor('release', pad.id)).join('; ');
  if (pads.every((pad) => pad.waitUntilClear))
    return say(
      `${problem}, so the other robots wait. Start ${id}, which then undocks, or move it away and run: ${releases}`,
    );
  const request = `${problem}. The other robots stay away until you answer. Move it clear of the pad`;
  if (operator.isPresent && !yes && (await operator.confirm(request)))
    return turns.report({ place: 'away', batteryPercent: null });
  const lease = formatDuration(dockedLeaseOf(config.timing), Math.ceil);
  say(
    `warning: ${problem}. Without waitUntilClear, another robot may drive there within ${lease}, so start ${id} or move it away now`,
  );
}
