/** Joins the swarm for a test that may drive to a pad, and leaves it afterward. */

import { asListed } from '../../firmware/config/index.ts';
import { ConfigError, commandFor, StoreError } from '../../firmware/index.ts';
import type { MemberEnd } from '../../firmware/member/index.ts';
import { acquireIdentity, IdentityTaken } from '../../firmware/store/index.ts';
import { errorMessage } from '../../src/common/format.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import type { Lifetime } from './lifetime.ts';
import type { TestContext } from './request.ts';
import { loadMembership, ownId } from './turn/membership.ts';
import { SwarmTurns } from './turn/swarm-turns.ts';
import { confirmWithoutTurn, NO_TURNS } from './turn/turns.ts';

type Test = Pick<TestContext, 'id' | 'config' | 'set' | 'withoutTurn' | 'operator'>;

/** Rejects with TurnCanceled. */
export function confirmWithoutSwarm(test: Test, obstacle: string): Promise<void> {
  const confirm = (statement: string): Promise<boolean> => test.operator.confirm(statement);
  return confirmWithoutTurn(test.id, obstacle, { answers: test, say, confirm });
}

/** The result has the zone to which the robot may have traveled. */
export async function joinSwarm(
  test: Test,
  lifetime: Lifetime,
  { restartsService }: { readonly restartsService: boolean },
): Promise<Pick<TestContext, 'config' | 'turns'>> {
  const { id, config, set, withoutTurn, operator } = test;
  try {
    const member = ownId(config, id);
    const identity = member === id ? null : await acquireIdentity(config.state, member);
    lifetime.onEnd(() => identity?.release());
    const membership = await loadMembership(config.file, member, set);
    const turns = await SwarmTurns.join({
      ...membership,
      testedId: id,
      answers: test,
      mayAsk: operator.isPresent && !withoutTurn,
      say,
      confirm: (statement) => operator.confirm(statement),
      onEnded: (end) => lifetime.fail(errorOf(id, end)),
    });
    lifetime.signal.addEventListener('abort', () => turns.interrupt());
    lifetime.onEnd(() => turns.close());
    if (!restartsService) lifetime.onEnd(() => reportBlockedPads(member, turns));
    return { config: asListed(membership.config), turns };
  } catch (error) {
    if (![ConfigError, StoreError, IdentityTaken].some((kind) => error instanceof kind))
      throw error;
    await confirmWithoutSwarm(test, `it cannot join the swarm (${errorMessage(error)})`);
    return { config, turns: NO_TURNS };
  }
}

function errorOf(id: string, end: MemberEnd): Error {
  if (end.how === 'failed') return end.error;
  return new ExitError(`${id} was told to leave the swarm, so the test has ended`, EXIT.timeout);
}

function reportBlockedPads(id: string, { blockedPads: pads, hearsSwarm }: SwarmTurns): void {
  if (pads.length === 0 || !hearsSwarm) return;
  const releases = pads.map((pad) => commandFor('release', pad.id, `--moved ${id}`)).join('; ');
  say(
    `${id} may still be at ${pads.map((pad) => pad.id).join(' or ')}, so the other robots wait. Start ${id}, which then undocks, or move it away and run: ${releases}`,
  );
}
